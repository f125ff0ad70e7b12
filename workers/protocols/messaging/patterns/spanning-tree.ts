/**
 * The spanning tree of a flood: links that delivered only duplicates are pruned (Leitão, Pereira, Rodrigues 2007,
 * "Epidemic Broadcast Trees", section 3).
 */
import { tableForEach, tableGet, tableSet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { streamKey, type MessageId } from '../../shared/streams/message-id.ts';
import { changed, type Branch, type Process, type State } from './state.ts';
import { neighboursOf } from './next-hops.ts';

const whole: Branch = { parent: null, pruned: [] };

function branchOf({ branches }: State, origin: NodeId): Branch {
  return tableGet(branches, origin) ?? whole;
}

function withBranch(state: State, origin: NodeId, branch: Branch): State {
  return changed(state, { branches: tableSet(state.branches, origin, branch) });
}

/** The table `newest` after a message has come from a neighbour, or has begun here. */
export function newestAfter({ role, newest }: State, id: MessageId, from: NodeId | null): State['newest'] {
  if (role !== 'relay') return newest;
  const stream = streamKey(id.origin, id.topic);
  const isNewer = id.number > (tableGet(newest, stream)?.number ?? 0);
  return isNewer ? tableSet(newest, stream, { number: id.number, from }) : newest;
}

/** Sets the parent for an origin: the neighbour that delivered the first copy. */
export function setParent(state: State, origin: NodeId, parent: NodeId): State {
  const { parent: before, pruned } = branchOf(state, origin);
  return before === parent
    ? state
    : withBranch(state, origin, { parent, pruned: pruned.filter((node) => node !== parent) });
}

/** Stops forwarding this origin's broadcasts to this neighbour. */
export function prune(state: State, origin: NodeId, neighbour: NodeId): State {
  const { parent, pruned } = branchOf(state, origin);
  return pruned.includes(neighbour) ? state : withBranch(state, origin, { parent, pruned: [...pruned, neighbour] });
}

/**
 * Handles a graft: a neighbour wants this origin's broadcasts again. If that neighbour was the parent, the subtree has
 * lost them, and the graft is passed on.
 */
export function graft(self: Process, state: State, origin: NodeId, from: NodeId): State {
  const { parent, pruned } = branchOf(state, origin);
  if (parent !== from) return withBranch(state, origin, { parent, pruned: pruned.filter((node) => node !== from) });
  return askAll(self, state, origin, from);
}

function askAll(self: Process, state: State, origin: NodeId, except: NodeId): State {
  for (const neighbour of neighboursOf(self)) if (neighbour !== except) self.send(neighbour, { kind: 'Graft', origin });
  return withBranch(state, origin, whole);
}

/** The link to a neighbour is down, so the broadcasts that came over it need another path. */
export function lose(self: Process, state: State, neighbour: NodeId): State {
  const orphaned: NodeId[] = [];
  tableForEach(state.branches, ({ parent }, origin) => {
    if (parent === neighbour) orphaned.push(origin);
  });
  let after = state;
  for (const origin of orphaned) {
    self.note('patterns.orphan', { node: self.id, origin, parent: neighbour });
    after = askAll(self, after, origin, neighbour);
  }
  return after;
}
