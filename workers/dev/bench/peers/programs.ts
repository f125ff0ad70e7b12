/** Whole programs, timed from start to exit as a person waits for them. */
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { race, time } from '../support/measure.ts';
import { goal } from '../support/table.ts';

export type Command = readonly [program: string, ...args: string[]];

export type Timed = { readonly seconds: number; readonly ratio: number; readonly output: string };

/** `seconds` is CPU time, and `megabytes` the peak resident size. */
export type Cost = { readonly seconds: number; readonly megabytes: number };

/** The benchmarks run from a bundle in `build/`, beside the command line. */
const BUILD = import.meta.dirname;
const ENTRY = 'workers/cli/netsplit.js';
const OUTPUT_MAX = 1_000_000_000;

/** Reading extra certificates takes Node longer than starting, which would flatter every ratio to an empty Node. */
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };

/** Prints the program's `Cost` as the last line. Under Linux, `maxRSS` is at least that of the parent process. */
const PRINT_COST = `import { readFileSync } from 'node:fs';
const readOwn = () => parseInt(readFileSync('/proc/self/status', 'utf8').split('VmHWM:')[1]);
process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const kilobytes = process.platform === 'linux' ? readOwn() : maxRSS;
  console.log(JSON.stringify({ seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: kilobytes / 1000 }));
});`;

const withCost = ([node, ...args]: Command): Command => [node, '--import', './cost.js', ...args];
const costIn = (output: string): Cost => JSON.parse(output.trim().split('\n').at(-1) ?? '') as Cost;

const onOneCore = (command: Command): Command =>
  process.platform === 'linux' ? ['taskset', '--cpu-list', '0', ...command] : command;

export function succeeds([program, ...args]: Command): boolean {
  return spawnSync(program, args, { stdio: 'ignore' }).status === 0;
}

/** The first Python that has a module. `NETSPLIT_PYTHON` names that of a virtual environment. */
export function findPython(module: string): string | undefined {
  const programs = ['python3', '/usr/bin/python3'].concat(process.env['NETSPLIT_PYTHON'] ?? []);
  return programs.find((program) => succeeds([program, '-c', `import ${module}`]));
}

/** User and system time (ns) of the child processes that have ended: fields 16 and 17 of proc_pid_stat(5), in 10 ms. */
function childrenCpuTime(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ');
  return (Number(fields[13]) + Number(fields[14])) * 1e7;
}

/** The CPU time of the programs that a call runs, with all their threads. Only Linux tells it; elsewhere the time passed. */
export function cpuTime(run: () => void): number {
  if (process.platform !== 'linux') return time(run);
  const before = childrenCpuTime();
  run();
  return childrenCpuTime() - before;
}

/** A temporary folder in which commands run, with Netsplit as it is installed: a checkout first checks its sources. */
export class Folder {
  readonly #path = mkdtempSync(path.join(os.tmpdir(), 'netsplit-bench-'));

  constructor() {
    const built = readdirSync(BUILD).filter((name) => name.startsWith('netsplit.'));
    for (const file of ['package.json', ENTRY, ...built.map((name) => `build/${name}`)]) {
      mkdirSync(path.dirname(path.join(this.#path, file)), { recursive: true });
      copyFileSync(path.join(BUILD, '..', file), path.join(this.#path, file));
    }
    this.write('cost.js', PRINT_COST);
  }

  pathOf(name: string): string {
    return path.join(this.#path, name);
  }

  write(name: string, text: string): void {
    writeFileSync(this.pathOf(name), text);
  }

  /** @throws where the command fails */
  output([program, ...args]: Command): string {
    return execFileSync(program, args, {
      cwd: this.#path,
      env,
      encoding: 'utf8',
      stdio: 'pipe',
      maxBuffer: OUTPUT_MAX,
    });
  }

  /** Runs a command of Node. */
  peakMegabytes(command: Command): number {
    return costIn(this.output(withCost(command))).megabytes;
  }

  /** Runs commands of Node at once on one core, so that whatever slows the host slows them alike. */
  costsTogether(commands: readonly Command[]): Promise<Cost[]> {
    const options = { cwd: this.#path, env, maxBuffer: OUTPUT_MAX };
    return Promise.all(
      commands.map(async (command) => {
        const [program, ...args] = onOneCore(withCost(command));
        const { stdout } = await promisify(execFile)(program, args, options);
        return costIn(stdout);
      }),
    );
  }

  /** Runs the commands in turn. A ratio is that of the seconds to those of the first. */
  race(commands: readonly Command[], rounds: number, measure = time): Timed[] {
    const outputs: string[] = [];
    const contestants = commands.map((command, at) => ({
      name: command.join(' '),
      units: 1,
      run: () => void (outputs[at] = this.output(command)),
    }));
    const units = race(contestants, rounds, measure).map(({ unit }) => unit);
    return units.map((unit, at) => ({ seconds: unit / 1e9, ratio: unit / units[0]!, output: outputs[at]! }));
  }

  remove(): void {
    rmSync(this.#path, { recursive: true });
  }
}

export function inFolder(work: (folder: Folder) => string): string {
  const folder = new Folder();
  try {
    return work(folder);
  } finally {
    folder.remove();
  }
}

export function netsplit(...args: readonly string[]): Command {
  return [process.execPath, ENTRY, ...args];
}

/** What the benchmarks read of `run --json`. */
type Summary = {
  readonly events: number;
  readonly time: number;
  readonly metrics: { readonly [name: string]: number };
};

export const summaryIn = (output: string): Summary => JSON.parse(output) as Summary;

/** A ratio that must not be above a limit. */
export const atMost = (most: number, ratio: number) => goal(`at most ${most}`, ratio <= most);
