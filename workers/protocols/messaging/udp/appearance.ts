import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Datagram } from './state.ts';
import { notes } from './notes.ts';

export const udpAppearance: ProtocolAppearance<Datagram> = {
  spelling: 'UDP',
  nodes: { disc: { name: 'udp.node.host', outline: 'disc' } },
  glyphs: { Datagram: { shape: 'circle', hue: 'blue' } },
  notes,
};
