/**
 * Queue TTL (`x-expires`, rabbitmq.com/docs/ttl): a queue without consumers and without `basic.get` is deleted after
 * that time.
 */
import { MILLISECOND, TIME_MAX } from '../../../../core/model/time.ts';
import { tableGet, tableRemove, tableValues } from '../../../../core/util/table.ts';
import type { Definitions, QueueRules } from '../definitions/definitions.ts';
import type { BrokerState, Process } from '../state.ts';
import { announce } from './peers.ts';
import { isReplicated, rulesOf } from './placement.ts';

/** The prefix of the name of a queue's expiry timer. */
export const UNUSED = 'unused:';

/** Restarts a queue's expiry timer after a declaration, a `basic.get`, or the loss of a consumer. */
export function renew(self: Process, rules: QueueRules): void {
  const { name, expires } = rules;
  if (isReplicated(self.config, rules)) return;
  // No run lasts long enough for a TTL of months.
  if (expires !== null && self.monotonic + expires <= TIME_MAX) self.setTimer(`${UNUSED}${name}`, expires);
}

/** Deleting a queue also deletes its bindings. */
export function withQueues(definitions: Definitions, queues: readonly QueueRules[]): Definitions {
  const names = new Set(queues.map(({ name }) => name));
  const bindings = definitions.bindings.filter(({ destination, toExchange }) => toExchange || names.has(destination));
  return { ...definitions, queues, bindings };
}

/** Its messages are not dead-lettered. */
export function deleteIfUnused(self: Process, state: BrokerState, name: string): BrokerState {
  const { ready, held, consumers } = tableGet(state.queues, name)!;
  if (consumers.length > 0) return state;
  const items = [...tableValues(ready), ...tableValues(held).map(({ item }) => item)];
  const expires = rulesOf(state, name)!.expires! / MILLISECOND;
  self.note('rabbitmq.unused', { node: self.id, group: name, expires, messages: items.length });
  for (const { origin, number } of items) {
    self.note('broker.lose', { node: self.id, origin, number, group: name, form: 'expired' });
  }
  const others = state.definitions.queues.filter((queue) => queue.name !== name);
  const after = {
    ...state,
    definitions: withQueues(state.definitions, others),
    queues: tableRemove(state.queues, name),
  };
  announce(self, after);
  return after;
}
