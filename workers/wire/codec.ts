import type { Json, JsonObject } from '../core/util/json.ts';
import { Decoder } from './decoder.ts';
import { Encoder } from './encoder.ts';
import type { Field } from './field.ts';
import type { Sender, Wire } from './wire.ts';
import { WireError } from './wire-error.ts';

/** A protocol's message format: one description for both encoding and decoding. */
export interface Codec<Conversation = Json> {
  /** The initial conversation state. */
  readonly begin: Conversation;
  /** Names the fields of the next message. */
  message(wire: Wire<Conversation>): void;
  /** The conversation state that stays valid after missed messages from a sender. Default: all of it. */
  afterGap?(conversation: Conversation, sender: Sender): Conversation;
}

/** A decoded message, and the conversation state after it. */
export interface Decoded<Conversation> {
  readonly fields: readonly Field[];
  readonly conversation: Conversation;
}

export interface Encoded<Conversation> {
  readonly bytes: Uint8Array;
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
export type First<Conversation> = Decoded<Conversation> & { readonly length: number };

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
): First<Conversation> | { readonly missing: number } {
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
): First<Conversation> | null {
  const found = decodeNext(codec, stream, sender, conversation);
  return 'missing' in found ? null : found;
}

/**
 * Encodes one message. Lengths, counts, checksums and the names of numbers may be omitted: they are derived.
 * @throws WireError that names a missing or invalid field
 */
export function encode<Conversation>(
  codec: Codec<Conversation>,
  values: JsonObject,
  sender: Sender,
  conversation: Conversation = codec.begin,
): Encoded<Conversation> {
  const wire = new Encoder(values, sender, conversation);
  codec.message(wire);
  return { bytes: wire.since(0), conversation: wire.conversation };
}
