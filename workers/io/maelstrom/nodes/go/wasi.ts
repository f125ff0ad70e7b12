/** WASI preview 1 for one node: arguments, clocks, randomness and the three standard streams. No disk, no sockets. */
import { Output, randomBlock, wallClockOffset } from '../environment.ts';
import { WATCHDOG_CLOCK, type Watchdog } from '../../../code/watchdog.ts';

const [SUCCESS, EAGAIN, EBADF, ENOENT, ENOSYS] = [0, 6, 8, 44, 52];
/** Descriptors of the root folder and the first file. Many nodes log to a file, so file writes go to the log. */
const [ROOT, FIRST_FILE] = [3, 4];
const O_CREAT = 1;
const [SUBSCRIPTION_SIZE, EVENT_SIZE] = [48, 32];
const [CLOCK_EVENT, READ_EVENT] = [0, 1];
const [CHARACTER_DEVICE, REGULAR_FILE] = [2, 4];
const NONBLOCK = 4;
/** Go takes a monotonic time of zero for a broken clock (ns). */
const UPTIME = 1_000_000_000_000n;

/** Thrown to unwind the module's stack. */
export const LEAVE = Symbol('leave');

/** The arguments of a `poll_oneoff`, and its deadline. */
export type Poll = {
  readonly subscriptions: number;
  readonly events: number;
  readonly count: number;
  readonly result: number;
  readonly deadline: number;
};

const encoder = new TextEncoder();

