/** The global names of Node that JavaScript itself does not have. */
import { bytesOf, textOf } from './bytes.ts';
import { random, webcrypto } from './crypto.ts';
import { missing } from './failure.ts';
import { library } from './host.ts';
import { console, performance, process } from './process.ts';
import { timers } from './timers.ts';

function structuredClone(value: unknown, _options?: unknown, copies = new Map<unknown, unknown>()): unknown {
  if (typeof value === 'function') throw new DOMException(`${value.name} could not be cloned.`, 'DataCloneError');
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (value instanceof Date) return new Date(value);
  if (value instanceof RegExp) return new RegExp(value);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (ArrayBuffer.isView(value)) return Uint8Array.prototype.slice.call(value);
  if (value instanceof Error) return Object.assign(new Error(value.message), { name: value.name });
  const clone = (inner: unknown): unknown => structuredClone(inner, undefined, copies);
  const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? [] : {};
  copies.set(value, copy);
  if (value instanceof Map) for (const [key, inner] of value) (copy as typeof value).set(clone(key), clone(inner));
  else if (value instanceof Set) for (const inner of value) (copy as typeof value).add(clone(inner));
  else for (const [key, inner] of Object.entries(value)) Reflect.set(copy, key, clone(inner));
  return copy;
}

export class TextEncoder {
  encode(text = ''): Uint8Array {
    return new Uint8Array(bytesOf(text));
  }
}

export class TextDecoder {
  decode(bytes: unknown = ''): string {
    return textOf(bytes);
  }
}

class AbortSignal extends library('events') {
  aborted = false;
  reason: unknown;
  onabort: (() => void) | undefined;
  readonly addEventListener = (event: string, listener: () => void) => this.on(event, listener);
  readonly removeEventListener = (event: string, listener: () => void) => this.off(event, listener);

  static timeout(ms: number): AbortSignal {
    const controller = new AbortController();
    timers.setTimeout(() => controller.abort(new DOMException('The operation timed out', 'TimeoutError')), ms);
    return controller.signal;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }
}

class AbortController {
  readonly signal = new AbortSignal();

  abort(reason: unknown = new DOMException('This operation was aborted', 'AbortError')): void {
    if (this.signal.aborted) return;
    Object.assign(this.signal, { aborted: true, reason }).onabort?.();
    this.signal.emit('abort', { type: 'abort', target: this.signal });
  }
}

const LACKING = 'fetch URL URLSearchParams EventTarget MessageChannel ReadableStream WritableStream TransformStream';

export function installGlobals(): void {
  Math.random = random;
  const globals = {
    ...Object.fromEntries(LACKING.split(' ').map((name) => [name, missing(name)])),
    ...timers,
    global: globalThis,
    Buffer: library('buffer').Buffer,
    crypto: webcrypto,
    console,
    performance,
    process,
    structuredClone,
    AbortController,
    AbortSignal,
    TextDecoder,
    TextEncoder,
  };
  for (const [name, value] of Object.entries(globals)) {
    Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
  }
}
