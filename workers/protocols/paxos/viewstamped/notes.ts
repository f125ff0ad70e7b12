import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

export const notes = {
  'viewstamped.prepare': { weight: 70, slots: ['node', 'op', 'view', 'command', 'majority', 'replicas'] },
  'viewstamped.accept': { weight: 46, slots: ['node', 'from', 'op', 'view'] },
  'viewstamped.prepared': { weight: 40, slots: ['node', 'from', 'op'] },
  'viewstamped.commit': { weight: 79, slots: ['node', 'op', 'view', 'having', 'majority', 'was'] },
  'viewstamped.apply': { weight: 42, slots: ['node', 'op', 'view', 'command'] },
  'viewstamped.refused': { weight: 52, slots: ['node', 'leader'] },
  'viewstamped.view-change': { weight: 86, slots: ['node', 'view', 'was', 'primary', 'majority', 'replicas'] },
  'viewstamped.join': { weight: 68, slots: ['node', 'from', 'view', 'was', 'primary'] },
  'viewstamped.agreed': {
    weight: 72,
    slots: ['node', 'view', 'primary', 'wanting', 'majority', 'last', 'op'],
    forms: { own: [] },
  },
  'viewstamped.log': { weight: 60, slots: ['node', 'from', 'view', 'logs', 'majority'] },
  'viewstamped.forgotten': { weight: 83, slots: ['node', 'from', 'view'] },
  'viewstamped.leader': {
    leads: true,
    weight: 95,
    slots: ['node', 'view', 'from', 'last', 'op', 'logs', 'majority'],
    forms: { first: [], longest: [] },
  },
  'viewstamped.follow': { weight: 50, slots: ['node', 'leader', 'view', 'op', 'was'] },
  'viewstamped.fetch': { weight: 64, slots: ['node', 'from', 'op', 'view'] },
  'viewstamped.teach': { weight: 48, slots: ['node', 'from', 'op', 'operations'] },
  'viewstamped.learn': { weight: 66, slots: ['node', 'from', 'op', 'was', 'view'] },
  'viewstamped.recover': { weight: 88, slots: ['node', 'majority', 'replicas'] },
  'viewstamped.respond': { weight: 62, slots: ['node', 'from', 'view', 'op'], forms: { log: [] } },
  'viewstamped.response': { weight: 61, slots: ['node', 'from', 'view', 'responses', 'majority'] },
  'viewstamped.recovered': { weight: 90, slots: ['node', 'leader', 'view', 'op', 'responses', 'majority'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, { op: number; slot: number }> {}
}
