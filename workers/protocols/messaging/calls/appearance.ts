import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

/** The client and the services are drawn in a line, in call order. */
export const callsAppearance: ProtocolAppearance<Message> = {
  nodes: { disc: { name: 'calls.node.program', outline: 'disc' } },
  roles: { handling: { look: 'solid', hue: 'blue' }, wasting: { look: 'dashed', hue: 'orange' } },
  glyphs: {
    Call: { shape: 'square', hue: 'blue' },
    Reply: { shape: 'square', hue: 'blue', hollow: true },
    Cancel: { shape: 'triangle', hue: 'orange' },
    Refuse: { shape: 'triangle', hue: 'orange', hollow: true },
  },
  marks: (message) => (message.kind === 'Reply' && message.status !== 'OK' ? { refused: true } : {}),
  notes,
};
