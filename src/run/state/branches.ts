/**
 * Helpers for a run's tree of branches: where in the event order a user's action goes, and which branch it forks from.
 */
import type {
  BranchId,
  BranchInfo,
  EventChunk,
  RunBranch,
  RunFacts,
  RunInfo,
} from '../../../workers/service/contract.ts';
import {
  compareAddresses,
  isFollowUp,
  type Address,
  type Intervention,
  type NetworkChange,
} from '../../../workers/core/model/intervention.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { SessionState, Playhead, Session } from './types.ts';

/**
 * Where in the event order to insert an intervention so that it comes directly after the playhead: the playhead's
 * `time`, how many simulation events at that time are already `done`, and its `order` among the interventions there.
 * @param before loads the chunk that ends with an event; events with the same time can span chunks (as when 754 routers
 * boot at once)
 */
export async function addressAt(
  chunk: EventChunk,
  playhead: Playhead,
  before: (event: number) => Promise<EventChunk>,
): Promise<Address> {
  const { time } = playhead;
  let done = 0;
  let order = 0;
  let piece = chunk;
  for (let event = playhead.event; event >= 0; event--) {
    if (event === piece.opening.event) {
      if (piece.opening.time !== time) break;
      piece = await before(event);
    }
    const passed = piece.events[event - piece.opening.event - 1];
    if (!passed || passed.time !== time) break;
    if (passed.input.kind !== 'intervention') done++;
    else if (done === 0) order = Math.max(order, passed.input.intervention.at.order + 1);
  }
  return { time, done, order };
}

export function findBranch(branches: readonly BranchInfo[], branch: BranchId): BranchInfo | undefined {
  return branches.find((candidate) => candidate.branch === branch);
}

/** No later branch has a lower id. The list has gaps where a drag has passed values. */
export const nextBranch = (branches: readonly BranchInfo[]): BranchId => (branches.at(-1)?.branch ?? 0) + 1;

const NONE: BranchInfo['interventions'] = [];

/** The interventions of the current branch. */
export function interventionsOf({ branches, branch }: Pick<SessionState, 'branches' | 'branch'>) {
  return findBranch(branches, branch)?.interventions ?? NONE;
}

/** A branch and its ancestors, the branch first. */
export function branchWithAncestors(branches: readonly BranchInfo[], branch: BranchId): BranchInfo[] {
  const line: BranchInfo[] = [];
  for (let info = findBranch(branches, branch); info; info = findBranch(branches, info.parent ?? -1)) line.push(info);
  return line;
}

/** A branch's scenario and the data derived from it, from the nearest ancestor (or the branch itself) that has them. */
export function factsOfBranch(branches: readonly BranchInfo[], branch: BranchId): RunFacts | undefined {
  return branchWithAncestors(branches, branch).find(({ facts }) => facts)?.facts;
}

/**
 * Whether an action changes the topology. Before the first event, such an action edits the scenario itself instead of
 * becoming an event.
 */
export function isDrawn(action: Intervention): action is NetworkChange | Extract<Intervention, { kind: 'redraw' }> {
  return ['add-node', 'remove-node', 'add-link', 'remove-link', 'set-link', 'redraw'].includes(action.kind);
}

/** Whether a branch belongs to the same action of the user as its parent, so that both are undone together. */
export const continuesAction = (info: BranchInfo | undefined): boolean => 'continues' in (info?.edit ?? {});

/** Whether a branch only renames a node, so that switching to it need not move the playhead. */
export function isRenaming({ edit }: BranchInfo): boolean {
  return edit?.kind === 'draw' && edit.do.kind === 'rename';
}

/**
 * Whether a branch was made by editing the scenario's source text, and so may have nothing in common with its parent.
 */
export function isSourceEdit({ edit }: BranchInfo): boolean {
  return edit?.kind === 'draw' && edit.do.kind === 'source';
}

