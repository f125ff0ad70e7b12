/** Runs Driver.java in a network namespace of its own, for as long as there are cases. */
import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Case, Logs } from './cases.ts';

export const JAR = '/usr/share/java/zookeeper.jar';
const FIRST_PORT = 21_000;
const PORTS_PER_CASE = 20;

const java = [
  'java',
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-Dfile.encoding=UTF-8',
  '-Djava.net.preferIPv4Stack=true',
  ...['admin.enableServer=false', 'jmx.log4j.disable=true', 'sasl.client=false', 'forceSync=no', 'preAllocSize=64'].map(
    (property) => `-Dzookeeper.${property}`,
  ),
  '--class-path',
  `${JAR}:/usr/share/java/slf4j-nop.jar`,
  'workers/dev/conformance/zookeeper/Driver.java',
];

/** The driver ends with its input, so also with this process. */
function startDriver() {
  const isolated = ['--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', ...java];
  const child = spawn('unshare', isolated, { stdio: ['pipe', 'pipe', 'inherit'] });
  const outcomes = new EventEmitter().setMaxListeners(0);
  createInterface(child.stdout).on('line', (line) => {
    const outcome = JSON.parse(line);
    outcomes.emit(String(outcome.slot), outcome);
  });
  child.on('exit', (code) => code === 0 || outcomes.emit('error', new Error(`Driver.java ended with ${code}`)));
  return { input: child.stdin, outcomes, cases: 0 };
}

let driver: ReturnType<typeof startDriver> | null = null;
let started = 0;

function stopIdleDriver(): void {
  if (driver?.cases !== 0) return;
  driver.input.end();
  driver = null;
}

export async function runReal(given: Case, slot: number): Promise<Logs> {
  const own = (driver ??= startDriver());
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'));
  const port = FIRST_PORT + PORTS_PER_CASE * (started++ % 500);
  own.cases++;
  try {
    own.input.write(`${JSON.stringify({ slot, folder, port, case: given })}\n`);
    const [{ logs, error }] = await once(own.outcomes, String(slot));
    if (error) throw new Error(error);
    return logs;
  } finally {
    own.cases--;
    setImmediate(stopIdleDriver);
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
