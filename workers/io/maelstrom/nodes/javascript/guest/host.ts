/** The files of this folder run inside the sandbox. This one only declares what ../runtime.ts puts in its place. */

type Host = {
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  /** @param report the kind of failure, its message and a stack, with a NUL between them */
  fail(report: string): void;
  /** @param request an algorithm, a space, and bytes in hexadecimal */
  hash(request: string): string | undefined;
};
export declare const host: Host;

export type Listener = (...args: never[]) => unknown;
export interface Emitter {
  /** By event, its one listener or a list. Reading it saves the calls of `listenerCount` and `emit`. */
  readonly _events: { readonly [event: string]: Listener | readonly Listener[] | undefined };
  on(event: string, listener: Listener): this;
  once(event: string, listener: Listener): this;
  off(event: string, listener: Listener): this;
  emit(event: string, ...args: unknown[]): boolean;
  listenerCount(event: string): number;
  addListener(event: string, listener: Listener): this;
}

export type Bytes = Uint8Array & { toString(encoding?: string): string };
type Libraries = {
  events: (new () => Emitter) & { defaultMaxListeners: number };
  buffer: { Buffer: { from(value: unknown, encoding?: string): Bytes; alloc(size: number): Bytes; prototype: Bytes } };
};
/** A package, which is run on first use. */
export declare function library<Name extends keyof Libraries>(name: Name): Libraries[Name];
