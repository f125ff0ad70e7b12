import { use, useCallback, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { endAtAnswer, type BranchAnswer, type KeySteps } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { KeyStepPlayer } from '../../run/key-steps/key-step-player.ts';
import { inRun } from '../../run/key-steps/stops.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { type Session, type SessionState } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';

const NONE = { steps: [], answerAt: null };

const runOf = ({ info }: SessionState) => info.run;
const endOfSentRequest = ({ followedUnit }: SessionState) => followedUnit?.sentBy && followedUnit.answerAt;
const branchOf = ({ branch }: SessionState) => branch;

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
  const [run, branch] = [useStore(a.store, runOf), useStore(a.store, branchOf)];
  const [runB, branchB] = [useStore(b.store, runOf), useStore(b.store, branchOf)];
  // The calm first screen asks its question first.
  const waits = useStore(a.store, ({ calm }) => calm === true) && branch === 0;
  const isNeeded = !waits && followed === null;
  const letter = only && (only === a ? 'A' : 'B');
  const ask = useCallback(async () => {
    if (!isNeeded) return NONE;
    if (!letter) return a.simulator.keySteps(run, branch, runB === run ? undefined : { run: runB, branch: branchB });
    const own = await (letter === 'A' ? a.simulator.keySteps(run, branch) : a.simulator.keySteps(runB, branchB));
    return own && inRun(own, letter);
  }, [a, run, branch, runB, branchB, isNeeded, letter]);
  const found = useAsync(a, ask);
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
