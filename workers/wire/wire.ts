import type { Json } from '../core/util/json.ts';
import type { Kind, ValueNames } from './kinds/kind.ts';
import type { Octets } from './kinds/octets.ts';

/** Who sent a message: the one who opened the conversation, or the other. */
export type Sender = 'client' | 'server';

/** Two forms of the same bytes. */
export interface Packing {
  /** Null where these bytes are not packed so. */
  readonly unpack: (bytes: Uint8Array) => Uint8Array | null;
  /** Absent where the form is only read. */
  readonly pack?: (bytes: Uint8Array) => Uint8Array;
  /** The name that error messages use. */
  readonly name: string;
}

/** Parts of bytes. A part that is not given is 0. */
export interface Bits {
  number(name: string, mask: number, names?: ValueNames): number;
  flag(name: string, mask: number): boolean;
  /** A part that is shown as `0x…`. */
  hex(name: string, mask: number): void;
}

/**
 * The vocabulary in which messages are described. A description is a function that names the fields in their order. On
 * a wire that reads, each word takes a field from the bytes; on one that writes, from the fields that were given.
 * Either way it returns what the field holds, so that what comes next can depend on it. So one description is encoder
 * and decoder, and tells size and places.
 *
 * `Conversation` is what earlier messages left behind. It is JSON, and replaced, never changed.
 */
export interface Wire<Conversation = unknown> {
  readonly sender: Sender;
  conversation: Conversation;
  /** Whether fields become bytes. Only for what cannot be said in words that go both ways. */
  readonly writing: boolean;

  /** One value. */
  field<Value extends Json>(name: string, kind: Kind<Value>, names?: ValueNames): Value;
  /** Fields that belong together under one name. */
  group<Result>(name: string, body: () => Result): Result;
  /** A list: each field of the body is an element, whatever its name. */
  list(name: string, body: () => void): void;
  /** Flags and small numbers that share `size` bytes, under the name of the whole. */
  bits<Result>(name: string, size: number, body: (bits: Bits) => Result): Result;
  /** The same, but each part stands beside the whole, not below it. Without a name, the parts are all that there is. */
  flatBits<Result>(name: string | null, size: number, body: (bits: Bits) => Result): Result;
  /** A value that other fields tell as well: when writing, it follows from them, whatever is given. */
  follows<Value extends Json>(name: string, kind: Kind<Value>, value: () => Value): Value;
  /** A value that the sender is free to choose: where none is given, the way of most. */
  chosen<Value extends Json>(name: string, kind: Kind<Value>, usual: () => Value): Value;
  /** The value that will be written next under this name; undefined on a wire that reads. */
  given(name: string): Json | undefined;
  /** How many values are left to write under this name; 0 on a wire that reads. */
  count(name: string): number;
  /** The names that are left to write in this group, where they are not known beforehand; none on a wire that reads. */
  names(): readonly string[];
  /** Bytes that are always the same and say nothing. */
  literal(...bytes: readonly number[]): void;
  /** A value that another field tells already. When writing, the one that is handed over. */
  silent<Value extends Json>(kind: Kind<Value>, value: () => Value): Value;
  /** A key without a name that belongs to the field of the body: they have one place. */
  behind<Value extends Json>(key: Kind<Value>, value: () => Value, body: () => void): void;
  /** What follows from other fields. It has no bytes of its own; `start` is where those begin that tell it. */
  derived(name: string, value: () => Json | undefined, start?: number, names?: ValueNames): void;

  /**
   * How many bytes the body takes, and then the body, which ends there. `besides` is what the number counts besides the
   * body. Without a name, the number is not shown.
   */
  sized<Result>(name: string | null, kind: Kind<number>, body: () => Result, besides?: number): Result;
  /** The body, which ends so many bytes before the end of what is around it. */
  before(count: number, body: () => void): void;
  /** Whether the message goes on with these ASCII characters. Never on a wire that writes. */
  begins(bytes: string): boolean;
  /** The bytes up to the end of what is being read, which stay where they are. None on a wire that writes. */
  readonly ahead: Uint8Array;
  /** One of those bytes, counted from 0: much cheaper than all of them. */
  peek(at?: number): number | undefined;
  /**
   * Fields that stand in the bytes since a position a second time, such as what is inside of data. Nothing on a wire
   * that writes.
   */
  again(start: number, body: () => void): void;
  /** Reads the body where the bytes can be read so. @returns whether they could; when writing, always */
  attempt(body: () => void): boolean;
  /** Everything up to the end in another form, such as compressed: the body finds its fields in what is unpacked. */
  packed(packing: Packing, body: () => void): void;
  /**
   * How many there are, and then each. `first` is a field or group that each has. Without a name, the number is not
   * shown.
   */
  counted(name: string | null, kind: Kind<number>, first: string, body: () => void): void;
  /** Whether anything follows: `first` is the field or group that would come next. */
  more(first: string): boolean;
  /** As many as there are, up to the end. */
  repeat(first: string, body: () => void): void;
  /**
   * Fields whose names precede them in the message, up to the end or as many as `count` says. The body is for the
   * one of a name.
   */
  entries(key: Kind<Octets>, body: (name: string) => void, count?: Kind<number>): void;
  /**
   * A value that follows from bytes around it: `blank` until the function that is returned settles it, when they all
   * stand.
   */
  computed<Value extends Json>(name: string, kind: Kind<Value>, blank: Value): (value: () => Value) => void;

  /** Where the next byte stands. */
  readonly position: number;
  /** The bytes from a position up to here. */
  since(position: number): Uint8Array;
}

/** A text behind its length. */
export function sizedText(wire: Wire, length: string, kind: Kind<number>, name: string, content: Kind<Octets>): Octets {
  return wire.sized(length, kind, () => wire.field(name, content));
}
