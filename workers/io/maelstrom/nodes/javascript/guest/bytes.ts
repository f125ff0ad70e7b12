/** Text and bytes. The package's UTF-8 takes ten times as long as a whole step, so ASCII goes a shorter way. */
import { library, type Bytes } from './host.ts';

const { Buffer } = library('buffer');
const BEYOND_ASCII = /[\x80-\uffff]/;
/** QuickJS limits the arguments of a call. */
const ARGUMENTS_MAX = 60_000;

export function bytesOf(text: string): Bytes {
  if (BEYOND_ASCII.test(text)) return Buffer.from(text);
  const { length } = text;
  const bytes = Buffer.alloc(length);
  for (let at = 0; at < length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

const decode = Reflect.get(Buffer.prototype, 'toString');

Buffer.prototype.toString = function (this: Bytes, ...args: [encoding?: string]): string {
  const isWholeUtf8 = args.length === 0 || (args.length === 1 && (args[0] === 'utf8' || args[0] === 'utf-8'));
  if (!isWholeUtf8 || this.length > ARGUMENTS_MAX) return Reflect.apply(decode, this, args);
  const text: string = Reflect.apply(String.fromCharCode, undefined, this);
  return BEYOND_ASCII.test(text) ? Reflect.apply(decode, this, args) : text;
};

export const textOf = (chunk: unknown): string => (typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString());
