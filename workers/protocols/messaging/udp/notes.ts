import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const arrived = ['node', 'peer', 'number', 'bytes', 'missing'] as const;

export const notes = {
  'udp.send': { weight: 50, slots: ['node', 'peer', 'number', 'bytes'] },
  'udp.received': { weight: 30, slots: arrived },
  'udp.gap': { weight: 88, slots: arrived },
  'udp.late': { weight: 60, slots: arrived },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
