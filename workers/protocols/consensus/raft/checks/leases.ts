/** What must hold of leases. */
import type { Invariant } from '../../../../core/model/invariant.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { State } from '../state.ts';

type Elected = { readonly node: NodeId; readonly term: number };

/**
 * A leader may answer reads by itself as long as nobody else can have been elected. A client sees a wrong answer only
 * where somebody has written meanwhile; the rule is broken before that. The value holds the newest leader.
 */
const leaseHolds: Invariant = {
  name: 'raft.lease-holds',
  source: 'Dissertation, section 6.4.1',
  sense: 'always',
  on: ['raft.leader', 'raft.read-lease'],
  initial: null,
  step(value, event, worldView, broken) {
    const newest = value as Elected | null;
    const state = worldView.state(event.node!, 'raft') as State | undefined;
    if (!state) return value;
    const { currentTerm: term } = state;
    if (!newest || term > newest.term) return { node: event.node!, term };
    if (
      term < newest.term &&
      event.effects.some((effect) => effect.kind === 'note' && effect.key === 'raft.read-lease')
    ) {
      broken({ node: event.node, term, leader: newest.node, newest: newest.term });
    }
    return value;
  },
};

export const leaseInvariants: readonly Invariant[] = [leaseHolds];
