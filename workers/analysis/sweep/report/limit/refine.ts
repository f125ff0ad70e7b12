/** Near a limit one run's verdict is chance. So further seeds run around it, until a fit over all of them is precise. */
import { fitRoot, type Observation, type Root } from './fit.ts';
import type { RunLog } from './run-log.ts';
import { holds, isOverspent, missedIn } from './verdict.ts';

/** The fitted limit, and its 90% confidence interval. */
export type FittedLimit = { readonly value: number; readonly low: number; readonly high: number };

export type Refinement = {
  readonly log: RunLog;
  /** The last value that has held in the bisection. */
  readonly start: number;
  /** 1 for an upper limit, and -1 for a lower one. */
  readonly sign: number;
  /** The measured load on the busiest part rises with the setting. */
  readonly goesByLoad: boolean;
  /** The fitted limit must lie before this value. */
  findEdge(): number;
  /** Runs a fresh seed. @returns false if it cannot */
  sample(value: number): Promise<boolean>;
};

/** The standard error that is enough. Like the next three, it is a distance between logarithms of values. */
const ERROR_MAX = 0.025;
/** A figure follows a power law only so far. */
const WINDOW = 0.25;
/** A value this close before the fitted limit stands for it. */
const NEAR = 0.02;
/** Runs lie to both sides of the limit, where the logarithm of the budget's use differs by `change`. */
const SPREAD = { change: 1, max: 0.12 };
/** After so many events, this error is enough too: `ERROR_MAX` would take twice as many. */
const COSTLY = { events: 500_000, error: 0.035 };
/** Fewer runs say too little about their scatter. */
const RUNS_MIN = 5;
/** In rounds and events, not in seconds, so that every machine gives the same result. */
const BUDGET = { rounds: 16, events: 3_000_000 };

const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));
const placeOf = (value: number, { sign }: Refinement): number => sign * Math.log(value);
const valueAt = (x: number, { sign }: Refinement): number => Math.exp(sign * x);

/** The root of the expectation that is missed first, by the runs around `centre`. It moves only a step at a time. */
function fitAround(centre: number, search: Refinement): Root | null {
  const edge = placeOf(search.findEdge(), search);
  const near = search.log.runs
    .map((run) => ({ ...run, x: placeOf(run.value, search) }))
    .filter(({ x }) => Math.abs(x - centre) <= WINDOW && x <= edge);
  const observe = (text: string): Observation[] =>
    near.flatMap(({ x, sample, capacity }) => {
      const budget = sample?.budgets[text];
      const stress = search.goesByLoad ? Math.log(capacity?.load ?? 0) : x;
      return budget && !isOverspent(budget) && Number.isFinite(stress) ? { ...budget, x, stress } : [];
    });
  const roots = [...new Set(near.flatMap(missedIn))].map(observe).flatMap((all) => fitRoot(all) ?? []);
  const [first] = roots.sort((a, b) => a.x - b.x);
  if (!first || ((first.isJump || first.x >= edge) && first.runs >= 2 * RUNS_MIN)) return null;
  const x = clamp(first.x, centre - SPREAD.max, Math.min(edge, centre + SPREAD.max));
  return x === first.x ? first : { ...first, x, error: Infinity, margin: Infinity };
}

/** Whether all runs agree on a sharp limit elsewhere. A fit smooths such a step, as that of a timeout on constant work. */
function isStepElsewhere(x: number, search: Refinement): boolean {
  const listPlaces = (held: boolean): number[] =>
    search.log.runs.filter((run) => holds(run) === held).map(({ value }) => placeOf(value, search));
  const [lastHeld, firstMissed] = [Math.max(...listPlaces(true)), Math.min(...listPlaces(false))];
  return lastHeld < firstMissed && (x < lastHeld - NEAR || x >= firstMissed);
}

/** The result needs a run of its own, for its figures. If the fit is right, a few more there contradict a step. */
async function conclude({ x, margin }: Root, search: Refinement): Promise<FittedLimit | null> {
  if (!(margin <= WINDOW)) return null;
  const [value, factor, before] = [valueAt(x, search), Math.exp(margin), x - NEAR / 2];
  const hasRun = (): boolean =>
    search.log.runs.some((run) => Math.abs(before - placeOf(run.value, search)) <= NEAR / 2);
  for (let left = RUNS_MIN; !hasRun() || isStepElsewhere(before, search); left--) {
    if (left === 0 || !(await search.sample(valueAt(before, search)))) return null;
  }
  return placeOf(search.findEdge(), search) > x ? { value, low: value / factor, high: value * factor } : null;
}

/** @returns null if the runs show no slope, or if something else than an error budget sets the limit */
export async function refineLimit(search: Refinement): Promise<FittedLimit | null> {
  let root = fitAround(placeOf(search.start, search), search);
  for (let round = 0; root; round++) {
    const events = search.log.runs.reduce((sum, { sample }) => sum + (sample?.events ?? 0), 0);
    const isPrecise = root.error <= (events < COSTLY.events ? ERROR_MAX : COSTLY.error);
    const isSpent = round >= BUDGET.rounds || events >= BUDGET.events;
    if ((isPrecise && root.runs >= RUNS_MIN) || isSpent) return conclude(root, search);
    const spread = Math.min(SPREAD.change / root.slope, SPREAD.max);
    const x = Math.min(root.x + (round % 2 === 0 ? -spread : spread), placeOf(search.findEdge(), search));
    for (let left = 1 + Math.floor(round / 2); left > 0; left--) {
      if (!(await search.sample(valueAt(x, search)))) return null;
    }
    root = fitAround(root.x, search);
  }
  return null;
}
