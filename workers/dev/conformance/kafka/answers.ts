/** The answer of each built-in Kafka scenario, held against two real runs. */
import type { Compared, Suite } from '../suite.ts';
import { scenarioOf, type BuiltInCase } from './cases.ts';
import { figuresOf, type KafkaFigures } from './figures.ts';
import { seenIn } from './simulate.ts';
import { FOLLOWED, observe, PARALLEL, prepareKafka, type KafkaResult } from './suite.ts';

/** The figure that an answer is about, and what the answer says of it without the change and with it. */
type Claim = readonly [
  figure: string,
  read: (run: KafkaFigures) => number,
  holds: (before: number, after: number) => boolean,
];

const falls = (before: number, after: number): boolean => after < before;
const rises = (before: number, after: number): boolean => after > before;
const halves = (before: number, after: number): boolean => after < before / 2;
const vanishes = (before: number, after: number): boolean => before > 0 && after === 0;
const appears = (before: number, after: number): boolean => before === 0 && after > 0;

const inSeconds = (time: number): number => Math.round(time / 100) / 10;
const longestWait = ({ groups }: KafkaFigures): number => inSeconds(groups['billing']!.gap);
const readTwice = ({ groups }: KafkaFigures): number => groups['billing']!.twice;
const lost = ({ producers }: KafkaFigures): number => producers['shop']!.overwritten;

const claims: { readonly [id: string]: Claim } = {
  'broker-partitions': ['ada’s partition', (run) => run.producers['shop']!.firstPartition, rises],
  'broker-dead-consumer': ['orders read twice', readTwice, falls],
  'broker-rebalance': ['c1’s longest pause (s)', (run) => inSeconds(run.consumers['c1']!.idle), halves],
  'broker-lag': ['longest wait (s)', longestWait, halves],
  'broker-dead-leader': ['confirmed orders lost', lost, vanishes],
  'broker-unclean-election': ['confirmed orders lost', lost, appears],
  'broker-exactly-once': ['bills read twice', (run) => run.groups['books']!.twice, vanishes],
  'broker-replay': ['orders that audit reads again', (run) => run.groups['audit']!.twice, rises],
  'broker-compaction': ['messages read', (run) => run.consumers['display']!.handled, rises],
  'broker-topics': ['clicks never read', (run) => run.groups['stats']!.missed, vanishes],
  'broker-static-membership': ['interruptions of c2', (run) => run.consumers['c2']!.revocations, vanishes],
  'broker-consumer-protocol': [
    'time of c3’s first order (s; 0: none)',
    (run) => inSeconds(run.consumers['c3']!.firstAt),
    (before, after) => after > 0 && after < before,
  ],
  'broker-controllers': ['orders read', (run) => run.consumers['c1']!.handled, halves],
  'broker-pipeline': ['orders without a bill', (run) => run.groups['books']!.missed, vanishes],
  'broker-kafka-rolling-restart': ['longest wait (s)', longestWait, halves],
  'broker-same-job': ['orders read twice, in Kafka’s run', readTwice, (before) => before > 1],
};

const ids = Object.keys(claims);

/** The second run of `broker-same-job` is RabbitMQ's. */
const runsOf = (id: string): BuiltInCase[] =>
  (id === 'broker-same-job' ? [false] : [false, true]).map((isChanged) => ({ id, isChanged }));

function differences(id: string, real: readonly KafkaResult[]): string[] {
  const [figure, read, holds] = claims[id]!;
  const [before = 0, after = 0] = real.map(read);
  return holds(before, after) ? [] : [`${id}, ${figure}: really ${before}, and with the change ${after}`];
}

function rowOf({ given, real, simulated }: Compared<string, readonly KafkaResult[]>): string {
  const [figure, read] = claims[given]!;
  const cells = [real, simulated].map((runs) => runs.map(read).join(' → '));
  return `| \`${given}\` | ${figure} | ${cells.join(' | ')} | ${differences(given, real).length > 0 ? 'no' : 'yes'} |`;
}

export const answersSuite: Suite<string, readonly KafkaResult[]> = {
  name: 'kafka-answers',
  compares:
    'Each built-in Kafka scenario, without its suggested change and with it: whether the answer holds, not its numbers',
  departures: {},
  listsMisses: true,
  parallel: PARALLEL,
  prepare: () => prepareKafka(FOLLOWED),
  countCases: () => ids.length,
  generate: (_random, seed) => ids[seed % ids.length]!,
  async runReal(id) {
    const results: KafkaResult[] = [];
    for (const given of runsOf(id)) results.push(await observe(given, FOLLOWED));
    return results;
  },
  simulate(id) {
    const figures = runsOf(id)
      .map(scenarioOf)
      .map((scenario) => figuresOf(scenario, seenIn(scenario)));
    return { result: figures.map((each) => ({ ...each, durations: {} })), warnings: [] };
  },
  differences,
  summarize: (cases) =>
    [
      '| Scenario | Figure | Real | Netsplit | The answer holds |',
      '| --- | --- | --- | --- | --- |',
      ...cases.map(rowOf),
    ].join('\n'),
};
