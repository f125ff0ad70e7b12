/** Where queues live. */
import type { QueueRules } from '../definitions/definitions.ts';
import type { BrokerState, Config } from '../state.ts';

export function rulesOf({ definitions }: BrokerState, name: string): QueueRules | undefined {
  return definitions.queues.find((queue) => queue.name === name);
}

/** Whether every broker has a replica of the queue, and its commands go through the log of Raft. */
export function isReplicated({ brokers }: Config, { quorum }: QueueRules): boolean {
  return quorum && brokers.length > 1;
}

export function livesOn(node: string, { quorum, home }: QueueRules): boolean {
  return quorum || home === node;
}
