import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const answered = ['node', 'from', 'ballot', 'promised'] as const;

export const notes = {
  'multi-paxos.recover': { weight: 82, slots: ['node', 'ballot', 'slots'] },
  'multi-paxos.campaign': { weight: 86, slots: ['node', 'ballot', 'was', 'slot', 'majority', 'servers'] },
  'multi-paxos.promise': { weight: 60, slots: [...answered, 'slots'] },
  'multi-paxos.prepare-refused': { weight: 65, slots: answered },
  'multi-paxos.promised': { weight: 58, slots: ['node', 'from', 'ballot', 'promises', 'majority'] },
  'multi-paxos.leader': {
    weight: 95,
    leads: true,
    slots: ['node', 'ballot', 'promises', 'majority', 'slots', 'gaps'],
  },
  'multi-paxos.follow': { weight: 50, slots: ['node', 'leader', 'ballot'] },
  'multi-paxos.step-down': { weight: 90, slots: answered },
  'multi-paxos.old-leader': { weight: 81, slots: answered },
  'multi-paxos.propose': { weight: 70, slots: ['node', 'slot', 'ballot', 'command', 'majority', 'servers'] },
  'multi-paxos.propose-refused': { weight: 52, slots: ['node', 'leader'] },
  'multi-paxos.accept': { weight: 46, slots: ['node', 'from', 'slot', 'ballot'] },
  'multi-paxos.accepted': { weight: 40, slots: ['node', 'from', 'slot', 'accepts', 'majority'] },
  'multi-paxos.chosen': { weight: 79, slots: ['node', 'slot', 'ballot', 'accepts', 'majority', 'was'] },
  'multi-paxos.apply': { weight: 42, slots: ['node', 'slot', 'ballot', 'command'], forms: { 'no-op': [] } },
  'multi-paxos.fetch': { weight: 64, slots: ['node', 'leader', 'slot', 'chosen'] },
  'multi-paxos.teach': { weight: 48, slots: ['node', 'from', 'first', 'last'] },
  'multi-paxos.learn': { weight: 66, slots: ['node', 'from', 'first', 'last'] },
  'multi-paxos.read': { weight: 36, slots: ['node', 'slot', 'majority'], forms: { unconfirmed: [] } },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { op: number; slot: number; ballot: number }> {}
}
