import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const about = ['node', 'peer', 'number'] as const;

export const notes = {
  'grpc.call': { weight: 90, slots: ['node', 'server', 'path', 'timeout'], forms: { patient: [] } },
  'grpc.begin': { weight: 82, slots: ['node', 'client', 'path', 'window'] },
  'grpc.send': { weight: 64, slots: [...about, 'bytes', 'window'] },
  'grpc.blocked': { weight: 86, slots: [...about, 'waiting'] },
  'grpc.room': { weight: 83, slots: ['node', 'peer', 'increment'] },
  'grpc.got': { weight: 66, slots: [...about, 'bytes', 'waiting'], forms: { part: [] } },
  'grpc.handled': { weight: 70, slots: [...about, 'took', 'waiting'] },
  'grpc.update': { weight: 72, slots: ['node', 'peer', 'increment'] },
  'grpc.finish': { weight: 84, slots: ['node', 'peer', 'status', 'sent'] },
  'grpc.end': { weight: 94, slots: ['node', 'status', 'got', 'took'], forms: { failed: [] } },
  'grpc.stop': {
    weight: 88,
    slots: ['node', 'peer', 'sent', 'unsent'],
    forms: { expired: [], broken: [], ignored: [] },
  },
  'grpc.late': { weight: 50, slots: ['node', 'number'] },
} as const satisfies NoteKinds;

type SlotTypes = Record<'bytes' | 'got' | 'increment' | 'number' | 'waiting', number> & { peer: string };

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
