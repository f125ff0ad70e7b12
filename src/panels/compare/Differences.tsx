import type { ReactNode } from 'react';
import { actionText, settingValueText } from '../../run/interventions/sentences.ts';
import { usePolicy } from '../controls/usePolicy.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { labelChange } from '../settings/labels.ts';
import type { Session } from '../../run/state/types.ts';
import { differingSettings, differingParameters, parameterValues } from '../../run/settings/compared.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { shortly, withMeaningOfZero } from '../settings/run-name.ts';
import { currentValues, ownActions, useRunName } from '../settings/RunLabel.tsx';
import { useOriginal } from '../settings/useOriginal.ts';

type Props = { readonly session: Session; readonly other: Session };

/** The settings that differ from the other run, except those in the runs' names. */
export function Differences({ session, other }: Props): ReactNode {
  return (
    <>
      <DifferingSettings session={session} other={other} />
      <OwnActions session={session} other={other} />
    </>
  );
}

/** The maximum number of interventions that are named. */
const ACTIONS = 2;

/** The interventions made only in this run. Two branches of one run differ in nothing else. */
function OwnActions({ session, other }: Props): ReactNode {
  const name = useRunName(session);
  const isNamedInHead = usePolicy(session) === null;
  return ownActions(session, other)
    .slice(0, ACTIONS)
    .map((action) => actionText(action, sessionNames(session)))
    .filter((done) => !isNamedInHead || done !== name)
    .map((done, at) => (
      <small key={at} className="differs">
        {done}
      </small>
    ));
}

function DifferingSettings({ session, other }: Props): ReactNode {
  const own = usePolicy(session);
  const others = usePolicy(other);
  const text = useText();
  if (!own || !others) return <DifferingParameters session={session} other={other} />;
  return differingSettings(session.store.getState().info.scenario, [own.settings, others.settings]).map((setting) => {
    const name = text(runtimeKey(`setting.${setting}`));
    const value = settingValueText(own.protocol, setting, own.settings[setting] ?? null);
    return <Difference key={setting} name={shortly(name)} value={withMeaningOfZero(name, value)} />;
  });
}

/** The differing parameters of runs that are not named by a policy. */
function DifferingParameters({ session, other }: Props): ReactNode {
  const name = useRunName(session);
  const { scenario } = session.store.getState().info;
  const own = currentValues(session);
  const differing = differingParameters(scenario, [own, currentValues(other)]);
  // Between two protocols, a setting that was changed for one of them may mean nothing to the other.
  const areUnlike = differing.some(({ exchanges }) => exchanges);
  const original = parameterValues(useOriginal(scenario, areUnlike));
  return differing.map((parameter) => {
    if (areUnlike && JSON.stringify(own[parameter.name]) === JSON.stringify(original[parameter.name])) return null;
    const label = labelChange(scenario, parameter, own[parameter.name] ?? null);
    const [setting, value] = [shortly(label.setting), shortly(label.value)];
    // The first difference names the run, but a bare number still needs its setting.
    const isInName = parameter === differing[0] && (name !== value || parameter.choices !== undefined);
    return isInName ? null : (
      <Difference key={parameter.name} name={setting} value={withMeaningOfZero(label.setting, value)} />
    );
  });
}

function Difference({ name, value }: { readonly name: string; readonly value: string }): ReactNode {
  return (
    <small className="differs">
      {name} <b>{value || '–'}</b>
    </small>
  );
}
