import type { FamilySliders, Slider } from '../../../workers/core/model/presentation/slider.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';

const families = import.meta.glob<FamilySliders>('/workers/protocols/*/sliders.ts', { eager: true, import: 'sliders' });
const named = new Map(Object.values(families).flatMap((family) => Object.entries(family)));

const NONE: readonly Slider[] = [];

/** The sliders that a scenario declares, or else those that its family lists for it. */
export function slidersOf({ sliders, id }: Pick<Scenario, 'sliders' | 'id'>): readonly Slider[] {
  return sliders ?? named.get(id) ?? NONE;
}
