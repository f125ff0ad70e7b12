/** Node's timers, in virtual time. */
const MILLISECOND = 1_000_000;
const DELAY_MAX = 0x7fffffff;

type Callback = (...args: unknown[]) => unknown;

/** In the place of a time: something has run, so the event loop takes another turn. */
export const HAS_RUN = -1;
/** The node's time (ns). */
export const clock = { now: 0 };
/** By time, then by age. A cleared timer stays until it is the first. */
const queue: { readonly due: number; readonly timer: Timeout }[] = [];
/** Only the timers whose number the program has asked for. */
const numbered = new Map<number, Timeout>();
let count = 0;
let isInImmediate = false;

function firstAfter(due: number): number {
  let [low, high] = [0, queue.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (queue[middle]!.due <= due) low = middle + 1;
    else high = middle;
  }
  return low;
}

class Timeout {
  readonly #callback: Callback;
  readonly #args: unknown[];
  readonly #delay: number;
  readonly #repeats: boolean;
  #id = 0;
  #entry: (typeof queue)[number] | undefined;
  #isCleared = false;

  constructor(callback: Callback, args: unknown[], delay: number, repeats: boolean) {
    if (typeof callback !== 'function') throw new TypeError('The "callback" argument must be of type function');
    this.#callback = callback;
    this.#args = args;
    this.#delay = delay;
    this.#repeats = repeats;
    this.refresh();
  }

  /** Runs the first timer if it is due. @returns `HAS_RUN` if it was, or else when it is */
  static runFirst(this: void): number {
    while (queue.length > 0 && queue[0]!.timer.#entry !== queue[0]) queue.shift();
    const due = queue[0]?.due ?? Infinity;
    isInImmediate = false;
    if (due > clock.now) return due;
    const { timer } = queue.shift()!;
    isInImmediate = timer instanceof Immediate;
    if (timer.#repeats) timer.refresh();
    else numbered.delete(timer.#id);
    timer.#callback(...timer.#args);
    return HAS_RUN;
  }

  refresh(): this {
    if (this.#isCleared) return this;
    const due = clock.now + this.#delay;
    this.#entry = { due, timer: this };
    if (queue.length === 0 || queue[queue.length - 1]!.due <= due) queue.push(this.#entry);
    else queue.splice(firstAfter(due), 0, this.#entry);
    return this;
  }

  close(): this {
    this.#entry = undefined;
    this.#isCleared = true;
    numbered.delete(this.#id);
    return this;
  }

  // Stdin never ends, so it makes no difference whether a timer keeps the process alive.
  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  hasRef(): boolean {
    return true;
  }

  [Symbol.toPrimitive](): number {
    numbered.set((this.#id ||= ++count), this);
    return this.#id;
  }
}

class Immediate extends Timeout {}

export const runFirstTimer = Timeout.runFirst;

function delayOf(given: unknown): number {
  const ms = typeof given === 'number' ? given : Number(given);
  return (ms >= 1 && ms <= DELAY_MAX ? ms | 0 : 1) * MILLISECOND;
}

function clear(timer: unknown): void {
  (timer instanceof Timeout ? timer : numbered.get(Number(timer)))?.close();
}

export const timers = {
  setTimeout: (callback: Callback, ms?: number, ...args: unknown[]) => new Timeout(callback, args, delayOf(ms), false),
  setInterval: (callback: Callback, ms?: number, ...args: unknown[]) => new Timeout(callback, args, delayOf(ms), true),
  // A program that polls with `setImmediate` would otherwise keep time from passing.
  setImmediate: (callback: Callback, ...args: unknown[]) =>
    new Immediate(callback, args, isInImmediate ? MILLISECOND : 0, false),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

type Options = { readonly signal?: AbortSignal };

function sleep(ms?: number, value?: unknown, { signal }: Options = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = timers.setTimeout(resolve, ms, value);
    const abort = (): void => {
      timer.close();
      reject(Object.assign(new Error('The operation was aborted'), { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort);
  });
}

const immediate = (value?: unknown): Promise<unknown> => new Promise((resolve) => timers.setImmediate(resolve, value));

export const timerPromises = {
  setTimeout: sleep,
  setImmediate: immediate,
  async *setInterval(ms?: number, value?: unknown, options?: Options) {
    for (;;) yield await sleep(ms, value, options);
  },
  scheduler: { wait: (ms: number, options?: Options) => sleep(ms, undefined, options), yield: immediate },
};

export const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');
Object.assign(timers.setTimeout, { [PROMISIFIED]: sleep });
Object.assign(timers.setImmediate, { [PROMISIFIED]: immediate });

/** The callbacks of `process.nextTick`. */
export const ticks: (() => void)[] = [];
