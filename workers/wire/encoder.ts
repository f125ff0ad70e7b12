import type { Json, JsonObject } from '../core/util/json.ts';
import { shown } from '../core/util/shown.ts';
import { Given } from './given.ts';
import { bytesBy, type Kind, type ValueNames, type Output } from './kinds/kind.ts';
import type { Octets } from './kinds/octets.ts';
import type { Bits, Packing, Sender, Wire } from './wire.ts';
import { WireError } from './wire-error.ts';

const NOTHING = new Uint8Array();
/** V8 keeps typed arrays of up to 64 bytes on its heap, and uses the system allocator for larger ones. */
const FIRST_ROOM = 64;

const partsOf = (given: Json | undefined): number =>
  typeof given === 'string' && /^0x[\da-f]{1,8}$/i.test(given) ? Number(given) : 0;

/** A wire that writes: it encodes the given fields. Derived fields, such as a length, may be omitted. */
export class Encoder<Conversation> implements Wire<Conversation>, Output {
  readonly writing = true;
  readonly ahead = NOTHING;
  readonly sender: Sender;
  conversation: Conversation;
  position = 0;
  #bytes = new Uint8Array(FIRST_ROOM);
  #given: Given;
  #path: string[] = [];

  constructor(values: JsonObject, sender: Sender, conversation: Conversation) {
    this.#given = new Given(values);
    this.sender = sender;
    this.conversation = conversation;
  }

  peek(): undefined {
    return undefined;
  }

