import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Packet } from './state.ts';

const ends = ['node', 'peer'];

/** How datagrams of QUIC look. */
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
  versionsIn: () => [],
  notes: {
    'quic.connect': { weight: 80, slots: ends },
    'quic.accept': { weight: 60, slots: ends },
    'quic.open': { weight: 81, slots: [...ends, 'roundTrip'] },
    'quic.send': { weight: 40, slots: [...ends, 'number', 'stream', 'flying', 'window'] },
    'quic.read': { weight: 38, slots: [...ends, 'stream', 'from', 'until', 'expected'] },
    'quic.gap': { weight: 72, slots: [...ends, 'stream', 'missing', 'waiting'] },
    'quic.lost': { weight: 83, slots: [...ends, 'number', 'stream', 'largest'] },
    'quic.probe': { weight: 82, slots: [...ends, 'waited', 'tries'] },
    'quic.reset': { weight: 86, slots: ends },
  },
};
