/** Stdin, stdout, stderr and `readline`. */
import { bytesOf, textOf } from './bytes.ts';
import { end } from './failure.ts';
import { host, library, type Emitter } from './host.ts';
import { ticks } from './timers.ts';

const EventEmitter = library('events');

/** The first argument of each event, for `for await`. */
export function iterate(emitter: Emitter, event: string, pick = (args: unknown[]): unknown => args[0]) {
  const values: unknown[] = [];
  const waiting: ((result: IteratorResult<unknown>) => void)[] = [];
  const listener = (...args: unknown[]): void => {
    if (waiting.length > 0) waiting.shift()!({ value: pick(args), done: false });
    else values.push(pick(args));
  };
  emitter.on(event, listener);
  return {
    next: () =>
      new Promise((resolve) =>
        values.length > 0 ? resolve({ value: values.shift(), done: false }) : waiting.push(resolve),
      ),
    async return() {
      emitter.off(event, listener);
      return { value: undefined, done: true };
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}

class Interface extends EventEmitter {
  #answer: ((line: string) => void) | undefined;

  /** Gives a line to the pending question, or else to the listeners. */
  take(line: string): void {
    const answer = this.#answer;
    const listener = this['_events']['line'];
    if (answer) {
      this.#answer = undefined;
      answer(line);
    } else if (typeof listener === 'function') listener.call(this, line as never);
    else this.emit('line', line);
  }

  question(query: string, callback?: (line: string) => void): Promise<string> | undefined {
    if (query) this.output?.write(query);
    if (!callback) return new Promise((resolve) => (this.#answer = resolve));
    this.#answer = callback;
    return undefined;
  }

  output: Writable | undefined;

  pause(): this {
    stdin.pause();
    return this;
  }

  resume(): this {
    stdin.resume();
    return this;
  }

  close(): void {
    interfaces = interfaces.filter((other) => other !== this);
    this.emit('close');
  }

  [Symbol.asyncIterator]() {
    return iterate(this, 'line');
  }
}

let interfaces: readonly Interface[] = [];
/** Lines that the program has not read. */
const unread: string[] = [];
let isPaused = false;
let isResumed = false;
let isText = false;
/** Whether a `readable` listener has been told of the unread lines. */
let isAnnounced = false;

const chunkOf = (text: string): unknown => (isText ? text : bytesOf(text));

class Readable extends EventEmitter {
  readonly fd = 0;

  setEncoding(): this {
    isText = true;
    return this;
  }

  pause(): this {
    isPaused = true;
    return this;
  }

  resume(): this {
    [isPaused, isResumed] = [false, true];
    return this;
  }

  read(): unknown {
    return unread.length > 0 ? chunkOf(`${unread.splice(0).join('\n')}\n`) : null;
  }

  pipe(): never {
    return end('missing', 'process.stdin.pipe');
  }

  [Symbol.asyncIterator]() {
    return iterate(this, 'data');
  }
}

export const stdin = new Readable();

export function receive(line: string): void {
  unread.push(line);
  isAnnounced = false;
}

/** Whether the program waits for input. Otherwise Node would end it when no timer is left. */
export const isListening = (): boolean =>
  interfaces.length > 0 || isResumed || stdin.listenerCount('data') + stdin.listenerCount('readable') > 0;

/** Gives the next line to the program. @returns whether there was one, and somebody to take it */
export function deliver(): boolean {
  if (unread.length === 0 || isPaused) return false;
  const wantsData = stdin['_events']['data'] !== undefined;
  if (!wantsData && interfaces.length === 0) {
    if (isAnnounced || stdin.listenerCount('readable') === 0) return false;
    isAnnounced = true;
    return stdin.emit('readable');
  }
  const line = unread.shift()!;
  // In QuickJS, `for…of` makes an iterator and calls it.
  const readers = interfaces;
  for (let at = 0; at < readers.length; at++) readers[at]!.take(line);
  if (wantsData) stdin.emit('data', chunkOf(`${line}\n`));
  return true;
}

export function createInterface(options: { input?: unknown; output?: Writable }, output?: Writable): Interface {
  if ((options.input ?? options) !== stdin) end('missing', 'readline.createInterface({ input })');
  const reader = new Interface();
  reader.output = options.output ?? output;
  interfaces = [...interfaces, reader];
  return reader;
}

class Writable extends EventEmitter {
  readonly fd: number;

  constructor(fd: number) {
    super();
    this.fd = fd;
  }

  write(chunk: unknown, encoding?: unknown, callback = encoding): boolean {
    if (this.fd === 1) host.stdout(textOf(chunk));
    else host.stderr(textOf(chunk));
    if (typeof callback === 'function') ticks.push(() => callback());
    return true;
  }

  setDefaultEncoding(): this {
    return this;
  }

  cork(): void {}

  uncork(): void {}
}

export const stdout = new Writable(1);
export const stderr = new Writable(2);
