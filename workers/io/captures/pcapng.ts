/** The newer format of captures, in blocks (IETF draft-ietf-opsawg-pcapng). */
import { fileError } from '../text/file-error.ts';
import type { InputError } from '../text/input-error.ts';
import { decodeUtf8 } from '../../wire/kinds/utf8.ts';
import type { FileBytes } from '../file-bytes.ts';
import { u32At, u32In } from './bytes.ts';
import { PACKET_BYTES_MAX, type CapturedPacket, type Packets } from './file.ts';
import { ipText } from './headers.ts';

/** Types of blocks (section 4), and codes of options. */
const [SECTION, INTERFACE, SIMPLE, NAMES, PACKET] = [0x0a0d0d0a, 1, 3, 4, 6] as const;
const [TSRESOL, TSOFFSET] = [9, 14] as const;
const BYTE_ORDER = 0x1a2b3c4d;
/** Type and length before a block's body, and the length again after it. */
const [BLOCK_HEAD, BLOCK_TAIL] = [8, 4] as const;

/** Timestamps count units since 1970; `of` is the number of units per second. */
type Interface = { readonly link: number; readonly of: bigint; readonly offset: bigint };

export const isPcapng = (file: FileBytes): boolean => file.length >= 4 && u32At(file.subarray(0, 4), 0) === SECTION;

const padded = (length: number): number => length + (-length & 3);

class Reader {
  readonly #names = new Map<string, string>();
  readonly #file: FileBytes;
  /** The current block, and its offset in the file. */
  #bytes: Uint8Array = new Uint8Array();
  #offset = 0;
  #little = true;
  /** The interfaces of this section; packets refer to them by index. */
  #interfaces: Interface[] = [];
  /** The number of interfaces in earlier sections. */
  #before = 0;
  /** How many packets were read, and the time of the last. */
  #count = 0;
  #last = 0n;

  constructor(file: FileBytes) {
    this.#file = file;
  }

  #u32(at: number): number {
    return u32In(this.#bytes, at, this.#little);
  }

  #u16(at: number): number {
    const [first = 0, second = 0] = this.#bytes.subarray(at, at + 2);
    return this.#little ? first | (second << 8) : (first << 8) | second;
  }

  #i64(at: number): bigint {
    const [high, low] = this.#little ? [at + 4, at] : [at, at + 4];
    return BigInt.asIntN(64, (BigInt(this.#u32(high)) << 32n) | BigInt(this.#u32(low)));
  }

  #damaged(): InputError {
    return fileError('capture.damaged', { packet: this.#count + 1, offset: this.#offset });
  }

  *read(): Packets {
    const file = this.#file;
    while (this.#offset + BLOCK_HEAD + BLOCK_TAIL <= file.length) {
      const head = file.subarray(this.#offset, this.#offset + BLOCK_HEAD + BLOCK_TAIL);
      if (u32At(head, 0) === SECTION) this.#little = u32In(head, BLOCK_HEAD, true) === BYTE_ORDER;
      const length = u32In(head, 4, this.#little);
      if (length < BLOCK_HEAD + BLOCK_TAIL || length % 4 !== 0) throw this.#damaged();
      if (this.#offset + length > file.length) break;
      this.#bytes = file.subarray(this.#offset, this.#offset + length);
      if (this.#u32(length - BLOCK_TAIL) !== length) throw this.#damaged();
      const packet = this.#block(this.#u32(0), BLOCK_HEAD, length - BLOCK_TAIL);
      if (packet) yield packet;
      this.#offset += length;
    }
    return { names: this.#names, isCutOff: this.#offset < file.length };
  }

  #block(type: number, start: number, end: number): CapturedPacket | null {
    if (type === PACKET) return this.#packet(start, end);
    if (type === SIMPLE) return this.#simple(start, end);
    if (type === SECTION) {
      this.#before += this.#interfaces.length;
      this.#interfaces = [];
    } else if (type === INTERFACE) this.#interfaces.push(this.#interface(start, end));
    else if (type === NAMES) this.#name(start, end);
    return null;
  }

  #interface(start: number, end: number): Interface {
    let [of, offset] = [1_000_000n, 0n];
    for (let at = start + 8; at + 4 <= end;) {
      const [code, length] = [this.#u16(at), this.#u16(at + 2)];
      if (code === 0) break;
      const resolution = this.#bytes[at + 4] ?? 6;
      // The highest bit marks the resolution as a power of two.
      if (code === TSRESOL) of = resolution & 0x80 ? 1n << BigInt(resolution & 0x7f) : 10n ** BigInt(resolution & 0x7f);
      if (code === TSOFFSET && length === 8) offset = this.#i64(at + 4);
      at += 4 + padded(length);
    }
    return { link: this.#u16(start), of, offset };
  }

  #captured(
    place: number,
    captured: number,
    length: number,
    start: number,
    end: number,
    units: bigint,
  ): CapturedPacket {
    const where = this.#interfaces[place];
    if (!where || captured > PACKET_BYTES_MAX || start + captured > end) throw this.#damaged();
    const at = where.offset * 1_000_000_000n + (units * 1_000_000_000n) / where.of;
    [this.#count, this.#last] = [this.#count + 1, at];
    return {
      at,
      link: where.link,
      place: this.#before + place,
      bytes: this.#bytes.subarray(start, start + captured),
      length: Math.max(length, captured),
      offset: this.#offset + start,
    };
  }

  #packet(start: number, end: number): CapturedPacket {
    if (end - start < 20) throw this.#damaged();
    const units = (BigInt(this.#u32(start + 4)) << 32n) | BigInt(this.#u32(start + 8));
    return this.#captured(this.#u32(start), this.#u32(start + 12), this.#u32(start + 16), start + 20, end, units);
  }

  /** A simple packet block has no timestamp, so it takes the previous packet's. */
  #simple(start: number, end: number): CapturedPacket {
    if (end - start < 4) throw this.#damaged();
    const [length, where] = [this.#u32(start), this.#interfaces[0]];
    const units = where ? ((this.#last - where.offset * 1_000_000_000n) * where.of) / 1_000_000_000n : 0n;
    return this.#captured(0, Math.min(length, end - start - 4), length, start + 4, end, units);
  }

  #name(start: number, end: number): void {
    for (let at = start; at + 4 <= end;) {
      const [type, length] = [this.#u16(at), this.#u16(at + 2)];
      const size = type === 1 ? 4 : 16;
      if (type === 0 || at + 4 + length > end) break;
      if (type <= 2 && length > size) {
        const record = this.#bytes.subarray(at + 4, at + 4 + length);
        const name = decodeUtf8(record.subarray(size, record.indexOf(0, size) < 0 ? length : record.indexOf(0, size)));
        if (name) this.#names.set(ipText(record.subarray(0, size)), name);
      }
      at += 4 + padded(length);
    }
  }
}

/** @throws InputError where it is damaged */
export const readPcapng = (file: FileBytes): Packets => new Reader(file).read();
