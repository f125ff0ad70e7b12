/** QuickJS in WebAssembly, for code that nobody has vouched for: no input, no output, no clock, and limits. */
import { QuickJS } from 'quickjs-wasi';
import wasm from 'quickjs-wasi/quickjs.wasm?url&inline';
import { bytesOf } from './data-address.ts';
import { withWatchdog } from './watched-module.ts';
import { WATCHDOG_CLOCK, type Watchdog } from './watchdog.ts';

export const MEMORY_MAX = 64 * 1024 * 1024;
/** With more, the stack of a browser's worker overflows before QuickJS notices. */
export const STACK_MAX = 128 * 1024;
/** QuickJS polls after every 10,000 jumps and calls. Polls are counted, not time, so every machine stops alike. */
export const POLLS_MAX = 1000;

let compiled: Promise<WebAssembly.Module> | undefined;

export const compiledQuickJs = (): Promise<WebAssembly.Module> =>
  (compiled ??= WebAssembly.compile(withWatchdog(bytesOf(wasm))));

export type Sandbox = {
  readonly vm: QuickJS;
  /** Runs something in the sandbox with a fresh budget of steps. */
  readonly limited: <Value>(run: () => Value) => Value;
};

export async function createSandbox(watchdog: Watchdog): Promise<Sandbox> {
  let polls = 0;
  const vm = await QuickJS.create({
    wasm: await compiledQuickJs(),
    memoryLimit: MEMORY_MAX,
    maxStackSize: STACK_MAX,
    timezoneOffset: 0,
    interruptHandler: () => ++polls > POLLS_MAX,
    wasi: (memory) => ({
      clock_time_get(clock: number, _precision: bigint, result: number) {
        if (clock === WATCHDOG_CLOCK) watchdog.readClock();
        else new DataView(memory.buffer).setBigUint64(result, 0n, true);
        return 0;
      },
      random_get(start: number, length: number) {
        new Uint8Array(memory.buffer, start, length).fill(0);
        return 0;
      },
      // EBADF: there is nothing to write to.
      fd_write: () => 8,
    }),
  });
  return {
    vm,
    limited(run) {
      polls = 0;
      return run();
    },
  };
}
