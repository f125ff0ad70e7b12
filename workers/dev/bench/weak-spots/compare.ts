/** Holds the search for weak spots against plain runs, in which every node and link fails by itself for a long time. */
import { kernelOf } from '../../../analysis/runs/run.ts';
import { planWeakSpots } from '../../../analysis/weak-spots/plan.ts';
import { severityOf } from '../../../analysis/weak-spots/report/ranking.ts';
import { tryFailure } from '../../../analysis/weak-spots/trial.ts';
import type { Spot } from '../../../core/contract/weak-spots.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { registry } from '../../../protocols/registry.ts';
import { randomOf } from '../support/random.ts';
import { goal, table } from '../support/table.ts';
import { generateSystem } from './systems.ts';

const FAULTS = ['crash', 'pause', 'cut'] as const;
/** The failure outlasts every timer of the generated systems. */
const [FOR_S, UNTIL_S] = [120, 160];
/** Fewer bad units than this may be those that happened to be under way. */
const CLEARLY_BAD = 15;
const SEEDS = Array.from({ length: Number(process.env['NETSPLIT_BENCH_ROUNDS'] ?? 12) }, (_, at) => 1 + at);

/** The requests, and the messages of all consumers, that fail, are late or never end. */
function countBad(design: JsonObject, events: readonly JsonObject[]): number {
  const { scenario } = expandShort({ ...design, events, until: `${UNTIL_S}s` }, registry);
  const kernel = kernelOf({ scenario, registry }, undefined, { isUnwatched: true, skipsSelfTests: true, metrics: [] });
  while (kernel.step(UNTIL_S * SECOND));
  const { headline, groups } = kernel.folds.report(kernel.world, UNTIL_S * SECOND)!;
  return Math.max(...[headline, ...groups].map(({ failed, late, overdue }) => failed + late + overdue));
}

/** @returns each failure that clearly harms in a plain run, with what the search says of it */
export function compareWithPlainRuns(seed: number) {
  const design = generateSystem(randomOf('system', seed));
  const subject = { scenario: expandShort(design, registry).scenario, registry };
  const { terms, trials } = planWeakSpots(subject, { faults: FAULTS });
  const usual = countBad(design, []);
  const linkOf = (id: string) => subject.scenario.topology.links.find((link) => link.id === id)?.ends;
  const listHarming = (spot: Spot) =>
    [spot.target, ...spot.alike].flatMap((target) => {
      // At another moment, other calls are under way.
      const event = { at: `${terms.baseline.fromMs}ms`, for: `${FOR_S}s`, [spot.fault]: linkOf(target) ?? target };
      return countBad(design, [event]) >= 2 * usual + CLEARLY_BAD ? `${spot.fault} ${target}` : [];
    });
  const spots = trials.map((trial) => tryFailure(subject, terms, trial));
  const quiet = spots.filter((spot) => severityOf(spot) === 0);
  return {
    trials: spots.length,
    failures: spots.reduce((sum, { alike }) => sum + 1 + alike.length, 0),
    quiet: quiet.reduce((sum, { alike }) => sum + 1 + alike.length, 0),
    untested: quiet.filter(({ tested }) => !tested).flatMap(listHarming),
    dropped: quiet.filter(({ tested }) => tested).flatMap(listHarming),
  };
}

export function benchWeakSpots(): string {
  const rows = SEEDS.map((seed) => {
    const { failures, trials, quiet, untested, dropped } = compareWithPlainRuns(seed);
    return [seed, failures, trials, quiet, untested.join(', '), dropped.join(', '), goal('none', dropped.length === 0)];
  });
  const harming = ['harms, and is called untested', 'harms, and is called harmless'];
  return table(['seed', 'failures', 'trials', 'without a row', ...harming, 'goal'], rows);
}
