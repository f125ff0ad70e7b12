/** Kafka between clients and brokers (kafka.apache.org/protocol). */
import type { Json } from '../../../core/util/json.ts';
import { readFrom, type Kind, type ValueNames } from '../../kinds/kind.ts';
import { boolean, i16, i32, i64, i8, varint } from '../../kinds/numbers.ts';
import { bytesOfOctets, digits, isTable, octets, octetsOf, raw, type Octets } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import type { Wire } from '../../wire.ts';
import { apis, type Entry } from './kafka-messages.ts';
import { acknowledgements, apiNames, coordinatorTypes, errors, isolationLevels } from './kafka-names.ts';
import { batches } from './kafka-records.ts';

/** The pending requests, oldest first: a response does not name its API or version. */
type Conversation = { readonly asked: readonly (readonly [correlation: number, api: number, version: number])[] };
/** Some requests get no response, so the list is capped. No client has more than this in flight. */
const ASKED_MAX = 1000;
type KafkaWire = Wire<Conversation>;

const NULL = '[ Null ]';
const unsigned = varint(5);
/** In flexible versions a length is encoded plus one, so that 0 means null. */
const compact: Kind<number> = {
  expected: '-1 …',
  read: (input) => unsigned.read(input) - 1,
  accept: (given) => i32.accept(given),
  write: (output, value) => unsigned.write(output, value + 1),
};

/** Length-prefixed bytes, or null. */
function sizedBytes(length: Kind<number>, readable?: () => boolean): Kind<Octets> {
  return {
    expected: `${octets.expected}, "${NULL}"`,
    read(input) {
      const size = length.read(input);
      return size < 0 ? NULL : octetsOf(input.take(size), readable);
    },
    accept: (given) => octets.accept(given),
    write(output, value) {
      const bytes = bytesOfOctets(value) ?? new Uint8Array();
      length.write(output, value === NULL ? -1 : bytes.length);
      if (value !== NULL) output.put(bytes);
    },
  };
}
const always = (): boolean => true;
const texts = { fixed: sizedBytes(i16, always), compact: sizedBytes(compact, always) };
const buffers = { fixed: sizedBytes(i32), compact: sizedBytes(compact) };

const numbers: { readonly [type: string]: readonly [kind: Kind<Json>, names?: ValueNames] } = {
  i8: [i8],
  i16: [i16],
  i32: [i32],
  i64: [i64],
  bool: [boolean],
  uuid: [digits(16)],
  error: [i16, errors],
  api: [i16, apiNames],
  acks: [i16, acknowledgements],
  isolation: [i8, isolationLevels],
  coordinator: [i8, coordinatorTypes],
};

/** A count-prefixed array. A null array differs from an empty one. */
function list(wire: Wire, name: string, flexible: boolean, body: () => void): void {
  const count = flexible ? compact : i32;
  const flag = `${name} (null)`;
  if (wire.given(flag) === true || (!wire.writing && readFrom(count, wire.ahead) === -1)) {
    const start = wire.position;
    wire.silent(count, () => -1);
    wire.derived(flag, () => true, start);
  } else wire.counted(null, count, name, body);
}

/** The data that group members exchange, which is opaque to brokers (ConsumerProtocol). */
const memberData: { readonly [type: string]: (wire: Wire) => void } = {
  subscription(wire) {
    wire.field('version', i16);
    wire.list('topics', () => wire.counted(null, i32, 'topic', () => void wire.field('topic', texts.fixed)));
    wire.field('user_data', buffers.fixed);
    if (wire.more('rest')) wire.field('rest', raw);
  },
  assignment(wire) {
    wire.field('version', i16);
    wire.list('assigned_partitions', () =>
      wire.counted(null, i32, 'assigned', () =>
        wire.group('assigned', () => {
          wire.field('topic', texts.fixed);
          wire.list('partitions', () => wire.counted(null, i32, 'partition', () => void wire.field('partition', i32)));
        }),
      ),
    );
    wire.field('user_data', buffers.fixed);
    if (wire.more('rest')) wire.field('rest', raw);
  },
};

