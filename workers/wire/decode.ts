/** Reads messages. Apart from `codec.ts`, so that a run, which only encodes, does not load the decoder. */
import type { Codec } from './codec.ts';
import { Decoder } from './decoder.ts';
import type { Field } from './field.ts';
import type { Sender } from './wire.ts';
import { WireError } from './wire-error.ts';

/** A decoded message, and the conversation state after it. */
export interface Decoded<Conversation> {
  readonly fields: readonly Field[];
  readonly conversation: Conversation;
}

/** Decodes one complete message. @throws WireError with the position of the first invalid byte */
export function decode<Conversation>(
  codec: Codec<Conversation>,
  bytes: Uint8Array,
  sender: Sender,
  conversation: Conversation = codec.begin,
): Decoded<Conversation> {
  const wire = new Decoder(bytes, sender, conversation);
  codec.message(wire);
  wire.finish();
  return { fields: wire.fields, conversation: wire.conversation };
}

/**
 * The fields of one message, as far as they can be read.
 * @param isCut whether the bytes are only its beginning
 */
export function decodeBeginning<Conversation>(
  codec: Codec<Conversation>,
  bytes: Uint8Array,
  sender: Sender,
  conversation: Conversation,
  isCut: boolean,
): Decoded<Conversation> & { readonly isMalformed: boolean } {
  const wire = new Decoder(bytes, sender, conversation, isCut);
  let isMalformed = false;
  try {
    codec.message(wire);
    wire.finish();
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    isMalformed = !isCut;
  }
  return { fields: wire.fieldsSoFar, conversation: wire.conversation, isMalformed };
}

/** The first message of a stream, and how many bytes it takes. */
export type FirstDecoded<Conversation> = Decoded<Conversation> & { readonly length: number };

/**
 * Decodes the first message of a stream; if it is incomplete, returns the minimum number of missing bytes. For
 * datagrams, which hold one message each, use `decode`.
 * @throws WireError with the position of the first invalid byte
 */
export function decodeNext<Conversation>(
  codec: Codec<Conversation>,
  stream: Uint8Array,
  sender: Sender,
  conversation: Conversation = codec.begin,
): FirstDecoded<Conversation> | { readonly missing: number } {
  const wire = new Decoder(stream, sender, conversation);
  try {
    codec.message(wire);
  } catch (error) {
    if (error instanceof WireError && error.key === 'wire.short') {
      return { missing: Math.max(1, Number(error.args['missing'])) };
    }
    throw error;
  }
  return { fields: wire.fields, conversation: wire.conversation, length: wire.position };
}

/** Like `decodeNext`, but returns null for an incomplete message. */
export function decodeFirst<Conversation>(
  codec: Codec<Conversation>,
  stream: Uint8Array,
  sender: Sender,
  conversation: Conversation = codec.begin,
): FirstDecoded<Conversation> | null {
  const found = decodeNext(codec, stream, sender, conversation);
  return 'missing' in found ? null : found;
}
