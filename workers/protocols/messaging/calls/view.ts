import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';

/** Client and services stand in a line, in the order in which they call. */
export const callsAppearance: ProtocolAppearance<Message> = {
  nodes: { disc: { name: 'calls.node.program', outline: 'disc' } },
  roles: { handling: { look: 'solid', hue: 'blue' }, wasting: { look: 'dashed', hue: 'orange' } },
  glyphs: {
    Call: { shape: 'square', hue: 'blue' },
    Reply: { shape: 'square', hue: 'blue', hollow: true },
    Cancel: { shape: 'triangle', hue: 'orange' },
    Refuse: { shape: 'triangle', hue: 'orange', hollow: true },
  },
  versionsIn: () => [],
  marks: (message) => (message.kind === 'Reply' && message.status !== 'OK' ? { refused: true } : {}),
  notes: {
    'calls.call': { weight: 82, slots: ['node', 'to', 'call', 'timeout'], forms: { patient: [] } },
    'calls.begin': { weight: 62, slots: ['node', 'from', 'call', 'work', 'timeout'], forms: { patient: [] } },
    'calls.pass': {
      weight: 80,
      slots: ['node', 'to', 'call', 'timeout', 'was', 'elapsed'],
      forms: { patient: [], whole: [], spent: [] },
    },
    'calls.answer': { weight: 60, slots: ['node', 'to', 'call', 'status', 'took'] },
    'calls.end': {
      weight: 92,
      slots: ['node', 'call', 'status', 'took'],
      forms: { failed: [], refused: [], error: [] },
    },
    'calls.close': { weight: 88, slots: ['node', 'calls'] },
    'calls.refuse': { weight: 84, slots: ['node', 'from', 'call'] },
    'calls.late': { weight: 50, slots: ['node', 'call'] },
    'calls.stop': { weight: 84, slots: ['node', 'call', 'took'], forms: { expired: [] } },
    'calls.unheeded': { weight: 85, slots: ['node', 'call', 'took'], forms: { expired: [] } },
    'calls.vain': { weight: 90, slots: ['node', 'from', 'call', 'took'] },
  },
};
