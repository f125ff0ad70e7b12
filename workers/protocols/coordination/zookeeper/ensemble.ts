/** The servers of the ensemble, and the connections between them. */
import { extended } from '../../../core/util/json.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { SocketCall } from '../../shared/layers/socket.ts';
import type { Config, ClientConnection, Message, Process } from './state.ts';

/** The largest connection id. */
const CONNECTION_ID_MAX = 2_000_000_000;
/** The number of the separate connection for votes. */
export const ELECTION = 1;

/** A server's id (`myid`), which breaks ties. */
export function placeOf({ servers, observers }: Config, node: NodeId): number {
  const at = servers.indexOf(node);
  return at < 0 ? servers.length + observers.indexOf(node) + 1 : at + 1;
}

export function majorityOf(self: Process): number {
  const half = Math.floor(self.config.servers.length / 2);
  return self.bug('zab-half') ? Math.max(1, half) : half + 1;
}

export function newConnection(self: Process): number {
  return ELECTION + 1 + self.random(CONNECTION_ID_MAX);
}

export function tellTcp(self: Process, kind: 'open' | 'close' | 'abort', peer: NodeId, connection: number): void {
  const call: SocketCall = { kind, peer, connection };
  self.tell('tcp', call);
}

type Unsent<Sent> = Sent extends ClientConnection ? Omit<Sent, 'connection'> : never;

export function say(
  self: Process,
  { node, connection }: ClientConnection & { readonly node: NodeId },
  message: Unsent<Message>,
  isBackground = false,
): void {
  self.send(node, extended(message, { connection }), undefined, isBackground);
}
