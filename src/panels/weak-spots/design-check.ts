/** The results of the searches on a run's scenario: its weak spots and its capacity. */
import { createStore, type StoreApi } from 'zustand';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type {
  BranchId,
  Capacity,
  Fixes,
  Problem,
  Spot,
  WeakSpotPlan,
  WeakSpots,
} from '../../../workers/service/contract.ts';
import type { Session } from '../../run/state/types.ts';

export type DesignCheck = {
  /** The scenario that the results are about. An edit of the scenario voids them. */
  readonly of: Scenario;
  /** The branch from which the search began, and its scenario with its interventions. */
  readonly start?: { readonly branch: BranchId; readonly scenario: Scenario };
  /** The branch of the weak spot that was opened last; `pending` while it is made. */
  readonly opened?: BranchId | 'pending';
  /** The branches that were made for expanded rows, by the `events` of their spot. */
  readonly previews?: { readonly [events: string]: BranchId };
  /** The id of the spot whose row is expanded. */
  readonly expanded?: string | undefined;
  /** The fixes that were tried, by the id of their spot. */
  readonly fixes?: { readonly [spot: string]: Fixes };
  /** The results from before the last edit. */
  readonly earlier?: { readonly scenario: Scenario; readonly spots: readonly Spot[] } | undefined;
  readonly plan?: WeakSpotPlan;
  readonly weakSpots?: WeakSpots;
  /** How long the remaining trials will take. */
  readonly remainingMs?: number | null;
  readonly capacity?: Capacity;
  /** The capacity in requests a second, while it is searched. */
  readonly estimate?: number | undefined;
  /** The running search, and a function that stops it. */
  readonly task?: { readonly name: 'spots' | 'fixes' | 'capacity'; readonly stop: () => void } | undefined;
  readonly problem?: Problem | undefined;
};

const checks = new WeakMap<Session, StoreApi<DesignCheck>>();

export function designCheckOf(session: Session): StoreApi<DesignCheck> {
  const check = checks.get(session) ?? createStore<DesignCheck>(() => ({ of: session.store.getState().info.scenario }));
  checks.set(session, check);
  return check;
}

const turns = new WeakMap<Session, Promise<void>>();

/** The run of a weak spot takes several edits, which no other change of branch may interrupt. */
export async function inTurn(session: Session, work: () => Promise<void> | void): Promise<void> {
  const turn = (turns.get(session) ?? Promise.resolve()).then(work, work);
  turns.set(session, turn);
  await turn;
}

/** Leaves the run that an expanded row shows. */
export async function returnToDesign(session: Session): Promise<void> {
  await inTurn(session, () => {
    const { left } = session.store.getState().previewedFailure ?? {};
    if (!left) return;
    session.store.setState({ previewedFailure: undefined });
    session.switchBranch(left.branch);
    session.player.seekTime(left.time);
  });
}

/** Discards the results if the user has switched to a branch that they are not about. */
export function forgetOtherRun(session: Session): void {
  const check = designCheckOf(session);
  const { of, start, opened, task } = check.getState();
  const { branch } = session.store.getState();
  if (!start || branch === start.branch || branch === opened || opened === 'pending') return;
  task?.stop();
  check.setState({ of }, true);
}

/** Discards the results after an edit of the scenario, other than one that the run of a weak spot needs. */
export function forgetOtherDesign(session: Session, scenario: Scenario): void {
  const check = designCheckOf(session);
  const { of, start, opened, task, weakSpots } = check.getState();
  if (of === scenario || opened === 'pending' || opened === session.store.getState().branch) return;
  task?.stop();
  const earlier = start && weakSpots && { scenario: start.scenario, spots: weakSpots.spots };
  check.setState({ of: scenario, earlier }, true);
}
