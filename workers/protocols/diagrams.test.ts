// Each diagram against what a textbook, or the scenario's own settings, say that it must show.
import { describe, expect, test } from 'vitest';
import type { AddressedIntervention } from '../core/model/intervention.ts';
import type { Diagram, QueuesDiagram } from '../core/model/presentation/diagram.ts';
import { MILLISECOND } from '../core/model/time.ts';
import type { JsonObject } from '../core/util/json.ts';
import { at, metric, notes, run, type Run } from '../dev/testing/run.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { paxosWarnings } from './paxos/paxos/warnings.ts';
import { builtinScenarios, registry } from './registry.ts';

function runOf(id: string, milliseconds: number, set: JsonObject = {}, done: AddressedIntervention[] = []): Run {
  const scenario = applySettings(
    builtinScenarios.find((each) => each.id === id)!,
    { set },
    registry,
  );
  return run(scenario, milliseconds * MILLISECOND, done);
}

function shownIn<Kind extends Diagram['kind']>({ kernel }: Run, kind: Kind, time?: number) {
  const { diagrams = [] } = kernel.folds.chartReading(kernel.world, kernel.worldView, time);
  return diagrams.findLast((each): each is Extract<Diagram, { kind: Kind }> => each.kind === kind)!;
}

const textsIn = ({ rows }: QueuesDiagram): string[][] => rows.map(({ items }) => items.map(({ text }) => text));

describe('two majorities', () => {
  const sizes = [3, 5, 7].flatMap((acceptors) => [1, 2, 3, 4, 5].map((quorum) => [acceptors, quorum] as const));

  test.each(sizes)('of %i acceptors, quorums of %i conflict exactly if they need not meet', (acceptors, quorum) => {
    const { earlier, later, conflict } = shownIn(runOf('paxos-majority', 400, { acceptors, quorum }), 'majorities');
    const size = Math.min(quorum, acceptors);
    expect([earlier!.members.length, later!.members.length]).toEqual([size, size]);
    expect(earlier!.members.filter((node) => later!.members.includes(node))).toHaveLength(
      Math.max(0, 2 * size - acceptors),
    );
    expect(conflict !== undefined).toBe(2 * size <= acceptors);
  });

  test('a quorum of more than there are is warned of', () => {
    const majority = builtinScenarios.find(({ id }) => id === 'paxos-majority')!;
    const warningsAt = (quorum: number) => paxosWarnings(applySettings(majority, { set: { quorum } }, registry));
    expect([5, 6].map((quorum) => warningsAt(quorum).map(({ key }) => key))).toEqual([[], ['warning.paxos-quorum']]);
  });

  test('a thrifty proposer asks all acceptors once one of its own is down', () => {
    const crashed = runOf('paxos-majority', 1000, {}, [at(150 * MILLISECOND, { kind: 'crash', node: 'S3' })]);
    expect(notes(crashed, 'paxos.chosen').map(({ args }) => args['value'])).toEqual(['X']);
    expect(shownIn(crashed, 'majorities').later!.members).toContain('S1');
  });

  test('Raft’s voters are those whose votes were sent, and a holder is among them', () => {
    const elected = runOf('raft-leader-crash', 2500);
    const { earlier, later } = shownIn(elected, 'majorities');
    const { node, term } = notes(elected, 'raft.leader').at(-1)!.args;
    const granted = elected.events.filter(({ effects }) =>
      effects.some((effect) => {
        const message = effect.kind === 'send' && effect.to === node ? (effect.message as JsonObject) : {};
        return message['voteGranted'] === true && message['term'] === term;
      }),
    );
    expect(later!.members).toEqual([node, ...granted.map((event) => event.node)]);
    expect(later!.members.some((voter) => earlier!.members.includes(voter))).toBe(true);
  });
});

test('smooth round-robin has the credits and the order of nginx’s example', () => {
  // From the message of the commit that added it to nginx.
  const credits = [
    [5, 1, 1],
    [3, 2, 2],
    [1, 3, 3],
    [6, -3, 4],
    [4, -2, 5],
    [9, -1, -1],
    [7, 0, 0],
  ];
  const shown = credits.map((_, index) => shownIn(runOf('balance-credits', 50 + 100 * index), 'turns'));
  expect(shown.map(({ servers }) => servers.map(({ credit }) => credit))).toEqual(credits);
  expect(shown.at(-1)!.order).toEqual(['S1', 'S1', 'S2', 'S1', 'S3', 'S1', 'S1']);
});

