/** Starts a system with a network namespace for each node, gives it the model's load, and makes one part fail. */
import { execFile, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmod, rm, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { addressOf, inLab, inTurn, joinByRouter, setCuts, start, type Lab } from '../lab.ts';
import { loadOf, type Load } from './simulate.ts';
import { FAILURE_MS, FOLDER, type Case, type Program, type Result, type System, type Unit } from './system.ts';

const run = promisify(execFile);

const START_MAX_MS = 60_000;
/** The time that `users.py` gets to start. */
const LEAD_MS = 1500;

/** The end of `unshare` kills all processes of the program, and frees their shared memory. */
const ISOLATED = ['unshare', '--pid', '--ipc', '--mount-proc', '--kill-child', 'sh', '-c'];

class Hosts {
  readonly lab: Lab;
  readonly nodes: readonly string[];
  readonly #programs: { readonly [node: string]: Program };
  readonly #running = new Map<string, ChildProcess>();

  constructor(lab: Lab, programs: { readonly [node: string]: Program }) {
    this.lab = lab;
    this.nodes = ['users', ...Object.keys(programs)];
    this.#programs = programs;
  }

  #namespaceOf(node: string): string {
    return this.lab.namespaces[this.nodes.indexOf(node)]!;
  }

  #spawn(node: string, command: string): ChildProcess {
    // With `exit` the shell stays the first process: one that changes its user would outlive `unshare`.
    const script = `mount --bind hosts /etc/hosts && ${command}; exit`;
    return start(this.lab, this.nodes.indexOf(node), [...ISOLATED, script], ['ignore', 'ignore', 'inherit']);
  }

  async startAll(): Promise<void> {
    const names = this.nodes.map((node, at) => `${addressOf(at)} ${node}\n`);
    // RabbitMQ looks up the machine's name, and would wait for a name server.
    await writeFile(join(this.lab.folder, 'hosts'), [`127.0.0.1 localhost ${hostname()}\n`, ...names]);
    // Some programs refuse to run as root.
    await chmod(this.lab.folder, 0o1777);
    await joinByRouter(this.lab);
    for (const [node, { setUp }] of Object.entries(this.#programs)) {
      if (setUp) await once(this.#spawn(node, setUp), 'exit');
      await this.start(node);
    }
  }

  async start(node: string): Promise<void> {
    const { command, port } = this.#programs[node]!;
    this.#running.set(node, this.#spawn(node, command));
    if (port === undefined) return;
    for (const end = Date.now() + START_MAX_MS; Date.now() < end; await sleep(100)) {
      if ((await run('ss', ['-N', this.#namespaceOf(node), '-Hltn', `sport = ${port}`])).stdout) return;
    }
    throw new Error(`${node} does not listen on port ${port}`);
  }

  kill(node: string): void {
    this.#running.get(node)?.kill('SIGKILL');
  }

  async signal(node: string, signal: NodeJS.Signals): Promise<void> {
    const { stdout } = await run('ip', ['netns', 'pids', this.#namespaceOf(node)]);
    for (const pid of stdout.match(/\d+/g) ?? []) process.kill(Number(pid), signal);
  }
}

async function setFailure(hosts: Hosts, { fault, nodes }: Case, isOn: boolean): Promise<void> {
  const node = nodes[0]!;
  if (fault === 'crash') return isOn ? hosts.kill(node) : hosts.start(node);
  if (fault === 'pause') return hosts.signal(node, isOn ? 'SIGSTOP' : 'SIGCONT');
  if (fault === 'slow') {
    const file = join(hosts.lab.folder, `${node}.slow`);
    return isOn ? writeFile(file, '') : rm(file);
  }
  const [a, b] = nodes.map((end) => hosts.nodes.indexOf(end));
  return setCuts(hosts.lab, isOn ? 'add' : 'delete', [
    [a!, b!],
    [b!, a!],
  ]);
}

/** Recovery ends with the first good answer to a unit that began after the last bad one. */
function measure(groups: readonly (readonly Unit[])[], failure: number, { lateAfterMs }: Load): Result {
  const repair = failure + FAILURE_MS;
  const isBad = ({ from, to, isDone }: Unit): boolean => !isDone || to - from > lateAfterMs;
  const shares = groups.map((units) => {
    const during = units.filter(({ from, to }) => from < repair && to >= failure);
    return during.filter(isBad).length / Math.max(1, during.length);
  });
  const recoveries = groups.map((units) => {
    const lastBad = Math.max(...units.filter(isBad).map(({ from }) => from));
    return Math.min(...units.filter(({ from }) => from > lastBad).map(({ to }) => to - repair));
  });
  const recovery = Math.round(Math.max(0, ...recoveries));
  return {
    failedShare: Number(Math.max(...shares).toFixed(3)),
    recoversAfterMs: recovery < Infinity ? recovery : null,
  };
}

export function runReal(system: System, given: Case, slot: number): Promise<Result> {
  const load = loadOf(given.model, given.seed);
  const programs = system.programs(given.model);
  // The users and the router have a namespace too.
  return inLab(`faults-${slot}`, Object.keys(programs).length + 2, async (lab) => {
    const hosts = new Hosts(lab, programs);
    await inTurn(() => hosts.startAll());
    const zero = Date.now() + LEAD_MS - load.requests[0]![0];
    const users = start(lab, 0, ['/usr/bin/python3', join(FOLDER, 'users.py')], ['pipe', 'pipe', 'inherit']);
    users.stdin!.end(JSON.stringify({ ...load, zero, address: addressOf(hosts.nodes.indexOf(system.entry)) }));
    const output = json(users.stdout!) as Promise<Unit[]>;
    const failure = zero + load.failsAtMs;
    await sleep(failure - Date.now());
    await setFailure(hosts, given, true);
    await sleep(failure + FAILURE_MS - Date.now());
    await setFailure(hosts, given, false);
    const requests = await output;
    // The last messages are still being handled.
    await sleep(load.lateAfterMs);
    const messages = system.readMessages?.(lab.folder);
    // The lab would remove the files synchronously, and so delay the failures of concurrent cases.
    for (const node of hosts.nodes) hosts.kill(node);
    await run('rm', ['-rf', lab.folder]);
    return measure(messages ? [requests, messages] : [requests], failure, load);
  });
}
