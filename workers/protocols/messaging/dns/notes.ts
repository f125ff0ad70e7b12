import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

export const notes = {
  'dns.ask': { weight: 72, slots: ['node', 'resolver', 'name'], forms: { again: ['attempt', 'attempts', 'waited'] } },
  'dns.recurse': { weight: 66, slots: ['node', 'name', 'takes'] },
  'dns.answer': { weight: 60, slots: ['node', 'to', 'name', 'host'], forms: { none: [] } },
  'dns.found': { weight: 80, slots: ['node', 'name', 'took', 'host'], forms: { none: [] } },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
