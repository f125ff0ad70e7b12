/** The connections that a program opens to brokers. A response uses its request's connection. */
import type { NodeId } from '../../../core/model/topology.ts';
import type { ConnectionEnded, SocketCall, SocketWritable } from '../../shared/layers/socket.ts';
import type { Message } from './messages.ts';
import type { BrokerConnection, Endpoint, Process } from './state.ts';

/** The process below, which carries the messages. */
const BELOW = 'tcp';

/** A correlation id encodes its connection, so that the response finds it: connection n starts at n billion. */
export const CORRELATIONS = 1_000_000_000;
const CONNECTION_ID_MAX = 1_000_000;

export function connectionOf({ id }: Pick<Message, 'id'>): number {
  return Math.floor(id / CORRELATIONS);
}

/** A consumer treats its coordinator as another node, with a connection of its own (`AbstractCoordinator`). */
export const asCoordinator = (broker: NodeId): Endpoint => `${broker}: coordinator`;
/** So does any client treat an address of `bootstrap.servers`, which it uses only until it has metadata. */
export const asBootstrap = (broker: NodeId): Endpoint => `${broker}: bootstrap`;
export const nodeOf = (endpoint: Endpoint): NodeId => endpoint.replace(/: (coordinator|bootstrap)$/, '');

/** Listens, so that the operating system resets the connections of a crashed broker. */
export function listen(self: Process): void {
  self.tell(BELOW, { kind: 'listen' });
}

/** The id of the next request to a node; a connection is opened where there is none. */
export function nextRequest(
  self: Process,
  lines: readonly BrokerConnection[],
  to: Endpoint,
): readonly [readonly BrokerConnection[], number] {
  const known = lines.find((line) => line.to === to);
  if (known) {
    return [
      lines.map((line) => (line === known ? { to, connection: known.connection, asked: known.asked + 1 } : line)),
      known.connection * CORRELATIONS + known.asked + 1,
    ];
  }
  const connection = to === self.id ? 0 : 1 + self.random(CONNECTION_ID_MAX);
  if (connection > 0) call(self, { kind: 'open', peer: nodeOf(to), connection });
  return [[...lines, { to, connection, asked: 1 }], connection * CORRELATIONS + 1];
}

function call(self: Process, what: SocketCall): void {
  self.tell(BELOW, what);
}

/** TCP will report `room` when the other machine has acknowledged this request. */
export function watchOpening(self: Process, to: Endpoint, id: number): void {
  call(self, { kind: 'room', below: 1, peer: nodeOf(to), connection: connectionOf({ id }) });
}

/** Closes a connection that does not respond. */
export function hangUp(self: Process, lines: readonly BrokerConnection[], to: Endpoint): readonly BrokerConnection[] {
  const known = lines.find((line) => line.to === to);
  if (known && known.connection > 0) call(self, { kind: 'abort', peer: nodeOf(to), connection: known.connection });
  return lines.filter((line) => line !== known);
}

/** Rejects a request by closing its connection, so that the client retries. */
export function turnAway(self: Process, from: NodeId, message: Message): void {
  call(self, { kind: 'abort', peer: from, connection: connectionOf(message) });
}

/** The end of the connection on which TCP reports; null if it is none of these connections. */
export function endpointOf(
  lines: readonly BrokerConnection[],
  notice: ConnectionEnded | SocketWritable,
): Endpoint | null {
  return lines.find(({ to, connection }) => connection === notice.connection && nodeOf(to) === notice.peer)?.to ?? null;
}
