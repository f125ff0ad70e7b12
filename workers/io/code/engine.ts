/**
 * One QuickJS, through the exports of its WebAssembly module. The package's own class makes an engine only
 * asynchronously, and the kernel needs a new Maelstrom node within an event: at a restart, and on a branch.
 */
import { MEMORY_MAX, POLLS_MAX, STACK_MAX } from './quickjs.ts';
import { WATCHDOG_CLOCK, type Watchdog } from './watchdog.ts';

/** The address of a value in the guest. The receiver must free it. */
export type Handle = number;

type Exports = { readonly memory: WebAssembly.Memory } & {
  readonly [
    Name in
      | '_initialize'
      | `wasm_${'malloc' | 'free'}`
      | `qjs_${'init' | 'eval' | 'call' | 'free_value' | 'free_cstring' | 'execute_pending_job'}`
      | `qjs_new_${'string' | 'number' | 'host_function'}`
      | `qjs_get_${'undefined' | 'string_len' | 'float64' | 'exception' | 'value_ptr' | 'prop_string'}`
      | `qjs_is_${'exception' | 'job_pending' | 'undefined' | 'string'}`
      | `qjs_set_${'memory_limit' | 'max_stack_size' | 'interrupt_handler' | 'promise_rejection_handler'}`
  ]: (...args: number[]) => number;
};

export type Host = {
  /** Answers the guest's call of a function that `hostFunction` has made. */
  readonly call: (name: string, argument: string) => string | undefined;
  /** For `Date` (ns). */
  readonly wallClock: () => bigint;
  readonly hasFailed: () => boolean;
  readonly watchdog: Watchdog;
  /**
   * A `function` is called and returns: running out of memory is an error that it can catch. A `process` has an event
   * loop: its unhandled rejections are tracked, and running out of memory ends it.
   */
  readonly guest: 'function' | 'process';
};

/** An engine's state between two calls. Its handles are valid in every copy. */
export type Snapshot = { readonly memory: Uint8Array; readonly scratch: number };

