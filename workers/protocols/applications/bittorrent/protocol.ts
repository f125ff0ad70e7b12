/**
 * BitTorrent (BEP 3): peers download the pieces of a file from each other, and upload to those that upload most to
 * them.
 *
 * Reading order:
 * 1. `state.ts`, `file.ts`: state and messages, pieces and their hashes.
 * 2. `swarm.ts`: connections, and which pieces each peer has.
 * 3. `pieces.ts`: requesting, serving and verifying pieces.
 * 4. `choking.ts`: which peers are served.
 */
import { emptyTable, tableSet } from '../../../core/util/table.ts';
import type { Protocol, Routes } from '../../../core/model/protocol.ts';
import type { ConnectionEnded, SocketWritable } from '../../shared/layers/socket.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { decide, letIn } from './choking.ts';
import { ask, askAll, serve, take } from './pieces.ts';
import { sizeOf } from './size.ts';
import type { Config, Disk, Link, Message, Process, Request, State, Timer } from './state.ts';
import { connect, ended, greet, has, linkAt, tellTcp, updateInterest, withLink, withPiece } from './swarm.ts';

/** File sharing between peers, over simulated TCP. */
export const bittorrent: Protocol<Config, State, Message, Timer, Request> = {
  name: 'bittorrent',
  behaviour: 1,
  header: TCP_HEADERS,
  settling: ({ unchokeInterval, reconnect }) => 2 * (unchokeInterval + reconnect),
  size: sizeOf,
  connection: ({ connection }) => connection,
  start(self, { peers, seeds, pieces, joins }, disk) {
    const place = peers.indexOf(self.id);
    const own = (disk as Disk | undefined) ?? {
      pieces: (seeds.includes(self.id) ? '1' : '0').repeat(pieces),
      damaged: [],
      banned: [],
    };
    const state: State = {
      role: place < 0 ? 'network' : 'peer',
      hasBegun: false,
      ...own,
      links: [],
      round: 0,
      optimistic: null,
    };
    if (place < 0) return state;
    findWays(self);
    const delay = disk === undefined ? joins[Math.min(place, joins.length - 1)]! : 0;
    if (delay === 0) return begin(self, state);
    self.setTimer('begin', delay);
    return state;
  },
  receive(self, state, from, message) {
    if (state.hasBegun && message.kind === 'Handshake') return greet(self, state, from, message.connection);
    const link = linkAt(state, from, message.connection);
    if (link) return hear(self, state, link, message);
    tellTcp(self, { kind: 'abort', peer: from, connection: message.connection });
    return state;
  },
  expire: (self, state, timer) =>
    timer === 'begin' ? begin(self, state) : timer === 'connect' ? connect(self, state) : decide(self, state),
  request(self, state, { piece }) {
    if (!has(state.pieces, piece) || state.damaged.includes(piece)) return state;
    const damaged = [...state.damaged, piece];
    self.persist({ pieces: state.pieces, damaged, banned: state.banned });
    self.note('bittorrent.harm', { node: self.id, piece });
    return { ...state, damaged };
  },
  told(self, state, layer, data) {
    if (layer !== 'tcp') return state;
    const notice = data as ConnectionEnded | SocketWritable;
    if (notice.kind === 'ended') return askAll(self, ended(self, state, notice));
    const link = linkAt(state, notice.peer, notice.connection);
    return link ? serve(self, state, { ...link, isBusy: false }) : state;
  },
};

/** A node with a single link installs routes to all peers over that link. */
function findWays(self: Process): void {
  const { id, links, config } = self;
  const [line] = links;
  if (!line || links.length > 1) return;
  const next = [{ link: line.link, node: line.neighbour }];
  const others = [line.neighbour, ...config.peers.filter((peer) => peer !== id && peer !== line.neighbour)];
  self.installRoutes(
    others.reduce<Routes>(
      (routes, node) => tableSet(routes, node, { cost: node === line.neighbour ? 1 : 2, next }),
      emptyTable(),
    ),
  );
}

function begin(self: Process, state: State): State {
  tellTcp(self, { kind: 'listen' });
  self.setTimer('choke', self.config.unchokeInterval, true);
  return connect(self, { ...state, hasBegun: true });
}

function hear(self: Process, state: State, link: Link, message: Message): State {
  const { peer, connection } = link;
  switch (message.kind) {
    case 'Bitfield':
      return learn(self, state, { ...link, theirs: message.pieces });
    case 'Have':
      return learn(self, state, { ...link, theirs: withPiece(link.theirs, message.piece) });
    case 'Choke':
      return askAll(self, withLink(state, { ...link, theyChoke: true, asked: [] }));
    case 'Unchoke':
      return ask(self, withLink(state, { ...link, theyChoke: false }), peer, connection);
    case 'Interested':
      return letIn(self, state, { ...link, theyInterest: true });
    case 'NotInterested':
      return withLink(state, { ...link, theyInterest: false });
    case 'Request':
      return (link.isChoked && !self.bug('choke-ignored')) || !has(state.pieces, message.piece)
        ? state
        : serve(self, state, { ...link, wanted: [...link.wanted, message.piece] });
    case 'Cancel':
      return withLink(state, { ...link, wanted: link.wanted.filter((piece) => piece !== message.piece) });
    case 'Piece':
      return take(self, state, link, message.piece, message.damaged);
    default:
      return state;
  }
}

/** After a peer has announced pieces: updates the interest in it, and requests pieces. */
function learn(self: Process, state: State, link: Link): State {
  return ask(self, updateInterest(self, withLink(state, link), link), link.peer, link.connection);
}
