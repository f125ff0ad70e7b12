import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { KeyStep } from '../../../workers/service/contract.ts';
import { changesRun, type Suggestion } from '../../../workers/core/model/presentation/suggestion.ts';
import { performSuggestion, untouchedBranch } from '../../panels/answer/perform-suggestion.ts';
import { useKeySteps } from '../../panels/key-steps/useKeySteps.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import type { Steps } from './Layout.tsx';
import type { Outcome } from './useOutcome.ts';
import type { Moves } from './usePresentKeys.ts';
import { standsAtOpening } from '../../run/state/opening.ts';
import { usePlayheadTest } from './usePlayheadTest.ts';
import { hasParts } from '../../stage/useIsSheet.ts';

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

function takeBackSuggestion(runs: readonly Session[], askAgain: () => void): void {
  for (const run of runs) {
    run.switchBranch(untouchedBranch(run.store.getState()));
    run.store.setState({ suggestedBranch: undefined });
  }
  askAgain();
}

/** Who has made a run what it is. */
type Origin = 'scenario' | 'suggestion' | 'user';

function originOf({ branch, suggestedBranch }: SessionState): Origin {
  if (branch === suggestedBranch) return 'suggestion';
  return branch === 0 ? 'scenario' : 'user';
}

function useOrigin(runs: readonly Session[]): Origin {
  const inA = useStore(runs[0]!.store, originOf);
  return useStore(runs.at(-1)!.store, originOf) === 'user' ? 'user' : inA;
}

/** @returns a function that goes to a key step, or with Infinity to the last, as soon as the worker has found them */
function useGoToKeyStep(keySteps: SessionState['keySteps']): (at: number) => void {
  const [wanted, want] = useState<{ readonly at: number } | null>(null);
  const visited = useRef(wanted);
  useEffect(() => {
    if (!wanted || wanted === visited.current || !keySteps) return;
    visited.current = wanted;
    keySteps.controls.goTo(wanted.at === Infinity ? keySteps.steps.length - 1 : wanted.at);
  }, [wanted, keySteps]);
  return (at) => want({ at });
}

type Position = {
  /** Where the playhead is among the steps; 0 is before the first key step. */
  readonly step: number;
  /** Whether it is at that step, and not beyond it. */
  readonly isAtStep: boolean;
};

function usePosition(session: Session, origin: Origin): Position {
  const keyStep = useStore(session.store, (now) => now.keyStep ?? -1);
  const isAtStep = useStore(session.store, (now) => now.showsKeyStep === true || now.isPassing === true);
  // A run may open after its first key steps.
  const isAtOpening = usePlayheadTest(session, () => origin === 'scenario' && standsAtOpening(session));
  return { step: !isAtStep && (keyStep <= 0 || isAtOpening) ? 0 : keyStep + 1, isAtStep };
}

/** The last move by Back or Next. `isAtEnd`: to a question, or to an answer without key steps, which have no place in the run. */
type Move = { readonly runs: string; readonly isAtEnd: boolean };

const keyOf = (runs: readonly Session[]): string =>
  runs.map(({ store }) => `${store.getState().branch} ${originOf(store.getState())}`).join();

/**
 * A run's steps in Present: its description, its key steps and its question. Next then takes the question's action, and
 * leads through the key steps of that action to the answer. A change of the user's own is answered at once.
 */
export function useRunSteps(session: Session, outcome: Outcome): RunSteps {
  const runs = useRuns(session).map((run) => run.session);
  const keySteps = useKeySteps(outcome.actedAt, outcome.inEach, outcome.followed, outcome.only);
  const goToKeyStep = useGoToKeyStep(keySteps);
  const origin = useOrigin(runs);
  const position = usePosition(runs[0]!, origin);
  const [lastMove, setMove] = useState<Move | null>(null);
  const [isTaking, setTaking] = useState(false);
  const playing = useStore(session.store, (now) => now.playing);

  const move = lastMove?.runs === keyOf(runs) ? lastMove : null;
  const suggestion = suggestionOf(runs);
  const end = endOf(origin, suggestion, outcome);
  // The key steps of two runs that are compared would give the answer away.
  const asksAtOnce = suggestion !== undefined && !changesRun(suggestion);
  const known = end === 'question' && asksAtOnce ? [] : keySteps?.steps;
  const steps = known ?? [];
  const last = steps.length + (end ? 1 : 0);
  const current = move?.isAtEnd ? last : Math.min(position.step, steps.length && last);

  const ask = (): void => {
    setMove({ runs: keyOf(runs), isAtEnd: true });
    goToKeyStep(asksAtOnce ? -1 : Infinity);
  };
  const goTo = (step: number): void => {
    const isAtEnd = Boolean(known) && step > steps.length && (end === 'question' || steps.length === 0);
    if (isAtEnd && end === 'question') return ask();
    setMove({ runs: keyOf(runs), isAtEnd });
    return isAtEnd ? outcome.show() : goToKeyStep(step - 1);
  };
  const take = async (): Promise<void> => {
    setTaking(true);
    await takeSuggestion(runs, suggestion!).finally(() => setTaking(false));
    goToKeyStep(0);
  };
  const chooseNext = (): Moves['next'] => {
    if (isTaking) return () => {};
    if (current < last || !known) return () => goTo(current + 1);
    if (end === 'question') return () => void take();
    return last === 0 ? () => advance(session) : null;
  };
  const chooseBack = (): Moves['back'] => {
    if (origin === 'suggestion' && current <= 1) return () => takeBackSuggestion(runs, ask);
    if (current > 0) return () => goTo(position.isAtStep || move?.isAtEnd ? current - 1 : current);
    return last === 0 ? () => rewind(session) : null;
  };
  const chooseSubject = (): Subject => {
    if (isTaking || (origin === 'suggestion' && current === 0)) return 'question';
    const isOwn = origin === 'user' && end === 'answer';
    if (end && (move?.isAtEnd || (isOwn && !move && !playing))) return end;
    if (position.isAtStep && current > 0) return steps[current - 1] ?? 'answer';
    return isOwn ? 'answer' : 'run';
  };
  return { count: last + 1, current, goTo, next: chooseNext(), back: chooseBack(), subject: chooseSubject() };
}

/** A run without key steps goes by events. A system has too many of them, and plays. */
function advance({ player, store }: Session): void {
  if (!hasParts(store.getState())) player.step(1);
  else if (store.getState().playing) player.pause();
  else player.play();
}

function rewind({ player, store }: Session): void {
  if (hasParts(store.getState())) player.seekEvent(-1);
  else player.step(-1);
}

/** What follows the key steps. */
function endOf(origin: Origin, suggestion: Suggestion | undefined, { actedAt }: Outcome): 'question' | 'answer' | null {
  if (suggestion && origin === 'scenario') return 'question';
  return actedAt === null ? null : 'answer';
}
