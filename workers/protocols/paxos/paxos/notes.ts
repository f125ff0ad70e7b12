import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const asked = ['node', 'from', 'ballot', 'promised'] as const;
const counted = ['node', 'from', 'ballot', 'majority'] as const;

export const notes = {
  'paxos.recover': { weight: 82, slots: ['node', 'promised', 'accepted', 'value'] },
  'paxos.recover-chosen': { weight: 82, slots: ['node', 'value'] },
  'paxos.recover-ballot': { weight: 81, slots: ['node', 'ballot'] },
  'paxos.recover-blank': { weight: 81, slots: ['node', 'promised'] },
  'paxos.hand-on': { weight: 50, slots: ['node', 'to', 'value'] },
  'paxos.prepare': { weight: 78, slots: ['node', 'ballot', 'was', 'value', 'majority', 'acceptors'] },
  'paxos.prepare-given': { weight: 70, slots: ['node', 'ballot', 'value', 'majority', 'acceptors'] },
  'paxos.no-majority': { weight: 70, slots: ['node', 'promises', 'majority'] },
  'paxos.ask-again': { weight: 70, slots: ['node', 'ballot', 'value'] },
  'paxos.refused': { weight: 50, slots: ['node', 'from', 'ballot', 'promised'] },
  'paxos.prepare-again': {
    weight: 80,
    slots: ['node', 'ballot', 'was', 'value', 'majority', 'acceptors', 'attempt'],
  },
  'paxos.promise': { weight: 60, slots: asked, forms: { unbound: [] } },
  'paxos.promise-accepted': { weight: 70, slots: [...asked, 'accepted', 'value'], forms: { unbound: [] } },
  'paxos.prepare-refused': { weight: 68, slots: asked },
  'paxos.promised': { weight: 40, slots: [...counted, 'promises'] },
  'paxos.ask': { weight: 72, slots: ['node', 'ballot', 'promises', 'majority', 'from', 'value'] },
  'paxos.adopt': { weight: 88, slots: ['node', 'ballot', 'promises', 'majority', 'from', 'value', 'newest', 'own'] },
  'paxos.accept': { weight: 62, slots: [...asked, 'value'], forms: { below: [] } },
  'paxos.accept-refused': { weight: 84, slots: [...asked, 'value'] },
  'paxos.accepted': { weight: 42, slots: [...counted, 'accepts', 'value'] },
  'paxos.chosen': {
    weight: 95,
    slots: ['node', 'ballot', 'accepts', 'majority', 'by', 'value'],
    forms: { half: [] },
  },
  'paxos.learn': { weight: 52, slots: ['node', 'from', 'ballot', 'value'] },
  'paxos.over': { weight: 85, slots: ['node', 'value', 'chosen'] },
  'paxos.tell': { weight: 54, slots: ['node', 'from', 'ballot', 'value'] },
  'paxos.late': { weight: 15, slots: ['node', 'from', 'ballot', 'now'], forms: { forgotten: [], repeated: [] } },
  'paxos.outdone': { weight: 66, slots: ['node', 'from', 'ballot', 'promised'] },
  'paxos.back-off': { weight: 74, slots: ['node', 'from', 'ballot', 'promised', 'pause', 'most'] },
  'paxos.read': { weight: 46, slots: ['node', 'from', 'value'] },
  'paxos.client-asks': { weight: 44, slots: ['node', 'to', 'value'] },
  'paxos.client-reads': { weight: 45, slots: ['node', 'from', 'to'] },
  'paxos.client-read': { weight: 47, slots: ['node', 'from', 'value'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<
    typeof notes,
    {
      'paxos.adopt': { ballot: number; value: string; from: readonly string[] };
      'paxos.ask': { ballot: number; value: string; from: readonly string[] };
      ballot: number;
      majority: number;
      value: string;
    }
  > {}
}
