import { use, useCallback, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { endAtAnswer, type BranchAnswer, type KeySteps } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { KeyStepPlayer } from '../../run/key-steps/key-step-player.ts';
import { inRun } from '../../run/key-steps/stops.ts';
import { CompareContext, useScenarioBefore } from '../../run/session/compare-context.ts';
import { useActedIn } from '../../run/session/useActedIn.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { useAsyncAtRest } from '../../run/state/useAsync.ts';
import { useShowsParts } from '../../stage/useIsSheet.ts';
import { useRunBranch } from '../../run/state/useRunBranch.ts';

const NONE = { steps: [], answerAt: null };

const endOfSentRequest = ({ followedUnit }: SessionState) => followedUnit?.sentBy && followedUnit.answerAt;

/**
 * Asks the worker for the key steps of the runs on the page, and lets them drive the playhead.
 * @param actedAt the time of the action that the answer is about; null without an answer
 * @param followed the steps of a followed request, which replace the key steps; undefined while they are computed
 * @param only of two side-by-side runs, the one whose steps alone are listed
 */
export function useKeySteps(
  actedAt: Nanoseconds | null,
  [inA, inB]: readonly (BranchAnswer | null | undefined)[],
  followed: KeySteps | null | undefined,
  only: Session | undefined,
): SessionState['keySteps'] {
  const { session, pair } = use(CompareContext);
  const [a, b] = pair?.runs ?? [session!, session!];
  const placeA = useRunBranch(a);
  const placeB = useRunBranch(b);
  // The calm first screen asks its question first, and a system that is being built has nothing to explain yet.
  const isCalm = useStore(a.store, ({ calm }) => calm === true) && placeA.branch === 0;
  const isBuilding = useShowsParts(a) && actedAt === null;
  const waits = isCalm || isBuilding;
  const isNeeded = !waits && followed === null;
  const letter = only && (only === a ? 'A' : 'B');
  const isReopened = useScenarioBefore() !== undefined;
  const isCompared = useActedIn().length === 0;
  const ask = useCallback(async () => {
    if (!isNeeded) return NONE;
    const { run, branch } = letter === 'B' ? placeB : placeA;
    const beside = letter || placeB.run === run ? undefined : { ...placeB, isCompared };
    const steps = await a.simulator.keySteps(run, branch, beside, isReopened);
    return steps && letter ? inRun(steps, letter) : steps;
  }, [a, placeA, placeB, isNeeded, letter, isReopened, isCompared]);
  const found = useAsyncAtRest(a, ask);
  const player = useMemo(
    () => new KeyStepPlayer(a.player.playback, [...new Set([a.player.screen, b.player.screen])]),
    [a, b],
  );
  // A request to both runs is answered where the later one ends.
  const endA = useStore(a.store, endOfSentRequest);
  const endB = useStore(b.store, endOfSentRequest);
  const laterEnd = endA && endB && a !== b && (endA.time > endB.time ? endA : endB);
  useEffect(() => player.attach(), [player]);
  useEffect(() => {
    player.awaitSteps(found === undefined || followed === undefined);
    if (followed) player.load(laterEnd ? { ...followed, answerAt: laterEnd } : followed, actedAt);
    else if (found && followed === null) player.load(endAtAnswer(found, [inA, inB]), actedAt);
  }, [player, found, followed, laterEnd, actedAt, inA, inB]);
  return useStore(a.store, ({ keySteps }) => keySteps);
}
