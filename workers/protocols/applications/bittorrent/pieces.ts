/** Requesting, serving and verifying pieces. */
import type { NodeId } from '../../../core/model/topology.ts';
import { hashOf } from './file.ts';
import { sizeOf } from './size.ts';
import { countOf, has, linkAt, say, tellTcp, updateInterest, withLink, withPiece } from './swarm.ts';
import type { Link, Process, State } from './state.ts';

/** The number of connected peers that have announced this piece. */
const copiesOf = ({ links }: State, piece: number): number => links.filter(({ theirs }) => has(theirs, piece)).length;

/** The next piece to request from this peer: one not requested yet, or else one requested from others (endgame). */
function choose(
  self: Process,
  state: State,
  { theirs, asked }: Link,
): { readonly piece: number; readonly isEndgame: boolean } | null {
  const missing = Array.from(theirs, (_digit, piece) => piece).filter(
    (piece) => has(theirs, piece) && !has(state.pieces, piece) && !asked.includes(piece),
  );
  const fresh = missing.filter((piece) => !state.links.some((other) => other.asked.includes(piece)));
  const isEndgame =
    fresh.length === 0 &&
    Array.from(state.pieces).every(
      (digit, piece) => digit === '1' || state.links.some((other) => other.asked.includes(piece)),
    );
  const among = isEndgame ? missing : fresh;
  if (among.length === 0) return null;
  if (self.config.selection === 'in-order') return { piece: among[0]!, isEndgame };
  const fewest = Math.min(...among.map((piece) => copiesOf(state, piece)));
  const rarest = among.filter((piece) => copiesOf(state, piece) === fewest);
  return { piece: rarest[self.random(rarest.length)]!, isEndgame };
}

/** Pipelines several requests, so that the peer never idles between them. */
export function ask(self: Process, before: State, peer: NodeId, connection: number): State {
  let state = before;
  for (;;) {
    const link = linkAt(state, peer, connection);
    if (!link || link.theyChoke || !link.isInterested || link.asked.length >= self.config.requestQueue) return state;
    const next = choose(self, state, link);
    if (!next) return state;
    const { piece, isEndgame } = next;
    self.note('bittorrent.ask', {
      node: self.id,
      from: peer,
      piece,
      copies: copiesOf(state, piece),
      peers: state.links.length,
      ...(isEndgame && { form: 'endgame' }),
    });
    say(self, link, { kind: 'Request', piece, length: self.config.pieceLength });
    state = withLink(state, { ...link, asked: [...link.asked, piece] });
  }
}

export function askAll(self: Process, before: State): State {
  return before.links.reduce((state, { peer, connection }) => ask(self, state, peer, connection), before);
}

/** Gives a peer the next piece that it has asked for. */
export function serve(self: Process, state: State, link: Link): State {
  const [piece, ...wanted] = link.wanted;
  if (piece === undefined || link.isBusy) return withLink(state, link);
  const { pieceLength } = self.config;
  const { peer, connection } = link;
  self.note('bittorrent.give', { node: self.id, to: peer, piece, choked: link.isChoked, waiting: wanted.length });
  const given = { kind: 'Piece', piece, length: pieceLength, damaged: state.damaged.includes(piece) } as const;
  say(self, link, given);
  // At most two pieces are in flight, so the other requests can still be cancelled or choked.
  tellTcp(self, { kind: 'room', peer, connection, below: sizeOf({ ...given, connection }) + 1 });
  return withLink(state, { ...link, wanted, isBusy: true, sent: link.sent + pieceLength });
}

/** Accepts a received piece if its hash matches the metainfo. */
export function take(self: Process, before: State, from: Link, piece: number, isDamaged: boolean): State {
  const { pieceLength } = self.config;
  const { peer, connection } = from;
  const state = withLink(before, {
    ...from,
    asked: from.asked.filter((other) => other !== piece),
    received: from.received + pieceLength,
  });
  if (has(state.pieces, piece)) return ask(self, state, peer, connection);
  const expected = hashOf(piece, pieceLength, false);
  const hash = isDamaged ? hashOf(piece, pieceLength, true) : expected;
  if (hash !== expected && !self.bug('hash-unchecked')) {
    return refuse(self, state, from, { piece, hash: hash.slice(0, 8), expected: expected.slice(0, 8) });
  }
  const pieces = withPiece(state.pieces, piece);
  const damaged = isDamaged ? [...state.damaged, piece] : state.damaged;
  self.persist({ pieces, damaged, banned: state.banned });
  const [have, all] = [countOf(pieces), pieces.length];
  self.note('bittorrent.piece', {
    node: self.id,
    from: peer,
    piece,
    have,
    pieces: all,
    damaged: isDamaged,
    hash: hash.slice(0, 8),
    ...(have === all ? { form: 'complete' } : self.bug('have-untold') && { form: 'untold' }),
  });
  const links = state.links.map((link): Link => {
    if (link.isReady && !self.bug('have-untold')) say(self, link, { kind: 'Have', piece, length: pieceLength });
    if (!link.asked.includes(piece)) return link;
    say(self, link, { kind: 'Cancel', piece, length: pieceLength });
    return { ...link, asked: link.asked.filter((other) => other !== piece) };
  });
  const told: State = { ...state, pieces, damaged, links };
  return askAll(
    self,
    links.reduce((next, link) => updateInterest(self, next, link), told),
  );
}

/** Bans a peer that has sent a corrupt piece. */
function refuse(
  self: Process,
  state: State,
  { peer, connection }: Link,
  found: { readonly piece: number; readonly hash: string; readonly expected: string },
): State {
  self.note('bittorrent.damaged', { node: self.id, from: peer, ...found });
  tellTcp(self, { kind: 'abort', peer, connection });
  const banned = [...state.banned, peer];
  self.persist({ pieces: state.pieces, damaged: state.damaged, banned });
  return askAll(self, { ...state, banned, links: state.links.filter((link) => link.peer !== peer) });
}
