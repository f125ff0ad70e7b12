import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { nodes } from '../nodes.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

export const probeAppearance: ProtocolAppearance<Message> = {
  workload: true,
  nodes,
  members: () => ({ kinds: { router: 'by-itself' } }),
  glyphs: {
    Probe: { shape: 'square', hue: 'blue' },
    Ping: { shape: 'square', hue: 'teal' },
    Pong: { shape: 'square', hue: 'teal', hollow: true },
  },
  asks: [
    {
      id: 'ping',
      fields: [{ name: 'target', kind: 'node' }],
      offered: () => true,
      request: ({ target = '' }) => ({ kind: 'ping', to: target }),
    },
  ],
  requestText: (request, nameOf = String) => `ping ${nameOf((request as Request).to)}`,
  notes,
};
