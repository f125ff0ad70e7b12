import type { Violation } from '../../../workers/core/model/invariant.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Frame, SessionState } from '../../run/state/types.ts';

/** The nodes involved in a violation: every node id that appears among the violation's arguments. */
function culpritsOf({ args }: Violation, nodes: ReadonlySet<NodeId>): ReadonlySet<NodeId> {
  const named = Object.values(args).flatMap((value) => (Array.isArray(value) ? value : [value]));
  return new Set(named.filter((value): value is NodeId => typeof value === 'string' && nodes.has(value)));
}

/**
 * Finds the nodes involved in the violation at the playhead; null without a violation, or during playback. One
 * violation always gives the same set object.
 */
export function culpritFinder(): (frame: Frame, state: SessionState) => ReadonlySet<NodeId> | null {
  let last: { readonly violation: Violation; readonly culprits: ReadonlySet<NodeId> } | null = null;
  return (frame, { index, playing }) => {
    const violation = playing ? undefined : index?.violations.find(({ event }) => event === frame.playhead.event);
    if (!violation) return null;
    if (last?.violation !== violation) {
      last = { violation, culprits: culpritsOf(violation, new Set(frame.nodes.map(({ spec }) => spec.id))) };
    }
    // If the violation names no node, dimming the others would dim the whole network.
    return last.culprits.size > 0 ? last.culprits : null;
  };
}
