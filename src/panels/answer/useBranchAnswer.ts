import { use, useCallback, useEffect, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import type { Result, BranchAnswer, Compared } from '../../../workers/service/contract.ts';
import { changesRun } from '../../../workers/core/model/presentation/suggestion.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import type { RunOnPage } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';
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

const isUntouched = (state: SessionState): boolean => state.branch === untouchedBranch(state);

/** The scenario that was open before the settings dialog opened this run. */
export function useScenarioBefore(): Scenario | undefined {
  const source = use(CompareContext).session?.source;
  return source?.kind === 'scenario' ? source.before : undefined;
}

/** Whether two side-by-side runs are still as their scenario opened them, with its question not asked yet. */
function isWaiting(a: Session, b: Session, isAsked: boolean): boolean {
  const first = a.store.getState();
  const second = b.store.getState();
  const { suggestion, opening } = first.info.scenario;
  if (a === b || !suggestion || !opening.beside || !isUntouched(first) || !isUntouched(second)) return false;
  return !suggestion.compares || changesRun(suggestion) || !isAsked;
}

function useActedIn(): readonly Session[] {
  const { pair } = use(CompareContext);
  const subscribe = useCallback(
    (changed: () => void) => {
      const stops = pair ? [pair, ...pair.runs].map(({ store }) => store.subscribe(changed)) : [];
      return () => stops.forEach((stop) => stop());
    },
    [pair],
  );
  const list = () => pair?.actedIn() ?? [];
  useSyncExternalStore(subscribe, () => String(list().map(({ number }) => number)));
  return list();
}

/** The effect of a run's last action on that run, if it is among `actedIn`. */
export function useActionAnswer(session: Session, actedIn: readonly Session[]): Asked['answer'] {
  const run = useStore(session.store, ({ info }) => info.run);
  const branch = useStore(session.store, (now) => now.branch);
  const isAsked = actedIn.includes(session);
  const ask = useCallback(
    async () => (isAsked ? session.simulator.answer(run, branch, { kind: 'without' }) : NOTHING),
    [session, run, branch, isAsked],
  );
  return useAsync(session, ask);
}

/**
 * A single run is compared with itself without its last action. Of two runs, B is compared with A, unless the scenario
 * asks about an action in one of them.
 */
export function useBranchAnswer(runs: readonly RunOnPage[]): Asked {
  const [first, second] = [runs[0]!.session, runs.at(-1)!.session];
  const { suggestion, opening } = useStore(first.store, ({ info }) => info.scenario);
  const isAboutOneRun = first === second || (suggestion !== undefined && !suggestion.compares && !!opening.beside);
  const session = isAboutOneRun && suggestion?.in !== 'B' ? first : second;
  const before = useScenarioBefore();
  // Subscribe to the state that `isWaiting` and the request read.
  const [run, branch] = [useStore(session.store, ({ info }) => info.run), useStore(session.store, (now) => now.branch)];
  const [firstRun, firstBranch] = [
    useStore(first.store, ({ info }) => info.run),
    useStore(first.store, (now) => now.branch),
  ];
  const isAsked = useStore(first.store, (now) => now.suggestedBranch !== undefined);
  // An answer that is computed right after the steps makes the tapes. After the click it would compute them again.
  const isDue = useStore(first.store, (now) => isAsked || Boolean(now.keySteps));
  const acted = useActedIn();
  const isOwnAction = acted.length > 0 && !(suggestion && changesRun(suggestion));
  const waits = isOwnAction || isWaiting(first, second, isDue);
  const isHidden = isWaiting(first, second, isAsked);
  const ask = useCallback(async (): Promise<Result<BranchAnswer | null>> => {
    const without: Compared = { kind: 'without', ...(before && { before }) };
    const compared: Compared = isAboutOneRun ? without : { kind: 'beside', run: firstRun, branch: firstBranch };
    return waits ? NOTHING : session.simulator.answer(run, branch, compared);
  }, [session, run, branch, firstRun, firstBranch, isAboutOneRun, before, waits]);
  const answer = useAsync(session, ask);
  const isUnchanged = waits || isHidden || (isAboutOneRun && branch === 0 && !before);
  const actedIn = isOwnAction || (answer?.ok && !answer.value?.isSuggested) ? acted : [];
  return { session, answer: isUnchanged ? NOTHING : answer, isOfPair: !isAboutOneRun, actedIn };
}

/** Hands a written answer to the strip, and tells the views whose story is shown. @param first run A, or the only run */
export function useAnswerInStrip({ session, answer, isOfPair, actedIn }: Asked, first: Session): void {
  const tellsOwnAction = actedIn.length > 0 || (answer?.ok === true && answer.value?.isSuggested === false);
  useEffect(() => {
    for (const { store } of [first, session]) store.setState({ tellsOwnAction });
  }, [first, session, tellsOwnAction]);
  const written = answer?.ok && answer.value?.written ? answer.value : null;
  useEffect(() => {
    if (!written) return undefined;
    session.store.setState({ answered: { answer: written, side: 'with' } });
    if (isOfPair) first.store.setState({ answered: { answer: written, side: 'without' } });
    return () => [first, session].forEach(({ store }) => store.setState({ answered: undefined }));
  }, [session, first, written, isOfPair]);
}

const NOTHING = { ok: true, value: null } as const;
