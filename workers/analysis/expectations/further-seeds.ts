/** Where a run has too few requests for an expectation, further seeds run, and all are judged together. */
import { judgeExpectations, type JudgedExpectation } from '../../core/model/expectation.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import {
  addSamples,
  allowsNone,
  countNeeded,
  countSample,
  isClose,
  measureSample,
  type Sample,
  type SampledRun,
} from './sample.ts';

/** In seeds and events, not in seconds, so that every machine gives the same verdict. */
const BUDGET = { seeds: 2000, events: 3_000_000 } as const;
/** For requests that sharpen a verdict, but that it can do without. */
export const SPARE_BUDGET = { seeds: 200, events: 300_000 } as const;
/** A close call gets up to this multiple of the needed requests. */
const CLOSE_CALL = 5;
/** After so many seeds it shows whether the budget can suffice. */
const SEEDS_TO_FORECAST = 10;

type Spent = { readonly seeds: number; readonly events: number };

const shareOfBudget = (spent: Spent, budget: Spent): number =>
  Math.max(spent.seeds / budget.seeds, spent.events / budget.events);

function wantsMore(text: string, sample: Sample, spent: Spent, spareEvents?: number): boolean {
  const [count, needed] = [countSample(text, sample), countNeeded(text)];
  const hasSpare = shareOfBudget(spent, { ...SPARE_BUDGET, events: spareEvents ?? SPARE_BUDGET.events }) < 1;
  if (allowsNone(text)) return count < needed && hasSpare && judgeSample(text, sample, spent.seeds).met;
  if (count >= needed) return hasSpare && count < CLOSE_CALL * needed && isClose(text, sample);
  if (spareEvents !== undefined) return hasSpare;
  const used = shareOfBudget(spent, BUDGET);
  const isHopeless = spent.seeds >= SEEDS_TO_FORECAST && (count + 3) / used < needed / 2;
  return used < 1 && !isHopeless;
}

function judgeSample(text: string, sample: Sample, seeds: number): JudgedExpectation {
  const [judged] = judgeExpectations([text], () => measureSample(text, sample));
  return { ...judged!, sample: { count: countSample(text, sample), needed: countNeeded(text), seeds } };
}

function describeShortage({ text, met, sample }: JudgedExpectation): string | null {
  const { count, needed, seeds } = sample!;
  if (!met || count >= needed || allowsNone(text)) return null;
  const most = `${BUDGET.seeds} seeds and ${BUDGET.events / 1e6} million events`;
  return `"${text}" needs ${needed} requests, and ${seeds} ${seeds === 1 ? 'seed has' : 'seeds have'} ${count}: ${most} would not be enough. Raise the load or "until".`;
}

/**
 * Judges expectations on the first run and as many further ones as each needs.
 * @param texts expectations for which the first run has a sample
 * @param spareEvents the only budget, if given. To run out of it fails no expectation
 */
export function* judgeOverSeeds(
  texts: readonly string[],
  first: SampledRun & { readonly seed: number },
  runSeed: (seed: number) => Pausable<SampledRun>,
  spareEvents?: number,
): Pausable<JudgedExpectation[]> {
  const all = texts.map((text) => ({ text, sample: first.sample(text)!, seeds: 1 }));
  let spent = { seeds: 1, events: 0 };
  let problem: string | null = null;
  let open = all;
  while (problem === null) {
    const soFar = spent;
    open = open.filter(({ text, sample }) => wantsMore(text, sample, soFar, spareEvents));
    if (open.length === 0) break;
    const seed = first.seed + spent.seeds;
    const run = yield* runSeed(seed);
    spent = { seeds: spent.seeds + 1, events: spent.events + run.events };
    if (run.problem !== null) problem = `Seed ${seed}, which ran for more requests, fails: ${run.problem}.`;
    for (const each of open) {
      const added = run.sample(each.text);
      each.sample = added ? addSamples(each.sample, added) : each.sample;
      each.seeds++;
    }
  }
  return all.map((each) => {
    const judged = judgeSample(each.text, each.sample, each.seeds);
    const shortage = spareEvents === undefined ? describeShortage(judged) : null;
    const incomplete = problem !== null && judged.met && open.includes(each) ? problem : shortage;
    return incomplete === null ? judged : { ...judged, met: false, incomplete };
  });
}
