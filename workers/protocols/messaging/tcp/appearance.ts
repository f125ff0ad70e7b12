import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Segment } from './state.ts';
import { notes } from './notes.ts';

export const tcpAppearance: ProtocolAppearance<Segment> = {
  spelling: 'TCP',
  nodes: { disc: { name: 'tcp.node.host', outline: 'disc' } },
  glyphs: {
    Segment: { shape: 'square', hue: 'blue' },
    ACK: { shape: 'triangle', hue: 'blue', hollow: true },
    SYN: { shape: 'diamond', hue: 'teal' },
    'SYN-ACK': { shape: 'diamond', hue: 'teal', hollow: true },
    FIN: { shape: 'hexagon', hue: 'slate' },
    RST: { shape: 'hexagon', hue: 'orange' },
  },
  line: ({ flags, seq, ack, length, window }) =>
    `[${flags}] seq ${seq}, ${ack === undefined ? '' : `ack ${ack}, `}length ${length}, window ${window}`,
  called: ({ flags, length }) =>
    length > 0
      ? 'Segment'
      : (['SYN,ACK', 'SYN', 'FIN', 'RST'].find((flag) => flags.includes(flag)) ?? 'ACK').replace(',', '-'),
  holds: ({ carries }) => carries?.findLast(({ parcel }) => parcel !== undefined)?.parcel,
  streams: true,
  pseudocode: true,
  notes,
};
