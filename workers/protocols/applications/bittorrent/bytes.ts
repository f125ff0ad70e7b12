import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { hexOf } from '../../../wire/kinds/hex.ts';
import { infoHash, pieceOf } from './file.ts';
import type { Config, Message, State } from './state.ts';

const kinds = [
  'Choke',
  'Unchoke',
  'Interested',
  'NotInterested',
  'Have',
  'Bitfield',
  'Request',
  'Piece',
  'Cancel',
] as const satisfies readonly Message['kind'][];

/** The first piece is the most significant bit. */
function bitsOf(pieces: string): string {
  const bytes = Array.from({ length: Math.ceil(pieces.length / 8) }, (_byte, at) =>
    parseInt(pieces.slice(8 * at, 8 * at + 8).padEnd(8, '0'), 2),
  );
  return hexOf(Uint8Array.from(bytes));
}

function bodyOf(message: Exclude<Message, { kind: 'Handshake' }>): JsonObject {
  switch (message.kind) {
    case 'Bitfield':
      return { bitfield: { hex: bitsOf(message.pieces) } };
    case 'Have':
      return { piece_index: message.piece };
    case 'Request':
    case 'Cancel':
      return { piece_index: message.piece, piece_begin: 0, piece_length: message.length };
    case 'Piece':
      return {
        piece_index: message.piece,
        piece_begin: 0,
        piece_data: { hex: hexOf(pieceOf(message.piece, message.length, message.damaged)) },
      };
    default:
      return {};
  }
}

export const bittorrentBytes: MessageBytes<Message, State, Config> = {
  below: { tcp: 6881 },
  format: 'bittorrent',
  fields(message, { config, from }) {
    if (message.kind !== 'Handshake') return { msg_type: kinds.indexOf(message.kind), ...bodyOf(message) };
    return {
      protocol_name: 'BitTorrent protocol',
      reserved: '00'.repeat(8),
      info_hash: infoHash(config),
      peer_id: `-NS0001-${from.replace(/[^ -~]/g, '?')}`.slice(0, 20).padEnd(20, '-'),
    };
  },
};
