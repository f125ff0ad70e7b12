/** The lower layers that several protocols need (`ProtocolEntry.lowerLayers`). */
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** TCP with TCP_NODELAY, which the real programs set. */
export function overTcp(nodes: readonly NodeId[], ...carries: readonly string[]): ProcessSpec {
  return { protocol: 'tcp', nodes, config: { carries, nagle: false } };
}

/** The Raft in which a broker or a coordination service keeps its state, with the timeouts of such systems. */
export function overRaft(
  stateMachine: string,
  voters: readonly NodeId[],
  learners: readonly NodeId[] = [],
): ProcessSpec {
  const config = {
    voters,
    ...(learners.length > 0 && { learners }),
    stateMachine,
    electionTimeoutMin: SECOND,
    electionTimeoutMax: 2 * SECOND,
    heartbeatInterval: 100 * MILLISECOND,
    preVote: true,
    checkQuorum: true,
  };
  return { protocol: 'raft', nodes: [...voters, ...learners], config };
}
