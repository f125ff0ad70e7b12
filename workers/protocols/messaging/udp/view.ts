import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Datagram } from './state.ts';

const arrived = ['node', 'peer', 'number', 'bytes', 'missing'];

/** How datagrams look, and how heavy the notes are. */
export const udpAppearance: ProtocolAppearance<Datagram> = {
  spelling: 'UDP',
  nodes: { disc: { name: 'udp.node.host', outline: 'disc' } },
  glyphs: { Datagram: { shape: 'circle', hue: 'blue' } },
  versionsIn: () => [],
  notes: {
    'udp.send': { weight: 50, slots: ['node', 'peer', 'number', 'bytes'] },
    'udp.received': { weight: 30, slots: arrived },
    'udp.gap': { weight: 88, slots: arrived },
    'udp.late': { weight: 60, slots: arrived },
  },
};
