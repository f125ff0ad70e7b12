import { use, useCallback } from 'react';
import { useStore } from 'zustand';
import { isBySlider, type BranchAnswer, type Followed } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import {
  useActionAnswer,
  useAnswerInStrip,
  useBranchAnswer,
  valueOf,
  type Asked,
} from '../../panels/answer/useBranchAnswer.ts';
import { useFollowed } from '../../panels/follow/useFollowed.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { findBranch } from '../../run/state/branches.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';

/** What was measured of the user's last change: the outcome of a sent request, or else an answer for each changed run. */
type Answers = {
  /** Null unless a request is followed; undefined while the worker looks for it. */
  readonly followed: Followed | null | undefined;
  readonly answers: readonly (RunOnPage & Pick<Asked, 'answer'>)[];
  readonly isPending: boolean;
  /** The answer compares B with A, and not a run with itself before the change. */
  readonly isOfPair?: boolean;
  /** The time of the change; null without one. */
  readonly actedAt: Nanoseconds | null;
  /** The answers about A and B. */
  readonly inEach: readonly (BranchAnswer | null | undefined)[];
  /** Of two runs, the one that the change was made in, if it has left the other as it was. */
  readonly only: Session | undefined;
};

export type Outcome = Answers & {
  /** The time at which the picture shows the outcome. */
  readonly shownAt: Nanoseconds;
  /** Plays on to that time. */
  readonly show: () => void;
};

/** The duration of the playback to an outcome (ms). */
const PASSING = 2_400;

export function useOutcome(session: Session): Outcome {
  const answers = useAnswers(session);
  const own = useRuns(session).findIndex((run) => run.session === session);
  const place = answers.followed?.answerAt ?? answers.inEach[own]?.shownAt;
  const show = useCallback(() => {
    if (place) session.player.passTo(place.event, place.time, PASSING);
  }, [session, place]);
  return { ...answers, shownAt: place?.time ?? 0, show };
}

export function wasSlid({ store }: Session): boolean {
  const { branches, branch } = store.getState();
  return isBySlider(findBranch(branches, branch)?.edit);
}

/** The side-by-side runs that the latest change has moved by a slider. */
function useSlid(focused: Session): readonly Session[] {
  const { pair } = use(CompareContext);
  // A drag counts as the pair's latest action only once it has ended.
  const isSliding = useStore(focused.store, (state) => state.isSliding);
  return (isSliding ? pair?.runs : pair?.lastDone())?.filter(wasSlid) ?? [];
}

function useAnswers(focused: Session): Answers {
  const runs = useRuns(focused);
  const slid = useSlid(focused);
  const asked = useBranchAnswer(runs, slid);
  useAnswerInStrip(asked, runs[0]!.session);
  const followed = useFollowed(focused);
  const { session, answer, actedIn, isOfPair } = asked;
  const ofActions = [useActionAnswer(runs[0]!.session, actedIn), useActionAnswer(runs.at(-1)!.session, actedIn)];
  if (followed !== null) {
    const actedAt = followed?.unit.since ?? 0;
    return { followed, answers: [], isPending: !followed, actedAt, inEach: [], only: undefined };
  }
  const [acted, alsoActed] = actedIn;
  if (acted) {
    const { branches, branch } = acted.store.getState();
    const answers = runs
      .map((run, at) => ({ ...run, answer: ofActions[at] }))
      .filter((run) => actedIn.includes(run.session));
    return {
      followed,
      answers,
      isPending: answers.some((each) => !each.answer),
      actedAt: findBranch(branches, branch)?.forkTime ?? 0,
      inEach: ofActions.map(valueOf),
      only: alsoActed || slid.length > 0 ? undefined : acted,
    };
  }
  const value = valueOf(answer);
  // The general sentences about two runs speak of B.
  const letter = isOfPair && value?.written === null ? 'B' : null;
  return {
    followed,
    answers: [{ session, letter, answer }],
    isPending: !answer,
    isOfPair,
    actedAt: value === null ? null : (value?.from ?? 0),
    inEach: runs.map((run) => (run.session === session ? value : undefined)),
    only: undefined,
  };
}
