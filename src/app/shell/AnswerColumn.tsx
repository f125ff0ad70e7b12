import { use, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { AnswerCard } from '../../panels/answer/AnswerCard.tsx';
import { DesignCard, findOpenList, offersWeakSpots } from '../../panels/weak-spots/DesignCard.tsx';
import { CompareContext } from '../../run/session/compare-context.ts';
import { showsDetails } from '../../run/state/details.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { hasParts } from '../../stage/useIsSheet.ts';
import { NavigationContext } from '../routing/navigation.ts';

/** The answer, and below it the questions about the whole design. Their results take the answer's place. */
export function AnswerColumn({ session }: { readonly session: Session }): ReactNode {
  const { settle } = use(NavigationContext);
  const source = use(CompareContext).session?.source;
  const { before, request: { set = {} } = {} } = source?.kind === 'scenario' ? source : {};
  const { seed, bugs } = session.store.getState().info.scenario;
  // Side-by-side runs must have the same seed and bug switches.
  const canCompare = before?.seed === seed && before.bugs.join() === bugs.join();
  const compareSettings = (): void => {
    const { suggestion: _suggestion, opening, ...scenario } = before!;
    settle({ scenario: { ...scenario, opening: { ...opening, beside: set } } });
  };
  const isAlone = useRuns(session).length < 2;
  const isOffered = useStore(session.store, offersWeakSpots) && isAlone;
  const showsList = useStore(session.store, findOpenList) !== null && isOffered;
  // Whoever opens a textbook's scenario has no design to review.
  const isAsked = useStore(session.store, (state) => hasParts(state) || showsDetails(state)) || showsList;
  return (
    <>
      {showsList ? null : <AnswerCard session={session} compareSettings={canCompare ? compareSettings : undefined} />}
      {isOffered && isAsked ? <DesignCard session={session} /> : null}
    </>
  );
}
