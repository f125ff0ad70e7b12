import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const about = ['node', 'message', 'packets'] as const;

export const notes = {
  'store-and-forward.begin': { weight: 80, slots: [...about, 'bytes'], forms: { whole: [] } },
  'store-and-forward.send': { weight: 40, slots: [...about, 'number', 'to'] },
  'store-and-forward.forward': { weight: 60, slots: [...about, 'number', 'to'] },
  'store-and-forward.receive': { weight: 50, slots: [...about, 'number'] },
  'store-and-forward.complete': { weight: 85, slots: about },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { message: number; number: number; packets: number }> {}
}