/** The branch with the scenario as it was opened, or as its source was last edited. */
export function sourceBranch(branches: readonly BranchInfo[], branch: BranchId): BranchInfo | undefined {
  const line = branchWithAncestors(branches, branch);
  return line.find(isSourceEdit) ?? line.at(-1);
}

/**
 * The branches of a newly opened run. The run's scenario is copied into branch 0, so that the original is still
 * available after later branches have edited it.
 */
export function openedBranches({ run: _run, branches, recorded: _recorded, ...facts }: RunInfo): BranchInfo[] {
  const [first, ...others] = branches;
  return first ? [{ ...first, facts }, ...others] : [];
}

/**
 * The branch from which to fork for a new action at the position `at`. Walks up from `branch` to the first branch in
 * which the user has no intervention at or after `at`, so the new branch does not inherit those later interventions.
 * The scenario's scripted interventions are ignored, and so are the follow-ups of an action.
 * @param staying further interventions to ignore
 */
export function trunkAt(
  branches: readonly BranchInfo[],
  branch: BranchId,
  at: Address,
  staying: BranchInfo['interventions'] = [],
): BranchId {
  const line = branchWithAncestors(branches, branch);
  // An edit holds from the start, so no action lies before it. The interventions that it has kept stay with it.
  const root = line.find(({ edit }) => edit?.kind === 'draw') ?? line.at(-1);
  const ignored = new Set([...(root?.interventions ?? []), ...staying].map(({ id }) => id));
  // A fault that has begun keeps its end, which the same action has added.
  for (const { edit, interventions } of line.filter(continuesAction)) {
    const hasBegun = edit?.kind === 'add' && compareAddresses(edit.at, at) < 0;
    if (hasBegun) for (const { id } of interventions) ignored.add(id);
  }
  const trunk = line.find(({ interventions }) =>
    interventions.every((each) => ignored.has(each.id) || compareAddresses(each.at, at) < 0 || isFollowUp(each)),
  );
  return trunk?.branch ?? root?.branch ?? branch;
}

/** `branch` and its ancestors, without those that it has in common with `other`. */
function ownLine(branches: readonly BranchInfo[], branch: BranchId, other: BranchId): readonly BranchInfo[] {
  const others = branchWithAncestors(branches, other);
  const line = branchWithAncestors(branches, branch);
  const shared = line.findIndex((info) => others.includes(info));
  return shared < 0 ? line : line.slice(0, shared);
}

/** Where two branches diverge: the first event that may differ, and its time. */
export function whereBranchesDiverge(
  branches: readonly BranchInfo[],
  a: BranchId,
  b: BranchId,
): { readonly event: number; readonly time: Nanoseconds } {
  let first = { event: Infinity, time: Infinity };
  for (const { forkEvent, forkTime } of [...ownLine(branches, a, b), ...ownLine(branches, b, a)]) {
    if (forkEvent < first.event) first = { event: forkEvent, time: forkTime };
  }
  return first;
}

/**
 * Where to put the playhead when switching from the branch `from` to the branch `to`:
 * - Before the branches diverge, the playhead keeps its event.
 * - After they diverge, the playhead keeps its time (`event: null`).
 * - Exactly at the fork, it goes just after the action that created `to`, or just before the action that created
 * `from`, without skipping other events at that time.
 */
export function momentIn(
  branches: readonly BranchInfo[],
  from: BranchId,
  to: BranchId,
  { event, time }: Playhead,
): { readonly event: number | null; readonly time: Nanoseconds } {
  const fork = whereBranchesDiverge(branches, from, to);
  const atFork = time === fork.time && (event === fork.event || event === fork.event - 1);
  if (!atFork) return { event: event < fork.event ? event : null, time };
  const acts = ownLine(branches, to, from).some((info) => info.forkEvent === fork.event);
  return { event: acts ? fork.event : fork.event - 1, time };
}

export function placeOf({ store }: Session): RunBranch {
  return { run: store.getState().info.run, branch: store.getState().branch };
}
