import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const choiceSlots = ['node', 'to', 'was', 'path', 'from', 'other', 'cost', 'otherCost'] as const;

export const notes = {
  'path-vector.start': { weight: 10, slots: ['node', 'neighbours'] },
  'path-vector.open': { weight: 22, slots: ['node', 'neighbour'] },
  'path-vector.keepalive': { weight: 2, slots: ['node', 'neighbours'] },
  'path-vector.kept': { weight: 30, slots: ['node', 'from', 'offers'] },
  'path-vector.resent': { weight: 62, slots: ['node', 'neighbour', 'message', 'resent', 'waited'] },
  'path-vector.early': { weight: 45, slots: ['node', 'neighbour'] },
  'path-vector.cease-sent': { weight: 84, slots: ['node', 'neighbours'] },
  'path-vector.ceased': { weight: 83, slots: ['node', 'neighbour'] },
  'path-vector.gap': { weight: 75, slots: ['node', 'neighbour'] },
  'path-vector.hold-expired': { weight: 82, slots: ['node', 'neighbour', 'silence'] },
  'path-vector.carrier-lost': { weight: 83, slots: ['node', 'neighbour'] },
  'path-vector.carrier-back': { weight: 72, slots: ['node', 'neighbour'] },
  'path-vector.cost-changed': { weight: 81, slots: ['node', 'neighbour', 'was', 'cost'] },
  'path-vector.lost': { weight: 80, slots: ['node', 'to', 'was'] },
  'path-vector.choose-only': { weight: 66, slots: choiceSlots },
  'path-vector.choose-preferred': { weight: 74, slots: choiceSlots },
  'path-vector.choose-shorter': { weight: 70, slots: choiceSlots },
  'path-vector.choose-shorter-path': { weight: 70, slots: choiceSlots },
  'path-vector.choose-equal-path': { weight: 64, slots: choiceSlots },
  'path-vector.choose-equal': { weight: 64, slots: choiceSlots },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { path: string }> {}
}
