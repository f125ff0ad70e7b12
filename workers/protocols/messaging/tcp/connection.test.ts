// TCP between two nodes: the scenario `message-socket` with other settings.
import { expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { notes, received, run, violations, type Run } from '../../../dev/testing/run.ts';
import { hello } from '../scenarios/tcp/hello.ts';
import { socket } from '../scenarios/tcp/socket.ts';
import { tcpPresenter } from './panels.ts';
import type { Segment, State } from './state.ts';

type Sent = Segment & { readonly at: number };

function runWith(set: JsonObject, bugs: readonly string[] = []): Run {
  return run(applySettings(socket, { set, bugs }, registry), 100 * SECOND);
}

function segmentsFrom({ events }: Run, node: string): readonly Sent[] {
  return events.flatMap((event) =>
    event.node === node
      ? event.effects.flatMap((effect) =>
          effect.kind === 'send' ? [{ ...(effect.message as Segment), at: event.time / MILLISECOND }] : [],
        )
      : [],
  );
}

const dataOf = (done: Run): readonly Sent[] => segmentsFrom(done, 'C').filter(({ length }) => length > 0);

test('slow start: 10, 20, 40 and then the rest of 104 segments, a round trip apart', () => {
  const trips = new Map<number, number>();
  for (const { at } of dataOf(runWith({ lose: [] }))) {
    trips.set(Math.floor(at / 50), (trips.get(Math.floor(at / 50)) ?? 0) + 1);
  }
  expect([...trips]).toEqual([
    [1, 10],
    [2, 20],
    [3, 40],
    [4, 34],
  ]);
});

test('the third duplicate acknowledgement brings the lost segment again (RFC 5681, 3.2)', () => {
  const done = runWith({ lose: [25], sack: false });
  const seqs = dataOf(done).map(({ seq }) => seq);
  expect(seqs.filter((seq, index) => seqs.indexOf(seq) < index)).toEqual([34_753]);
  const again = dataOf(done)[seqs.lastIndexOf(34_753)]!;
  const asked = received(done, 'Segment').filter(
    ({ node, time, input }) =>
      node === 'C' && time / MILLISECOND <= again.at && (input.message as Segment).ack === 34_753,
  );
  expect(asked).toHaveLength(1 + 3);
});

test('both strips of bytes when the lost segment leaves again: what is missing at S is what C has sent twice', () => {
  const scenario = applySettings(socket, { set: { lose: [25], sack: false } }, registry);
  const [again] = notes(run(scenario, SECOND), 'tcp.fast-retransmit');
  const { kernel } = run(scenario, again!.time);
  const streamOf = (node: string) => tcpPresenter.project(kernel.worldView.state(node, 'tcp') as State).stream!;
  const [sends, receives] = [streamOf('C'), streamOf('S')];
  expect([sends.acknowledged, sends.next, sends.written]).toEqual([34_753, 86_881, 150_001]);
  expect(sends.flight[0]).toEqual({ from: 34_753, to: 36_201, fate: 'flying', times: 2 });
  expect(sends.flight.slice(1).every(({ times }) => times === 1)).toBe(true);
  expect([receives.received, receives.read, receives.beyond]).toEqual([34_753, 34_753, [{ from: 36_201, to: 43_441 }]]);
});

test('a FIN is no byte of a strip', () => {
  const { kernel } = run(hello, 148 * MILLISECOND);
  const streamOf = (node: string) => tcpPresenter.project(kernel.worldView.state(node, 'tcp') as State).stream!;
  expect([streamOf('C').flight.at(-1)!.to, streamOf('C').next, streamOf('S').received]).toEqual([6, 6, 6]);
});

test.each([
  ['read-beyond-gap', {}, 'tcp.read-as-written'],
  ['acknowledge-beyond-gap', {}, 'tcp.acknowledged-arrived'],
  ['window-ignored', { lose: [], receiveBuffer: 5000 }, 'tcp.window-respected'],
])('without its rule, %s is caught', (bug, set, invariant) => {
  expect(violations(runWith(set))).toEqual([]);
  expect(violations(runWith(set, [bug]))[0]).toContain(invariant);
});

test.each([
  [{ bytes: 2_000_000, receiveBuffer: 8000 }, 'persist'],
  [{ bytes: 2_000_000, receiveBuffer: 2_000_000 }, 'retransmit'],
  [{ bytes: 5000 }, 'tail'],
])('with %j the inspector names what holds the sender back', (set, wait) => {
  const scenario = applySettings(socket, { set: { ...set, lose: [], sack: true } }, registry);
  const { kernel } = run(scenario, dataOf(run(scenario, SECOND))[0]!.at * MILLISECOND + MILLISECOND);
  const [panel] = tcpPresenter.panels(kernel.worldView.state('C', 'tcp') as State);
  expect(panel).toHaveProperty(
    'fields',
    expect.arrayContaining([{ name: 'tcp.field.waits-for', value: { key: `tcp.patience.${wait}` } }]),
  );
});
