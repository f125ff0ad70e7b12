import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

/** Peers are drawn one below the other, so that each piece has a column that shows who has it. */
export const bittorrentAppearance: ProtocolAppearance<Message> = {
  spelling: 'BitTorrent',
  title: { en: 'File sharing (BitTorrent)', zh: '文件共享（BitTorrent）' },
  nodes: {
    network: { name: 'bittorrent.node.network', outline: 'circle', column: 0 },
    sharer: { name: 'bittorrent.node.peer', outline: 'frame', column: 1, setting: 'peers' },
  },
  members: () => ({ kinds: { sharer: 'restart' }, lists: { peers: { joins: null }, seeds: {} } }),
  glyphs: {
    Handshake: { shape: 'diamond', hue: 'teal' },
    Bitfield: { shape: 'hexagon', hue: 'teal' },
    Have: { shape: 'hexagon', hue: 'teal', hollow: true },
    Interested: { shape: 'circle', hue: 'slate' },
    NotInterested: { shape: 'circle', hue: 'slate', hollow: true },
    Unchoke: { shape: 'triangle', hue: 'violet' },
    Choke: { shape: 'triangle', hue: 'violet', hollow: true },
    Request: { shape: 'square', hue: 'blue', hollow: true },
    Piece: { shape: 'square', hue: 'blue' },
    Cancel: { shape: 'diamond', hue: 'orange', hollow: true },
  },
  versionsIn: () => [],
  seenThrough: true,
  remembers: true,
  requestText: (request) => `damage ${(request as Request).piece}`,
  asks: [
    {
      id: 'damage-piece',
      fields: [{ name: 'piece', kind: 'text' }],
      offered: ({ numbers }) => (numbers['have'] ?? 0) > 0,
      request: ({ piece = '' }): Request => ({ kind: 'damage', piece: Number(piece) || 0 }),
    },
  ],
  notes,
};
