/** Where the messages of a protocol begin and end in a stream. No field is decoded for that. */
import type { Json } from '../../../core/util/json.ts';
import type { Sender } from '../../../wire/wire.ts';

/** Returned instead of a length: more bytes are needed, or no message begins here. */
export const [MORE, NONE] = [0, -1] as const;

export type Framing = {
  /** The length of the message that begins at `at`, `MORE` or `NONE`. */
  readonly length: (bytes: Uint8Array, at: number, sender: Sender) => number;
  /** Whether the bytes at `at` are certainly the start of a message, at any position in a stream. */
  readonly isStart?: (bytes: Uint8Array, at: number, sender: Sender, conversation: Json) => boolean;
  /** How many leading bytes give a message's name and its effect on the conversation. Default: all. */
  readonly head?: (bytes: Uint8Array, at: number, sender: Sender) => number;
};

/**
 * Follows the lengths of messages from `at` on.
 * @returns how many have a valid header, and whether the last ends with the bytes; null if one has none
 */
export function chainOf(
  { length }: Pick<Framing, 'length'>,
  bytes: Uint8Array,
  start: number,
  sender: Sender,
): { readonly count: number; readonly isExact: boolean } | null {
  let [at, count] = [start, 0];
  while (at < bytes.length) {
    const size = length(bytes, at, sender);
    if (size === NONE) return null;
    if (size === MORE) break;
    [at, count] = [at + size, count + 1];
  }
  return { count, isExact: at === bytes.length };
}
