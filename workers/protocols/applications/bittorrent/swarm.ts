/** Connections to other peers, and their bitfields. */
import { extended } from '../../../core/util/json.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { ConnectionEnded, SocketWritable, SocketCall } from '../../shared/layers/socket.ts';
import type { Link, Process, State, Unsent } from './state.ts';

const CONNECTION_ID_MAX = 2_000_000_000;

export function tellTcp(self: Process, call: SocketCall): void {
  self.tell('tcp', call);
}

export function say(self: Process, { peer, connection }: Pick<Link, 'peer' | 'connection'>, message: Unsent): void {
  self.send(peer, extended(message, { connection }));
}

export function linkAt({ links }: State, peer: NodeId, connection: number): Link | undefined {
  return links.find((link) => link.peer === peer && link.connection === connection);
}

export function withLink(state: State, link: Link): State {
  return {
    ...state,
    links: state.links.map((other) =>
      other.peer === link.peer && other.connection === link.connection ? link : other,
    ),
  };
}

export const has = (pieces: string, piece: number): boolean => pieces[piece] === '1';
export const countOf = (pieces: string): number => pieces.replaceAll('0', '').length;
export const withPiece = (pieces: string, piece: number): string =>
  `${pieces.slice(0, piece)}1${pieces.slice(piece + 1)}`;

function newLink({ config: { pieces } }: Process, peer: NodeId, connection: number): Link {
  return {
    peer,
    connection,
    isReady: false,
    theirs: '0'.repeat(pieces),
    isChoked: true,
    isInterested: false,
    theyChoke: true,
    theyInterest: false,
    asked: [],
    wanted: [],
    isBusy: false,
    received: 0,
    sent: 0,
  };
}

/** Of two peers, the later one in the list connects to the earlier one, and retries until it succeeds. */
export function connect(self: Process, state: State): State {
  const { peers, reconnect } = self.config;
  const missing = peers
    .slice(0, peers.indexOf(self.id))
    .filter((peer) => !state.banned.includes(peer) && !state.links.some((link) => link.peer === peer));
  const opened = missing.map((peer) => {
    const link = newLink(self, peer, 1 + self.random(CONNECTION_ID_MAX));
    tellTcp(self, { kind: 'open', peer, connection: link.connection });
    say(self, link, { kind: 'Handshake' });
    return link;
  });
  self.setTimer('connect', reconnect, true);
  return opened.length === 0 ? state : { ...state, links: [...state.links, ...opened] };
}

/** Both sides send the handshake with the info hash, and then their bitfield. */
export function greet(self: Process, state: State, from: NodeId, connection: number): State {
  const known = linkAt(state, from, connection);
  if (!known && state.banned.includes(from)) {
    tellTcp(self, { kind: 'abort', peer: from, connection });
    return state;
  }
  const link = { ...(known ?? newLink(self, from, connection)), isReady: true };
  if (!known) say(self, link, { kind: 'Handshake' });
  if (countOf(state.pieces) > 0) say(self, link, { kind: 'Bitfield', pieces: state.pieces });
  self.note('bittorrent.connect', {
    node: self.id,
    peer: from,
    have: countOf(state.pieces),
    pieces: state.pieces.length,
  });
  // A returning peer replaces its old connection, which may have broken unnoticed.
  return known
    ? withLink(state, link)
    : { ...state, links: [...state.links.filter(({ peer }) => peer !== from), link] };
}

/** Sends Interested or NotInterested if this node's interest in the peer's pieces has changed. */
export function updateInterest(self: Process, state: State, link: Link): State {
  const isInterested =
    link.isReady && Array.from(link.theirs).some((digit, piece) => digit === '1' && !has(state.pieces, piece));
  if (isInterested === link.isInterested) return state;
  say(self, link, { kind: isInterested ? 'Interested' : 'NotInterested' });
  return withLink(state, { ...link, isInterested });
}

export function ended(self: Process, state: State, { peer, connection }: ConnectionEnded | SocketWritable): State {
  const link = linkAt(state, peer, connection);
  if (!link) return state;
  if (link.isReady) self.note('bittorrent.lost', { node: self.id, peer, asked: link.asked.length });
  return { ...state, links: state.links.filter((other) => other !== link) };
}
