import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const about = ['node', 'member'] as const;

export const notes = {
  'gossip.probe': { weight: 6, slots: about },
  'gossip.answered': { weight: 5, slots: [...about, 'took'], forms: { tcp: [] } },
  'gossip.indirect': { weight: 72, slots: [...about, 'helpers', 'timeout'] },
  'gossip.relay': { weight: 40, slots: [...about, 'source'] },
  'gossip.relayed': { weight: 62, slots: [...about, 'source'] },
  'gossip.nack': { weight: 42, slots: [...about, 'source'] },
  'gossip.unanswered': { weight: 30, slots: [...about, 'helpers', 'nacks', 'health'] },
  'gossip.suspect': { weight: 74, slots: [...about, 'from', 'incarnation', 'timeout'], forms: { own: [] } },
  'gossip.confirm': { weight: 66, slots: [...about, 'from', 'count', 'wanted', 'timeout', 'left'] },
  'gossip.dead': {
    weight: 78,
    slots: [...about, 'from', 'incarnation'],
    forms: { own: [], unsuspected: [], told: [], left: [], self: [] },
  },
  'gossip.alive': {
    weight: 70,
    slots: [...about, 'from', 'incarnation', 'was'],
    forms: { new: [], refuted: [], again: [], back: [] },
  },
  'gossip.refute': { weight: 92, slots: ['node', 'from', 'incarnation', 'was'], forms: { same: [] } },
  'gossip.event': { weight: 64, slots: ['node', 'event', 'from'], forms: { own: [] } },
  'gossip.tell': { weight: 20, slots: ['node', 'to', 'left'] },
  'gossip.leave': { weight: 88, slots: ['node', 'members'] },
  'gossip.leaves': { weight: 50, slots: [...about, 'from'] },
  'gossip.away': { weight: 82, slots: ['node'] },
  'gossip.join': { weight: 84, slots: ['node', 'contacts'] },
  'gossip.exchange': { weight: 24, slots: [...about, 'members'] },
  'gossip.merged': { weight: 26, slots: ['node', 'from', 'members', 'changed'] },
  'gossip.reconnect': { weight: 68, slots: [...about, 'failed'] },
} as const satisfies NoteKinds;

type SlotTypes = Record<'event' | 'member', string> & Record<'incarnation' | 'was', number>;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
