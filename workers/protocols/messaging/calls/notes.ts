import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

export const notes = {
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
} as const satisfies NoteKinds;

type SlotTypes = Record<'call' | 'elapsed', number> &
  Record<'status', string> & { timeout: number | null; was: number | null };

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
