/** Nodes in Go, built with `GOOS=wasip1 GOARCH=wasm`. A node runs until Go's scheduler has nothing to do but wait. */
import type {
  NodeFailure,
  NodeInput,
  NodeInstance,
  NodeOutput,
  NodeProgram,
} from '../../../../protocols/maelstrom/node.ts';
import { CodeStopped } from '../../../../core/model/fault.ts';
import { Watchdog } from '../../../code/watchdog.ts';
import { withWatchdog } from '../../../code/watched-module.ts';
import { fileError } from '../../../text/file-error.ts';
import { moduleAt } from './address.ts';
import { GO_MEMORY_MAX, instrument } from './instrument.ts';
import { LEAVE, Wasi, type Poll } from './wasi.ts';

/** The budget of calls and loop iterations per input: about a second. */
const FUEL = 200_000_000;
const WASI = 'wasi_snapshot_preview1';

type Exports = {
  readonly memory: WebAssembly.Memory;
  readonly _start: () => void;
  readonly resume: () => void;
  readonly fuel: WebAssembly.Global;
  readonly stackPointer: WebAssembly.Global;
};

/** @param report Go's output, starting at `panic:` or `fatal error:` */
function failureOf(status: number, report: readonly string[]): NodeFailure {
  const [what] = report;
  if (status !== 2 || what === undefined) return { kind: 'exit', what: String(status) };
  if (what.includes('out of memory')) return { kind: 'memory', what: `${GO_MEMORY_MAX / 1024 / 1024} MiB` };
  // A stack trace has two lines per call: the function, and its location.
  const call = report.findIndex((line) => line.startsWith('main.'));
  const place = call < 0 ? undefined : /([^/\s]+\.go:\d+)/.exec(report[call + 1] ?? '')?.[1];
  return { kind: 'exception', what: what.slice(0, 300), ...(place && { place }) };
}

class GoNode implements NodeInstance {
  private running: { readonly wasi: Wasi; readonly exports: Exports } | undefined;
  private hasStarted = false;
  private readonly report: string[] = [];
  private readonly watchdog: Watchdog;

  constructor(module: WebAssembly.Module, wasi: Wasi, watchdog: Watchdog) {
    this.watchdog = watchdog;
    const names = WebAssembly.Module.imports(module).map(({ name }) => name);
    const exports = new WebAssembly.Instance(module, { [WASI]: wasi.imports(names, watchdog) }).exports as Exports;
    wasi.memory = exports.memory;
    this.running = { wasi, exports };
  }

  step({ now, line }: NodeInput): NodeOutput {
    if (!this.running) return { lines: [], log: [], timer: null };
    const { wasi, exports } = this.running;
    if (wasi.output.failure) return wasi.output.take(null);
    wasi.time = Math.max(wasi.time, Math.floor(now));
    if (line !== undefined) wasi.receive(line);
    exports.fuel.value = FUEL;
    this.watchdog.beginStep();
    try {
      if (!this.hasStarted) {
        this.hasStarted = true;
        exports['_start']();
      } else if (wasi.waiting && wasi.answer(wasi.waiting)) resume(wasi, exports, wasi.waiting);
    } catch (error) {
      if (error instanceof CodeStopped) throw error;
      if (exports.fuel.value === 0) wasi.output.fail({ kind: 'never-rests', what: '' });
      else if (error !== LEAVE) wasi.output.fail({ kind: 'exception', what: String(error) });
    }
    const deadline = wasi.waiting?.deadline ?? Infinity;
    const output = wasi.output.take(deadline <= Number.MAX_SAFE_INTEGER ? deadline : null);
    this.notePanic(output.log);
    if (wasi.exitStatus === undefined) return output;
    const failure = failureOf(wasi.exitStatus, this.report);
    wasi.output.fail(failure);
    return { ...output, log: [...output.log, ...wasi.output.take(null).log], timer: null, failure };
  }

  variables(): Record<string, never> {
    return {};
  }

  dispose(): void {
    this.running = undefined;
  }

  /** Go sleeps between the first line of a panic and its exit, so the report spans several steps. */
  private notePanic(log: readonly string[]): void {
    for (const line of log) {
      if (/^(panic|fatal error): /.test(line)) this.report.splice(0, Infinity, line);
      else if (this.report.length > 0 && this.report.length < 100) this.report.push(line);
    }
  }
}

/**
 * Returns from the `poll_oneoff` that the program was left in. On Go's stack are the return address, the four
 * arguments and the result, in eight bytes each.
 */
function resume(wasi: Wasi, { stackPointer, resume: run }: Exports, poll: Poll): void {
  const frame: number = stackPointer.value;
  const slot = (index: number): number => wasi.view.getUint32(frame + 8 * index, true);
  if (slot(1) !== poll.subscriptions || slot(4) !== poll.result) {
    return wasi.output.fail({ kind: 'missing', what: 'poll_oneoff' });
  }
  wasi.view.setBigUint64(frame + 8 * 5, 0n, true);
  stackPointer.value = frame + 8;
  wasi.waiting = undefined;
  run();
}

/** @throws InputError */
export async function goProgram(address: string, file: string): Promise<NodeProgram> {
  const { module: bytes, args } = moduleAt(address);
  if (!WebAssembly.validate(bytes)) throw fileError('node.module-damaged');
  try {
    const module = await WebAssembly.compile(withWatchdog(instrument(bytes)));
    const watchdog = new Watchdog(address, file);
    const program: NodeProgram = { create: (seed) => new GoNode(module, new Wasi(seed, args), watchdog) };
    // A module that imports anything but WASI, as one for `GOOS=js` does, fails here and not within a run.
    program.create(0).dispose();
    return program;
  } catch {
    throw fileError('node.module-not-go');
  }
}
