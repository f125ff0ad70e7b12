import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const batch = ['node', 'to', 'number', 'readings', 'alarms', 'waiting'] as const;

export const notes = {
  'fleet.send': { weight: 54, slots: batch },
  'fleet.again': { weight: 76, slots: ['node', 'to', 'batches', 'waiting', 'waited'] },
  'fleet.drop': { weight: 88, slots: ['node', 'count', 'buffer', 'dropped'] },
  'fleet.hear': { weight: 82, slots: ['node', 'device', 'waiting', 'took'], forms: { first: [] } },
  'fleet.store': { weight: 50, slots: ['node', 'from', 'number', 'readings', 'total'] },
  'fleet.alarm': { weight: 90, slots: ['node', 'from', 'device', 'number', 'took', 'deadline'], forms: { late: [] } },
} as const satisfies NoteKinds;

type SlotTypes = Record<'count' | 'deadline' | 'device' | 'number' | 'readings' | 'took', number> &
  Record<'from', string>;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
