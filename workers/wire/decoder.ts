import type { Json } from '../core/util/json.ts';
import { shown } from '../core/util/shown.ts';
import { hexText, readBits } from './bits.ts';
import { fieldOf, type Field } from './field.ts';
import { hexOf } from './kinds/hex.ts';
import type { Input, Kind, ValueNames } from './kinds/kind.ts';
import type { Octets } from './kinds/octets.ts';
import type { Bits, Packing, Sender, Wire } from './wire.ts';
import { WireError } from './wire-error.ts';

/** Deeper nesting than any real message has. */
const DEPTH_MAX = 64;

type Found = { -readonly [Key in keyof Field]: Field[Key] };

/** A shared instance: reaching the end of a truncated message is expected, so the error needs no position. */
const CUT = new WireError('wire.short', { offset: 0, field: '', missing: 1 });

/** A wire that reads: it finds the fields in the bytes. */
export class Decoder<Conversation> implements Wire<Conversation>, Input {
  readonly writing = false;
  readonly sender: Sender;
  conversation: Conversation;
  /** The fields found so far in the current group. */
  fields: Found[] = [];
  position = 0;
  #bytes: Uint8Array;
  #end: number;
  /** While decompressed data is read, the offset of its compressed form. */
  #packedAt: number | null = null;
  /** The start of the value that is being read. */
  #begun = 0;
  /** The number of terminator bytes after the value that is being read. */
  #skipped = 0;
  /** The names of the enclosing groups, and of the field that is being read. */
  #path: string[] = [];

  /** The groups that are being read, the outermost first, each with the fields around it. */
  #groups: { readonly name: string; readonly offset: number; readonly around: Found[] }[] = [];
  /** The bytes of a truncated message; null if the message is complete. */
  readonly #cut: Uint8Array | null;

  constructor(bytes: Uint8Array, sender: Sender, conversation: Conversation, isCut = false) {
    this.#cut = isCut ? bytes : null;
    this.#bytes = bytes;
    this.#end = bytes.length;
    this.sender = sender;
    this.conversation = conversation;
  }

