/** One experiment for each mechanism, with Kafka's default timeouts. b1 leads the first partition and coordinates. */
import type { WrittenCase } from './cases.ts';

const keys = (count: number): string[] => Array.from({ length: count }, (_item, at) => `k${at}`);

const alone = {
  brokers: ['b1'],
  controllers: [],
  'default.replication.factor': 1,
  'min.insync.replicas': 1,
  'offsets.topic.replication.factor': 1,
};
const twoConsumers = { consumers: ['c1', 'c2'], 'num.partitions': 6, messageKeys: keys(24) };

export const experiments: readonly WrittenCase[] = [
  { name: 'The leader is killed', settings: {}, events: [{ at: '10s', crash: 'b1' }], until: '30s' },
  {
    name: 'The leader is killed, and restarts after 1 s',
    settings: {},
    events: [{ at: '10s', crash: 'b1', for: '1s' }],
    until: '30s',
  },
  { name: 'The leader gets SIGTERM', settings: {}, events: [{ at: '10s', stop: 'b1' }], until: '20s' },
  { name: 'The leader freezes', settings: {}, events: [{ at: '10s', pause: 'b1' }], until: '60s' },
  {
    name: 'A leader that is also the controller is killed',
    settings: { controllers: [] },
    events: [{ at: '10s', crash: 'b1' }],
    until: '30s',
  },
  { name: 'A follower is cut from the leader', settings: {}, events: [{ at: '10s', cut: ['b1', 'b3'] }], until: '70s' },
  {
    name: 'Both followers stop for 15 s, with `acks=1`',
    settings: { acks: '1', 'enable.idempotence': false },
    events: [{ at: '10s', stop: ['b2', 'b3'], for: '15s' }],
    until: '40s',
  },
  {
    name: 'The followers stop, the leader dies, the followers return',
    settings: {},
    events: [
      { at: '8s', stop: 'b3' },
      { at: '12s', stop: 'b2' },
      { at: '16s', crash: 'b1' },
      { at: '30s', restart: ['b2', 'b3'] },
    ],
    until: '60s',
  },
  {
    name: '40 requests a second, with followers 25 ms away',
    settings: { publishRate: '40/s', 'batch.size': 0 },
    links: { pairs: ['b2', 'b3'].map((follower) => ({ ends: ['b1', follower], latency: '25ms' })) },
    until: '10s',
  },
  {
    name: '`linger.ms` of 500 on 48 partitions',
    settings: { 'num.partitions': 48, publishRate: '40/s', 'linger.ms': 500, messageKeys: keys(60) },
    until: '15s',
  },
  {
    name: 'No keys, and one broker behind a slow link',
    settings: { 'num.partitions': 3, publishRate: '45/s', messageBytes: 1000, 'batch.size': 2200 },
    links: { pairs: [{ ends: ['shop', 'b3'], bandwidth: '64kbit/s' }] },
    until: '20s',
  },
  {
    name: 'A consumer is killed, and restarts',
    settings: twoConsumers,
    events: [{ at: '12s', crash: 'c1', for: '2s' }],
    until: '70s',
  },
  {
    name: 'A static member is killed, and restarts (KIP-848)',
    settings: { ...twoConsumers, 'group.protocol': 'consumer', 'group.instance.id': '${HOSTNAME}' },
    events: [{ at: '22s', crash: 'c1', for: '2s' }],
    until: '80s',
  },
  {
    name: 'A consumer leaves just after a follower has died',
    settings: twoConsumers,
    events: [
      { at: '10s', crash: 'b3' },
      { at: '10.5s', stop: 'c2' },
    ],
    until: '30s',
  },
  {
    name: 'A writer is killed within a transaction',
    settings: {
      consumers: ['c1', 'c2', 'audit'],
      topics: [
        { name: 'orders', partitions: 2 },
        { name: 'bills', partitions: 1 },
      ],
      output: 'bills',
      'transactional.id': '${HOSTNAME}',
      messageKeys: ['ada', 'dee'],
      publishRate: '2/s',
      publishFrom: '0s',
      // The first batch gathers while the group forms, and c1 is so slow that the kill is sure to fall into it.
      'group.initial.rebalance.delay.ms': 3000,
      handling: ['2s', '400ms', '1ms'],
    },
    events: [{ at: '9.5s', crash: 'c1' }],
    until: '90s',
  },
  {
    name: 'The only broker is killed, and restarts after 1 s',
    settings: alone,
    events: [{ at: '6s', crash: 'b1', for: '1s' }],
    until: '30s',
  },
  {
    name: 'The only broker gets SIGTERM, and restarts after 5 s',
    settings: alone,
    events: [{ at: '6s', stop: 'b1', for: '5s' }],
    until: '30s',
  },
];