/** Length-prefixed bytes that hold a consumer's fields, or opaque data from another kind of client. */
function inside(wire: Wire, name: string, length: Kind<number>, body: (wire: Wire) => void): void {
  const given = wire.given(name);
  const isGroup = wire.writing ? isTable(given) : (readFrom(length, wire.ahead) ?? 0) > 0;
  if (!isGroup || !wire.attempt(() => wire.group(name, () => wire.sized(null, length, () => body(wire))))) {
    wire.field(name, sizedBytes(length));
  }
}

function records(wire: Wire, name: string, flexible: boolean): void {
  const length = flexible ? compact : i32;
  if (wire.writing ? wire.more(name) : (readFrom(length, wire.ahead) ?? 1) > 0) {
    wire.group(name, () => wire.sized(null, length, () => batches(wire)));
  } else {
    const flag = `${name} (null)`;
    const size = wire.silent(length, () => (wire.given(flag) === true ? -1 : 0));
    wire.derived(flag, () => (size < 0 ? true : undefined));
  }
}

function anyValue(wire: Wire, { name, content }: Entry, type: string, flexible: boolean): void {
  const form = flexible ? 'compact' : 'fixed';
  const data = memberData[type];
  if (data) inside(wire, name, flexible ? compact : i32, data);
  else if (type === 'records') records(wire, name, flexible);
  else if (type.startsWith('text')) wire.field(name, texts[form]);
  else if (content === 'bytes') wire.field(name, buffers[form]);
  else wire.field(name, ...numbers[type]!);
}

/** Fields that later versions may add anywhere (KIP-482). */
function tagged(wire: Wire, flexible: boolean): void {
  if (!flexible) return;
  wire.counted(null, unsigned, 'Tagged field', () =>
    wire.group('Tagged field', () => {
      wire.field('tag', unsigned);
      wire.sized(null, unsigned, () => wire.field('data', raw));
    }),
  );
}

function fields(wire: Wire, entries: readonly Entry[], version: number, flexible: boolean): void {
  for (const entry of entries) {
    const { name, content, list: isList, from, to } = entry;
    if (version < from || version > to) continue;
    const body = (): void => {
      if (typeof content === 'string') return anyValue(wire, entry, content, flexible);
      return wire.group(name, () => {
        fields(wire, content, version, flexible);
        // A group that is no list only puts fields together.
        if (isList) tagged(wire, flexible);
      });
    };
    if (isList) list(wire, name, flexible, body);
    else body();
  }
}

function message(wire: KafkaWire, side: 'request' | 'response', key: number, version: number): void {
  const api = apis.get(key);
  if (!api || version > api.versionMax) {
    if (wire.more('data')) wire.field('data', raw);
    return;
  }
  const flexible = version >= api.flexible;
  // ApiVersions responses always use the old header, so that every client can read them.
  if (side === 'request' || api.name !== 'ApiVersions') tagged(wire, flexible);
  fields(wire, api[side], version, flexible);
  tagged(wire, flexible);
  // Some programs write trailing bytes after the fields, which their peers skip.
  if (wire.more('rest')) wire.field('rest', raw);
}

function request(wire: KafkaWire): void {
  const key = wire.field('api_key', i16, apiNames);
  const version = wire.field('api_version', i16);
  const correlation = wire.field('correlation_id', i32);
  wire.conversation = { asked: [...wire.conversation.asked, [correlation, key, version] as const].slice(-ASKED_MAX) };
  wire.field('client_id', texts.fixed);
  message(wire, 'request', key, version);
}

function response(wire: KafkaWire): void {
  const correlation = wire.field('correlation_id', i32);
  const { asked } = wire.conversation;
  const at = asked.findIndex(([one]) => one === correlation);
  // When encoding, the given API key wins: a restarted client reuses its correlation ids.
  const key = i16.accept(wire.given('api_key') ?? null) ?? asked[at]?.[1] ?? -1;
  const version = i16.accept(wire.given('version') ?? null) ?? asked[at]?.[2] ?? -1;
  // Answers come in the order of the requests.
  wire.conversation = { asked: asked.slice(at + 1) };
  if (key >= 0) {
    wire.derived('api_key', () => key, wire.position, apiNames);
    wire.derived('version', () => version);
  }
  message(wire, 'response', key, version);
}

export const kafka: Codec<Conversation> = {
  begin: { asked: [] },
  message: (wire) => wire.sized('len', i32, () => (wire.sender === 'client' ? request(wire) : response(wire))),
};
