import type { ReactNode } from 'react';
import { PolicyButton } from '../controls/PolicyButton.tsx';
import { ProportionalButton } from '../controls/ProportionalButton.tsx';
import { useText } from '../../base/i18n/text.ts';
import { kindsIn, appearanceOf } from '../../base/protocols/appearance.ts';
import { comparedParameters, differingParameters } from '../../run/settings/compared.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { Differences } from './Differences.tsx';
import { usePolicy } from '../controls/usePolicy.ts';
import { currentValues, useRunName } from '../settings/RunLabel.tsx';
import './compare.css';

/** A run's name, shown above its stage. */
export function RunHead({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const runs = useRuns(session);
  const letter = runs.find((each) => each.session === session)?.letter ?? null;
  const other = runs.find((each) => each.session !== session)?.session;
  const hasPolicy = usePolicy(session) !== null;
  return (
    <>
      <div className={other && isNetwork(session) ? 'runhead abreast' : 'runhead'}>
        {letter ? (
          <b className="letter" data-run={letter} aria-hidden="true">
            {letter}
          </b>
        ) : null}
        {other && !hasPolicy ? <Name session={session} /> : null}
        <PolicyButton session={session} />
        <ProportionalButton session={session} />
        {other ? <Differences session={session} other={other} /> : null}
      </div>
      {letter === 'B' && session.store.getState().info.hasPolicy && !mayDifferInTraffic(session, other!) ? (
        <p className="arrivals only-desk">{text(asksOnAnswers(session) ? 'beside.closed' : 'beside.same')}</p>
      ) : null}
    </>
  );
}

function Name({ session }: { readonly session: Session }): ReactNode {
  return <b className="name">{useRunName(session)}</b>;
}

/**
 * Whether the nodes spread in two dimensions, unlike lanes or a chain. A drawn network always counts, or each edit
 * could flip the page's layout.
 */
function isNetwork(session: Session): boolean {
  const { scenario } = session.store.getState().info;
  const { nodes, links } = scenario.topology;
  return (
    (scenario.runs !== undefined || links.length >= nodes.length) &&
    [...kindsIn(scenario).values()].every(({ column }) => column === undefined)
  );
}

/** Whether the runs differ in a parameter that does not belong to the policy, such as the rate of requests. */
function mayDifferInTraffic(session: Session, other: Session): boolean {
  const { scenario } = session.store.getState().info;
  const compared = comparedParameters(scenario);
  const differing = differingParameters(scenario, [currentValues(session), currentValues(other)]);
  return differing.some(({ name }) => !compared.includes(name));
}

/** Whether the load is closed-loop: clients send a request only after a response. */
function asksOnAnswers(session: Session): boolean {
  const { processes } = session.store.getState().info.scenario;
  return processes.some(({ protocol, config }) => appearanceOf(protocol)?.asksOnAnswers?.(config) ?? false);
}
