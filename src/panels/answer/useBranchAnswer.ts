import { useCallback, useEffect } from 'react';
import { useStore } from 'zustand';
import type { Result, BranchAnswer, Compared } from '../../../workers/service/contract.ts';
import { changesRun } from '../../../workers/core/model/presentation/suggestion.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { useScenarioBefore } from '../../run/session/compare-context.ts';
import { useActedIn } from '../../run/session/useActedIn.ts';
import type { RunOnPage } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { useAsyncAtRest } from '../../run/state/useAsync.ts';
import { useRunBranch } from '../../run/state/useRunBranch.ts';
import { untouchedBranch } from './perform-suggestion.ts';

/** `answer` is undefined while the runs are computed, and its value is null where nothing has been changed. */
export type Asked = {
  readonly session: Session;
  readonly answer: Result<BranchAnswer | null> | undefined;
  /** Whether the answer compares the two side-by-side runs. */
  readonly isOfPair: boolean;
  /** The side-by-side runs in which the user's own action gets an answer each, in place of `answer`. */
  readonly actedIn: readonly Session[];
};

const NOTHING = { ok: true, value: null } as const;

/** The answer itself: null if nothing has been changed, undefined while it is computed or if that has failed. */
export const valueOf = (answer: Asked['answer']) => (answer?.ok ? answer.value : undefined);

const asksAboutOneRun = ({ suggestion, opening }: Scenario): boolean =>
  suggestion !== undefined && !suggestion.compares && !!opening.beside;

const isUntouched = (state: SessionState): boolean => state.branch === untouchedBranch(state);

/**
 * Whether two runs that their scenario opened side by side have nothing to answer yet: both are unchanged, and the
 * question needs an action first, or only compares them and that comparison is not wanted yet.
 */
function hasNothingToAnswer(a: Session, b: Session, wantsComparison: boolean): boolean {
  const first = a.store.getState();
  const second = b.store.getState();
  const { suggestion, opening } = first.info.scenario;
  if (a === b || !suggestion || !opening.beside || !isUntouched(first) || !isUntouched(second)) return false;
  return !suggestion.compares || changesRun(suggestion) || !wantsComparison;
}

/** The effect of a run's last action on that run, if it is among `actedIn`. */
export function useActionAnswer(session: Session, actedIn: readonly Session[]): Asked['answer'] {
  const { run, branch } = useRunBranch(session);
  const hasActed = actedIn.includes(session);
  const ask = useCallback(
    async () => (hasActed ? session.simulator.answer(run, branch, { kind: 'without' }) : NOTHING),
    [session, run, branch, hasActed],
  );
  return useAsyncAtRest(session, ask);
}

/**
 * A single run is compared with itself without its last action. Of two runs, B is compared with A, unless the scenario
 * asks about an action in one of them.
 * @param slid side-by-side runs that are each to be compared with themselves before a slider was moved
 */
export function useBranchAnswer(runs: readonly RunOnPage[], slid: readonly Session[] = []): Asked {
  const first = runs[0]!.session;
  const second = runs.at(-1)!.session;
  const scenario = useStore(first.store, ({ info }) => info.scenario);
  const { suggestion } = scenario;
  const isAboutOneRun = first === second || asksAboutOneRun(scenario);
  const session = isAboutOneRun && suggestion?.in !== 'B' ? first : second;
  const before = useScenarioBefore();
  // Subscribe to the state that `hasNothingToAnswer` and the request read.
  const { run, branch } = useRunBranch(session);
  const inFirst = useRunBranch(first);
  const isButtonPressed = useStore(first.store, (now) => now.suggestedBranch !== undefined);
  // Compute ahead, once the key steps are there: the answer's events then become the tapes, and are computed only once.
  const shouldCompute = useStore(first.store, (now) => isButtonPressed || Boolean(now.keySteps));
  const acted = useActedIn();
  const isOwnAction = slid.length > 0 || (acted.length > 0 && !(suggestion && changesRun(suggestion)));
  const skipsComputing = isOwnAction || hasNothingToAnswer(first, second, shouldCompute);
  const isHidden = hasNothingToAnswer(first, second, isButtonPressed);
  const ask = useCallback(async (): Promise<Result<BranchAnswer | null>> => {
    const without: Compared = { kind: 'without', ...(before && { before }) };
    const compared: Compared = isAboutOneRun ? without : { kind: 'beside', ...inFirst };
    return skipsComputing ? NOTHING : session.simulator.answer(run, branch, compared);
  }, [session, run, branch, inFirst, isAboutOneRun, before, skipsComputing]);
  const answer = useAsyncAtRest(session, ask);
  const isUnchanged = skipsComputing || isHidden || (isAboutOneRun && branch === 0 && !before);
  const actedIn = isOwnAction || (answer?.ok && !answer.value?.isSuggested) ? [...acted, ...slid] : [];
  return { session, answer: isUnchanged ? NOTHING : answer, isOfPair: !isAboutOneRun, actedIn };
}

/** Stores the author's answer for the strip of figures, and whether the action is unsuggested. `first` is run A. */
export function useAnswerInStrip({ session, answer, isOfPair, actedIn }: Asked, first: Session): void {
  const value = valueOf(answer);
  const isAboutOwnAction = actedIn.length > 0 || value?.isSuggested === false;
  useEffect(() => {
    for (const { store } of [first, session]) store.setState({ isAboutOwnAction });
  }, [first, session, isAboutOwnAction]);
  const written = value?.written ? value : null;
  useEffect(() => {
    if (!written) return undefined;
    session.store.setState({ answered: { answer: written, side: 'with' } });
    if (isOfPair) first.store.setState({ answered: { answer: written, side: 'without' } });
    return () => [first, session].forEach(({ store }) => store.setState({ answered: undefined }));
  }, [session, first, written, isOfPair]);
}
