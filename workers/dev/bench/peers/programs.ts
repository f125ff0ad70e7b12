/** Whole programs, timed from start to exit as a person waits for them. */
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { race, time } from '../support/measure.ts';
import { goal } from '../support/table.ts';

export type Command = readonly [program: string, ...args: string[]];

export type Timed = { readonly seconds: number; readonly ratio: number; readonly output: string };

/** The benchmarks run from a bundle in `build/`, beside the command line. */
const BUILD = import.meta.dirname;
const ENTRY = 'workers/cli/netsplit.js';
const OUTPUT_MAX = 1_000_000_000;

/** Reading extra certificates takes Node longer than starting, which would flatter every ratio to an empty Node. */
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };

/** Prints the peak resident size (kB) as the last line. Under Linux, `maxRSS` is at least that of the parent process. */
const PRINT_MEMORY = `import { readFileSync } from 'node:fs';
const readOwn = () => parseInt(readFileSync('/proc/self/status', 'utf8').split('VmHWM:')[1]);
process.on('exit', () => console.log(process.platform === 'linux' ? readOwn() : process.resourceUsage().maxRSS));`;

export function succeeds([program, ...args]: Command): boolean {
  return spawnSync(program, args, { stdio: 'ignore' }).status === 0;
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
  peakMegabytes([node, ...args]: Command): number {
    this.write('memory.js', PRINT_MEMORY);
    const output = this.output([node, '--import', './memory.js', ...args]);
    return Number(output.trim().split('\n').at(-1)) / 1000;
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
