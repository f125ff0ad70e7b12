/** The tolerances, and the run of Netsplit that is held against the real one. */
import type { Scenario } from '../../../core/model/scenario.ts';
import {
  figuresOf,
  type KafkaFigures,
  type ConsumerFigures,
  type ConsumerGroupFigures,
  type ClientWaits,
  type ProducerFigures,
} from './figures.ts';
import { configAt } from './properties.ts';
import type { PlayedCase } from './cluster.ts';
import { playOnModel } from './simulate.ts';

/** Clients and followers back off for up to a second, and a fetch waits for half of one. */
const SLACK_MS = 1500;
const MEDIAN_SLACK_MS = 100;
const SEEDS = 12;

export const seconds = (time: number): string => (time / 1000).toFixed(1);

const isNear = (real: number, simulated: number, slack: number): boolean =>
  Math.abs(real - simulated) <= Math.max(real / 5, slack);

function timeDifference(what: string, real: number, simulated: number, slack = SLACK_MS): string[] {
  return isNear(real, simulated, slack) ? [] : [`${what} ${seconds(simulated)} s, really ${seconds(real)} s`];
}

/** Counts may differ by the records of `SLACK_MS`. */
function countDifference(scenario: Scenario, what: string, real: number, simulated: number): string[] {
  const slack = (configAt(scenario).publishRate * SLACK_MS) / 1000;
  return isNear(real, simulated, slack) ? [] : [`${what} ${simulated}, really ${real}`];
}

/** Whether there is any such record must agree exactly. */
function harmDifference(scenario: Scenario, what: string, real: number, simulated: number): string[] {
  if (real > 0 === simulated > 0) return countDifference(scenario, what, real, simulated);
  return [`${what} ${simulated}, really ${real}`];
}

function waitDifferences({ interventions }: Scenario, real: ClientWaits, simulated: ClientWaits): string[] {
  return [
    ...timeDifference('longest wait', real.gap, simulated.gap),
    ...timeDifference('outage', real.outage, simulated.outage),
    // With a fault, the median only tells whether the outage has taken half of the run.
    ...(interventions.length > 0 ? [] : timeDifference('median wait', real.median, simulated.median, MEDIAN_SLACK_MS)),
  ];
}

function writingDifferences(scenario: Scenario, real: ProducerFigures, simulated: ProducerFigures): string[] {
  return [
    ...harmDifference(scenario, 'lost', real.overwritten, simulated.overwritten),
    ...harmDifference(scenario, 'failed', real.failed, simulated.failed),
    ...waitDifferences(scenario, real, simulated),
  ];
}

function readingDifferences(scenario: Scenario, real: ConsumerGroupFigures, simulated: ConsumerGroupFigures): string[] {
  return [
    ...harmDifference(scenario, 'never read', real.missed, simulated.missed),
    ...harmDifference(scenario, 'out of order', real.reordered, simulated.reordered),
    ...harmDifference(scenario, 'read twice', real.twice, simulated.twice),
    ...waitDifferences(scenario, real, simulated),
  ];
}

/** Only `range` does not depend on the members' random ids. */
function memberDifferences(scenario: Scenario, real: ConsumerFigures, simulated: ConsumerFigures): string[] {
  const config = configAt(scenario);
  const isRange = config['group.protocol'] === 'classic' && config['partition.assignment.strategy'] === 'range';
  const outcomeOf = ({ error, partitions }: ConsumerFigures): string =>
    error || `partitions: ${isRange ? partitions.join(' ') || 0 : partitions.length}`;
  return outcomeOf(real) === outcomeOf(simulated)
    ? []
    : [`ends with ${outcomeOf(simulated)}, really ${outcomeOf(real)}`];
}

export function differencesOf(scenario: Scenario, real: KafkaFigures, simulated: KafkaFigures): string[] {
  const ofEach = <Part>(
    read: (figures: KafkaFigures) => { readonly [name: string]: Part },
    compare: (scenario: Scenario, real: Part, simulated: Part) => string[],
  ): string[] =>
    Object.entries(read(real)).flatMap(([name, part]) =>
      compare(scenario, part, read(simulated)[name]!).map((difference) => `\`${name}\` ${difference}`),
    );
  return [
    ...ofEach(({ producers }) => producers, writingDifferences),
    ...ofEach(({ groups }) => groups, readingDifferences),
    ...ofEach(({ consumers }) => consumers, memberDifferences),
  ];
}

/** The first run that agrees in everything, or else the one with the fewest differences. */
export function nearestRun(scenario: Scenario, real: KafkaFigures, durations: PlayedCase['durations']): KafkaFigures {
  const runs: { readonly figures: KafkaFigures; readonly differences: number }[] = [];
  for (let seed = 1; seed <= SEEDS && runs.at(-1)?.differences !== 0; seed++) {
    const figures = figuresOf(scenario, playOnModel(scenario, durations, seed));
    runs.push({ figures, differences: differencesOf(scenario, real, figures).length });
  }
  return runs.reduce((best, run) => (run.differences < best.differences ? run : best)).figures;
}
