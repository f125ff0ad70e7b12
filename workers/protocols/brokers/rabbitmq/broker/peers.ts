/** A broker's connections to the other brokers, which model Erlang distribution. */
import { SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { tableGet, tableKeys, tableSet } from '../../../../core/util/table.ts';
import { CONNECTION_ID_MAX } from '../handshake.ts';
import type { BrokerState, ClusterFrame, Peer, Process } from '../state.ts';

/** An attempt to connect is given up after this time (Erlang's `net_setuptime`). */
const SETUP_TIME = 7 * SECOND;

export function withPeer(state: BrokerState, node: NodeId, change: Partial<Peer>): BrokerState {
  return { ...state, peers: tableSet(state.peers, node, { ...tableGet(state.peers, node)!, ...change }) };
}

export function isUp(self: Process, { peers }: BrokerState, node: NodeId): boolean {
  return node === self.id || tableGet(peers, node)?.isUp === true;
}

/** Sends a frame to another broker. Without a connection, the frame is lost. */
export function tell(
  self: Process,
  { peers }: BrokerState,
  node: NodeId,
  said: ClusterFrame,
  background = false,
): void {
  const connection = tableGet(peers, node)?.outgoing;
  if (connection) self.send(node, { ...said, connection }, undefined, background);
}

function tickOf(self: Process, { definitions, memory }: BrokerState): ClusterFrame {
  const queues = definitions.queues.filter(({ quorum, home }) => !quorum && home === self.id);
  return { kind: 'Tick', queues, alarm: memory.alarm };
}

/** Announces this node's queues and its memory alarm to all brokers. */
export function announce(self: Process, state: BrokerState, background = false): void {
  for (const node of tableKeys(state.peers)) tell(self, state, node, tickOf(self, state), background);
}

/** Connects to a broker, unless there is a connection or a recent attempt. */
export function dial(self: Process, state: BrokerState, node: NodeId): BrokerState {
  const peer = tableGet(state.peers, node);
  if (!peer || (peer.outgoing !== 0 && (peer.isUp || self.monotonic - peer.dialledAt < SETUP_TIME))) return state;
  if (peer.outgoing !== 0) self.tell('tcp', { kind: 'abort', peer: node, connection: peer.outgoing });
  const outgoing = 1 + self.random(CONNECTION_ID_MAX);
  const after = withPeer(state, node, { outgoing, dialledAt: self.monotonic });
  self.tell('tcp', { kind: 'open', peer: node, connection: outgoing });
  tell(self, after, node, tickOf(self, after));
  return after;
}

export function hangUp(self: Process, state: BrokerState, node: NodeId): BrokerState {
  const { outgoing, incoming } = tableGet(state.peers, node)!;
  for (const connection of [outgoing, incoming]) {
    if (connection !== 0) self.tell('tcp', { kind: 'abort', peer: node, connection });
  }
  return withPeer(state, node, { isUp: false, outgoing: 0, incoming: 0, alarm: false });
}
