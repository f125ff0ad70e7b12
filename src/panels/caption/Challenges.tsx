import { useCallback, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Challenge } from '../../../workers/core/model/presentation/appearance.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { useAsync } from '../../run/state/useAsync.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { findBranch } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useLayers } from '../shared/useLayers.ts';

/**
 * "Break it": a button in the caption, and the list of challenges that it opens. Both are absent if the visible layers
 * define no challenge.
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
  return (
    <ul className="challenges" aria-label={text('caption.challenges')}>
      {challenges.map((challenge) => (
        <ChallengeItem key={challenge.id} session={session} challenge={challenge} />
      ))}
    </ul>
  );
}

const fromBeginning = { at: { time: 0, done: 0, order: 0 }, interventions: [] };

/** The event of the current branch at which a task is done, judged like the task of a lesson; Infinity where it is not. */
function useDoneAt(session: Session, challenge: Challenge): number {
  const { simulator, store } = session;
  const branch = useStore(store, (state) => state.branch);
  const judge = useCallback(() => {
    const { info, branches } = store.getState();
    const interventions = findBranch(branches, branch)?.interventions ?? [];
    const { horizon } = info.scenario;
    const deadline = Math.max(horizon, (interventions.at(-1)?.at.time ?? 0) + Math.ceil(horizon / 2));
    return simulator.judgeTask(info.run, branch, { ...challenge, deadline }, fromBeginning, { interventions });
  }, [simulator, store, branch, challenge]);
  return useAsync(session, judge)?.done?.event ?? Infinity;
}

function ChallengeItem({
  session,
  challenge,
}: {
  readonly session: Session;
  readonly challenge: Challenge;
}): ReactNode {
  const text = useText();
  const now = useFrame(session)?.playhead.event ?? -1;
  const met = useDoneAt(session, challenge) <= now;
  return (
    <li>
      <Icon name={met ? 'check' : 'flag'} size={14} />
      <b>{text(runtimeKey(challenge.id))}</b>
      <output>{text(met ? 'caption.challenges.met' : 'caption.challenges.open')}</output>
      <details>
        <summary>{text('caption.challenges.answer')}</summary>
        {text(runtimeKey(`${challenge.id}.answer`))}
      </details>
    </li>
  );
}

function ChallengesButton({ open, toggle }: { readonly open: boolean; readonly toggle: () => void }): ReactNode {
  const name = useText()('caption.challenges');
  return (
    <button
      type="button"
      className="btn ghost breakit indetails"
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
