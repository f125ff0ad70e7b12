/** The bytes of messages that simulated TCP carries, kept until no segment needs them any more. */
import type { StreamBytes, StreamPart } from '../../core/model/bytes.ts';
import type { Json } from '../../core/util/json.ts';
import type { PacketId } from '../../core/model/packet.ts';
import { encodeUtf8 } from '../../wire/kinds/utf8.ts';
import { SNAP_LENGTH } from './frame.ts';

/** A message that segments carry, and its offset in the stream. */
type Carried = { readonly bytes: Uint8Array; readonly rewrite: (message: Json) => Uint8Array; start: number | null };

/** The most messages and bytes that are kept after delivery. */
const DELIVERED_MAX = 1000;
const DELIVERED_BYTES_MAX = 64 * 1024 * 1024;

const within = (value: number, most: number): number => Math.min(most, Math.max(0, value));

export class CarriedMessages {
  readonly #delivered: { readonly packet: PacketId; readonly length: number }[] = [];
  #deliveredBytes = 0;
  readonly #carriedMessages = new Map<PacketId, Carried>();

  /** @param rewrite encodes a replacement message */
  keep(packet: PacketId, bytes: Uint8Array, rewrite: Carried['rewrite']): void {
    this.#carriedMessages.set(packet, { bytes, rewrite, start: null });
  }

  /** Carried messages may be sent again although they have arrived: the newest are kept. */
  deliver(packet: PacketId): void {
    const parcel = this.#carriedMessages.get(packet);
    if (!parcel) return;
    this.#delivered.push({ packet, length: parcel.bytes.length });
    this.#deliveredBytes += parcel.bytes.length;
    while (this.#delivered.length > DELIVERED_MAX || this.#deliveredBytes > DELIVERED_BYTES_MAX) {
      const oldest = this.#delivered.shift()!;
      this.#deliveredBytes -= oldest.length;
      this.#carriedMessages.delete(oldest.packet);
    }
  }

  /**
   * The data of a segment.
   * @param isChanged whether the user has changed it: a part with a new length shifts the following parts
   */
  data(message: Json, bytes: StreamBytes<Json>, isChanged: boolean): Uint8Array {
    const known = bytes.parts(message).flatMap((part) => {
      const content = this.#contentOf(part, isChanged);
      return content ? [{ at: part.at, content, grown: isChanged ? content.length - (part.to - part.from) : 0 }] : [];
    });
    // The user may have changed the parts' offsets too.
    const data = new Uint8Array(
      within(
        known.reduce((length, { grown }) => length + grown, bytes.length(message)),
        SNAP_LENGTH,
      ),
    );
    let moved = 0;
    for (const { at, content, grown } of known) {
      const start = within(at + moved, data.length);
      data.set(content.subarray(0, data.length - start), start);
      moved += grown;
    }
    return data;
  }

  #contentOf({ from, to, text, packet, parcel }: StreamPart, isChanged: boolean): Uint8Array | null {
    if (text !== undefined) return encodeUtf8(text);
    const carried = packet === undefined ? undefined : this.#carriedMessages.get(packet);
    if (!carried) return null;
    // The first segment with any of the message's bytes has its first byte.
    carried.start ??= from;
    const start = from - carried.start;
    // The message ends in this segment, which carries its content.
    return isChanged && parcel
      ? carried.rewrite(parcel.message).subarray(start)
      : carried.bytes.subarray(start, start + to - from);
  }
}
