/** The record of the first sender's newest message, byte by byte in each encoding. */
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { BytesDiagram, EncodedByte } from '../../../../core/model/presentation/diagram.ts';
import { hexOf } from '../../../../wire/kinds/hex.ts';
import { PACKET_EVENTS } from '../../../shared/charts/crossings.ts';
import { isEventOf } from '../../../shared/folds/access.ts';
import { encodeRecord, encodings, recordOf, type Encoding, type SensorRecord } from '../encoding.ts';
import { patterns } from '../protocol.ts';
import { HEADERS, SMALLEST } from '../size.ts';
import type { Config } from '../state.ts';
import { endedBy } from '../tally.ts';
import { commonConfig } from './sums.ts';

type Value = {
  /** `config` is that at the time of sending. */
  readonly newest: { readonly packet: string; readonly number: number; readonly config: Config } | null;
  readonly state: BytesDiagram['state'];
  readonly used: readonly string[];
};

const SHOWN_MAX = 160;
const names = { json: 'JSON', cbor: 'CBOR', messagepack: 'MessagePack', protobuf: 'Protobuf' };

/** Where each field's value begins and ends. The fields up to one are encoded as they are in the whole record. */
function findValues(encoding: Encoding, record: SensorRecord): (readonly [from: number, until: number])[] {
  const lengthOf = (fields: SensorRecord['fields']) => encodeRecord(encoding, { ...record, fields }).length;
  const endOf = (count: number) => lengthOf(record.fields.slice(0, count)) - Number(encoding === 'json');
  return record.fields.map(([, value], at) => [
    // Protobuf has one byte in place of a name. The other codecs write a lone `value` without any name.
    encoding === 'protobuf' ? endOf(at) + 1 : endOf(at + 1) - lengthOf([['value', value]]),
    endOf(at + 1),
  ]);
}

function describeBytes(encoding: Encoding, record: SensorRecord, bytes: Uint8Array): EncodedByte[] {
  const values = findValues(encoding, record);
  return Array.from(bytes.subarray(0, SHOWN_MAX), (byte, at) => {
    const field = values.findIndex(([, until]) => at < until);
    const [name = '', value] = record.fields[field] ?? [];
    const [from = Infinity] = values[field] ?? [];
    const isValue = at >= from;
    const isLetter = isValue
      ? typeof value === 'string' && at > from
      : encoding !== 'protobuf' && at >= from - name.length;
    const isText = (encoding === 'json' || isLetter) && byte >= 0x20 && byte < 0x7f;
    const isComma = encoding === 'json' && at === values[field - 1]?.[1];
    const isPunctuation = field < 0 || isComma || (at === 0 && encoding !== 'protobuf');
    const text = isText ? String.fromCharCode(byte) : hexOf(Uint8Array.of(byte));
    return { text, field: isPunctuation ? null : field, isValue };
  });
}

export const patternsEncodings: ChartFold<Value> = {
  part: 'diagrams',
  on: PACKET_EVENTS,
  initial: { newest: null, state: 'unsent', used: [] },
  step(value, event, worldView) {
    if (value.state === 'travels') {
      if (!endedBy(event).includes(value.newest!.packet)) return value;
      return { ...value, state: event.input.kind === 'receive' ? 'arrived' : 'lost' };
    }
    const config = commonConfig(worldView);
    if (!isEventOf(patterns, event) || event.node !== config?.senders[0] || config.encoding === 'none') return value;
    const sent = event.effects.find((effect) => effect.kind === 'send');
    if (sent?.message.kind !== 'Message') return value;
    const newest = { packet: sent.packet, number: sent.message.number, config };
    return { newest, state: 'travels', used: [...new Set([...value.used, config.encoding])] };
  },
  read({ newest, state, used }, _time, worldView) {
    const config = newest?.config ?? commonConfig(worldView);
    const [sender, receiver] = [config?.senders[0], config?.receivers[0]];
    if (!config || config.encoding === 'none' || sender === undefined || receiver === undefined) return {};
    const record = recordOf(config, sender, newest?.number ?? 1);
    const formats = encodings.map((encoding) => {
      const bytes = encodeRecord(encoding, record);
      const use = !used.includes(encoding) ? 'never' : encoding === config.encoding ? 'now' : 'earlier';
      const schema = record.fields.map(([name], at) => `${name} = ${at + 1}`).join(', ');
      return {
        name: names[encoding],
        ...(encoding === 'protobuf' && { schema }),
        use,
        length: bytes.length,
        onLink: Math.max(SMALLEST, HEADERS + bytes.length),
        bytes: describeBytes(encoding, record, bytes),
      } as const;
    });
    const diagram: BytesDiagram = {
      kind: 'bytes',
      nodes: [
        { node: sender, role: 'patterns.role.sender' },
        { node: receiver, role: 'patterns.role.receiver' },
      ],
      fields: record.fields.map(([name, value]) => ({
        name,
        value: [value].flat().slice(0, 8).map(String).join(', '),
      })),
      state,
      formats,
    };
    return { diagrams: [diagram] };
  },
};
