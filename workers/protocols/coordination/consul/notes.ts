import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const asked = ['node', 'client'] as const;

export const notes = {
  'consul.program': { weight: 88, slots: ['node'], forms: { recovered: [] } },
  'consul.check': { weight: 84, slots: ['node', 'interval'], forms: { passing: [], critical: [] } },
  'consul.sync': { weight: 30, slots: ['node'] },
  'consul.catalogue': {
    weight: 76,
    slots: ['node', 'member', 'index', 'nodes'],
    forms: { passing: [], critical: [], alive: [], dead: [], left: [] },
  },
  'consul.verify': { weight: 28, slots: asked },
  'consul.read': {
    weight: 48,
    slots: [...asked, 'index', 'nodes'],
    forms: { default: [], consistent: [], unconfirmed: [], stale: [] },
  },
  'consul.forward': { weight: 34, slots: [...asked, 'leader'] },
  'consul.no-leader': { weight: 58, slots: asked },
  'consul.found': { weight: 82, slots: ['node', 'mode', 'nodes', 'index'], forms: { 'no-leader': [], silence: [] } },
  'consul.found-again': {
    weight: 18,
    slots: ['node', 'mode', 'nodes', 'index'],
    forms: { 'no-leader': [], silence: [] },
  },
  'consul.timeout': { weight: 54, slots: ['node', 'server', 'next'] },
  'consul.lock': { weight: 86, slots: ['node', 'key'], forms: { refused: [], unreachable: [], released: [] } },
  'consul.locked': { weight: 52, slots: ['node', 'session', 'key', 'index'] },
  'consul.delayed': { weight: 68, slots: [...asked, 'key', 'left'] },
  'consul.session-ended': { weight: 74, slots: ['node', 'session', 'keys', 'delay', 'index'] },
  'consul.session-lost': { weight: 85, slots: ['node', 'key'] },
} as const satisfies NoteKinds;

type SlotTypes = Record<'client' | 'key' | 'mode' | 'session', string> &
  Record<'delay' | 'index', number> & { nodes: readonly string[]; keys: readonly string[] };

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
