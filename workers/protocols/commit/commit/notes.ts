import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const counted = ['node', 'from', 'heard', 'managers'] as const;

export const notes = {
  'commit.begin': { weight: 80, slots: ['node', 'managers'] },
  'commit.work': { weight: 40, slots: ['node', 'from'] },
  'commit.prepared': { weight: 62, slots: ['node', 'coordinator'] },
  'commit.refuse': { weight: 82, slots: ['node', 'from'] },
  'commit.vote': { weight: 50, slots: counted, forms: { majority: [] } },
  'commit.acknowledged': { weight: 48, slots: counted, forms: { asked: [] } },
  'commit.pre-commit': { weight: 84, slots: ['node', 'heard', 'managers'], forms: { majority: [] } },
  'commit.ask-managers': { weight: 79, slots: ['node'] },
  'commit.commit-learned': { weight: 91, slots: counted },
  'commit.pre-committed': { weight: 56, slots: ['node', 'from'] },
  'commit.commit': { weight: 92, slots: ['node', 'heard', 'managers'], forms: { timeout: [] } },
  'commit.abort-refused': { weight: 91, slots: counted },
  'commit.abort-timeout': { weight: 91, slots: counted, forms: { 'all-voted': [] } },
  'commit.abort-recovered': { weight: 91, slots: counted },
  'commit.abort-learned': { weight: 91, slots: counted },
  'commit.committed': { weight: 64, slots: ['node', 'from'] },
  'commit.aborted': { weight: 64, slots: ['node', 'from'] },
  'commit.too-late': { weight: 93, slots: ['node', 'from'] },
  'commit.gone': { weight: 81, slots: ['node', 'from'] },
  'commit.recover': { weight: 80, slots: ['node', 'phase'] },
  'commit.tell': { weight: 44, slots: ['node', 'from', 'phase'] },
  'commit.ask': { weight: 76, slots: ['node', 'coordinator'] },
  'commit.answer': { weight: 46, slots: ['node', 'from', 'phase'] },
  'commit.abort-for': { weight: 83, slots: ['node', 'from'] },
  'commit.blocked': { weight: 94, slots: ['node', 'asked', 'coordinator'], forms: { unanswered: ['answered'] } },
  'commit.elect': { weight: 76, slots: ['node', 'coordinator'] },
  'commit.state': { weight: 45, slots: ['node', 'from'] },
  'commit.defer': { weight: 60, slots: ['node', 'from'] },
  'commit.take-over': { weight: 86, slots: ['node', 'coordinator'] },
  'commit.backup-pre-commit': { weight: 84, slots: ['node'] },
  'commit.alone-abort': { weight: 90, slots: ['node', 'from'] },
  'commit.alone-commit': { weight: 90, slots: ['node', 'from'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
