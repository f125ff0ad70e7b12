/**
 * Connections between two Linux kernels, recorded segment by segment, and the same programs, delays and losses here:
 * the same segments, but for what the RFCs leave open:
 * - which segments carry PSH, and whether a FIN travels alone or with the last data (RFC 9293, 3.9.1.2 and 3.10.4);
 * - how many segments one acknowledgement covers (RFC 1122, 4.2.3.2): a busy machine takes several at once;
 * - how much a receiver offers: Linux counts the memory that segments take, not their bytes;
 * - when a program gets to write: the recorded one was late now and then, so less was on its way than the window
 *   allowed. The one with BBR is not compared: Netsplit has no BBR.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { at, run } from '../../../dev/testing/run.ts';
import { socket } from '../scenarios/tcp/socket.ts';
import type { Request, Segment } from './state.ts';

type Recorded = {
  readonly ms: number;
  readonly from: 'client' | 'server';
  readonly flags: string;
  readonly seq: number;
  readonly ack?: number;
  readonly len: number;
  readonly retransmission?: true;
};
type Recording = {
  readonly name: string;
  readonly shows?: { readonly dataSegmentsPerRoundTrip?: readonly number[] };
  readonly segments: readonly Recorded[];
};

const file = path.join(import.meta.dirname, '../../../wire/testing/recorded/tcp.json');
const recordings = (JSON.parse(readFileSync(file, 'utf8')) as { readonly connections: readonly Recording[] })
  .connections;

/** What programs do, at which millisecond. */
type Action = readonly [ms: number, node: 'C' | 'S', request: Request];

type Told = {
  readonly name: string;
  readonly actions: readonly Action[];
  readonly config?: JsonObject;
  readonly cutUntil?: number;
};

function between(config: JsonObject, actions: readonly Action[] = []): Scenario {
  const workload = actions.map(([ms, node, request]) => ({ time: ms * MILLISECOND, node, process: 'tcp', request }));
  return { ...socket, processes: [{ protocol: 'tcp', nodes: 'all', config }], workload };
}

/** What is captured at the client; up to `cutUntil` (ms) nothing gets through. */
function captured(scenario: Scenario, cutUntil = 0): readonly Recorded[] {
  const cut = [at(0, { kind: 'cut', link: 'C-S' }), at(cutUntil * MILLISECOND, { kind: 'restore', link: 'C-S' })];
  const done = run(scenario, 60 * SECOND, cutUntil > 0 ? cut : []);
  return done.events.flatMap(({ node, time, input, effects }) => {
    if (node !== 'C') return [];
    const seen = (from: Recorded['from'], { flags, seq, ack, length }: Segment): Recorded => ({
      ms: time / MILLISECOND,
      from,
      flags,
      seq,
      ...(ack !== undefined && { ack }),
      len: length,
    });
    const came = input.kind === 'receive' ? [seen('server', input.message as Segment)] : [];
    return [
      ...came,
      ...effects.flatMap((effect) => (effect.kind === 'send' ? [seen('client', effect.message as Segment)] : [])),
    ];
  });
}

const line = ({ from, flags, seq, ack, len }: Recorded): string =>
  `${from} ${flags.replace('PSH,', '')} ${seq}+${len}${ack === undefined ? '' : ` ack ${ack}`}`;
const recordingOf = (name: string): Recording => recordings.find((recording) => recording.name === name)!;

/**
 * Segments under way once all is mended: after the first acknowledgement of something sent after the lost segment was
 * sent again.
 */
function onTheWayAfter(all: readonly Recorded[]): number {
  const ends = all.map(({ from, seq, len }) => (from === 'client' ? seq + len : 0));
  const again = all.findIndex(
    ({ from, seq, len }, index) => from === 'client' && len > 0 && ends.indexOf(seq + len) < index,
  );
  const until = Math.max(...ends.slice(0, again));
  const mended = all.findIndex(({ from, ack = 0 }) => from === 'server' && ack > until);
  const next = all.findIndex(({ from }, index) => from === 'server' && index > mended);
  return (Math.max(...ends.slice(0, next)) - all[mended]!.ack!) / 1448;
}

const write = (to: string, bytes: number): Request => ({ kind: 'write', to, bytes });
const close = (to: string): Request => ({ kind: 'close', to });

