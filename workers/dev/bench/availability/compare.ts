/** Holds the estimate of availability against long runs. docs/fidelity.md has the counts. */
import { MINUTES_PER_MONTH } from '../../../analysis/availability/report/estimate.ts';
import { AvailabilitySearch } from '../../../analysis/availability/report/search.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { registry } from '../../../protocols/registry.ts';
import { localRunner } from '../../testing/availability.ts';
import { randomOf } from '../support/random.ts';
import { goal, table, type Cell } from '../support/table.ts';
import { runLong } from './long-run.ts';
import { generateSystem } from './systems.ts';

const TOLERANCE = 0.2;
/** Two of each shape. */
const SEEDS = Array.from({ length: 24 }, (_, at) => 101 + at);

/** @returns the bad minutes a month of a generated system's clients, and of each of its consumers */
export async function compareWithLongRun(seed: number) {
  const { shape, parts, failures, sources, consumers } = generateSystem(seed, randomOf('system', seed));
  const shares = runLong({ parts }, sources, randomOf('run 0', seed));
  const { scenario } = expandShort({ parts, failures }, registry);
  const { groups } = await new AvailabilitySearch(localRunner).measure(scenario);
  return ['', ...consumers].map((name) => {
    const { badMinutesPerMonth: estimated, low, high } = groups.find(({ group }) => group.name === name)!;
    const share = shares.get(name)!;
    const long = MINUTES_PER_MONTH * share;
    const agrees = Math.abs(estimated - long) <= TOLERANCE * long;
    return { shape, name, long, estimated, agrees, isInInterval: low <= 1 - share && 1 - share <= high };
  });
}

export async function benchAvailability(): Promise<string> {
  const rows: Cell[][] = [];
  for (const seed of SEEDS) {
    for (const { shape, name, long, estimated, agrees, isInInterval } of await compareWithLongRun(seed)) {
      const verdicts = [isInInterval ? 'yes' : 'no', goal(`within ${100 * TOLERANCE}%`, agrees)];
      rows.push([seed, shape, name || 'clients', long, estimated, ...verdicts]);
    }
  }
  return table(['seed', 'system', 'group', 'long run', 'estimate', 'in the interval', 'goal'], rows);
}
