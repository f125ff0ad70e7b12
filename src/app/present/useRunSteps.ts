import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { KeyStep } from '../../../workers/service/contract.ts';
import { changesRun, type Suggestion } from '../../../workers/core/model/presentation/suggestion.ts';
import { performSuggestion, untouchedBranch } from '../../panels/answer/perform-suggestion.ts';
import { useKeySteps } from '../../panels/key-steps/useKeySteps.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { KeyStepControls, Session, SessionState } from '../../run/state/types.ts';
import type { Steps } from './Layout.tsx';
import type { Outcome } from './useOutcome.ts';
import type { Moves } from './usePresentKeys.ts';
import { standsAtOpening } from '../../run/state/opening.ts';
import { usePlayheadTest } from './usePlayheadTest.ts';

/** What the sentence is about. `run` is the run itself: its description, or the event on the stage. */
export type Subject = KeyStep | 'run' | 'question' | 'answer';

type RunSteps = Steps & Omit<Moves, 'leave'> & { readonly subject: Subject };

/** The scenario's suggestion, if Next can carry it out: one that only opens a panel has nothing to show here. */
function suggestionOf(runs: readonly Session[]): Suggestion | undefined {
  const { suggestion, text } = runs[0]!.store.getState().info.scenario;
  if (!suggestion || text.en.try === '') return undefined;
  return (suggestion.compares ? runs.length > 1 : changesRun(suggestion)) ? suggestion : undefined;
}

/** Takes the question's action where the run opens, which is the moment that the question is about. */
async function takeSuggestion(runs: readonly Session[], suggestion: Suggestion): Promise<void> {
  const { player, store } = runs[0]!;
  await performSuggestion(runs, suggestion, store.getState().info.scenario.opening.time);
  player.pause();
}

function takeBackSuggestion(runs: readonly Session[]): void {
  for (const run of runs) {
    run.switchBranch(untouchedBranch(run.store.getState()));
    run.store.setState({ suggestedBranch: undefined });
  }
}

function originOf({ branch, suggestedBranch }: SessionState): 'suggestion' | 'user' | 'scenario' {
  if (branch === suggestedBranch) return 'suggestion';
  return branch === 0 ? 'scenario' : 'user';
}

/** Who has made the runs what they are. */
function useOrigin(runs: readonly Session[]): ReturnType<typeof originOf> {
  const inA = useStore(runs[0]!.store, originOf);
  return useStore(runs.at(-1)!.store, originOf) === 'user' ? 'user' : inA;
}

/** @returns a function that goes to a key step, as soon as the worker has found the steps */
function useGoToKeyStep(controls: KeyStepControls | undefined): (at: number) => void {
  const [wanted, want] = useState<number | null>(null);
  useEffect(() => {
    if (wanted === null || !controls) return;
    controls.goTo(wanted);
    want(null);
  }, [wanted, controls]);
  return want;
}

/**
 * A run's steps in Present: its description, its key steps and its question. Next then takes the question's action, and
 * leads through the key steps of that action to the answer. An action of the user's own is answered at once.
 */
export function useRunSteps(session: Session, outcome: Outcome): RunSteps {
  const runs = useRuns(session).map((run) => run.session);
  const { store } = runs[0]!;
  const { steps = [], controls } = useKeySteps(outcome.actedAt, outcome.inEach, outcome.followed, outcome.only) ?? {};
  const goToKeyStep = useGoToKeyStep(controls);
  const keyStep = useStore(store, (now) => now.keyStep ?? -1);
  const isAtKeyStep = useStore(store, (now) => now.showsKeyStep === true || now.isPassing === true);
  const origin = useOrigin(runs);
  const isAtOpening = usePlayheadTest(runs[0]!, () => standsAtOpening(runs[0]!));
  // A question, and an answer without key steps, have no place in the run. They last until the run changes.
  const place = `${origin} ${runs.map((run) => run.store.getState().branch).join()}`;
  const [endedIn, setEndedIn] = useState<string | null>(null);
  const [isTaking, setTaking] = useState(false);

  const suggestion = origin === 'scenario' ? suggestionOf(runs) : undefined;
  const hasAnswer = outcome.actedAt !== null && !suggestion;
  // The key steps of two runs that are compared would give the answer away.
  const listed = suggestion && !changesRun(suggestion) ? [] : steps;
  const count = 1 + listed.length + (suggestion || hasAnswer ? 1 : 0);
  // A run may open after its first key steps.
  const isAtStart = !isAtKeyStep && (keyStep <= 0 || (origin === 'scenario' && isAtOpening));
  const current = endedIn === place ? count - 1 : isAtStart || listed.length === 0 ? 0 : keyStep + 1;
  const goTo = (step: number): void => {
    const hasPlace = step <= listed.length || (hasAnswer && listed.length > 0) || !controls;
    setEndedIn(hasPlace ? null : place);
    if (hasPlace) goToKeyStep(step - 1);
    else if (hasAnswer) outcome.show();
  };
  const take = async (taken: Suggestion): Promise<void> => {
    setTaking(true);
    await takeSuggestion(runs, taken).finally(() => setTaking(false));
    setEndedIn(null);
    goToKeyStep(0);
  };
  const ask = (): void => {
    takeBackSuggestion(runs);
    setEndedIn(`scenario ${runs.map((run) => untouchedBranch(run.store.getState())).join()}`);
  };
  const forward = (): (() => void) | null => {
    if (isTaking) return () => {};
    if (current < count - 1 || !controls) return () => goTo(current + 1);
    if (suggestion) return () => void take(suggestion);
    return count === 1 ? () => session.player.step(1) : null;
  };
  const backward = (): (() => void) | null => {
    if (origin === 'suggestion' && current <= 1) return ask;
    if (current > 0) return () => goTo(isAtKeyStep || endedIn === place ? current - 1 : current);
    return count === 1 ? () => session.player.step(-1) : null;
  };
  const chooseSubject = (): Subject => {
    if (isTaking) return 'question';
    if (endedIn === place) return suggestion ? 'question' : 'answer';
    if (isAtKeyStep && current > 0) return listed[current - 1] ?? 'answer';
    if (origin === 'suggestion' && current === 0) return 'question';
    return origin === 'user' && hasAnswer ? 'answer' : 'run';
  };
  return { count, current, goTo, next: forward(), back: backward(), subject: chooseSubject() };
}