describe('like a recorded connection', () => {
  test.each<Told>([
    {
      name: 'handshake-and-close',
      actions: [
        [0, 'C', write('S', 5)],
        [76, 'S', write('C', 5)],
        [109, 'C', close('S')],
        [145, 'S', close('C')],
      ],
    },
    {
      name: 'server-closes-first',
      actions: [
        [0, 'C', write('S', 5)],
        [76, 'S', write('C', 3)],
        [76.1, 'S', close('C')],
        [257, 'C', close('S')],
      ],
    },
    {
      name: 'half-close',
      actions: [
        [0, 'C', write('S', 10)],
        [50.2, 'C', close('S')],
        [180, 'S', write('C', 13)],
        [180.2, 'S', close('C')],
      ],
    },
    {
      name: 'nagle-and-delayed-ack',
      actions: [
        [0, 'C', write('S', 2)],
        [55, 'C', write('S', 2)],
        [60, 'C', write('S', 2)],
        [65, 'C', write('S', 2)],
        [370, 'C', close('S')],
        [415, 'S', close('C')],
      ],
    },
    {
      name: 'syn-lost-twice',
      actions: [
        [0, 'C', write('S', 5)],
        [2080, 'S', write('C', 5)],
        [2140, 'C', close('S')],
        [2180, 'S', close('C')],
      ],
      cutUntil: 1500,
    },
    { name: 'connection-refused', actions: [[0, 'C', write('S', 5)]], config: { refusing: ['S'] } },
    {
      name: 'reset-by-close-with-unread-data',
      actions: [
        [0, 'C', write('S', 10)],
        [280, 'S', { kind: 'abort', to: 'C' }],
      ],
    },
  ])('$name: every segment, in this order, at about these times', ({ name, actions, config = {}, cutUntil = 0 }) => {
    const { segments } = recordingOf(name);
    const ours = captured(between(config, actions), cutUntil);
    expect(ours.map(line)).toEqual(segments.map(line));
    // The relay between the real ones was up to 20 ms late.
    for (const [index, { ms }] of segments.entries()) expect(Math.abs(ours[index]!.ms - ms)).toBeLessThan(40);
  });

  const dataOf = (segments: readonly Recorded[]): readonly number[] =>
    segments.flatMap(({ from, len, seq }) => (from === 'client' && len > 0 ? [seq] : []));
  const bulk = { from: 'C', to: 'S', bytes: 150_000 };

  test.each([
    ['slow-start-reno', {}],
    ['fast-retransmit-sack', { lose: [25] }],
  ])('%s: every data segment in this order, also those sent again', (name, config) => {
    expect(dataOf(captured(between({ ...bulk, ...config })))).toEqual(dataOf(recordingOf(name).segments));
  });

  test('slow-start-reno: as many segments in each round trip', () => {
    const trips = [0, 0, 0, 0];
    for (const { ms, from, len } of captured(between(bulk))) {
      if (from === 'client' && len > 0) trips[Math.floor(ms / 50) - 1]!++;
    }
    expect(trips).toEqual(recordingOf('slow-start-reno').shows?.dataSegmentsPerRoundTrip);
  });

  test('fast-retransmit-no-sack: the same segment again, after as many duplicates, and half the window from then on', () => {
    const { segments } = recordingOf('fast-retransmit-no-sack');
    const ours = captured(between({ ...bulk, sack: false, lose: [25] }));
    const again = (all: readonly Recorded[]): readonly number[] =>
      dataOf(all).filter((seq, index) => dataOf(all).indexOf(seq) < index);
    expect(again(ours)).toEqual(again(segments));
    const asked = (all: readonly Recorded[]): number =>
      all
        .slice(
          0,
          all.findLastIndex(({ seq, from }) => from === 'client' && seq === 34_753),
        )
        .filter(({ ack, from }) => from === 'server' && ack === 34_753).length;
    expect(asked(ours)).toBe(asked(segments));
    expect([onTheWayAfter(segments), onTheWayAfter(ours)]).toEqual([17, 17]);
  });

  test('zero-window: the same question, with a number that was acknowledged before, after waits that double', () => {
    const probes = (all: readonly Recorded[]): readonly Recorded[] => {
      const last = Math.max(...all.filter(({ ms, from }) => from === 'server' && ms < 3000).map(({ ack = 0 }) => ack));
      return all.filter(({ from, seq, len }) => from === 'client' && len === 0 && seq === last - 1 && seq > 0);
    };
    const ours = probes(
      captured(between({ ...bulk, bytes: 20_000, readAfter: 3097 * MILLISECOND, receiveBuffer: 2896 })),
    );
    const theirs = probes(recordingOf('zero-window').segments);
    expect(ours).toHaveLength(theirs.length);
    const waits = (all: readonly Recorded[]): readonly number[] =>
      all.slice(1).map(({ ms }, index) => ms - all[index]!.ms);
    waits(theirs).forEach((wait, index) => expect(waits(ours)[index]! / wait).toBeCloseTo(1, 0));
  });
});
