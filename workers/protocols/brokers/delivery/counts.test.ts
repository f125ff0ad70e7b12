// Faults after which the counts of all brokers have to add up, once for each group, and no check may fail.
import { expect, test } from 'vitest';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { scenarioOf } from '../../../dev/testing/small.ts';
import { builtinScenarios } from '../../registry.ts';
import { notes, run } from '../../../dev/testing/run.ts';
import { link, nodesOf } from '../../shared/scenarios/topology.ts';
import { counts, deployment, quorum, runFor } from '../rabbitmq/testing/deployment.ts';

/** 20 messages, between the ticks at which faults come: from 1.05 s to 2.95 s. */
const work = { messages: 20, publishFrom: 1050 * MILLISECOND, handling: [0] };

/** `p` publishes for `c` and `d`. */
function twoSubscribers(protocol: 'mqtt' | 'zeromq', config: JsonObject = {}): Scenario {
  const [hub, own] = protocol === 'mqtt' ? ['b', { broker: 'b' }] : ['p', { pattern: 'PUB/SUB' }];
  const others = ['p', 'c', 'd'].filter((node) => node !== hub);
  const links = others.map((node) => link(hub, node, { latency: MILLISECOND }));
  return scenarioOf({ nodes: nodesOf([hub, ...others]), links }, [
    { protocol: 'tcp', nodes: 'all', config: { carries: [protocol], nagle: false } },
    { protocol, nodes: 'all', config: { ...work, ...own, producers: ['p'], consumers: ['c', 'd'], ...config } },
  ]);
}

const loseDisk = (node: string): Intervention => ({ kind: 'crash', node, disk: 'lost' });
const restart = (node: string): Intervention => ({ kind: 'restart', node });

test.each(['mqtt', 'zeromq'] as const)('%s: a subscriber that is down loses what it misses', (protocol) => {
  const down = runFor(twoSubscribers(protocol), 5, [2, { kind: 'crash', node: 'c' }]);
  expect(counts(down, 'Handled', 'Lost')).toEqual([30, 10]);
});

test.each([
  ['mqtt', 'is owed nothing from before it connects', 0],
  ['zeromq', 'is a slow joiner, and loses what it misses', 5],
] as const)('%s: a late subscriber %s', (protocol, _what, lost) => {
  const late = runFor(twoSubscribers(protocol, { connectFrom: [0, 1500 * MILLISECOND] }), 5);
  expect(counts(late, 'Handled', 'Lost')).toEqual([35, lost]);
});

test.each([
  ['mqtt', { filter: '#' }],
  ['zeromq', { prefix: '' }],
] as const)('%s: a subscriber that has unsubscribed loses nothing', (process, what) => {
  const request = { kind: 'unsubscribe', ...what };
  const done = runFor(twoSubscribers(process), 5, [2, { kind: 'request', node: 'c', process, request }]);
  expect(counts(done, 'Handled', 'Lost')).toEqual([30, 0]);
});

const fanout = {
  queues: [{ name: 'work' }, { name: 'audit' }],
  bindings: ['work', 'audit'].map((destination) => ({ source: 'amq.fanout', destination, destination_type: 'queue' })),
};
const twoQueues = deployment(
  { ...work, definitions: fanout, exchange: 'amq.fanout', consume: ['work', 'audit'] },
  { consumers: ['c', 'd'] },
);

test.each([
  ['rabbitmq', twoQueues, 'broker'],
  ['mqtt', twoSubscribers('mqtt', { qos: 1 }), 'b'],
])('%s: a message that never reaches the broker counts for both groups', (_name, scenario, node) => {
  const done = runFor(scenario, 5, [2, { kind: 'crash', node }], [4, { kind: 'crash', node: 'p' }]);
  expect(counts(done, 'Handled', 'Lost')).toEqual([20, 20]);
});

test.each([
  ['rabbitmq', twoQueues],
  ['mqtt', twoSubscribers('mqtt')],
  ['zeromq', twoSubscribers('zeromq')],
])('%s: a producer that has lost its disk names no two messages alike', (_name, scenario) => {
  const done = runFor(scenario, 10, [2, loseDisk('p')], [3, restart('p')]);
  expect(counts(done, 'Published', 'HandledAgain')).toEqual([20, 0]);
});

test('confirmed messages on a lost disk are lost, and break no promise', () => {
  const scenario = deployment(work, { consumers: [] });
  expect(counts(runFor(scenario, 400, [4, loseDisk('broker')], [5, restart('broker')]), 'Lost')).toEqual([20]);
});

test('one node of three may return with an empty disk', () => {
  const scenario = deployment({ ...work, definitions: quorum(), handling: [SECOND / 4] }, { isCluster: true });
  expect(counts(runFor(scenario, 20, [3, loseDisk('b3')], [4, restart('b3')]), 'Handled', 'Lost')).toEqual([20, 0]);
});

test('without confirms, a message that waited for its connection is lost with it', () => {
  const scenario = deployment({ messages: 1, confirms: false });
  const { time } = notes(runFor(scenario, 1), 'broker.send')[0]!;
  const done = runFor(scenario, 400, [(time + 1) / SECOND, { kind: 'crash', node: 'broker' }]);
  expect(counts(done, 'Lost')).toEqual([1]);
});

test('a message in the Raft logs of a quorum queue is stored, although no follower has applied it', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-quorum-queue')!;
  const { folds, world } = run(scenario, 2.8 * SECOND).kernel;
  expect(folds.metricValues(world)['messagesStored']).toBe(4);
});
