import { use, useCallback, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import type { BranchId, Followed, FollowQuery } from '../../../workers/service/contract.ts';
import { inRun } from '../../run/key-steps/stops.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { branchWithAncestors } from '../../run/state/branches.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import { useRunBranch } from '../../run/state/useRunBranch.ts';

/** What to follow: the requests sent since the user's last choice or edit, or else that choice; null for nothing. */
function queryOf({ branches, following: choice }: SessionState, branch: BranchId): FollowQuery | null {
  const following = choice?.pausedIn === branch ? { unit: null, since: branch } : choice;
  const ancestry = branchWithAncestors(branches, branch);
  const baseline = ancestry.find((info) => info.branch < (following?.since ?? 1) || info.edit?.kind === 'draw');
  const sent = (ancestry[0]?.interventions ?? [])
    .filter((each) => each.do.kind === 'request' && !baseline?.interventions.some(({ id }) => id === each.id))
    .map(({ id }) => id);
  if (sent.length > 0) return { sent };
  // After an edit, the card tells what the edit has changed.
  if (!following?.unit || (baseline?.branch ?? 0) >= following.since) return null;
  return { unit: following.unit, hasActed: branch >= following.since };
}

/** The request or message followed in the current branch: null if none is, undefined while the worker looks for it. */
export function useFollowed(session: Session): Followed | null | undefined {
  const { store, simulator } = session;
  const letter = useRuns(session).find((each) => each.session === session)?.letter ?? null;
  const { run, branch } = useRunBranch(session);
  const following = useStore(store, (state) => state.following);
  const { pair } = use(CompareContext);
  const isUnchangedInPair = pair?.actedIn().every((each) => each !== session) ?? false;
  const query = useMemo(() => {
    const found = queryOf({ ...store.getState(), following }, branch);
    // A request from before a comparison is not what the two runs differ in.
    return isUnchangedInPair && found && 'sent' in found ? null : found;
  }, [store, branch, following, isUnchangedInPair]);
  const ask = useCallback(async () => {
    const found = query && (await simulator.follow(run, branch, query));
    return found && inRun(found.isTimed ? found : { ...found, spans: [] }, letter);
  }, [simulator, run, branch, query, letter]);
  const followed = useAsync(session, ask);
  useEffect(() => {
    if (!followed) return undefined;
    store.setState({ followedUnit: followed });
    return () => store.setState({ followedUnit: undefined });
  }, [store, followed]);
  return query && followed;
}
