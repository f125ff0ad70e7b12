import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const changeSlots = ['node', 'from', 'to', 'was', 'metric', 'told', 'cost', 'infinity', 'changed'] as const;

export const notes = {
  'distance-vector.update': { weight: 12, slots: ['node', 'neighbours', 'entries'] },
  'distance-vector.triggered': { weight: 56, slots: ['node', 'neighbours', 'entries'] },
  'distance-vector.asked': { weight: 14, slots: ['node', 'from', 'entries'] },
  'distance-vector.advertised': { weight: 56, slots: ['node', 'to', 'entries'] },
  'distance-vector.same': { weight: 8, slots: ['node', 'from', 'entries'] },
  'distance-vector.first': { weight: 64, slots: changeSlots },
  'distance-vector.shorter': { weight: 70, slots: changeSlots },
  'distance-vector.longer': { weight: 78, slots: changeSlots },
  'distance-vector.lost': { weight: 80, slots: changeSlots },
  'distance-vector.other': { weight: 60, slots: changeSlots },
  'distance-vector.distance': { weight: 2, slots: ['node', 'to', 'metric'] },
  'distance-vector.timeout': { weight: 81, slots: ['node', 'to', 'changed', 'silence'] },
  'distance-vector.forgotten': { weight: 20, slots: ['node', 'count'] },
  'distance-vector.checked': { weight: 3, slots: ['node', 'entries'] },
  'distance-vector.carrier-lost': { weight: 83, slots: ['node', 'link', 'changed'] },
  'distance-vector.carrier-back': { weight: 72, slots: ['node', 'neighbour'] },
  'distance-vector.cost-changed': { weight: 82, slots: ['node'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { metric: number }> {}
}
