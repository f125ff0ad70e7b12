import { existsSync } from 'node:fs';
import { nearest } from '../../io/text/nearest.ts';
import { shown } from '../../core/util/shown.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import { placesOf, valuesOf, type Field, type FieldPosition } from '../../wire/field.ts';
import { bytesOfHex, hexOf } from '../../wire/kinds/hex.ts';
import { encode, type Codec } from '../../wire/codec.ts';
import { decode as decodeMessage } from '../../wire/decode.ts';
import { codecs } from '../../wire/codecs.ts';
import type { Sender } from '../../wire/wire.ts';
import { WireError } from '../../wire/wire-error.ts';
import { inFile } from '../system/input.ts';
import { linesOf } from '../system/lines.ts';
import { CommandError, jsonText, table } from '../system/terminal.ts';
import type { Context } from './shared/context.ts';

export type DecodeOptions = { readonly again?: true; readonly json?: true };

/** A message as it was typed, and its location. */
type Line = { readonly place: string; readonly sender: Sender; readonly bytes: Uint8Array };

type Result = {
  readonly direction: '>' | '<';
  readonly bytes: string;
  readonly fields: JsonObject;
  readonly places: readonly FieldPosition[];
  /** The re-encoded bytes, or the reason why the fields cannot be encoded. */
  readonly again?: string;
  readonly same?: boolean;
};

function protocolOf(name: string): Codec {
  const protocol = codecs.get(name);
  if (protocol) return protocol;
  const known = [...codecs.keys()].join(', ');
  const meant = nearest(name, codecs.keys());
  throw new CommandError('{name} is not built; {known} are{meant}', {
    name: shown(name),
    known,
    meant: meant === null ? '' : `. Did you mean ${meant}?`,
  });
}

/** Parses `>` (from the initiator of the connection; the default) or `<`, then hexadecimal digits, grouped or not. */
function lineOf(text: string, place: string): Line {
  const [, arrow, digits = ''] = /^\s*([<>]?)(.*)$/s.exec(text) ?? [];
  const bytes = bytesOfHex(digits.replace(/\s+/g, ''));
  if (bytes === null || bytes.length === 0) {
    throw new CommandError('{place}{found} is no message; expected > or <, then two hexadecimal digits for each byte', {
      place,
      found: shown(text.trim()),
    });
  }
  return { place, sender: arrow === '<' ? 'server' : 'client', bytes };
}

/** The messages in the file `name`, or `name` itself if it is a message in hexadecimal digits. */
function messagesOf(name: string): readonly Line[] {
  const typed = /^\s*[<>]?[\s\da-f]+$/i.test(name);
  if (typed && !existsSync(name)) return [lineOf(name, '')];
  return inFile(name, () =>
    Array.from(linesOf(name), (text, index) => ({ text, place: `line ${index + 1}: ` })).flatMap(({ text, place }) =>
      text.trim() === '' ? [] : [lineOf(text, place)],
    ),
  );
}

function withPlace<Value>(place: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw error instanceof WireError ? new CommandError('{place}{problem}', { place, problem: error.message }) : error;
  }
}

/** Re-encodes the fields of a message. */
function againOf(
  protocol: Codec,
  { sender, bytes }: Line,
  fields: JsonObject,
  conversation: Json,
): { readonly again: string; readonly same: boolean; readonly conversation: Json } {
  try {
    const encoded = encode(protocol, fields, sender, conversation);
    const again = hexOf(encoded.bytes);
    return { again, same: again === hexOf(bytes), conversation: encoded.conversation };
  } catch (error) {
    if (error instanceof WireError) return { again: error.message, same: false, conversation };
    throw error;
  }
}

function valueText({ value, meaning, expected }: Field): string {
  const plain = typeof value === 'string' ? value : value === undefined ? '' : JSON.stringify(value);
  return `${plain}${meaning === undefined ? '' : ` (${meaning})`}${expected === undefined ? '' : `; ${JSON.stringify(expected)} would be right`}`;
}

function rowsOf(fields: readonly Field[], indent = ''): readonly (readonly (string | number)[])[] {
  return fields.flatMap((field) => [
    [field.offset, field.length, `${indent}${field.name}`, valueText(field)],
    ...rowsOf(field.fields ?? [], `${indent}  `),
  ]);
}

/** Prints the fields of messages with their offsets. @returns 1 if `--again` re-encodes them to different bytes */
export async function decode(
  { terminal }: Context,
  name: string,
  input: string,
  options: DecodeOptions,
): Promise<number> {
  const protocol = protocolOf(name);
  const messages: Result[] = [];
  const texts: string[] = [];
  let read = protocol.begin;
  let written = protocol.begin;
  for (const line of messagesOf(input)) {
    const { fields, conversation } = withPlace(line.place, () =>
      decodeMessage(protocol, line.bytes, line.sender, read),
    );
    read = conversation;
    const values = valuesOf(fields);
    const again = options.again && againOf(protocol, line, values, written);
    if (again) written = again.conversation;
    const direction = line.sender === 'client' ? '>' : '<';
    messages.push({
      direction,
      bytes: hexOf(line.bytes),
      fields: values,
      places: placesOf(fields),
      ...(again && { again: again.again, same: again.same }),
    });
    const comparison = again ? `\nagain: ${again.same ? 'the same bytes' : again.again}\n` : '';
    texts.push(
      `${direction} ${line.bytes.length} bytes\n${table(['byte', 'length', 'field', 'value'], rowsOf(fields))}${comparison}`,
    );
  }
  await terminal.write(options.json ? jsonText({ protocol: name, messages }) : texts.join('\n'));
  return messages.some(({ same }) => same === false) ? 1 : 0;
}