  /** The reader's offset in the original message, even while it reads decompressed data. */
  get #place(): number {
    return this.#packedAt ?? this.position;
  }

  get left(): number {
    return this.#end - this.position;
  }

  get ahead(): Uint8Array {
    return this.#bytes.subarray(this.position, this.#end);
  }

  peek(at = 0): number | undefined {
    return at < this.left ? this.#bytes[this.position + at] : undefined;
  }

  /** Whether the current range ends where the message was truncated. */
  get #isAtCut(): boolean {
    return this.#bytes === this.#cut && this.#end === this.#bytes.length;
  }

  /** The fields that were found before decoding failed. */
  get fieldsSoFar(): readonly Field[] {
    return this.#groups.reduceRight(
      (fields, { name, offset, around }) =>
        fields.length === 0 ? around : [...around, { name, offset, length: this.#place - offset, fields }],
      this.fields,
    );
  }

  #need(count: number): void {
    if (count > this.left) {
      if (this.#isAtCut) throw CUT;
      throw new WireError('wire.short', {
        offset: this.#place,
        field: this.#path.join('.'),
        missing: count - this.left,
      });
    }
  }

  unsigned(size: number): number {
    this.#need(size);
    let value = 0;
    for (let left = size; left > 0; left--) value = value * 256 + this.#bytes[this.position++]!;
    return value;
  }

  begin(): void {
    this.#begun = this.position;
  }

  skip(count: number): void {
    this.#need(count);
    this.position += count;
    this.#skipped += count;
  }

  take(count: number): Uint8Array {
    this.#need(count);
    const start = this.position;
    this.position += count;
    return this.#bytes.subarray(start, this.position);
  }

  refuse(found: Json, expected: string): never {
    throw new WireError('wire.value', {
      offset: this.#place,
      field: this.#path.join('.'),
      value: shown(found),
      expected,
    });
  }

  /** Pushes a name on the path of the current field. @returns the field's offset */
  #enter(name: string): number {
    if (this.#path.length >= DEPTH_MAX) {
      throw new WireError('wire.deep', { offset: this.#place, field: this.#path[0] ?? name, maximum: DEPTH_MAX });
    }
    this.#path.push(name);
    return this.position;
  }

  field<Value extends Json>(name: string, kind: Kind<Value>, names?: ValueNames): Value {
    this.#begun = this.#enter(name);
    this.#skipped = 0;
    const value = kind.read(this);
    this.#path.pop();
    const length = this.position - this.#begun - this.#skipped;
    const meaning = typeof value === 'number' || typeof value === 'string' ? names?.[value] : undefined;
    this.fields.push(fieldOf(name, value, meaning, this.#begun, length || (kind.looksAt ?? 0)));
    return value;
  }

  chosen<Value extends Json>(name: string, kind: Kind<Value>, _usual: () => Value): Value {
    return this.field(name, kind);
  }

  follows<Value extends Json>(name: string, kind: Kind<Value>, _value: () => Value): Value {
    return this.field(name, kind);
  }

  given(_name: string): undefined {
    return undefined;
  }

  literal(...expected: readonly number[]): void {
    const found = this.take(expected.length);
    if (found.some((byte, at) => byte !== expected[at])) {
      this.refuse({ hex: hexOf(found) }, hexOf(Uint8Array.from(expected)));
    }
  }

  silent<Value extends Json>(kind: Kind<Value>, _value: () => Value): Value {
    return kind.read(this);
  }

  count(_name: string): number {
    return 0;
  }

  /** Extends the body's first field backwards to include its key. */
  #withKey(offset: number, body: () => void): void {
    const before = this.fields.length;
    body();
    const found = this.fields[before];
    if (found) [found.offset, found.length] = [offset, found.offset + found.length - offset];
  }

  behind<Value extends Json>(key: Kind<Value>, _value: () => Value, body: () => void): void {
    const offset = this.position;
    key.read(this);
    this.#withKey(offset, body);
  }

  names(): readonly string[] {
    return [];
  }

  derived(name: string, value: () => Json | undefined, start = this.position, names: ValueNames = {}): void {
    const found = value();
    const meaning = typeof found === 'number' ? names[found] : undefined;
    if (found !== undefined) this.fields.push(fieldOf(name, found, meaning, start, this.position - start));
  }

  group<Result>(name: string, body: () => Result): Result {
    const around = this.fields;
    const fields: Found[] = [];
    this.fields = fields;
    const offset = this.#enter(name);
    this.#groups.push({ name, offset, around });
    const result = body();
    this.#groups.pop();
    this.#path.pop();
    this.fields = around;
    around.push({ name, offset, length: this.position - offset, fields });
    return result;
  }

  list(name: string, body: () => void): void {
    this.group(name, body);
    this.fields.at(-1)!.list = true;
  }

  bits<Result>(name: string, size: number, body: (bits: Bits) => Result): Result {
    const offset = this.#enter(name);
    const value = this.unsigned(size);
    this.#path.pop();
    const { result, parts } = readBits(value, offset, size, body);
    this.fields.push({ name, value: hexText(value, size), offset, length: size, fields: parts });
    return result;
  }

  flatBits<Result>(name: string | null, size: number, body: (bits: Bits) => Result): Result {
    const result = this.bits(name ?? '', size, body);
    const { fields: parts = [], value = null, offset } = this.fields.pop()!;
    if (name !== null) this.fields.push(fieldOf(name, value, undefined, offset, size));
    this.fields.push(...parts);
    return result;
  }

  sized<Result>(name: string | null, kind: Kind<number>, body: () => Result, besides = 0): Result {
    const size = (name === null ? kind.read(this) : this.field(name, kind)) - besides;
    if (size < 0) this.refuse(size + besides, `${besides} …`);
    const around = this.#end;
    if (size > this.left) {
      if (this.#isAtCut) {
        body();
        throw CUT;
      }
      throw new WireError('wire.short', {
        offset: this.#place,
        field: [...this.#path, ...(name === null ? [] : [name])].join('.'),
        missing: size - this.left,
      });
    }
    this.#end = this.position + size;
    const result = body();
    this.finish();
    this.#end = around;
    return result;
  }

  before(count: number, body: () => void): void {
    if (count < 0) this.take(this.left - count);
    if (count > this.left) this.refuse(count, `0 … ${this.left}`);
    this.#end -= count;
    body();
    this.finish();
    this.#end += count;
  }

  /** Refuses any bytes after the last field. */
  finish(): void {
    if (this.left > 0) throw new WireError('wire.left', { offset: this.#place, left: this.left });
  }

  counted(name: string | null, kind: Kind<number>, first: string, body: () => void): void {
    const count = name === null ? kind.read(this) : this.field(name, kind);
    // Every element takes at least one byte, so a count from random bytes is rejected here.
    if (count > this.left && !this.#isAtCut) {
      throw new WireError('wire.short', {
        offset: this.#place,
        field: [...this.#path, first].join('.'),
        missing: count - this.left,
      });
    }
    for (let index = 0; index < count; index++) body();
  }

  begins(bytes: string): boolean {
    for (let at = 0; at < bytes.length; at++) if (this.peek(at) !== bytes.charCodeAt(at)) return false;
    return true;
  }

  again(start: number, body: () => void): void {
    const [end, around] = [this.position, this.#end];
    [this.position, this.#end] = [start, end];
    body();
    [this.position, this.#end] = [end, around];
  }

  attempt(body: () => void): boolean {
    const { position, fields, conversation } = this;
    const [bytes, end, packedAt, path, found] = [
      this.#bytes,
      this.#end,
      this.#packedAt,
      [...this.#path],
      fields.length,
    ];
    const depth = this.#groups.length;
    try {
      body();
      return true;
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#groups.length = depth;
      [this.position, this.fields, this.conversation] = [position, fields, conversation];
      [this.#bytes, this.#end, this.#packedAt, this.#path] = [bytes, end, packedAt, path];
      fields.splice(found);
      return false;
    }
  }

  packed({ unpack, name }: Packing, body: () => void): void {
    const [bytes, position, end, found, packedAt] = [
      this.#bytes,
      this.position,
      this.#end,
      this.fields.length,
      this.#packedAt,
    ];
    const unpacked = unpack(this.ahead) ?? this.refuse(hexOf(this.ahead.subarray(0, 8)), name);
    [this.#bytes, this.position, this.#end, this.#packedAt] = [unpacked, 0, unpacked.length, this.#place];
    body();
    this.finish();
    [this.#bytes, this.position, this.#end, this.#packedAt] = [bytes, end, end, packedAt];
    // Decompressed fields have no offsets in the message, so they take the range of the compressed data.
    const placed = (field: Found): Found => ({
      ...field,
      offset: position,
      length: end - position,
      ...(field.fields && { fields: field.fields.map(placed) }),
    });
    this.fields.splice(found, this.fields.length, ...this.fields.slice(found).map(placed));
  }

  more(_first: string): boolean {
    return this.left > 0;
  }

  repeat(first: string, body: () => void): void {
    while (this.left > 0) {
      const before = this.position;
      body();
      if (this.position === before) this.refuse(this.left, `0 (${first})`);
    }
  }

  entries(key: Kind<Octets>, body: (name: string) => void, count?: Kind<number>): void {
    const most = count?.read(this) ?? null;
    for (let index = 0; most === null ? this.left > 0 : index < most; index++) {
      const offset = this.position;
      const name = key.read(this);
      if (typeof name !== 'string') return this.refuse(name, '"…"');
      this.#withKey(offset, () => body(name));
    }
  }

  computed<Value extends Json>(name: string, kind: Kind<Value>, _blank: Value): (value: () => Value) => void {
    this.field(name, kind);
    const found = this.fields.at(-1);
    return (value) => {
      const expected = value();
      if (found && found.value !== expected && shown(found.value) !== shown(expected)) found.expected = expected;
    };
  }

  since(position: number): Uint8Array {
    return this.#bytes.subarray(position, this.position);
  }
}
