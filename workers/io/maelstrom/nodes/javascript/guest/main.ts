/** What the host calls. */
import { random, seedRandom } from './crypto.ts';
import { end } from './failure.ts';
import { installGlobals } from './globals.ts';
import { host, library } from './host.ts';
import { inspect, toJson } from './inspect.ts';
import { files, mainFile, runMain } from './loader.ts';
import { origin, performance, process } from './process.ts';
import { deliver, isListening, receive } from './stdio.ts';
import { clock, HAS_RUN, runFirstTimer, ticks } from './timers.ts';

export { define } from './loader.ts';

installGlobals();

/** What a real process would have had, if that is why the error was thrown. */
function lackBehind(error: Error): string | undefined {
  if ('specifier' in error) return `require('${String(error.specifier)}')`;
  return /^(Deno|Bun|Intl|WebAssembly|Blob|Event|BroadcastChannel) is not defined$/.exec(error.message)?.[1];
}

function uncaught(error: unknown): void {
  if (process.emit('uncaughtException', error)) return;
  host.stderr(`${inspect(error)}\n`);
  if (!(error instanceof Error)) end('exception', inspect(error), '');
  const lack = lackBehind(error);
  end(lack ? 'missing' : 'exception', lack ?? `${error.name}: ${error.message}`, error.stack);
}

function runTicks(): void {
  while (ticks.length > 0) ticks.shift()!();
}

export function start(now: number, seed: string): void {
  seedRandom(seed);
  clock.now = origin.start = now;
  origin.uptime = Math.floor(1e12 * (1 + random()));
  performance.timeOrigin = Date.now();
  process.pid = 2 + Math.floor(random() * 4_000_000);
  process.argv.push(`/${mainFile().name}`, ...mainFile().args);
  try {
    runMain();
    runTicks();
  } catch (error) {
    uncaught(error);
  }
}

/** @returns as `next`, whose first turn this takes */
export function input(now: number, line?: string): number {
  clock.now = now;
  if (line !== undefined) receive(line);
  return next();
}

/** One turn of the event loop. @returns `HAS_RUN` if something has run, or else when the next timer is due */
export function next(): number {
  try {
    const due = ticks.length > 0 ? HAS_RUN : runFirstTimer();
    if (due === HAS_RUN || deliver()) {
      if (ticks.length > 0) runTicks();
      return HAS_RUN;
    }
    return due < Infinity || isListening() ? due : end('exit', String(process.exitCode ?? 0), '');
  } catch (error) {
    uncaught(error);
    return HAS_RUN;
  }
}

export function rejected(reason: unknown, promise: unknown): void {
  if (!process.emit('unhandledRejection', reason, promise)) uncaught(reason);
}

/** Streams and functions say nothing of a node's state, and neither does a table of nothing but handlers. */
function isState(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value !== 'function';
  if (value instanceof library('events') && ('fd' in value || 'question' in value || value === process)) return false;
  const held =
    value instanceof Map
      ? [...value.values()]
      : Object.values(Object.getOwnPropertyDescriptors(value)).map((field) => field.value);
  return held.length === 0 || held.some((inner) => typeof inner !== 'function');
}

export function variables(): string {
  const shown = [...files.values()]
    .filter(({ name }) => !name.includes('node_modules/'))
    .flatMap((file) =>
      (file.getters ?? []).flatMap(([name, get]) => {
        const label = file === mainFile() ? name : `${name} (${file.name.replace(/^.*\//, '')})`;
        try {
          return isState(get()) ? [[label, toJson(get())]] : [];
        } catch {
          // The declaration has not been reached yet.
          return [];
        }
      }),
    );
  return JSON.stringify(Object.fromEntries(shown));
}
