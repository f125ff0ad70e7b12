import type { ReactNode } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { useSettings } from '../controls/useSettings.ts';
import { defaultFormValues, formValuesOf, isSame } from './form-values.ts';
import { describeParameter } from './groups.ts';
import { setByHand } from './live-changes.ts';
import { choiceName, nameOf } from './names.ts';
import { useOriginal } from './useOriginal.ts';

/** A longer value, such as a trace, is cut (characters). */
const VALUE_MAX = 40;

/** A scenario's description is written for the scenario's own settings. Names the settings that differ from those. */
export function ChangedSettings({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  // Subscribe, to render again when the playhead passes a change of settings.
  useSettings(session);
  const runs = useRuns(session);
  const { scenario } = runs[0]!.session.store.getState().info;
  const original = useOriginal(scenario);
  // A file may keep the id of a built-in scenario, and bring a description of its own.
  const described = original.text.en.watch === scenario.text.en.watch ? original : scenario;
  const sentences = runs.flatMap((run) => {
    const changes = changesOf(run, described, text).join(text('parameters.then'));
    if (changes === '') return [];
    return run.letter
      ? text('parameters.differ.of', { changes, run: run.letter })
      : text('parameters.differ', { changes });
  });
  if (sentences.length === 0) return null;
  return <b>{[...sentences, text('parameters.differ.before')].join(' ')} </b>;
}

function changesOf({ session, letter }: RunOnPage, described: Scenario, text: Translate): readonly string[] {
  const { scenario } = session.store.getState().info;
  const before = defaultFormValues(scenario, described, letter);
  const now = formValuesOf(scenario, setByHand(session));
  const settings = scenario.parameters
    .filter((parameter) => !isSame(parameter, now, before))
    .map((parameter) => {
      const shown = describeParameter(scenario, parameter);
      const value = choiceName(shown, now[parameter.name] ?? '', text) || '–';
      return text('setting.is', {
        setting: nameOf(shown, text),
        value: value.length > VALUE_MAX ? `${value.slice(0, VALUE_MAX)}…` : value,
      });
    });
  const rulesOff = scenario.bugs.filter((bug) => !described.bugs.includes(bug)).length;
  return rulesOff === 0 ? settings : [...settings, text('rules.off', { count: rulesOff })];
}
