import { expect, test } from 'vitest';
import { warningsOf } from '../../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../../io/scenarios/written-warning.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { registry } from '../../../registry.ts';
import { kafkaScenarios } from '../../scenarios/kafka.ts';
import { clusterWith } from '../testing/cluster.ts';

const written = (scenario: Scenario) => warningsOf(scenario, registry).map(writtenWarning);
const codes = (scenario: Scenario) => written(scenario).map(({ code }) => code.replace('kafka-', ''));

test('built-in scenarios give none', () => expect(kafkaScenarios.flatMap(written)).toEqual([]));

test.each<[JsonObject, string, string]>([
  [{ 'session.timeout.ms': 5000 }, 'too-low', 'group.min.session.timeout.ms'],
  [{ 'session.timeout.ms': 2_000_000 }, 'too-high', 'group.max.session.timeout.ms'],
  [{ 'heartbeat.interval.ms': 45_000 }, 'too-high', 'session.timeout.ms − 1'],
  [{ 'delivery.timeout.ms': 1000 }, 'too-low', '30005'],
  [{ 'request.timeout.ms': 200_000 }, 'delivery-timeout-raised', '200005'],
  [{ 'transaction.timeout.ms': 1_000_000 }, 'too-high', 'transaction.max.timeout.ms'],
  [{ 'replica.lag.time.max.ms': 100 }, 'too-high', 'replica.fetch.wait.max.ms'],
  [{ 'group.consumer.session.timeout.ms': 10_000 }, 'too-low', '45000'],
  [{ 'retry.backoff.ms': 5000 }, 'backoff-capped', '5000'],
  [{ 'default.replication.factor': 5 }, 'replication-factor', 'orders'],
  [{ 'offsets.topic.replication.factor': 4 }, 'replication-factor', '__consumer_offsets'],
  [{ topics: [{ name: 'orders', 'min.insync.replicas': 4 }] }, 'min-insync-replicas', 'orders'],
  [{ topics: [{ name: 'orders' }, { name: 'orders' }] }, 'topic-twice', 'orders'],
  [{ topic: 'my orders' }, 'topic-name', 'my orders'],
  [{ 'max.in.flight.requests.per.connection': 10 }, 'idempotence', '= 10'],
  [{ 'enable.idempotence': true, acks: '1' }, 'idempotence', 'acks = 1'],
  [{ messageBytes: 1000, 'max.request.size': 1000 }, 'record-too-large', 'max.request.size'],
  [{ messageBytes: 1000, 'message.max.bytes': 1000 }, 'record-too-large', 'message.max.bytes'],
  [{ 'log.segment.bytes': 100 }, 'record-over-segment', '100'],
  [{ 'log.cleanup.policy': 'compact' }, 'no-key', 'orders'],
  [{ 'group.protocol': 'consumer', 'session.timeout.ms': 10_000 }, 'other-protocol', 'session.timeout.ms'],
  [{ 'group.remote.assignor': 'range' }, 'other-protocol', 'classic'],
  [{ 'group.instance.id': 'one' }, 'shared-id', 'c1, c2'],
  [{ 'group.id': '' }, 'no-group', 'group.id'],
  [{ 'transactional.id': 't' }, 'unused-transactional-id', 'output'],
  [{ consumers: [] }, 'unread-topic', 'orders'],
  [{ producers: [] }, 'unwritten-topic', 'orders'],
  [{ output: 'orders' }, 'reads-own-output', 'c1'],
  [{ topics: [{ name: 'other' }], 'auto.create.topics.enable': false }, 'unknown-topic', 'orders'],
  [{ producers: ['shop', 'b1'] }, 'broker-and-client', 'b1'],
  [{ brokers: [] }, 'no-broker', 'brokers'],
  [{ consumers: ['c1'], controllers: ['c2'] }, 'outside-raft', 'c2'],
])('%j: %s', (config, code, named) => {
  expect(written(clusterWith(config, {}))).toEqual([{ code: `kafka-${code}`, text: expect.stringContaining(named) }]);
});

test.each<[string, JsonObject, string]>([
  ['shop', { 'min.insync.replicas': 3 }, 'not-on-broker'],
  ['c1', { acks: '1' }, 'not-on-producer'],
  ['shop', { 'max.poll.records': 1 }, 'not-on-consumer'],
  ['b2', { 'num.partitions': 5 }, 'servers-differ'],
  ['c1', { 'group.protocol': 'consumer' }, 'mixed-protocols'],
  ['c1', { 'partition.assignment.strategy': 'sticky' }, 'mixed-strategies'],
  ['c1', { consumers: [] }, 'not-running'],
  ['c1', { brokers: [] }, 'no-bootstrap'],
])('only %s has %j: %s', (node, own, code) => expect(codes(clusterWith({}, { [node]: own }))).toEqual([code]));

test.each<JsonObject>([
  { acks: '1' },
  { 'session.timeout.ms': 4000, 'group.min.session.timeout.ms': 1000 },
  { 'group.instance.id': '${HOSTNAME}' },
  { 'enable.idempotence': false, 'max.in.flight.requests.per.connection': 10 },
])('Kafka accepts %j', (config) => expect(codes(clusterWith(config, {}))).toEqual([]));

test('a cluster without its Raft', () => {
  const scenario = clusterWith({}, {});
  const processes = scenario.processes.filter(({ protocol }) => protocol !== 'raft');
  expect(codes({ ...scenario, processes })).toEqual(['no-raft']);
});