test('a router’s map keeps a cut link until the news has come, and its route until it has computed', () => {
  const cut = at(11_040 * MILLISECOND, { kind: 'cut', link: 'A-C' });
  const mapsAt = (milliseconds: number) =>
    shownIn(runOf('routing-two-ways', milliseconds, {}, [cut]), 'maps', milliseconds * MILLISECOND).routers;
  const outdatedAt = (milliseconds: number) =>
    mapsAt(milliseconds)
      .flatMap(({ node, links }) => (links.some(({ state }) => state !== 'right') ? [node] : []))
      .sort();
  // Both ends notice after 2 ms, and a link takes 20 ms.
  expect([11_039, 11_041, 11_050, 11_100].map(outdatedAt)).toEqual([[], ['A', 'B', 'C', 'D'], ['B', 'D'], []]);
  const routeAt = (milliseconds: number) =>
    mapsAt(milliseconds)
      .find(({ node }) => node === 'A')!
      .routes.find(({ to }) => to === 'B');
  const computed = notes(runOf('routing-two-ways', 11_500, {}, [cut]), 'link-state.spf-longer').find(
    ({ args }) => args['node'] === 'A',
  )!;
  expect([11_039, 11_100, 11_500].map((time) => mapsAt(time)[0]!.computesIn)).toEqual([
    null,
    computed.time - 11_100 * MILLISECOND,
    null,
  ]);
  expect(routeAt(11_100)).toMatchObject({ via: ['C'], cost: 20, isStale: true });
  expect(routeAt(11_500)).toMatchObject({ via: ['D'], cost: 30, isStale: false });
});

test.each([
  [1, 5],
  [4, 2],
])('Kafka’s %i partitions hold what was published to them, for %i consumers', (partitions, consumers) => {
  const published = runOf('broker-partitions', 1090, { 'num.partitions': partitions, consumers });
  const shown = shownIn(published, 'queues');
  const records = notes(published, 'broker.publish').map(({ args }) => args);
  const namesIn = (partition: number) =>
    records.filter(({ index }) => index === partition).map(({ key, number }) => `${String(key)} #${String(number)}`);
  expect(textsIn(shown)).toEqual(Array.from({ length: partitions }, (_, partition) => namesIn(partition)));
  expect(shown.idle?.nodes.length ?? 0).toBe(Math.max(0, consumers - partitions));
});

test.each([false, true])('RabbitMQ’s rows have each message once, also the lost ones (no-ack: %s)', (noAck) => {
  const crashed = runOf('broker-work-queue', 2990, { 'no-ack': noAck });
  const shown = shownIn(crashed, 'queues');
  expect(
    textsIn(shown)
      .flat()
      .map(Number)
      .sort((a, b) => a - b),
  ).toEqual(notes(crashed, 'broker.publish').map(({ args }) => args['number']));
  const lost = shown.rows.flatMap(({ items }) => items).filter(({ look }) => look === 'failed');
  expect([lost.length, lost.length > 0]).toEqual([metric(crashed, 'messagesLost'), noAck]);
});

test('ZooKeeper’s clients stand in the order of their arrival, and each watches the one ahead', () => {
  const [line] = shownIn(runOf('coordination-lock', 3000), 'queues').rows;
  const { items } = line!;
  expect(items.map(({ text }) => text)).toEqual(['A #0', 'B #1', 'C #2', 'D #3']);
  expect(items.slice(1).map(({ watches }) => watches)).toEqual(items.slice(0, -1).map(({ id }) => [id]));
});

test('Consul’s check finds the failed service, and the probes of the others find the dead machine', () => {
  const reasons = shownIn(runOf('coordination-service-gone', 30_000), 'queues').rows.filter(({ isReason }) => isReason);
  expect(reasons.map(({ items }) => items.map(({ look }) => look))).toEqual([
    ['failed', 'open', 'pale'],
    ['pale', 'failed', 'pale'],
  ]);
});

test('Consul lists a failed service until its next check', () => {
  const web1At = (milliseconds: number) =>
    shownIn(runOf('coordination-service-gone', milliseconds), 'queues')
      .rows.filter(({ isReason }) => !isReason)
      .map(({ items }) => items.find(({ text }) => text === 'web1')?.look);
  expect([2900, 4000, 6500].map(web1At)).toEqual([
    ['solid', 'solid', undefined],
    ['failed', 'failed', 'failed'],
    ['failed', 'open', undefined],
  ]);
});
