/** Reassembles the fragments of IP (RFC 791, section 3.2; RFC 8200, section 4.5). */
import { joined } from '../../../wire/joined.ts';
import { reassembledHeader, type Header } from '../headers.ts';

export type Datagram = { readonly header: Header; readonly payload: Uint8Array };

type Piece = { readonly offset: number; readonly end: number; readonly more: boolean; readonly bytes: Uint8Array };

/** 65,535 bytes in fragments of 68 bytes, the least that every link carries. */
const PIECES_MAX = 1_366;

/** @returns the bytes up to the first uncaptured one, and the full length; null while a fragment is missing */
function reassembled(pieces: readonly Piece[]): { readonly bytes: Uint8Array; readonly length: number } | null {
  const captured: Uint8Array[] = [];
  let [length, isCut] = [0, false];
  for (const { offset, end, more, bytes } of pieces) {
    if (offset > length) return null;
    if (!isCut) captured.push(bytes.subarray(length - offset));
    isCut ||= bytes.length < end - offset;
    length = Math.max(length, end);
    if (!more) return { bytes: joined(captured), length };
  }
  return null;
}

export class Fragments {
  readonly #waiting = new Map<string, Piece[]>();

  /** The number of datagrams of which fragments are missing. */
  get incomplete(): number {
    return this.#waiting.size;
  }

  /** @returns the datagram that this packet completes, or null */
  take(header: Header, payload: Uint8Array): Datagram | null {
    const { src, dst, protocol, id, fragment, length } = header;
    if (!fragment) return { header, payload };
    const key = `${src} ${dst} ${protocol} ${id}`;
    const pieces = this.#waiting.get(key) ?? [];
    if (pieces.length === PIECES_MAX) return null;
    const place = pieces.findLastIndex(({ offset }) => offset <= fragment.offset) + 1;
    pieces.splice(place, 0, { ...fragment, end: fragment.offset + length, bytes: payload });
    this.#waiting.set(key, pieces);
    const found = pieces.at(-1)!.more ? null : reassembled(pieces);
    if (!found) return null;
    this.#waiting.delete(key);
    const whole = reassembledHeader(header, found.bytes, found.length);
    return { header: whole, payload: found.bytes.subarray(whole.start, whole.end) };
  }
}