export class Wasi {
  readonly output = new Output();
  /** The call in which the program waits. */
  waiting: Poll | undefined;
  /** The node's time (ns). Each reading adds one, so that no two are the same. */
  time = 0;
  exitStatus: number | undefined;
  memory: WebAssembly.Memory | undefined;
  private stdin: Uint8Array[] = [];
  private readonly decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };
  private cached: DataView<ArrayBuffer> = new DataView(new ArrayBuffer(0));
  private readonly seed: number;
  private readonly wallClock: bigint;
  private readonly args: readonly Uint8Array[];
  private blocks = 0;
  /** The names of the files that have been created, by descriptor. */
  private readonly files: string[] = [];

  constructor(seed: number, args: readonly string[]) {
    this.seed = seed;
    this.wallClock = wallClockOffset(seed);
    this.args = ['node', ...args].map((argument) => encoder.encode(`${argument}\0`));
  }

  get view(): DataView<ArrayBuffer> {
    // Growing the memory detaches its old buffer.
    if (this.cached.buffer.byteLength === 0) this.cached = new DataView(this.memory!.buffer);
    return this.cached;
  }

  receive(line: string): void {
    this.stdin.push(encoder.encode(`${line}\n`));
  }

  /** Writes the events that have happened. @returns whether there are any */
  answer({ subscriptions, events, count, result, deadline }: Poll): boolean {
    const { view } = this;
    let ready = 0;
    for (let index = 0; index < count; index++) {
      const subscription = subscriptions + index * SUBSCRIPTION_SIZE;
      const type = view.getUint8(subscription + 8);
      if (type === CLOCK_EVENT ? this.time < deadline : type === READ_EVENT && this.stdin.length === 0) continue;
      const event = events + ready++ * EVENT_SIZE;
      this.bytes(event, EVENT_SIZE).fill(0).set(this.bytes(subscription, 8));
      view.setUint8(event + 10, type);
    }
    view.setUint32(result, ready, true);
    return ready > 0;
  }

  /** The functions that a module imports. A call of any other ends the node: an error would lead to a wrong verdict. */
  imports(names: readonly string[], watchdog: Watchdog): WebAssembly.ModuleImports {
    const environment = [encoder.encode('HOME=/\0')];
    const provided: { readonly [name: string]: (...args: never[]) => number | void } = {
      args_sizes_get: this.writeSizes.bind(this, this.args),
      args_get: this.writeStrings.bind(this, this.args),
      environ_sizes_get: this.writeSizes.bind(this, environment),
      environ_get: this.writeStrings.bind(this, environment),
      clock_time_get: (clock: number, _precision: bigint, result: number) =>
        clock === WATCHDOG_CLOCK
          ? watchdog.readClock()
          : this.view.setBigUint64(result, (clock === 0 ? this.wallClock : UPTIME) + BigInt(this.time++), true),
      random_get: this.fillRandom.bind(this),
      fd_fdstat_get: this.describe.bind(this),
      fd_fdstat_set_flags: () => SUCCESS,
      fd_prestat_get: (descriptor: number, result: number) =>
        descriptor === ROOT ? this.bytes(result, 8).set([0, 0, 0, 0, '/'.length, 0, 0, 0]) : EBADF,
      fd_prestat_dir_name: (_descriptor: number, start: number) => this.bytes(start, 1).set(encoder.encode('/')),
      path_open: this.open.bind(this),
      path_filestat_get: () => ENOENT,
      path_create_directory: () => SUCCESS,
      fd_close: () => SUCCESS,
      fd_sync: () => SUCCESS,
      fd_filestat_get: this.describeFile.bind(this),
      fd_read: this.read.bind(this),
      fd_write: this.write.bind(this),
      poll_oneoff: this.poll.bind(this),
      sched_yield: () => SUCCESS,
      proc_exit: (status: number) => {
        this.exitStatus = status;
        throw LEAVE;
      },
    };
    return Object.fromEntries(
      names.map((name) => [name, Object.hasOwn(provided, name) ? provided[name]! : () => this.lack(`${name} (WASI)`)]),
    );
  }

  private bytes(start: number, length: number): Uint8Array {
    return new Uint8Array(this.view.buffer, start, length);
  }

  private vectors(start: number, count: number): Uint8Array[] {
    const word = (index: number): number => this.view.getUint32(start + 4 * index, true);
    return Array.from({ length: count }, (_, index) => this.bytes(word(2 * index), word(2 * index + 1)));
  }

  private lack(what: string): never {
    this.output.fail({ kind: 'missing', what });
    throw LEAVE;
  }

  private refuseToRead(file = ''): never {
    this.lack(`os.ReadFile("${file}")`);
  }

  private open(
    _folder: number,
    _lookup: number,
    start: number,
    length: number,
    flags: number,
    ...rest: number[]
  ): void {
    const file = new TextDecoder().decode(this.bytes(start, Math.min(length, 200)));
    if (!(flags & O_CREAT)) this.refuseToRead(file);
    if (!this.files.includes(file)) this.files[Math.max(FIRST_FILE, this.files.length)] = file;
    this.view.setUint32(rest.at(-1)!, this.files.indexOf(file), true);
  }

  private writeSizes(strings: readonly Uint8Array[], count: number, size: number): void {
    this.view.setUint32(count, strings.length, true);
    this.view.setUint32(
      size,
      strings.reduce((sum, { length }) => sum + length, 0),
      true,
    );
  }

  private writeStrings(strings: readonly Uint8Array[], pointers: number, start: number): void {
    let at = start;
    for (const [index, string] of strings.entries()) {
      this.view.setUint32(pointers + 4 * index, at, true);
      this.bytes(at, string.length).set(string);
      at += string.length;
    }
  }

  private fillRandom(start: number, length: number): void {
    const target = this.bytes(start, length);
    for (let at = 0; at < length; at += 32) {
      target.set(randomBlock(this.seed, this.blocks++).subarray(0, length - at), at);
    }
  }

  /** Stdin must not block, so that Go waits in `poll_oneoff`, and its other goroutines run meanwhile. */
  private describe(descriptor: number, result: number): number {
    this.bytes(result, 24)
      .fill(0)
      .set([CHARACTER_DEVICE, 0, descriptor === 0 ? NONBLOCK : 0]);
    return SUCCESS;
  }

  private describeFile(descriptor: number, result: number): number {
    if (descriptor < FIRST_FILE) return ENOSYS;
    this.bytes(result, 64).fill(0)[16] = REGULAR_FILE;
    return SUCCESS;
  }

  private read(descriptor: number, vectors: number, count: number, result: number): number {
    if (descriptor !== 0) this.refuseToRead(this.files[descriptor]);
    const [line] = this.stdin;
    const [target] = this.vectors(vectors, count);
    if (!line || !target) return EAGAIN;
    const length = Math.min(line.length, target.length);
    target.set(line.subarray(0, length));
    if (length < line.length) this.stdin[0] = line.subarray(length);
    else this.stdin.shift();
    this.view.setUint32(result, length, true);
    return SUCCESS;
  }

  private write(descriptor: number, vectors: number, count: number, result: number): number {
    const stream = descriptor === 1 ? 'stdout' : 'stderr';
    let written = 0;
    for (const bytes of this.vectors(vectors, count)) {
      this.output.write(stream, this.decoders[stream].decode(bytes, { stream: true }));
      if (this.output.failure) throw LEAVE;
      written += bytes.length;
    }
    this.view.setUint32(result, written, true);
    return SUCCESS;
  }

  /** Go subscribes to one clock at most, first, and with a relative time. */
  private poll(subscriptions: number, events: number, count: number, result: number): number {
    const hasClock = this.view.getUint8(subscriptions + 8) === CLOCK_EVENT;
    const deadline = hasClock ? this.time + Number(this.view.getBigUint64(subscriptions + 24, true)) : Infinity;
    const poll = { subscriptions, events, count, result, deadline };
    if (this.answer(poll)) return SUCCESS;
    this.waiting = poll;
    throw LEAVE;
  }
}
