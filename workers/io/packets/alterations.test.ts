// A packet that a person has altered is the same in the list, for a filter and in what is saved.
import { expect, test } from 'vitest';
import { packetsIn } from '../captures/testing/files.ts';
import type { PacketRow } from '../../core/contract/types.ts';
import { readFilter } from '../scenarios/filter.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { compareAddresses, type Intervention } from '../../core/model/intervention.ts';
import type { Json } from '../../core/util/json.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { finish } from '../../dev/testing/small.ts';
import { decodeUtf8 } from '../../wire/kinds/utf8.ts';
import { captureOf } from './capture.ts';
import { TrafficReader } from './reader.ts';

const EVENTS = 200;

function rowsOf(
  reader: TrafficReader,
  filter: string,
  fields: readonly string[] = [],
  events = EVENTS,
): readonly PacketRow[] {
  const list = finish(reader.list(events, readFilter(filter), 0, fields));
  if (!list.ok) throw new Error(list.problem.key);
  return list.value.rows;
}

/** A run in which the first packet that a filter finds is held, altered 50 ms later, and let go. */
function altered(id: string, filter: string, alterations: (row: PacketRow) => readonly Intervention[]) {
  const scenario = builtinScenarios.find((one) => one.id === id)!;
  const plain: Setup = { scenario, seed: scenario.seed, registry, interventions: scenario.interventions };
  const sent = rowsOf(new TrafficReader(plain), filter)[0]!;
  const { packet, time } = sent;
  const actions: readonly Intervention[] = [
    { kind: 'hold', packet },
    ...alterations(sent),
    { kind: 'release', packet },
  ];
  const added = actions.map((action, order) => ({
    id: `action ${order}`,
    at: { time: time + (order === 0 ? 1 : 50 * MILLISECOND), done: 0, order },
    do: action,
  }));
  const setup = {
    ...plain,
    interventions: [...scenario.interventions, ...added].toSorted((a, b) => compareAddresses(a.at, b.at)),
  };
  const reader = new TrafficReader(setup);
  return {
    sent,
    rows: (text: string, fields?: readonly string[], events?: number) => rowsOf(reader, text, fields, events),
    shown: () => finish(reader.detail(EVENTS, packet, Infinity)),
    saved: (form: 'pcapng' | 'har') => finish(captureOf(setup, EVENTS, form)),
  };
}

const changing =
  (before: string | RegExp, after: string) =>
  ({ packet, message }: PacketRow): readonly Intervention[] => [
    { kind: 'change', packet, message: JSON.parse(JSON.stringify(message).replace(before, after)) as Json },
  ];

test('a filter finds a changed message by what it says since, and no longer by what it said', () => {
  const { sent, rows } = altered('raft-election', 'raft.kind == "RequestVote"', changing('"term":1', '"term":300'));
  const itself = `frame.number == ${sent.number}`;
  // It is listed as it was sent, until the tape has grown as far as the change.
  expect(rows(`${itself} && raft.term == 1`, [], sent.event + 1)).toHaveLength(1);
  expect(rows(`${itself} && raft.term == 1`)).toEqual([]);
  // 300 takes two bytes in protobuf.
  expect(rows(`${itself} && raft.term == 300`, ['frame.len'])).toMatchObject([
    { changed: true, length: sent.length + 1, values: [String(sent.length + 1)] },
  ]);
});

test('a message that a segment carries is found changed, as it is meant and as it is written', () => {
  const { sent, rows } = altered(
    'broker-work-queue',
    'rabbitmq.kind == "Deliver"',
    changing('"exchange":""', '"exchange":"elsewhere"'),
  );
  for (const filter of ['rabbitmq.exchange == "elsewhere"', 'frame contains "elsewhere"']) {
    expect(rows(filter).map(({ number }) => number)).toEqual([sent.number]);
  }
});

