/** Serf above memberlist: gossip of members and events, as MessagePack. */
import { isObject } from '../../../core/util/json.ts';
import { readFrom, type Kind, type ValueNames } from '../../kinds/kind.ts';
import { u16, u8 } from '../../kinds/numbers.ts';
import { digits, isTable, raw } from '../../kinds/octets.ts';
import { encode, type Codec } from '../../codec.ts';
import type { Packing, Wire } from '../../wire.ts';
import { crc32 } from '../encodings/crc32.ts';
import { lzwPacked, lzwUnpacked } from '../encodings/lzw.ts';
import { bytesHead, isMap, listHead, packedMap, packedValue, type Dialect } from '../encodings/msgpack.ts';

const types: ValueNames = {
  0: 'ping',
  1: 'indirectPing',
  2: 'ackResp',
  3: 'suspect',
  4: 'alive',
  5: 'dead',
  6: 'pushPull',
  7: 'compound',
  8: 'user',
  9: 'compress',
  10: 'encrypt',
  11: 'nackResp',
  12: 'hasCrc',
  13: 'err',
};
const serfTypes: ValueNames = {
  0: 'leave',
  1: 'join',
  2: 'pushPull',
  3: 'userEvent',
  4: 'query',
  5: 'queryResponse',
  6: 'conflictResponse',
  7: 'keyRequest',
  8: 'keyResponse',
  9: 'relay',
};

const old: Dialect = { old: true };
/** The marker bytes of Serf's tags, and of its coordinates. */
const TAGS = 0xff;
const COORDINATE = 1;
const NIL = 0xc0;

/** The first byte after a length prefix. */
const firstInside: Kind<number> = {
  expected: '',
  read: (input) => (bytesHead.read(input) > 0 ? (input.peek() ?? -1) : -1),
  accept: () => undefined,
  write: () => undefined,
};

/** Bytes that are decoded as nested fields if they begin with the byte `first`. */
function inside(wire: Wire, name: string, first: number, body: () => void): void {
  const given = wire.given(name);
  const isGroup = wire.writing ? isTable(given) : readFrom(firstInside, wire.ahead) === first;
  if (isGroup) wire.group(name, () => wire.sized(null, bytesHead, body));
  else packedValue(wire, name, old);
}

/** Data of a member: its tags. */
function meta(wire: Wire): void {
  inside(wire, 'Meta', TAGS, () => {
    wire.field('magic', u8);
    wire.group('tags', () => packedMap(wire, old));
  });
}

/** An acknowledgement carries its sender's network coordinates. */
function payload(wire: Wire): void {
  inside(wire, 'Payload', COORDINATE, () => {
    wire.field('version', u8);
    wire.group('coordinate', () => packedMap(wire, { old: true, fractions: true }));
  });
}

/** The event buffer: a long list in which most slots are nil. */
function events(wire: Wire): void {
  wire.group('Events', () => {
    const length = wire.field('length', listHead);
    wire.list('not null', () => {
      for (let index = 0; index < length; index++) {
        const next = wire.given('event');
        const isEvent = wire.writing ? isObject(next) && next['index'] === index : wire.peek() !== NIL;
        if (!isEvent) wire.literal(NIL);
        else {
          wire.group('event', () => {
            wire.derived('index', () => index);
            packedMap(wire, old);
          });
        }
      }
    });
  });
}

function user(wire: Wire): void {
  wire.field('serfType', u8, serfTypes);
  wire.group('body', () => packedMap(wire, old, { Events: events }));
}

/** A compound message: all lengths, then the messages. */
function compound(wire: Wire): void {
  const count = wire.follows('count', u8, () => wire.count('messages'));
  const lengths = Array.from({ length: count }, (_, at) => readFrom(u16, wire.ahead.subarray(2 * at)) ?? 0);
  const settle: ((value: () => number) => void)[] = [];
  wire.list('lengths', () => lengths.forEach(() => settle.push(wire.computed('length', u16, 0))));
  wire.list('messages', () => {
    lengths.forEach((length, at) => {
      const start = wire.position;
      wire.before(wire.ahead.length - length, () => wire.group('message', () => message(wire)));
      const end = wire.position;
      settle[at]?.(() => end - start);
    });
  });
}

const lzw: Packing = { name: 'LZW', pack: lzwPacked, unpack: lzwUnpacked };
const SEEN = '(see message)';

function compressed(wire: Wire): void {
  const inner = wire.given('message');
  let start = wire.position;
  const buffer: Kind<string> = {
    expected: SEEN,
    read: (input) => (input.take(input.ahead.length).length > 0 ? SEEN : input.refuse('', 'LZW')),
    accept: () => SEEN,
    write: (output) =>
      output.put(lzwPacked(encode({ begin: null, message }, isObject(inner) ? inner : {}, wire.sender).bytes)),
  };
  const algorithm = (): void => {
    packedValue(wire, 'Algo', old);
    wire.derived('Algo (name)', () => 'lzw');
  };
  const content = (): void =>
    wire.sized(null, bytesHead, () => {
      start = wire.position;
      wire.field('Buf', buffer);
    });
  wire.group('body', () => packedMap(wire, old, { Algo: algorithm, Buf: content }));
  wire.again(start, () => wire.group('message', () => wire.packed(lzw, () => message(wire))));
}

function checked(wire: Wire): void {
  const settle = wire.computed('crc32', digits(4), '00000000');
  const start = wire.position;
  wire.group('message', () => message(wire));
  settle(() => crc32(wire.since(start)));
}

/** A push/pull exchange of the full state: the members, and Serf's own state. */
function pushPull(wire: Wire): void {
  wire.group('body', () => packedMap(wire, old));
  wire.list('nodes', () => {
    while (wire.count('node') > 0 || isMap(wire.peek())) wire.group('node', () => packedMap(wire, old, { Meta: meta }));
  });
  if (wire.more('userState')) wire.group('userState', () => user(wire));
}

const bodies: { readonly [type: number]: (wire: Wire) => void } = {
  6: pushPull,
  7: compound,
  8: user,
  9: compressed,
  10: (wire) => void wire.field('data', raw),
  12: checked,
};

function message(wire: Wire): void {
  const type = wire.field('type', u8, types);
  const body = bodies[type];
  if (body) body(wire);
  else wire.group('body', () => packedMap(wire, old, { Meta: meta, Payload: payload }));
}

export const serf: Codec = { begin: null, message };
