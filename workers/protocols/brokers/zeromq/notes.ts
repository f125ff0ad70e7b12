import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const ends = ['node', 'peer'] as const;

export const notes = {
  'zeromq.connect': { weight: 56, slots: ends },
  'zeromq.open': { weight: 62, slots: [...ends, 'waiting'] },
  'zeromq.subscribed': { weight: 66, slots: [...ends, 'prefix'], forms: { all: [] } },
  'zeromq.lost': { weight: 82, slots: [...ends, 'waiting'], forms: { reconnects: [], unreached: [] } },
  'zeromq.backlog': { weight: 35, slots: ['node', 'number', 'waiting'] },
  'zeromq.blocked': { weight: 83, slots: ['node', 'number'], forms: { answer: [] } },
  'zeromq.unanswered': { weight: 83, slots: [...ends, 'number'], forms: { full: [], mandatory: ['error'] } },
  'zeromq.answered': { weight: 60, slots: ['node', 'from', 'number', 'took'], forms: { unawaited: [] } },
  'zeromq.stale': { weight: 70, slots: ['node', 'from', 'number'] },
  'zeromq.mismatched': { weight: 86, slots: ['node', 'from', 'number', 'awaited'] },
  'zeromq.close': {
    weight: 85,
    slots: ['node', 'waiting', 'unread', 'linger'],
    forms: { endless: [], limited: [], drops: [] },
  },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { number: number }> {}
}
