import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import { actionText, valueText } from '../../run/interventions/sentences.ts';
import { usePolicy } from '../controls/usePolicyName.ts';
import { useSettings } from '../controls/useSettings.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { setByHand } from '../settings/live-changes.ts';
import { describeParameter } from '../settings/groups.ts';
import { nameOf, valueName } from '../settings/names.ts';
import type { Session } from '../../run/state/types.ts';
import { differencesOf, differingParameters, valuesOf } from '../../run/settings/compared.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

type Props = { readonly session: Session; readonly other: Session };

/** What is set otherwise than in the other run, besides what names the two. */
export function Differences({ session, other }: Props): ReactNode {
  return (
    <>
      <DifferingSettings session={session} other={other} />
      <OwnActions session={session} other={other} />
    </>
  );
}

/** So many are named. */
const ACTIONS = 2;

/** What was done in this run alone: two branches of one run differ in nothing else. */
function OwnActions({ session, other }: Props): ReactNode {
  useText();
  const [own, others] = [useInterventions(session), useInterventions(other)];
  const known = new Set(others.map(({ at, do: action }) => JSON.stringify([at, action])));
  return own
    .filter(({ at, do: action }) => action.kind !== 'configure' && !known.has(JSON.stringify([at, action])))
    .slice(0, ACTIONS)
    .map(({ id, do: action }) => (
      <small key={id} className="differs">
        {actionText(action, sessionNames(session))}
      </small>
    ));
}

function useInterventions(session: Session): readonly AddressedIntervention[] {
  return (
    useStore(session.store, ({ branches, branch }) => branches.find((each) => each.branch === branch)?.interventions) ??
    []
  );
}

function DifferingSettings({ session, other }: Props): ReactNode {
  const own = usePolicy(session);
  const others = usePolicy(other);
  const text = useText();
  if (!own || !others) return <DifferingParameters session={session} other={other} />;
  return differencesOf(session.store.getState().info.scenario, [own.settings, others.settings]).map((setting) => (
    <Difference
      key={setting}
      name={text(runtimeKey(`setting.${setting}`))}
      value={valueText(own.protocol, setting, own.settings[setting] ?? null)}
    />
  ));
}

/** Of runs that no policy names. */
function DifferingParameters({ session, other }: Props): ReactNode {
  const text = useText();
  // Drawn again when one of them passes a change.
  useSettings(session);
  useSettings(other);
  const { scenario } = session.store.getState().info;
  const [own, others] = [session, other].map((run) => ({
    ...valuesOf(run.store.getState().info.scenario),
    ...setByHand(run),
  }));
  return differingParameters(scenario, [own ?? {}, others ?? {}]).map((parameter) => {
    const shown = describeParameter(scenario, parameter);
    return (
      <Difference
        key={parameter.name}
        name={shortly(nameOf(shown, text))}
        value={shortly(valueName(shown, own?.[parameter.name] ?? null, text))}
      />
    );
  });
}

/** What a name or a value explains after a colon or in brackets has no room here. */
function shortly(name: string): string {
  return name.split(/[:：(（]/)[0]!.trim();
}

function Difference({ name, value }: { readonly name: string; readonly value: string }): ReactNode {
  return (
    <small className="differs" title={name}>
      <span>{name}</span> <b>{value || '–'}</b>
    </small>
  );
}
