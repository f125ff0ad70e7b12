import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const ends = ['node', 'peer'] as const;

export const notes = {
  'tls.hello': { weight: 84, slots: ends },
  'tls.answer': { weight: 82, slots: ends },
  'tls.open': { weight: 86, slots: ends },
  'tls.untrusted': { weight: 94, slots: ends, forms: { silent: [] } },
  'tls.client': { weight: 87, slots: ends },
  'tls.no-certificate': { weight: 94, slots: ends },
  'tls.bad-record': { weight: 95, slots: ends },
  'tls.alert': { weight: 92, slots: [...ends, 'alert'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
