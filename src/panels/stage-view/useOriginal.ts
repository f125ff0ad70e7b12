/** The run without the scenario's suggested change, as a session that only a view shows. */
import { use, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { BranchId } from '../../../workers/service/contract.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { createSession } from '../../run/session/create-session.ts';
import type { OpenSession } from '../../run/session/session.ts';
import { scenarioOfBranch } from '../../run/state/branch-scenario.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { followSlowly } from '../../run/state/useFrame.ts';

/** A fault needs no second run: the time before it is its contrast. */
export function originalBranch({ answered, info, stoppedAt }: SessionState): BranchId | null {
  const isFault = info.scenario.suggestion?.do?.some(({ kind }) => kind !== 'configure');
  return isFault || stoppedAt !== null ? null : (answered?.answer.without ?? null);
}

/** Keeps the original at the time and in the layers of the changed run. @returns a function that closes it */
function follow(changed: Session, original: Session): () => void {
  const copyLayers = ({ hidden = [] }: SessionState): void => original.store.setState({ hidden });
  copyLayers(changed.store.getState());
  const stops = [
    changed.store.subscribe(copyLayers),
    followSlowly(changed, () => original.player.seekTime(changed.player.playhead.time)),
    () => original.close(),
  ];
  return () => stops.forEach((stop) => stop());
}

/** Null while it opens, and where there is nothing to compare or no room (`isWanted`). */
export function useOriginal(shown: Session, isWanted: boolean): Session | null {
  const { session, pair } = use(CompareContext);
  const branch = useStore(shown.store, originalBranch);
  const [original, setOriginal] = useState<OpenSession | null>(null);
  useEffect(() => {
    if (!isWanted || !session || pair || branch === null) return undefined;
    const request = { scenario: scenarioOfBranch(session.store.getState(), branch) };
    let isLeft = false;
    const closing = createSession(session.client, { kind: 'scenario', request }, { waits: true }).then(
      (opened) => {
        if (!opened.ok) return null;
        if (!isLeft) setOriginal(opened.value);
        return follow(session, opened.value);
      },
      // If the worker has died, the session tells the user.
      () => null,
    );
    return () => {
      isLeft = true;
      setOriginal(null);
      void closing.then((close) => close?.());
    };
  }, [session, pair, branch, isWanted]);
  return original;
}
