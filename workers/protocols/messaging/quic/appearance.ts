import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Packet } from './state.ts';
import { notes } from './notes.ts';

export const quicAppearance: ProtocolAppearance<Packet> = {
  spelling: 'QUIC',
  nodes: { disc: { name: 'quic.node.host', outline: 'disc' } },
  glyphs: {
    Initial: { shape: 'diamond', hue: 'teal' },
    Handshake: { shape: 'diamond', hue: 'teal', hollow: true },
    Stream: { shape: 'square', hue: 'blue' },
    ACK: { shape: 'triangle', hue: 'blue', hollow: true },
    Reset: { shape: 'hexagon', hue: 'orange' },
  },
  holds: (packet) => (packet.kind === 'Stream' ? packet.frame.parcel : undefined),
  notes,
};
