/** A framer finds the message boundaries of one connection. */
import type { Json } from '../../../core/util/json.ts';
import type { Sender } from '../../../wire/wire.ts';
import { chainOf, MORE, NONE, type Framing } from './framing.ts';

/** A message, or a part of one whose length is known: the head of HTTP/1.1, its body, a chunk. */
export type Part = {
  readonly length: number;
  readonly isLast: boolean;
  /** For a first part: as `Framing.head`. */
  readonly head?: number;
  /** For a first part: the codec state needed to decode the message, if the framer keeps it. */
  readonly conversation?: Json;
  /** For a response: the number of earlier requests whose responses fell into a gap of the capture. */
  readonly unanswered?: number;
  /** For a response: its body goes on until the server closes the connection. */
  readonly endsAtClose?: boolean;
  /** Whether the part continues a message that has already been reported. */
  readonly isTail?: true;
};

export interface Framer {
  /** The part that begins at `at`. */
  next(bytes: Uint8Array, at: number, sender: Sender): Part | typeof MORE | typeof NONE;
  /** Whether a message begins at `at` of a segment, when the position in the stream is unknown. */
  isStart(bytes: Uint8Array, at: number, sender: Sender, conversation: Json): boolean;
  /** Drops the message that is being read. @param begun leftover bytes, too few to contain a length */
  abandon?(sender: Sender, begun: Uint8Array): void;
}

export function framerOf(framing: Framing): Framer {
  return {
    next(bytes, at, sender) {
      const length = framing.length(bytes, at, sender);
      if (length === MORE || length === NONE) return length;
      return { length, isLast: true, head: framing.head?.(bytes, at, sender) ?? Infinity };
    },
    // Most segments hold whole messages.
    isStart: (bytes, at, sender, conversation) =>
      (at === 0 && chainOf(framing, bytes, 0, sender)?.isExact === true) ||
      (framing.isStart?.(bytes, at, sender, conversation) ?? false),
  };
}
