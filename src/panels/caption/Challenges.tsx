import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Challenge } from '../../../workers/core/model/presentation/appearance.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { findBranch } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';
import { isMet } from './challenge.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useLayers } from '../shared/useLayers.ts';

/**
 * "Break it": a button in the caption and the list that it opens below it; neither where the layers that are shown set no
 * task.
 */
export function useChallenges(session: Session): { readonly button: ReactNode; readonly list: ReactNode } {
  const [open, setOpen] = useState(false);
  const { shown } = useLayers(session);
  const challenges = [...new Set(shown.toReversed().flatMap((layer) => appearanceOf(layer)?.challenges ?? []))];
  if (challenges.length === 0) return { button: null, list: null };
  return {
    button: <ChallengesButton open={open} toggle={() => setOpen(!open)} />,
    list: open ? <Challenges session={session} challenges={challenges} /> : null,
  };
}

/** Each task, whether it is done, and its answer on request. */
function Challenges({
  session,
  challenges,
}: {
  readonly session: Session;
  readonly challenges: readonly Challenge[];
}): ReactNode {
  const text = useText();
  const frame = useFrame(session);
  const violations = useStore(session.store, ({ index }) => index?.violations) ?? [];
  const interventions =
    useStore(session.store, ({ branches, branch }) => findBranch(branches, branch)?.interventions) ?? [];
  return (
    <ul className="challenges" aria-label={text('caption.challenges')}>
      {challenges.map((challenge) => {
        const met = frame !== null && isMet(challenge, frame, violations, interventions);
        return (
          <li key={challenge.id}>
            <Icon name={met ? 'check' : 'flag'} size={14} />
            <b>{text(runtimeKey(challenge.id))}</b>
            <output>{text(met ? 'caption.challenges.met' : 'caption.challenges.open')}</output>
            <details>
              <summary>{text('caption.challenges.answer')}</summary>
              {text(runtimeKey(`${challenge.id}.answer`))}
            </details>
          </li>
        );
      })}
    </ul>
  );
}

function ChallengesButton({ open, toggle }: { readonly open: boolean; readonly toggle: () => void }): ReactNode {
  const name = useText()('caption.challenges');
  return (
    <button
      type="button"
      className="btn ghost breakit"
      aria-label={name}
      title={name}
      aria-expanded={open}
      onClick={toggle}
    >
      <Icon name="flag" size={14} />
      <span>{name}</span>
    </button>
  );
}
