import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const slots = ['node', 'peer', 'name', 'about', 'protocol', 'bytes'] as const;
const ofSpans = ['from', 'to', 'name', 'about', 'request', 'step'] as const;

export const notes = {
  'capture.send': { weight: 50, slots, forms: { about: [], group: ['others'] } },
  'capture.again': { weight: 82, slots: [...slots, 'first', 'waited'], forms: { unseen: [] } },
  'capture.get': { weight: 30, slots, forms: { about: [] } },
  'capture.end': { weight: 30, slots: ['node'] },
  'capture.span-sent': { weight: 50, slots: ofSpans, forms: { message: [], answer: [], failure: [] } },
  'capture.span-got': { weight: 30, slots: ofSpans },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
