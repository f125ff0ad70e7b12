/**
 * Sockets: a program's handles for its connections. A socket's key is the peer's name, plus a number if the program has
 * several sockets to that peer. `speaking` and `hearing` map each socket to the connection that currently serves it.
 */
import type { CarriedMessage } from '../../../core/model/packet.ts';
import { tableForEach, tableGet, tableKeys, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Process } from './effects.ts';
import type { ConnectionEnded, SocketWritable } from '../../shared/layers/socket.ts';
import type { State } from './state.ts';

type SocketEvent = Pick<ConnectionEnded, 'kind' | 'closed'> | Pick<SocketWritable, 'kind' | 'left'>;

const endsInNumber = / \d+$/;

export function socketKey(peer: NodeId, { connection = 0 }: Pick<CarriedMessage, 'connection'> = {}): string {
  // The only socket to `web 1` must not get the key of socket 1 to `web`.
  return connection === 0 && !endsInNumber.test(peer) ? peer : `${peer} ${connection}`;
}

function tell(self: Process, { programs }: State, socket: string, peer: NodeId, event: SocketEvent): void {
  const isOnly = socket === socketKey(peer);
  const whole: ConnectionEnded | SocketWritable = {
    ...event,
    peer,
    connection: isOnly ? 0 : Number(socket.slice(peer.length + 1)),
  };
  // A program that manages its own connections numbers every socket.
  for (const program of [...(isOnly ? [] : programs), ...self.followers]) self.tell(program, whole);
}

/** Tells the subscribed programs of an event on a connection. */
export function notifyPrograms(self: Process, state: State, key: string, peer: NodeId, event: SocketEvent): void {
  tableForEach(state.speaking, (spoken, socket) => {
    if (spoken === key) tell(self, state, socket, peer, event);
  });
}

function without(sockets: Table<string>, key: string): Table<string> {
  return tableKeys(sockets).reduce(
    (left, socket) => (tableGet(left, socket) === key ? tableRemove(left, socket) : left),
    sockets,
  );
}

/** A connection has ended, or will deliver nothing more: its sockets are free for another connection. */
export function hangUp(self: Process, state: State, key: string, peer: NodeId, closed: boolean): State {
  notifyPrograms(self, state, key, peer, { kind: 'ended', closed });
  return { ...state, speaking: without(state.speaking, key), hearing: without(state.hearing, key) };
}

/**
 * Records the connection over which a message arrived. If the socket's earlier messages used another connection, the
 * peer has lost that one, perhaps in a crash: the program is told that it has ended, and replies use the new one.
 */
export function hear(self: Process, state: State, peer: NodeId, socket: string, key: string): State {
  const before = tableGet(state.hearing, socket);
  if (before === key) return state;
  const after: State = { ...state, hearing: tableSet(state.hearing, socket, key) };
  const spoken = tableGet(state.speaking, socket);
  if (before !== undefined && spoken === before) tell(self, state, socket, peer, { kind: 'ended', closed: false });
  const isAnswered = spoken === undefined || spoken === before;
  return isAnswered ? { ...after, speaking: tableSet(after.speaking, socket, key) } : after;
}
