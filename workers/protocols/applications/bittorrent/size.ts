import type { Message } from './state.ts';

/** A message's size in bytes: 68 for a handshake; all others begin with a length (4) and a type (1). */
export function sizeOf(message: Message): number {
  switch (message.kind) {
    case 'Handshake':
      return 68;
    case 'Bitfield':
      return 5 + Math.ceil(message.pieces.length / 8);
    case 'Have':
      return 9;
    case 'Request':
    case 'Cancel':
      return 17;
    case 'Piece':
      return 13 + message.length;
    default:
      return 5;
  }
}
