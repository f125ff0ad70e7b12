/** What the clients of a run have seen, reduced to the figures that are compared. Times are in ms. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { keyAt } from '../../../protocols/brokers/workload.ts';
import { quantile } from '../quantile.ts';
import { configAt } from './properties.ts';

/** A line of Client.java. The words of `confirm` are the record's number, its partition and its offset. */
export type ClientEvent = {
  readonly at: number;
  readonly node: string;
  readonly kind: 'publish' | 'confirm' | 'give-up' | 'handle' | 'own' | 'error';
  readonly words: readonly string[];
};

/** How long records have waited: the longest, the median, and the time in which they waited for over `LATE`. */
export type ClientWaits = { readonly gap: number; readonly median: number; readonly outage: number };

export type ProducerFigures = ClientWaits & {
  /** Confirmed records whose offsets were given out again. */
  readonly overwritten: number;
  readonly failed: number;
  readonly firstPartition: number;
};

export type ConsumerGroupFigures = ClientWaits & {
  /** Confirmed records that the group has passed over. */
  readonly missed: number;
  readonly twice: number;
  readonly reordered: number;
};

export type ConsumerFigures = {
  readonly handled: number;
  readonly firstAt: number;
  /** The longest time between two records. */
  readonly idle: number;
  readonly revocations: number;
  /** At the end. */
  readonly partitions: readonly string[];
  /** The exception that has ended the program. */
  readonly error: string;
};

export type KafkaFigures = {
  readonly producers: { readonly [node: string]: ProducerFigures };
  readonly groups: { readonly [group: string]: ConsumerGroupFigures };
  readonly consumers: { readonly [node: string]: ConsumerFigures };
};

const LATE = 2000;

const numberOf = ({ words }: ClientEvent): number => Number(words[0]);
const partitionOf = ({ words }: ClientEvent): number => Number(words[1]);
const offsetOf = ({ words }: ClientEvent): number => Number(words[2]);

const linesOf = (seen: readonly ClientEvent[], wanted: ClientEvent['kind'], ...nodes: string[]): ClientEvent[] =>
  seen.filter(({ kind, node }) => kind === wanted && nodes.includes(node));

/** A record waits until it is `done`, or else a later one with its key is, or the run ends. */
function waitsOf(
  scenario: Scenario,
  seen: readonly ClientEvent[],
  producer: string,
  done: readonly ClientEvent[],
): ClientWaits {
  const config = configAt(scenario, producer);
  const waits = linesOf(seen, 'publish', producer).map((record) => {
    const number = numberOf(record);
    const isSuccessor = (line: ClientEvent) =>
      numberOf(line) > number && keyAt(config, numberOf(line)) === keyAt(config, number);
    const end = done.find((line) => numberOf(line) === number) ?? done.find(isSuccessor);
    return Math.round((end?.at ?? scenario.horizon / MILLISECOND) - record.at);
  });
  const outage = Math.round((waits.filter((wait) => wait > LATE).length * 1000) / config.publishRate);
  return { gap: Math.max(...waits), median: quantile(waits, 0.5), outage };
}

function writingOf(scenario: Scenario, seen: readonly ClientEvent[], node: string): ProducerFigures {
  const confirmed = linesOf(seen, 'confirm', node);
  const placed = confirmed.filter((line) => offsetOf(line) >= 0);
  const places = new Set(placed.map((line) => `${partitionOf(line)} ${offsetOf(line)}`));
  const first = confirmed.find((line) => numberOf(line) === 1);
  return {
    ...waitsOf(scenario, seen, node, confirmed),
    overwritten: placed.length - places.size,
    failed: linesOf(seen, 'give-up', node).length,
    firstPartition: first ? partitionOf(first) : -1,
  };
}

/** An output has the number of its input, so a group at the end of a pipeline is held against the first producer. */
function readingOf(scenario: Scenario, seen: readonly ClientEvent[], members: readonly string[]): ConsumerGroupFigures {
  const { producers, topic, output, 'transactional.id': transactional } = configAt(scenario, members[0]);
  const producer = producers.find((node) => configAt(scenario, node).topic === topic) ?? producers[0]!;
  const partitions = new Map(linesOf(seen, 'confirm', producer).map((line) => [numberOf(line), partitionOf(line)]));
  const handled = linesOf(seen, 'handle', ...members);
  const numbers = [...new Set(handled.map(numberOf))];
  const isOvertaken = (number: number, others: readonly number[]): boolean =>
    others.some((other) => other > number && partitions.get(other) === partitions.get(number));
  return {
    ...waitsOf(scenario, seen, producer, handled),
    missed: [...partitions.keys()].filter((number) => !numbers.includes(number) && isOvertaken(number, numbers)).length,
    // Work that is repeated after an aborted transaction counts only if the readers of its output see it.
    twice: output && transactional ? 0 : handled.length - numbers.length,
    reordered: numbers.filter((number, at) => partitions.has(number) && isOvertaken(number, numbers.slice(0, at)))
      .length,
  };
}

function memberOf(seen: readonly ClientEvent[], node: string): ConsumerFigures {
  const times = linesOf(seen, 'handle', node).map(({ at }) => Math.round(at));
  const owned = linesOf(seen, 'own', node).map(({ words }) => words);
  return {
    handled: times.length,
    firstAt: times[0] ?? -1,
    idle: Math.max(0, ...times.map((time, at) => time - (times[at - 1] ?? time))),
    revocations: owned.filter((partitions, at) => partitions.length < (owned[at - 1]?.length ?? 0)).length,
    partitions: owned.at(-1)?.toSorted() ?? [],
    error: linesOf(seen, 'error', node)[0]?.words[0] ?? '',
  };
}

export function figuresOf(scenario: Scenario, seen: readonly ClientEvent[]): KafkaFigures {
  const { producers, consumers } = configAt(scenario);
  const groupOf = (node: string): string => configAt(scenario, node)['group.id'];
  const membersOf = (group: string): string[] => consumers.filter((node) => groupOf(node) === group);
  const groups = [...new Set(consumers.map(groupOf))];
  return {
    producers: Object.fromEntries(producers.map((node) => [node, writingOf(scenario, seen, node)])),
    groups: Object.fromEntries(groups.map((group) => [group, readingOf(scenario, seen, membersOf(group))])),
    consumers: Object.fromEntries(consumers.map((node) => [node, memberOf(seen, node)])),
  };
}
