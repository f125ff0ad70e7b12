/** Exports for other families' scenarios that run a broker. */
import type { ProcessSpec } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';

export { kafkaSettings } from './kafka/settings.ts';
export { mqttSettings } from './mqtt/settings.ts';
export { rabbitmqSettings } from './rabbitmq/settings.ts';

/**
 * The controller is the voter whose Raft leads, with the times of KRaft (`controller.quorum.election.timeout.ms`,
 * `controller.quorum.fetch.timeout.ms`).
 */
export function controllersOn(voters: readonly NodeId[], learners: readonly NodeId[] = []): ProcessSpec {
  const times = {
    electionTimeoutMin: SECOND,
    electionTimeoutMax: 2 * SECOND,
    heartbeatInterval: 500 * MILLISECOND,
    preVote: true,
    checkQuorum: true,
  };
  const config = { voters, ...(learners.length > 0 && { learners }), stateMachine: 'kafka', ...times };
  return { protocol: 'raft', nodes: [...voters, ...learners], config };
}

/** The Raft that keeps the log of a RabbitMQ cluster's quorum queues. */
export function quorumRaftOn(voters: readonly NodeId[]): ProcessSpec {
  const times = {
    electionTimeoutMin: 500 * MILLISECOND,
    electionTimeoutMax: SECOND,
    heartbeatInterval: 100 * MILLISECOND,
  };
  const config = { voters, stateMachine: 'rabbitmq', ...times, preVote: true, checkQuorum: true };
  return { protocol: 'raft', nodes: voters, config };
}
