/** Kafka against a real cluster: generated cases, and the experiments on two versions. */
import { closeLabsAtExit } from '../lab.ts';
import { installDebianPackage } from '../programs.ts';
import type { Compared, Suite } from '../suite.ts';
import { closeIdleBenches } from './bench.ts';
import { generate, scenarioOf, tour, type KafkaCase, type WrittenCase } from './cases.ts';
import { differencesOf, nearestRun, seconds } from './compare.ts';
import { experiments } from './experiments.ts';
import { figuresOf, type KafkaFigures, type ClientWaits } from './figures.ts';
import { installKafka } from './java.ts';
import type { PlayedCase } from './cluster.ts';
import { playOnKafka } from './real.ts';

/** The version that the model follows. */
export const FOLLOWED = '4.0.2';
const NEWEST = '4.4.0';
/** So many clusters leave two cores idle for half of the time. */
export const PARALLEL = 3;

export type KafkaResult = KafkaFigures & Pick<PlayedCase, 'durations'>;

export async function prepareKafka(version: string): Promise<string> {
  installDebianPackage('iproute2', '/bin/ip');
  installDebianPackage('default-jdk-headless', '/usr/bin/javac');
  installDebianPackage('maven', '/usr/bin/mvn');
  closeLabsAtExit();
  await installKafka(version, () => observe(tour, version).then(closeIdleBenches));
  // The first cluster in new JVMs is too slow to be measured.
  await Promise.all(Array.from({ length: PARALLEL }, () => observe(tour, version)));
  return `Kafka ${version}`;
}

export async function observe(given: KafkaCase, version: string): Promise<KafkaResult> {
  const scenario = scenarioOf(given);
  const { seen, durations } = await playOnKafka(scenario, version, (play) => play());
  return { ...figuresOf(scenario, seen), durations };
}

type Cases = readonly Compared<WrittenCase, KafkaResult>[];

const differences = (given: WrittenCase, real: KafkaResult, simulated: KafkaResult): string[] =>
  differencesOf(scenarioOf(given), real, simulated);

function missesIn(cases: Cases): string {
  const misses = cases.flatMap(({ given, real, simulated }) => {
    const found = differences(given, real, simulated);
    return found.length > 0 ? [`- ${given.name}: ${found.join('; ')}.`] : [];
  });
  const count = `${cases.length - misses.length} of ${cases.length} agree.`;
  return misses.length > 0
    ? [`${count} These differ (Netsplit’s figure comes first):`, '', ...misses].join('\n')
    : count;
}

const longest = (parts: { readonly [name: string]: ClientWaits }): string =>
  seconds(Math.max(...Object.values(parts).map(({ gap }) => gap)));

function tableOf(cases: Cases): string {
  const rows = cases.map(({ given, real, simulated }) => {
    const cells = [real.producers, simulated.producers, real.groups, simulated.groups].map(longest);
    return `| ${given.name} | ${cells.join(' | ')} |`;
  });
  return [
    '| Longest wait of a record, in seconds | Until confirmed: real | Netsplit | Until read: real | Netsplit |',
    '| --- | --- | --- | --- | --- |',
    ...rows,
  ].join('\n');
}

function suiteOn(version: string): Omit<Suite<WrittenCase, KafkaResult>, 'name' | 'compares' | 'generate'> {
  return {
    departures: {},
    listsMisses: true,
    parallel: PARALLEL,
    prepare: () => prepareKafka(version),
    runReal: (given) => observe(given, version),
    simulate(given, real) {
      const { durations } = real;
      return { result: { ...nearestRun(scenarioOf(given), real, durations), durations }, warnings: [] };
    },
    differences,
    summarize: missesIn,
  };
}

export const kafkaSuite: Suite<WrittenCase, KafkaResult> = {
  ...suiteOn(FOLLOWED),
  name: 'kafka',
  compares:
    '`acks`, minimum ISR, idempotence, transactions, both group protocols and static members, while a broker, a consumer or both are killed, stopped, frozen or cut off: ' +
    'records that are lost, read twice or out of order, fatal errors, assignments and waits. See [below](#kafka)',
  generate,
};

export const experimentsSuite: Suite<WrittenCase, KafkaResult> = {
  ...suiteOn(FOLLOWED),
  name: 'kafka-experiments',
  compares: 'The same figures, in one experiment for each mechanism, with Kafka’s default timeouts',
  countCases: () => experiments.length,
  generate: (_random, seed) => experiments[seed % experiments.length]!,
  summarize: (cases) => `${tableOf(cases)}\n\n${missesIn(cases)}`,
};

export const newestSuite: Suite<WrittenCase, KafkaResult> = {
  ...experimentsSuite,
  ...suiteOn(NEWEST),
  name: 'kafka-newest',
  compares: 'The same experiments on a version that the model does not follow',
};
