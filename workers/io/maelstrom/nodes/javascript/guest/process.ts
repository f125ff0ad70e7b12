/** `process`, `console` and `performance`. */
import { end, missing } from './failure.ts';
import { host, library } from './host.ts';
import { format, inspect, inspectQuickly } from './inspect.ts';
import { stderr, stdin, stdout } from './stdio.ts';
import { clock, ticks } from './timers.ts';

const SECOND = 1_000_000_000;
/** When the program began, and how long its machine had been up at time zero (ns). */
export const origin = { start: 0, uptime: 0 };
let lastRead = 0;

/** No two readings are the same, as on a real machine: some nodes make ids of them. */
const nanoseconds = (): number => (lastRead = Math.max(lastRead + 1, Math.floor(origin.uptime + clock.now)));

function hrtime([seconds, rest] = [0, 0]): readonly number[] {
  const time = nanoseconds() - seconds * SECOND - rest;
  return [Math.floor(time / SECOND), time % SECOND];
}

export const process = Object.assign(new (library('events'))(), {
  stdin,
  stdout,
  stderr,
  argv: ['node'],
  execArgv: [],
  env: {},
  pid: 0,
  exitCode: undefined as number | undefined,
  platform: 'linux',
  version: 'v20.0.0',
  versions: { node: '20.0.0' },
  cwd: () => '/',
  uptime: () => (clock.now - origin.start) / SECOND,
  hrtime: Object.assign(hrtime, { bigint: () => BigInt(nanoseconds()) }),
  nextTick: (callback: (...args: unknown[]) => void, ...args: unknown[]) => void ticks.push(() => callback(...args)),
  emitWarning: (warning: unknown) => console.warn(warning),
  exit: (status?: number): never => end('exit', String(status ?? process.exitCode ?? 0)),
  ...Object.fromEntries(['kill', 'chdir', 'memoryUsage', 'cpuUsage'].map((name) => [name, missing(`process.${name}`)])),
});

const { stdout: writeOut, stderr: writeError } = host;

/** Nearly every message is printed as one string. QuickJS makes a call of a template, but not of `+`. */
function print(...args: unknown[]): void {
  const first = args[0];
  writeOut((args.length === 1 && typeof first === 'string' ? first : format(args)) + '\n');
}
const log = (...args: unknown[]): void => writeError(format(args, inspectQuickly) + '\n');

export const console = {
  log: print,
  info: print,
  debug: print,
  dir: (value: unknown) => print(inspect(value)),
  error: log,
  warn: log,
  trace: log,
  assert: (holds: unknown, ...args: unknown[]) => (holds ? undefined : log('Assertion failed', ...args)),
  ...Object.fromEntries(
    ['Console', 'table', 'time', 'count', 'group'].map((name) => [name, missing(`console.${name}`)]),
  ),
};

export const performance = {
  now: () => (nanoseconds() - origin.uptime - origin.start) / 1_000_000,
  timeOrigin: 0,
};
