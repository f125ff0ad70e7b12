import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { currentLanguage, translate } from '../../base/i18n/text.ts';
import { slidersOf } from '../../run/settings/sliders.ts';
import { formatValue, readValue } from './values.ts';

/** A drag in its slider's own words: "Distance 2,000 km → 4,000 km". Null if that has no label or no declared setting. */
export function describeDrag(before: Scenario, after: Scenario): string | null {
  const language = currentLanguage();
  for (const slider of slidersOf(after)) {
    const [old, own] = [before, after].map(({ parameters }) => parameters.find(({ name }) => name === slider.setting));
    if (!old || !own || !slider.label) continue;
    const [was, now] = [old, own].map((each) =>
      formatValue(slider, own, readValue(slider, each.default) ?? 0, language),
    );
    if (was !== now) return translate('answer.edit.value', { name: slider.label[language], was: was!, now: now! });
  }
  return null;
}
