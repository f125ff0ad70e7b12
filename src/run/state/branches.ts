/** Finds the address of a user's action on the tape, and the branch from which it forks. */
import type { BranchId, BranchInfo, EventChunk, RunFacts } from '../../../workers/service/contract.ts';
import {
  compareAddresses,
  type Address,
  type Intervention,
  type NetworkChange,
} from '../../../workers/core/model/intervention.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Playhead } from './types.ts';

/**
 * The address for an intervention directly after the playhead: the playhead's time, the number of events passed at that
 * time, and the number of interventions among those events.
 * @param before gives the chunk that ends with an event: an instant can begin in an earlier chunk (754 routers boot at
 * once).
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

/** A branch and its ancestors, the branch first. */
export function branchWithAncestors(branches: readonly BranchInfo[], branch: BranchId): BranchInfo[] {
  const line: BranchInfo[] = [];
  for (
    let info = findBranch(branches, branch);
    info;
    info = info.parent === null ? undefined : findBranch(branches, info.parent)
  ) {
    line.push(info);
  }
  return line;
}

/** A branch's scenario and its facts: those of the latest edit, or else those that were opened. */
export function factsOfBranch(branches: readonly BranchInfo[], branch: BranchId): RunFacts | undefined {
  return branchWithAncestors(branches, branch).find(({ facts }) => facts)?.facts;
}

/**
 * Whether an action changes the topology. Before the first event, such an action edits the scenario and is not on the
 * tape.
 */
export function isDrawn(action: Intervention): action is NetworkChange | Extract<Intervention, { kind: 'redraw' }> {
  return ['add-node', 'remove-node', 'add-link', 'remove-link', 'set-link', 'redraw'].includes(action.kind);
}

/** Whether a branch differs from its parent in names alone, so that switching to it keeps the playhead. */
export function isRenaming({ edit }: BranchInfo): boolean {
  return edit?.kind === 'draw' && edit.do.kind === 'rename';
}

/** Whether a branch is an edit of the short form, which may have nothing in common with its parent. */
export function isSourceEdit({ edit }: BranchInfo): boolean {
  return edit?.kind === 'draw' && edit.do.kind === 'source';
}

/**
 * The branches that are listed for the user. Edits of the network are branches too, for undo, but are listed only if
 * current or followed by an intervention.
 */
export function listedBranches(branches: readonly BranchInfo[], current: BranchId): readonly BranchInfo[] {
  const isDraft = ({ edit }: BranchInfo): boolean => edit === null || edit.kind === 'draw';
  const actedIn = new Set(branches.flatMap((info) => (isDraft(info) ? [] : [info.branch, info.parent])));
  const isListed = ({ branch }: BranchInfo): boolean => branch === current || actedIn.has(branch);
  return branches.filter(isListed).map((info) => ({
    ...info,
    parent: branchWithAncestors(branches, info.branch).slice(1).find(isListed)?.branch ?? null,
  }));
}

/**
 * The branch from which an action at this address forks: the nearest ancestor without a later intervention by the user.
 * Later interventions stay in their own branch, to which undo returns. The scenario's own interventions belong to every
 * branch.
 */
export function trunkAt(branches: readonly BranchInfo[], branch: BranchId, at: Address): BranchId {
  const line = branchWithAncestors(branches, branch);
  // An edit of the short form brings its own interventions.
  const root = line.find(isSourceEdit) ?? line.at(-1);
  const own = new Set(root?.interventions.map((intervention) => intervention.id));
  const trunk = line.find((info) =>
    info.interventions.every((intervention) => own.has(intervention.id) || compareAddresses(intervention.at, at) < 0),
  );
  return trunk?.branch ?? root?.branch ?? branch;
}

/** A branch and its ancestors, up to the common ancestor with another branch. */
function ownLine(branches: readonly BranchInfo[], branch: BranchId, other: BranchId): readonly BranchInfo[] {
  const others = branchWithAncestors(branches, other);
  const line = branchWithAncestors(branches, branch);
  const shared = line.findIndex((info) => others.includes(info));
  return shared < 0 ? line : line.slice(0, shared);
}

/** Where two branches part: the first event that may differ, and its time. */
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
 * The same moment in another branch: the same event if both share it, otherwise the last event at the same time (then
 * `event` is null). At the fork's instant the playhead stops just before or after the other branch's edit, and skips no
 * further events.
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
