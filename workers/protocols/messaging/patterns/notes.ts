import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const message = ['node', 'origin', 'message'] as const;
const about = ['origin', 'message'] as const;
const own = ['node', 'message'] as const;
const sent = [...own, 'topic', 'number', 'to', 'bytes', 'receivers', 'underway', 'waits'] as const;

export const notes = {
  'patterns.send': { weight: 60, slots: sent, about: own },
  'patterns.reply': { weight: 62, slots: [...sent, 're', 'origin'], about: own },
  'patterns.blocked': { weight: 55, slots: ['node', 'waiting', 'underway'] },
  'patterns.answered': { weight: 70, slots: [...own, 'took', 'spent', 'way', 'underway'], about: own },
  'patterns.acknowledged': { weight: 30, slots: [...own, 'took', 'spent', 'way', 'underway'], about: own },
  'patterns.again': { weight: 74, slots: [...message, 'to', 'attempt', 'tries', 'waited'], about },
  'patterns.lost': { weight: 82, slots: [...message, 'topic', 'number', 'to', 'attempt', 'waited'], about },
  'patterns.handle': { weight: 58, slots: [...message, 'waited', 'takes', 'waiting'], about },
  'patterns.next': { weight: 40, slots: [...message, 'waited', 'takes', 'waiting'], about },
  'patterns.handled': { weight: 50, slots: [...message, 'topic', 'number', 'place', 'took', 'waiting'], about },
  'patterns.wait': { weight: 52, slots: [...message, 'waiting', 'room'], about },
  'patterns.full': { weight: 80, slots: [...message, 'waiting', 'room'], about },
  'patterns.hold': { weight: 76, slots: [...message, 'missing', 'of'], about },
  'patterns.skip': { weight: 78, slots: [...message, 'waited'], about },
  'patterns.late': { weight: 66, slots: message, about },
  'patterns.known': { weight: 56, slots: [...message, 'from'], about },
  'patterns.pass': { weight: 48, slots: [...message, 'from', 'to'], about },
  'patterns.sequence': { weight: 64, slots: [...message, 'place'], about },
  'patterns.orphan': { weight: 84, slots: ['node', 'origin', 'parent'] },
} as const satisfies NoteKinds;

type SlotTypes = Record<'number' | 'place' | 'receivers' | 'underway' | 'waited' | 'waiting', number> &
  Record<'origin' | 'topic', string> & { room: number; message: string };

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
