/**
 * Queue TTL (`x-expires`, rabbitmq.com/docs/ttl): a queue without consumers and without `basic.get` is deleted after
 * that time.
 */
import { tableGet, tableRemove, tableValues } from '../../../core/util/table.ts';
import { MILLISECOND, TIME_MAX } from '../../../core/model/time.ts';
import { rulesOf } from './queueing.ts';
import type { BrokerState, Process } from './state.ts';

/** How the name of a queue's timer begins. */
export const UNUSED = 'unused:';

/** The queue was declared, was asked for a message, or has lost a consumer: its time begins again. */
export function renew(self: Process, state: BrokerState, name: string): void {
  const { expires } = rulesOf(state, name);
  // In a cluster, classic queues live on the first broker. No run lasts until a time of months is over.
  if (expires !== null && self.id === self.config.brokers[0] && self.monotonic + expires <= TIME_MAX) {
    self.setTimer(`${UNUSED}${name}`, expires);
  }
}

/** Its bindings go with it, and its messages are not dead-lettered. */
export function deleteIfUnused(self: Process, state: BrokerState, name: string): BrokerState {
  const { ready, held, consumers } = tableGet(state.queues, name)!;
  if (consumers.length > 0) return state;
  const items = [...tableValues(ready), ...tableValues(held)];
  self.note('rabbitmq.unused', {
    node: self.id,
    group: name,
    expires: rulesOf(state, name).expires! / MILLISECOND,
    messages: items.length,
  });
  for (const { origin, number } of items) {
    self.note('broker.lose', { node: self.id, origin, number, group: name, form: 'expired' });
  }
  const queues = state.definitions.queues.filter((queue) => queue.name !== name);
  const bindings = state.definitions.bindings.filter(
    ({ destination, toExchange }) => toExchange || destination !== name,
  );
  return { ...state, definitions: { ...state.definitions, queues, bindings }, queues: tableRemove(state.queues, name) };
}