const PAGE = 65_536;
/** Room for the arguments of a call, and before them for the length of a string. */
const SCRATCH = 64;
/** Entering the engine takes far longer than a step in it, so this many entries count as one poll. */
const ENTRIES_PER_POLL = 256;
const EBADF = 8;
const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export class Engine {
  /** The reasons of rejected promises that have no handler yet, by promise. */
  readonly rejections = new Map<number, { readonly promise: Handle; readonly reason: Handle }>();
  private readonly wasm: Exports;
  private readonly scratch: number;
  private readonly watchdog: Watchdog;
  private readonly isProcess: boolean;
  private polls = 0;
  private view = new Uint8Array(0);
  private words = new Uint32Array(0);

  constructor(module: WebAssembly.Module, host: Host, snapshot?: Snapshot) {
    const wasm = new WebAssembly.Instance(module, this.imports(host)).exports as Exports;
    this.wasm = wasm;
    this.watchdog = host.watchdog;
    this.isProcess = host.guest === 'process';
    if (snapshot) {
      wasm.memory.grow((snapshot.memory.length - this.bytes.length) / PAGE);
      this.bytes.set(snapshot.memory);
      this.scratch = snapshot.scratch;
      return;
    }
    wasm['_initialize']();
    wasm.qjs_init();
    // The guest can catch the error of this limit, so a process reaches that of `isOutOfMemory` first.
    wasm.qjs_set_memory_limit(this.isProcess ? 2 * MEMORY_MAX : MEMORY_MAX);
    wasm.qjs_set_max_stack_size(STACK_MAX);
    wasm.qjs_set_interrupt_handler(1);
    if (this.isProcess) wasm.qjs_set_promise_rejection_handler(1);
    this.scratch = wasm.wasm_malloc(SCRATCH);
  }

  get isOutOfSteps(): boolean {
    return this.polls > POLLS_MAX;
  }

  get isOutOfMemory(): boolean {
    return this.isProcess && this.bytes.length > MEMORY_MAX;
  }

  resetSteps(isLoading = false): void {
    this.watchdog.beginStep(isLoading);
    this.polls = 0;
  }

  snapshot(): Snapshot {
    return { memory: this.bytes.slice(), scratch: this.scratch };
  }

  /** @throws Error with the guest's message */
  evaluate(code: string, file: string): Handle {
    return this.checked(
      this.withText(file, (name) => this.withText(code, (start, length) => this.wasm.qjs_eval(start, length, name, 0))),
    );
  }

  /** A function for the guest, from a string to a string. */
  hostFunction(name: string): Handle {
    return this.withText(name, (start, length) => this.wasm.qjs_new_host_function(start, length, 1));
  }

  newString(text: string): Handle {
    return this.withText(text, this.wasm.qjs_new_string);
  }

  newNumber(value: number): Handle {
    return this.wasm.qjs_new_number(value);
  }

  /**
   * Calls a function, and frees the arguments.
   * @throws Error with the guest's message
   */
  call(callee: Handle, ...args: Handle[]): Handle {
    const { wasm, scratch } = this;
    this.refresh();
    this.words.set(args, scratch / 4 + 1);
    const result = wasm.qjs_call(callee, callee, args.length, scratch + 4);
    for (const argument of args) wasm.qjs_free_value(argument);
    return this.checked(result);
  }

  /** Runs the reactions of promises until none is left. @throws Error */
  runJobs(): void {
    do {
      this.polls += 1 / ENTRIES_PER_POLL;
      if (this.isOutOfSteps) throw new Error('interrupted');
      if (this.wasm.qjs_execute_pending_job() < 0) throw this.exception();
    } while (this.wasm.qjs_is_job_pending());
  }

  takeNumber(handle: Handle): number {
    const value = this.wasm.qjs_get_float64(handle);
    this.free(handle);
    return value;
  }

  takeString(handle: Handle): string {
    const text = this.stringOf(handle);
    this.free(handle);
    return text;
  }

  isString(handle: Handle): boolean {
    return this.wasm.qjs_is_string(handle) !== 0;
  }

  free(handle: Handle): void {
    this.wasm.qjs_free_value(handle);
  }

  /** Growing the memory detaches its views. */
  private refresh(): void {
    if (this.view.length > 0) return;
    this.view = new Uint8Array(this.wasm.memory.buffer);
    this.words = new Uint32Array(this.wasm.memory.buffer);
  }

  private get bytes(): Uint8Array {
    this.refresh();
    return this.view;
  }

  private wordAt(address: number): number {
    this.refresh();
    return this.words[address / 4]!;
  }

  private withText(text: string, use: (start: number, length: number) => number): number {
    const room = 3 * text.length;
    const start = this.wasm.wasm_malloc(room + 1);
    if (start === 0) throw new Error('out of memory');
    const { written } = encoder.encodeInto(text, this.bytes.subarray(start, start + room));
    this.bytes[start + written] = 0;
    const result = use(start, written);
    this.wasm.wasm_free(start);
    return result;
  }

  private stringOf(handle: Handle): string {
    const start = this.wasm.qjs_get_string_len(handle, this.scratch);
    if (start === 0) return '';
    const text = decoder.decode(this.bytes.subarray(start, start + this.wordAt(this.scratch)));
    this.wasm.qjs_free_cstring(start);
    return text;
  }

  private exception(): Error {
    const thrown = this.wasm.qjs_get_exception();
    if (this.isProcess) return new Error(this.takeString(thrown));
    const [message, name = 'Error', stack = ''] = ['message', 'name', 'stack'].map((key) =>
      this.propertyOf(thrown, key),
    );
    const error = Object.assign(new Error(message ?? this.stringOf(thrown)), { name, stack });
    this.free(thrown);
    return error;
  }

  private propertyOf(object: Handle, key: string): string | undefined {
    const value = this.withText(key, (name) => this.wasm.qjs_get_prop_string(object, name));
    if (!this.wasm.qjs_is_undefined(value) && !this.wasm.qjs_is_exception(value)) return this.takeString(value);
    this.free(value);
    return undefined;
  }

  private checked(result: Handle): Handle {
    if (this.wasm.qjs_is_exception(result)) throw this.exception();
    return result;
  }

  private trackRejection(promise: Handle, reason: Handle, isHandled: number): void {
    const key = this.wasm.qjs_get_value_ptr(promise);
    if (!isHandled) return void this.rejections.set(key, { promise, reason });
    const known = this.rejections.get(key);
    this.rejections.delete(key);
    for (const handle of [promise, reason, ...(known ? [known.promise, known.reason] : [])]) this.free(handle);
  }

  private imports(host: Host): WebAssembly.Imports {
    return {
      env: {
        host_call: (name: number, length: number, _this: Handle, _count: number, args: number) => {
          const called = decoder.decode(this.bytes.subarray(name, name + length));
          const answer = host.call(called, this.stringOf(this.wordAt(args)));
          return answer === undefined ? this.wasm.qjs_get_undefined() : this.newString(answer);
        },
        host_interrupt: () => Number(++this.polls > POLLS_MAX || this.isOutOfMemory || host.hasFailed()),
        host_promise_rejection: this.trackRejection.bind(this),
        host_get_timezone_offset: () => 0,
        host_module_normalize: () => 0,
        host_module_load: () => 0,
      },
      wasi_snapshot_preview1: {
        clock_time_get: (clock: number, _precision: bigint, result: number) => {
          if (clock === WATCHDOG_CLOCK) host.watchdog.readClock();
          else new DataView(this.bytes.buffer).setBigUint64(result, host.wallClock(), true);
          return 0;
        },
        random_get: (start: number, length: number) => void this.bytes.fill(0, start, start + length),
        ...Object.fromEntries(['fd_close', 'fd_fdstat_get', 'fd_seek', 'fd_write'].map((name) => [name, () => EBADF])),
      },
    };
  }
}
