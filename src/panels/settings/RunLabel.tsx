import type { ReactNode } from 'react';
import { onLanguage, translate, useText } from '../../base/i18n/text.ts';
import { actionText } from '../../run/interventions/sentences.ts';
import { parameterValues } from '../../run/settings/compared.ts';
import { useRuns } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { isSameAction } from '../../../workers/core/model/same-action.ts';
import type { BranchInfo } from '../../../workers/service/contract.ts';
import { branchOf } from '../../run/session/counterparts.ts';
import { useSettingsKey } from '../controls/useSettings.ts';
import { setByHand } from './live-changes.ts';
import { runName } from './run-name.ts';
import './run-label.css';

const ownActionsOf = new WeakMap<BranchInfo, { readonly beside: BranchInfo; readonly actions: Intervention[] }>();

/** The interventions made in one run and not in the other, except changes of settings. Cached, as a run's name is. */
export function ownActions(session: Session, other: Session): readonly Intervention[] {
  const [branch, beside] = [branchOf(session), branchOf(other)];
  const last = ownActionsOf.get(branch);
  if (last?.beside === beside) return last.actions;
  const actions = branch.interventions
    .filter((own) => own.do.kind !== 'configure' && !beside.interventions.some((each) => isSameAction(own, each)))
    .map((intervention) => intervention.do);
  ownActionsOf.set(branch, { beside, actions });
  return actions;
}

/** The values of a run's parameters at the playhead. */
export function currentValues(session: Session): ReturnType<typeof parameterValues> {
  return { ...parameterValues(session.store.getState().info.scenario), ...setByHand(session) };
}

let found = new WeakMap<Session, { readonly other: Session; readonly key: string; readonly name: string | null }>();
// Names change with the language, and when more texts load.
onLanguage(() => (found = new WeakMap()));

/**
 * Cached, since the name is slow to compute and is drawn in many places several times a second.
 * @param key changes whenever the name may have changed
 */
function nameBySettings(session: Session, other: Session, key: string): string | null {
  const last = found.get(session);
  if (last?.other === other && last.key === key) return last.name;
  const { scenario } = session.store.getState().info;
  const name = runName(scenario, [currentValues(session), currentValues(other)], translate);
  found.set(session, { other, key, name });
  return name;
}

/** A run's name beside another run: from a differing setting, its own or the other's interventions, or else its letter. */
export function useRunName(session: Session): string {
  const text = useText();
  const runs = useRuns(session);
  const other = runs.find((run) => run.session !== session)?.session ?? session;
  const name = nameBySettings(session, other, `${useSettingsKey(session)} ${useSettingsKey(other)}`);
  if (name !== null) return name;
  const [action] = ownActions(session, other);
  if (action) return actionText(action, sessionNames(session));
  const [lacking] = ownActions(other, session);
  if (lacking) return text('answer.lacking', { action: actionText(lacking, sessionNames(other)) });
  return text('app.run', { run: runs.find((run) => run.session === session)?.letter ?? '' });
}

/** A run's letter, as descriptions and charts use it, and its name. Renders nothing for a single run. */
export function RunLabel({ session }: { readonly session: Session }): ReactNode {
  const letter = useRuns(session).find((run) => run.session === session)?.letter;
  return letter ? <Label session={session} letter={letter} /> : null;
}

function Label({ session, letter }: { readonly session: Session; readonly letter: string }): ReactNode {
  const name = useRunName(session);
  const isLetter = name === useText()('app.run', { run: letter });
  return (
    <b className="runlabel" data-run={letter} title={name}>
      {isLetter ? null : <i>{letter}</i>} <bdi>{name}</bdi>
    </b>
  );
}
