import { describeKnownLimit, describeNeed, introduceNeeds } from '../../../analysis/sweep/report/prediction-text.ts';
import type { Prediction } from '../../../core/model/prediction.ts';

const ASK = 'Give the real numbers to "sweep --limit" or "run". Where one is lower, the system gives way sooner.';

/** A fitted model's bottlenecks and unknowns, and how to supply the real numbers. */
export function predictionLines(prediction?: Prediction | null): readonly string[] {
  if (!prediction) return [];
  const needs = prediction.unknown.map(
    (need) => `  ${describeNeed(need, 'en')}${need.kind === 'requests' ? '' : ` (--set ${need.name}=N)`}`,
  );
  const unknown = needs.length > 0 ? [introduceNeeds(prediction, 'en'), ...needs, ASK] : [];
  return [describeKnownLimit(prediction, 'en'), ...unknown];
}
