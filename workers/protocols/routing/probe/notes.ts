import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

export const notes = {
  'probe.sent': { weight: 5, slots: ['node', 'to', 'number', 'size'] },
  'probe.received': { weight: 6, slots: ['node', 'from', 'number', 'received', 'skipped', 'silence'] },
  'probe.gap': {
    weight: 86,
    slots: ['node', 'from', 'number', 'received', 'skipped', 'silence'],
    forms: { first: [] },
  },
  'probe.late': { weight: 25, slots: ['node', 'from', 'number', 'received', 'skipped', 'silence'] },
  'probe.duplicate': { weight: 40, slots: ['node', 'from', 'number'] },
  'probe.ping': { weight: 60, slots: ['node', 'to'] },
  'probe.echo': { weight: 60, slots: ['node', 'from'] },
  'probe.pong': { weight: 60, slots: ['node', 'from'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { number: number }> {}
}
