/** Where ZeroMQ's messages are (`delivery/accounts.ts`): only ever under way, since nothing stores them. */
import type { Json } from '../../../core/util/json.ts';
import { tableValues } from '../../../core/util/table.ts';
import type { Holding, Holdings } from '../delivery/accounts.ts';
import type { Message, Outgoing, State } from './state.ts';

function held({ kind, origin, number, group }: Outgoing): Holding[] {
  return kind === 'Message' ? [{ origin, number, group }] : [];
}

export const zeromqHoldings: Holdings<State, Json, Message> = {
  protocol: 'zeromq',
  inState: ({ pipes, line }) => [...pipes.flatMap(({ queue }) => tableValues(queue)), ...line].flatMap(held),
  onDisk: () => [],
  inMessage: (message) => (message.kind === 'Message' ? held(message) : []),
  // A connection reset discards the data that the receiver's TCP has not delivered.
  removals: ['zeromq.lost'],
  backlog: { grows: 'zeromq.backlog', dropped: 'zeromq.close' },
};
