import type { Json, JsonObject } from '../core/util/json.ts';
import { Decoder } from './decoder.ts';
import { Encoder } from './encoder.ts';
import type { Field } from './field.ts';
import type { Sender, Wire } from './wire.ts';
import { WireError } from './wire-error.ts';

/** The messages of a protocol, described once for both ways. */
export interface Codec<Conversation = Json> {
  /** What a conversation begins with. */
  readonly begin: Conversation;
  /** Names the fields of the next message. */
  message(wire: Wire<Conversation>): void;
  /** What can still be relied on when messages of a sender were missed. Default: all. */
  afterGap?(conversation: Conversation, sender: Sender): Conversation;
}

/** What was said, and what the conversation has become by it. */
export interface Decoded<Conversation> {
  readonly fields: readonly Field[];
  readonly conversation: Conversation;
}

export interface Encoded<Conversation> {
  readonly bytes: Uint8Array;
  readonly conversation: Conversation;
}

/** The fields of one whole message. @throws WireError that names the place where the bytes stop being one */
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
 * The first message of a stream; where it is not whole, how many bytes are missing at least. What comes in packets is a
 * message each: for that there is `decode`.
 * @throws WireError that names the place where the bytes stop being one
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

/** The same, or null where it is not whole. */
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
 * The bytes of one message. Lengths, counts, checksums and names of numbers need not be given: they follow from the
 * rest.
 * @throws WireError that names a field that is missing or impossible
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
