import type { Interface, Self } from '../../../core/model/protocol.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { MAX_LINK_METRIC } from './constants.ts';
import type { Config, LinkDescription, Message, Neighbour, Segment, Sent, State, Timer } from './state.ts';

export type Process = Self<Config, Message, Timer>;

const nothingSent: Sent = { times: [], lists: [] };

/** The values of a neighbour's database-exchange and flooding fields while there is no adjacency. */
export const nothingExchanged = {
  acknowledged: false,
  received: false,
  exchange: null,
  waiting: [],
  sent: nothingSent,
  resendAt: null,
  acks: [],
} as const;

/** The initial record of a neighbour from which no Hello has come. */
export function unheardNeighbour(face: Interface): Neighbour {
  return {
    link: face.link,
    node: face.neighbour,
    cost: face.cost,
    carrier: face.up,
    phase: 'Down',
    heard: null,
    ...nothingExchanged,
  };
}

export function neighbourOn(state: State, link: LinkId | null): Neighbour | undefined {
  return state.neighbours.find((neighbour) => neighbour.link === link);
}

/** The sender of a packet that arrived over one of this router's links. */
export function senderOver(state: State, link: LinkId | null, node: NodeId): Neighbour | undefined {
  return state.neighbours.find((neighbour) =>
    neighbour.shared ? neighbour.shared.over === link && neighbour.node === node : neighbour.link === link,
  );
}

/** This router's interface to a shared segment; undefined if the link does not lead to one. */
export function segmentOf(state: State, link: LinkId | undefined): Segment | undefined {
  return state.segments?.find((segment) => segment.link === link);
}

export function overShared(state: State, link: LinkId): readonly Neighbour[] {
  return state.neighbours.filter(({ shared }) => shared?.over === link);
}

/**
 * Restarts a neighbour's inactivity timer, which runs in two stages. The first 1.5 hello intervals are a background
 * timer, which does not keep the simulation from counting as quiescent. If no Hello comes by then, the rest of the dead
 * interval is a normal timer, so the simulation waits until the neighbour is declared dead.
 */
export function resetInactivityTimer(self: Process, neighbour: Neighbour): void {
  const { helloInterval, deadInterval } = self.config;
  self.setTimer(`dead:${neighbour.link}`, Math.min(deadInterval, Math.floor(helloInterval * 1.5)), true);
}

/** Sends a packet to one neighbour alone. */
export function sendToNeighbour(
  self: Process,
  { node, link, shared }: Neighbour,
  message: Message,
  background = false,
): void {
  self.send(node, message, shared ? shared.over : link, background);
}

/** A copy of the state in which `neighbour` replaces the record with the same link. */
export function withNeighbour(state: State, neighbour: Neighbour): State {
  return { ...state, neighbours: state.neighbours.map((old) => (old.link === neighbour.link ? neighbour : old)) };
}

/** Whether LSAs are flooded to the neighbour and accepted from it: in state Exchange or beyond (RFC 2328, 13.3). */
export function takesPartInFlooding(neighbour: Neighbour): boolean {
  return isSynchronizing(neighbour) || neighbour.phase === 'Full';
}

/**
 * Whether a neighbour on a shared segment has not yet reached the state ExStart. Its database exchange packets are
 * ignored until both ends have elected the designated router (RFC 2328, 10.6).
 */
export function isWaiting({ shared, phase }: Neighbour): boolean {
  return shared !== undefined && (phase === 'Down' || phase === 'Init' || phase === '2-Way');
}

/** Whether the databases are still being exchanged: until then, an LSA of age MaxAge is kept (RFC 2328, 14). */
export function isSynchronizing({ phase }: Neighbour): boolean {
  return phase === 'Exchange' || phase === 'Loading';
}

/**
 * The links to list in our router-LSA (RFC 2328, 12.4.1): first the links to fully adjacent neighbours, in interface
 * order, then the links to shared segments.
 */
export function describeLinks(state: State): LinkDescription[] {
  const costOf = (cost: number): number => (state.withdrawn ? MAX_LINK_METRIC : cost);
  const links = state.neighbours
    .filter((neighbour) => neighbour.phase === 'Full' && !neighbour.shared)
    .map(({ node, link, cost }): LinkDescription => ({ neighbour: node, link, cost: costOf(cost) }));
  for (const { link, network, cost, part, designated } of state.segments ?? []) {
    const isTransit = overShared(state, link).some(
      ({ phase, node }) => phase === 'Full' && (part === 'DR' || node === designated),
    );
    if (isTransit && designated !== null) links.push({ neighbour: network, link, cost: costOf(cost), designated });
  }
  return links;
}
