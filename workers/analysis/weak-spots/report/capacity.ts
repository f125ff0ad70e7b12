/** "How much can it take?" in one sentence: the search for a system's highest load, without any failure. */
import type { Capacity } from '../../../core/contract/weak-spots.ts';
import { formatFigure } from '../../../core/model/presentation/answer.ts';
import { withoutSuggestion, type Parameter, type Scenario } from '../../../core/model/scenario.ts';
import { roundRate } from '../../sweep/report/limit/read.ts';
import { LimitSearch, type MeasureSeeds } from '../../sweep/report/limit/search.ts';
import { usualExpectations } from '../../sweep/report/limit/verdict.ts';
import { pointsOf } from '../../sweep/report/points.ts';
import { explainLimit, describeKnownLimit } from '../../sweep/report/prediction-text.ts';
import { wordsIn, type Language } from './sentences.ts';

export const CAPACITY_METHOD = { until: null, warmUp: { share: 0.1 }, metrics: [] } as const;

/** The search stays near the limit, so a curve also needs runs at these fractions of it. */
const SHARES_BELOW = [0.5, 0.8];
const SHORT_RUN = { isOfCapacity: true, start: 'warm', length: 'pilot' } as const;

/** The scenario whose capacity is searched: without its events after 0 s, and with expectations. */
export function withoutFailures(scenario: Scenario): Scenario {
  const interventions = scenario.interventions.filter(({ at }) => at.time === 0);
  const plain = withoutSuggestion(scenario);
  const { events: _events, ...document } = plain.source!.document;
  const expect = scenario.expect?.length ? scenario.expect : usualExpectations;
  return { ...plain, interventions, expect, source: { document } };
}

/** @param scenario the result of `withoutFailures` */
export async function searchCapacity(scenario: Scenario, scale: Parameter, measure: MeasureSeeds): Promise<Capacity> {
  const search = new LimitSearch(scale, scenario);
  await search.run([scenario.seed, scenario.seed + 1], measure, false);
  const { axes, runs, limit } = search.summarise();
  const points = pointsOf(axes, runs);
  const tried = axes[0]!.values.map(({ value }, at) => ({ scale: Number(value), runs: points[at]!.runs }));
  // In turn, because a second thread would take longer to compile the simulator than these runs take.
  for (const share of limit.value === null ? [] : SHARES_BELOW) {
    const set = { ...points[0]!.settings, scale: Number((share * limit.value!).toPrecision(3)) };
    const measured = (await measure(set, [scenario.seed], SHORT_RUN, limit.requestsPerS)) ?? [];
    tried.push({ scale: set.scale, runs: measured.map((run) => ({ ...run, point: 0 })) });
  }
  const loads = tried.filter((load) => load.runs.length > 0);
  return { limit, expect: scenario.expect!, loads: loads.sort((a, b) => a.scale - b.scale) };
}

export const formatRate = (perSecond: number): string => formatFigure('', Number(perSecond.toPrecision(3)));

function describeRate({ limit, expect }: Capacity, language: Language): string {
  const text = wordsIn(language);
  const { value, throughputPerS, beyond } = limit;
  if (value === null || throughputPerS === null) {
    return text('spots.capacity.none', { missed: (beyond?.missed ?? expect).join(', ') });
  }
  const rate = formatRate(roundRate(throughputPerS));
  if (!beyond && limit.prediction?.limit === null) return describeKnownLimit(limit.prediction, language);
  if (!beyond) return text('spots.capacity.at-least', { rate });
  return beyond.bottleneck && !beyond.cause
    ? text('spots.capacity.part', { rate, part: beyond.bottleneck })
    : text('spots.capacity', { rate });
}

export function describeCapacity(capacity: Capacity, language: Language): string {
  const rate = capacity.limit.restsOnDefaults ? [] : [describeRate(capacity, language)];
  return [...rate, ...explainLimit(capacity.limit, language)].join(language === 'zh' ? '' : ' ');
}
