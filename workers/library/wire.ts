/** `netsplit/wire`: real messages as bytes and as fields, as `netsplit decode` reads them. */
import type { Json, JsonObject } from '../core/util/json.ts';
import { codecNames } from '../wire/codec-names.ts';
import { decode as decodeWith, encode as encodeWith, type Codec } from '../wire/codec.ts';
import { codecs } from '../wire/codecs.ts';
import { valuesOf, type Field } from '../wire/field.ts';

export type { Field };

/** The names that `decode` and `encode` take. */
export const formats: readonly string[] = codecNames;

/** The sender of the message, and the `conversation` that the call for the previous message returned. */
export type Context = { readonly sender?: 'client' | 'server'; readonly conversation?: Json };

function codecOf(format: string): Codec {
  const codec = codecs.get(format);
  if (!codec) throw new Error(`There is no format ${JSON.stringify(format)}; there are: ${formats.join(', ')}`);
  return codec;
}

/** One whole message. `fields` say where each value stands. @throws an error that names the place of what is wrong */
export function decode(
  format: string,
  bytes: Uint8Array,
  { sender = 'client', conversation }: Context = {},
): { readonly values: JsonObject; readonly fields: readonly Field[]; readonly conversation: Json } {
  const decoded = decodeWith(codecOf(format), bytes, sender, conversation);
  return { values: valuesOf(decoded.fields), ...decoded };
}

/** The message with these `values`. Lengths, counts and checksums may be left out. */
export function encode(
  format: string,
  values: JsonObject,
  { sender = 'client', conversation }: Context = {},
): { readonly bytes: Uint8Array; readonly conversation: Json } {
  return encodeWith(codecOf(format), values, sender, conversation);
}
