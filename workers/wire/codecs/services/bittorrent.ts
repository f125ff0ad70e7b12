/** BitTorrent's peer messages (BEP 3, "peer protocol"). */
import type { ValueNames } from '../../kinds/kind.ts';
import { u32, u8 } from '../../kinds/numbers.ts';
import { digits, octetsOfSize, raw, text } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import { sizedText, type Wire } from '../../wire.ts';

const types: ValueNames = {
  0: 'Choke',
  1: 'Unchoke',
  2: 'Interested',
  3: 'Not Interested',
  4: 'Have',
  5: 'Bitfield',
  6: 'Request',
  7: 'Piece',
  8: 'Cancel',
};
const [HAVE, BITFIELD, REQUEST, PIECE, CANCEL] = [4, 5, 6, 7, 8];
/** A connection begins with the length of the protocol's name; no message is that long. */
const NAME_LENGTH = 19;

function handshake(wire: Wire): void {
  sizedText(wire, 'protocol_name_length', u8, 'protocol_name', text);
  wire.field('reserved', digits(8));
  wire.field('info_hash', digits(20));
  wire.field('peer_id', octetsOfSize(20));
}

function message(wire: Wire): void {
  wire.sized('msg_length', u32, () => {
    // An empty message is a keepalive.
    if (!wire.more('msg_type')) return;
    const type = wire.field('msg_type', u8, types);
    if (type === BITFIELD) return void wire.field('bitfield', raw);
    if (type === HAVE || type === REQUEST || type === PIECE || type === CANCEL) wire.field('piece_index', u32);
    if (type === REQUEST || type === PIECE || type === CANCEL) wire.field('piece_begin', u32);
    if (type === REQUEST || type === CANCEL) wire.field('piece_length', u32);
    else if (type === PIECE) wire.field('piece_data', raw);
    if (wire.more('data')) wire.field('data', raw);
  });
}

export const bittorrentPeer: Codec = {
  begin: null,
  message: (wire) =>
    wire.peek() === NAME_LENGTH || wire.given('protocol_name') !== undefined ? handshake(wire) : message(wire),
};