  put(bytes: ArrayLike<number>): void {
    const end = this.position + bytes.length;
    if (end > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(end, 4 * this.#bytes.length));
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    // Most fields have a few bytes, for which a loop is faster.
    if (bytes.length > 16) this.#bytes.set(bytes, this.position);
    else for (let at = 0; at < bytes.length; at++) this.#bytes[this.position + at] = bytes[at]!;
    this.position = end;
  }

  since(position: number): Uint8Array {
    return this.#bytes.slice(position, this.position);
  }

  #accepted<Value extends Json>(name: string, kind: Kind<Value>, given: Json | undefined): Value {
    const value = given === undefined ? undefined : kind.accept(given);
    if (value !== undefined) return value;
    const field = [...this.#path, name].join('.');
    throw given === undefined
      ? new WireError('wire.absent', { field, expected: kind.expected })
      : new WireError('wire.field', { field, value: shown(given), expected: kind.expected });
  }

  field<Value extends Json>(name: string, kind: Kind<Value>, _names?: ValueNames): Value {
    const value = this.#accepted(name, kind, this.#given.take(name));
    kind.write(this, value);
    return value;
  }

  chosen<Value extends Json>(name: string, kind: Kind<Value>, usual: () => Value): Value {
    if (this.more(name)) return this.field(name, kind);
    const value = usual();
    kind.write(this, value);
    return value;
  }

  follows<Value extends Json>(name: string, kind: Kind<Value>, value: () => Value): Value {
    this.#given.take(name);
    return this.silent(kind, value);
  }

  given(name: string): Json | undefined {
    return this.#given.next(name);
  }

  literal(...bytes: readonly number[]): void {
    this.put(bytes);
  }

  silent<Value extends Json>(kind: Kind<Value>, value: () => Value): Value {
    const written = value();
    kind.write(this, written);
    return written;
  }

  count(name: string): number {
    return this.#given.count(name);
  }

  behind<Value extends Json>(key: Kind<Value>, value: () => Value, body: () => void): void {
    key.write(this, value());
    body();
  }

  names(): readonly string[] {
    return this.#given.names();
  }

  derived(name: string, _value: () => Json | undefined, _start?: number, _names?: ValueNames): void {
    this.#given.take(name);
  }

  #below<Result>(name: string, values: Json, body: () => Result): Result {
    const around = this.#given;
    this.#given = new Given(values);
    this.#path.push(name);
    const result = body();
    this.#path.pop();
    this.#given = around;
    return result;
  }

  group<Result>(name: string, body: () => Result): Result {
    return this.#below(name, this.#given.take(name) ?? {}, body);
  }

  list(name: string, body: () => void): void {
    this.#below(name, this.#given.list(name), body);
  }

  #parts<Result>(
    name: string,
    size: number,
    whole: Json | undefined,
    given: Given,
    body: (bits: Bits) => Result,
  ): Result {
    let value = partsOf(whole);
    const set = (part: string, mask: number, read: (found: Json) => number | undefined, expected: string): number => {
      const lowest = (mask & -mask) >>> 0;
      const found = given.take(part);
      if (found === undefined) return Math.floor(((value & mask) >>> 0) / lowest);
      const number = read(found);
      const most = Math.floor((mask >>> 0) / lowest);
      if (number === undefined || !(number >= 0 && number <= most)) {
        throw new WireError('wire.field', {
          field: [...this.#path, name, part].join('.'),
          value: shown(found),
          expected: expected || `0 … ${most}`,
        });
      }
      value = ((value & ~mask) | (number * lowest)) >>> 0;
      return number;
    };
    const result = body({
      number: (part, mask) => set(part, mask, (found) => (Number.isInteger(found) ? Number(found) : undefined), ''),
      flag: (part, mask) =>
        set(part, mask, (found) => (typeof found === 'boolean' ? Number(found) : undefined), 'true, false') !== 0,
      hex: (part, mask) => void set(part, mask, partsOf, '0x…'),
    });
    for (let at = size - 1; at >= 0; at--) this.put([(value >>> (8 * at)) & 0xff]);
    return result;
  }

  bits<Result>(name: string, size: number, body: (bits: Bits) => Result): Result {
    const given = this.#given.take(name) ?? {};
    const parts = new Given(given);
    return this.#parts(name, size, typeof given === 'string' ? given : parts.take('value'), parts, body);
  }

  flatBits<Result>(name: string | null, size: number, body: (bits: Bits) => Result): Result {
    return this.#parts(name ?? '', size, name === null ? 0 : this.#given.take(name), this.#given, body);
  }

  sized<Result>(name: string | null, kind: Kind<number>, body: () => Result, besides = 0): Result {
    const before = this.position;
    // The length is known afterwards, but positions inside of the body should be right.
    kind.write(this, 0);
    const start = this.position;
    const result = body();
    const end = this.position;
    const length = bytesBy(kind, this.#accepted(name ?? '', kind, end - start + besides));
    // If the real length takes more bytes than the placeholder 0, the body must move.
    const moved = before + length.length === start ? null : this.since(start);
    this.position = before;
    this.put(length);
    if (moved) this.put(moved);
    else this.position = end;
    if (name !== null) this.#given.take(name);
    return result;
  }

  before(_count: number, body: () => void): void {
    body();
  }

  counted(name: string | null, kind: Kind<number>, first: string, body: () => void): void {
    const count = this.#given.count(first);
    if (name !== null) this.#given.take(name);
    kind.write(this, this.#accepted(name ?? first, kind, count));
    for (let index = 0; index < count; index++) body();
  }

  begins(_bytes: string): boolean {
    return false;
  }

  again(_start: number, _body: () => void): void {
    // These bytes were already written by the enclosing field.
  }

  attempt(body: () => void): boolean {
    body();
    return true;
  }

  packed({ pack, name }: Packing, body: () => void): void {
    if (!pack) throw new Error(`Nothing is written as ${name}`);
    const start = this.position;
    body();
    const packed = pack(this.since(start));
    this.position = start;
    this.put(packed);
  }

  more(first: string): boolean {
    return this.#given.count(first) > 0;
  }

  repeat(first: string, body: () => void): void {
    while (this.more(first)) body();
  }

  entries(key: Kind<Octets>, body: (name: string) => void, count?: Kind<number>): void {
    const names = this.names();
    this.#given.whole = true;
    count?.write(this, names.length);
    for (const name of names) {
      key.write(this, name);
      body(name);
    }
  }

  computed<Value extends Json>(name: string, kind: Kind<Value>, blank: Value): (value: () => Value) => void {
    const start = this.position;
    this.#given.take(name);
    kind.write(this, blank);
    return (value) => {
      const settled = value();
      const end = this.position;
      this.position = start;
      kind.write(this, settled);
      this.position = end;
    };
  }
}
