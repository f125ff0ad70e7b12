import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { notes } from './notes.ts';
import type { Packet } from './state.ts';

export const storeAndForwardAppearance: ProtocolAppearance<Packet> = {
  nodes: {
    sender: { name: 'store-and-forward.node.sender', outline: 'box' },
    router: { name: 'store-and-forward.node.router', outline: 'disc' },
    receiver: { name: 'store-and-forward.node.receiver', outline: 'box' },
  },
  glyphs: { Packet: { shape: 'square', hue: 'blue' } },
  detail: ({ number }) => String(number),
  notes,
};
