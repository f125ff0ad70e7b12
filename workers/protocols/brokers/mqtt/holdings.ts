/** Where MQTT's messages are (`delivery/accounts.ts`). */
import { tableValues, type Table } from '../../../core/util/table.ts';
import type { Holding, Holdings } from '../delivery/accounts.ts';
import type { Disk } from './client.ts';
import type { BrokerState, Copy, Message, Publish, Sending, Session, State } from './state.ts';

/** A will has no number, and a retained message does not count as another copy for its subscriber. */
function held(
  { origin, number, group, retain }: Pick<Publish, 'origin' | 'number' | 'group' | 'retain'>,
  isStored = false,
): Holding[] {
  return number === 0 || (retain && group !== '') ? [] : [{ origin, number, group, isStored }];
}

function inCopies(copies: readonly Copy[], isStored = false): Holding[] {
  return copies.flatMap(({ content: { origin, number }, group, retain }) =>
    held({ origin, number, group, retain }, isStored),
  );
}

/** After PUBREC the sender has only the identifier left. */
function unreleased({ flight }: Sending): readonly Copy[] {
  return tableValues(flight).filter(({ phase }) => phase === 'published');
}

function inReceiving(receiving: Table<Publish>): Holding[] {
  return tableValues(receiving).flatMap((message) => held(message));
}

function inSession({ sending, queue, receiving }: Session): Holding[] {
  return [...inCopies([...unreleased(sending), ...tableValues(queue)], true), ...inReceiving(receiving)];
}

function inBroker({ sessions }: BrokerState): Holding[] {
  return tableValues(sessions).flatMap(inSession);
}

function inClient({ sending, waiting, receiving }: Disk): Holding[] {
  if (!sending || !waiting || !receiving) return [];
  return [...inCopies([...unreleased(sending), ...tableValues(waiting)]), ...inReceiving(receiving)];
}

export const mqttHoldings: Holdings<State, BrokerState | Disk, Message> = {
  protocol: 'mqtt',
  inState: (state) =>
    state.role === 'broker' ? inBroker(state) : [...inClient(state), ...state.line.flatMap((message) => held(message))],
  onDisk: (disk) => ('sessions' in disk ? inBroker(disk) : inClient(disk)),
  inMessage: (message) => (message.kind === 'PUBLISH' ? held(message) : []),
};
