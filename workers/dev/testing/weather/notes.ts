import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

export const notes = {
  'weather.measure': { weight: 50, slots: ['node', 'degrees', 'was'] },
  'weather.show': { weight: 60, slots: ['node', 'from', 'degrees'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