test('a changed packet that is passed on has its new bytes on each further link', () => {
  const { sent, rows } = altered('routing-two-ways', 'probe', changing('"size":1000', '"size":600'));
  const hops = rows('probe').filter(({ packet }) => packet === sent.packet);
  expect(hops.length).toBeGreaterThan(1);
  expect(hops.map(({ length }) => length)).toEqual(hops.map(() => sent.length - 400));
});

test.each([
  ['raft-election', 'raft.kind == "RequestVote"', /"term":1/, '"term":9999999999'],
  ['message-post', 'tcp.flags.syn == 1', /"segmentBytes":\d+/, '"segmentBytes":70000'],
  ['message-post', 'http.request.method == "POST"', /"to":\d+/, '"to":70000'],
])(
  '%s, %s: a value that its format has no bytes for is listed and saved all the same',
  (scenario, filter, before, after) => {
    const { sent, rows, saved } = altered(scenario, filter, changing(before, after));
    const row = rows('frame')[sent.number - 1]!;
    expect(JSON.stringify(row.message)).toContain(after);
    expect(packetsIn(saved('pcapng'))[sent.number - 1]!.length).toBe(row.length);
  },
);

test('a filter reads the damaged bytes', () => {
  // The time to live is the ninth byte of IPv4, behind the 14 of Ethernet.
  const { sent, rows } = altered('raft-election', 'raft.kind == "RequestVote"', ({ packet }) => [
    { kind: 'damage', packet, offset: 22, bytes: '07' },
  ]);
  expect(rows('ip.ttl == 7')).toMatchObject([{ number: sent.number, damaged: true, lost: true }]);
});

test('a capture has the packets of the list in their order, the altered one with the bytes that are shown', () => {
  const both = (row: PacketRow): readonly Intervention[] => [
    { kind: 'damage', packet: row.packet, offset: 22, bytes: '07' },
    ...changing('"term":1', '"term":300')(row),
  ];
  const { sent, rows, shown, saved } = altered('raft-election', 'raft.kind == "RequestVote"', both);
  const file = saved('pcapng');
  const [listed, packets] = [rows('frame'), packetsIn(file)];
  expect(packets.map(({ at, length }) => [Number(at), length])).toEqual(
    listed.map(({ time, length }) => [time, length]),
  );
  const { bytes } = packets[sent.number - 1]!;
  expect(Array.from(bytes)).toEqual(Array.from(shown()!.bytes));
  expect([bytes[22], bytes.length]).toEqual([7, sent.length + 1]);
  expect(Buffer.from(file).includes(`${sent.from} to ${sent.to}, changed on the way, damaged on the way`)).toBe(true);
});

test('an archive has a response as its client got it', () => {
  const { saved } = altered('message-post', 'http.response.code == 201', changing('"status":201', '"status":503'));
  expect(decodeUtf8(saved('har'))).toContain('"status": 503');
});

const duplicating = ({ packet }: PacketRow): readonly Intervention[] => [
  { kind: 'duplicate', packet },
  { kind: 'release', packet: `${packet}.1` },
];

test('a copy is listed and saved once, with the bytes of its original', () => {
  const { sent, rows, saved } = altered('raft-election', 'raft.kind == "RequestVote"', duplicating);
  const copies = rows('frame').filter(({ packet }) => packet === `${sent.packet}.1`);
  expect(copies).toMatchObject([
    { message: sent.message, from: sent.from, to: sent.to, time: sent.time + 50 * MILLISECOND },
  ]);
  const packets = packetsIn(saved('pcapng'));
  expect(packets[copies[0]!.number - 1]!.bytes).toEqual(packets[sent.number - 1]!.bytes);
});

test('a copy of a request is no second entry of an archive', () => {
  const entries = (alterations: typeof duplicating): number =>
    JSON.parse(decodeUtf8(altered('message-post', 'http.request.method == "POST"', alterations).saved('har'))!).log
      .entries.length;
  expect(entries(duplicating)).toBe(entries(() => []));
});
