import { useCallback } from 'react';
import { useStore } from 'zustand';
import type { Slider } from '../../../workers/core/model/presentation/slider.ts';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import { isBySlider, type BranchId } from '../../../workers/service/contract.ts';
import { currentLanguage, translate } from '../../base/i18n/text.ts';
import { slidersOf } from '../../run/settings/sliders.ts';
import { findBranch } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import { formatValue, readValue } from './values.ts';

/** A drag in its slider's own words: "Distance 2,000 km → 4,000 km". Null if that has no label or is not among the settings. */
export function describeDrag(
  sliders: readonly Slider[],
  before: readonly Parameter[],
  after: readonly Parameter[],
): string | null {
  const language = currentLanguage();
  for (const slider of sliders) {
    const [old, own] = [before, after].map((settings) => settings.find(({ name }) => name === slider.setting));
    if (!old || !own || !slider.label) continue;
    const [was, now] = [old, own].map((each) =>
      formatValue(slider, own, readValue(slider, each.default) ?? 0, language),
    );
    if (was !== now) return translate('answer.edit.value', { name: slider.label[language], was: was!, now: now! });
  }
  return null;
}

/**
 * The words for a drag of a setting that the scenario does not declare, whose old value only the worker knows. They are
 * empty until it has answered, and null for any other change.
 * @param without the branch that has the old value; default: the one in which the drag began
 */
export function useUndeclaredDrag(session: Session, dragged: BranchId, without?: BranchId | null): string | null {
  const { run, scenario } = useStore(session.store, ({ info }) => info);
  const { edit, parent } = useStore(session.store, ({ branches }) => findBranch(branches, dragged)) ?? {};
  const set = isBySlider(edit) && edit?.kind === 'draw' && edit.do.kind === 'settings' ? edit.do.set : {};
  const name = Object.keys(set).find((key) => !scenario.parameters.some((each) => each.name === key));
  const branch = without ?? parent ?? 0;
  const ask = useCallback(
    async () => (name ? session.simulator.settings({ run, branch }, [name]) : []),
    [session, run, branch, name],
  );
  const before = useAsync(session, ask);
  if (!name) return null;
  if (!before) return '';
  const after = before.map((each) => ({ ...each, default: set[name]! }));
  return describeDrag(slidersOf(scenario), before, after);
}
