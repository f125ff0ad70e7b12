/** The newer format of captures, in blocks (IETF draft-ietf-opsawg-pcapng). */
import { InputError } from '../text/input-error.ts';
import { textOf } from '../../wire/kinds/utf8.ts';
import { PACKET_BYTES_MAX, type CapturedPacket, type CaptureFile, type Keep } from './file.ts';
import { ipText } from './headers.ts';

/** Types of blocks (section 4), and codes of options. */
const [SECTION, INTERFACE, SIMPLE, NAMES, PACKET] = [0x0a0d0d0a, 1, 3, 4, 6] as const;
const [TSRESOL, TSOFFSET] = [9, 14] as const;
const BYTE_ORDER = 0x1a2b3c4d;
/** Type and length before a block's body, and the length again behind it. */
const [BLOCK_HEAD, BLOCK_TAIL] = [8, 4] as const;

/** Times count units since 1970: `of` to a second. */
type Interface = { readonly link: number; readonly of: bigint; readonly offset: bigint };

export function isPcapng(bytes: Uint8Array): boolean {
  return bytes.length >= 4 && new DataView(bytes.buffer, bytes.byteOffset).getUint32(0) === SECTION;
}

const padded = (length: number): number => length + (-length & 3);

class Reader {
  readonly packets: CapturedPacket[] = [];
  readonly names = new Map<string, string>();
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #little = true;
  /** Those of this section; packets name them by their place. */
  #interfaces: Interface[] = [];
  /** How many came in earlier sections. */
  #before = 0;
  readonly #keep: Keep;
  /** How many packets were read, and the time of the last. */
  #count = 0;
  #last = 0n;
  isCutOff = false;

  constructor(bytes: Uint8Array, keep: Keep) {
    this.#keep = keep;
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  #u32(at: number): number {
    return this.#view.getUint32(at, this.#little);
  }

  #u16(at: number): number {
    return this.#view.getUint16(at, this.#little);
  }

  #damaged(offset: number): InputError {
    return new InputError('capture.damaged', { packet: this.#count + 1, offset });
  }

  read(): void {
    let at = 0;
    while (at < this.#bytes.length) {
      if (at + BLOCK_HEAD + BLOCK_TAIL > this.#bytes.length) return void (this.isCutOff = true);
      const isSection = this.#view.getUint32(at) === SECTION;
      if (isSection) this.#little = this.#view.getUint32(at + BLOCK_HEAD, true) === BYTE_ORDER;
      const length = this.#u32(at + 4);
      if (length < BLOCK_HEAD + BLOCK_TAIL || length % 4 !== 0) throw this.#damaged(at);
      if (at + length > this.#bytes.length) return void (this.isCutOff = true);
      if (this.#u32(at + length - BLOCK_TAIL) !== length) throw this.#damaged(at);
      this.#block(isSection ? SECTION : this.#u32(at), at, at + BLOCK_HEAD, at + length - BLOCK_TAIL);
      at += length;
    }
  }

  #block(type: number, block: number, start: number, end: number): void {
    if (type === SECTION) {
      this.#before += this.#interfaces.length;
      this.#interfaces = [];
    } else if (type === INTERFACE) this.#interfaces.push(this.#interface(start, end));
    else if (type === PACKET) this.#packet(block, start, end);
    else if (type === SIMPLE) this.#simple(block, start, end);
    else if (type === NAMES) this.#name(start, end);
  }

  #interface(start: number, end: number): Interface {
    let [of, offset] = [1_000_000n, 0n];
    for (let at = start + 8; at + 4 <= end;) {
      const [code, length] = [this.#u16(at), this.#u16(at + 2)];
      if (code === 0) break;
      const resolution = this.#bytes[at + 4] ?? 6;
      // The highest bit says that it is a power of two.
      if (code === TSRESOL) of = resolution & 0x80 ? 1n << BigInt(resolution & 0x7f) : 10n ** BigInt(resolution & 0x7f);
      if (code === TSOFFSET && length === 8) offset = this.#view.getBigInt64(at + 4, this.#little);
      at += 4 + padded(length);
    }
    return { link: this.#u16(start), of, offset };
  }

  #add(
    block: number,
    place: number,
    captured: number,
    length: number,
    start: number,
    end: number,
    units: bigint,
  ): void {
    const where = this.#interfaces[place];
    if (!where || captured > PACKET_BYTES_MAX || start + captured > end) throw this.#damaged(block);
    const at = where.offset * 1_000_000_000n + (units * 1_000_000_000n) / where.of;
    [this.#count, this.#last] = [this.#count + 1, at];
    const packet = {
      at,
      link: where.link,
      place: this.#before + place,
      bytes: this.#bytes.subarray(start, start + captured),
      length: Math.max(length, captured),
      offset: block,
    };
    if (this.#keep(packet)) this.packets.push(packet);
  }

  #packet(block: number, start: number, end: number): void {
    if (end - start < 20) throw this.#damaged(block);
    const units = (BigInt(this.#u32(start + 4)) << 32n) | BigInt(this.#u32(start + 8));
    this.#add(block, this.#u32(start), this.#u32(start + 12), this.#u32(start + 16), start + 20, end, units);
  }

  /** Without a time: it stands where the one before it does. */
  #simple(block: number, start: number, end: number): void {
    const [length, where] = [this.#u32(start), this.#interfaces[0]];
    const units = where ? ((this.#last - where.offset * 1_000_000_000n) * where.of) / 1_000_000_000n : 0n;
    this.#add(block, 0, Math.min(length, end - start - 4), length, start + 4, end, units);
  }

  #name(start: number, end: number): void {
    for (let at = start; at + 4 <= end;) {
      const [type, length] = [this.#u16(at), this.#u16(at + 2)];
      const size = type === 1 ? 4 : 16;
      if (type === 0 || at + 4 + length > end) break;
      if (type <= 2 && length > size) {
        const record = this.#bytes.subarray(at + 4, at + 4 + length);
        const name = textOf(record.subarray(size, record.indexOf(0, size) < 0 ? length : record.indexOf(0, size)));
        if (name) this.names.set(ipText(record.subarray(0, size)), name);
      }
      at += 4 + padded(length);
    }
  }
}

/** @throws InputError where it is damaged */
export function readPcapng(bytes: Uint8Array, keep: Keep = () => true): CaptureFile {
  const reader = new Reader(bytes, keep);
  reader.read();
  return reader;
}
