/**
 * Quorum queues: every broker has a copy, and the log of Raft says what is put into it and what leaves it
 * (rabbitmq.com/docs/quorum-queues). Here programs talk to the broker whose Raft leads; the others turn them away.
 */
import type { Json } from '../../../core/util/json.ts';
import { tableFrom, tableGet, tableKeys, tableValues } from '../../../core/util/table.ts';
import { rulesOf } from './queueing.ts';
import type { BrokerState, Process } from './state.ts';

/** The process on the same node that keeps the log. */
const LOG = 'raft';

export function hasCopies(
  { config: { brokers } }: Process,
  { definitions }: Pick<BrokerState, 'definitions'>,
): boolean {
  return brokers.length > 1 && definitions.queues.some(({ quorum }) => quorum);
}

/** Classic queues live on the first broker: without quorum queues the others have nothing to serve. */
export function isSpare(self: Process, state: Pick<BrokerState, 'definitions'>): boolean {
  return self.id !== self.config.brokers[0] && !hasCopies(self, state);
}

/**
 * Asks the Raft below whether it leads, and has everything that was committed. The answer comes back with the name of
 * the channel that waits for it.
 */
export function askWhoLeads(self: Process, channel: string): void {
  self.tell(LOG, { kind: 'read', ref: channel });
}

/**
 * A new leader has its queues from the log. Nobody knows any more who had which message, so all count as redelivered.
 */
export function takeOver(self: Process, state: BrokerState): BrokerState {
  const names = tableKeys(state.queues);
  const queues = names.map((name) => {
    const queue = tableGet(state.queues, name)!;
    if (!rulesOf(state, name).quorum) return queue;
    const { ready } = queue;
    return {
      ...queue,
      ready: tableFrom(
        tableKeys(ready),
        tableValues(ready).map((item) => ({ ...item, redelivered: true })),
      ),
    };
  });
  const messages = queues.reduce((sum, { ready }, at) => sum + (rulesOf(state, names[at]!).quorum ? ready.size : 0), 0);
  self.note('rabbitmq.lead', { node: self.id, messages, brokers: self.config.brokers.length });
  return { ...state, leads: true, queues: tableFrom(names, queues) };
}

export function isTold(data: Json): data is { readonly kind: string; readonly [name: string]: Json } {
  return typeof data === 'object' && data !== null && !Array.isArray(data) && 'kind' in data;
}
