import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

/** The outcomes of a POST. */
const outcomes = { created: ['location'], refused: ['status', 'phrase'] } as const;

export const notes = {
  'http.look-up': { weight: 70, slots: ['node', 'name', 'path'] },
  'http.unresolved': { weight: 88, slots: ['node', 'name', 'path'] },
  'http.get': { weight: 70, slots: ['node', 'server', 'path', 'connection'], forms: { post: ['length', 'type'] } },
  'http.answer': { weight: 60, slots: ['node', 'path', 'of', 'connection'], forms: outcomes },
  'http.made': { weight: 66, slots: ['node', 'path', 'took'], forms: { waits: ['before'] } },
  'http.chunk': { weight: 45, slots: ['node', 'path', 'length', 'digits'] },
  'http.last-chunk': { weight: 76, slots: ['node', 'path', 'of', 'worked'] },
  'http.read': { weight: 40, slots: ['node', 'path', 'read', 'of'], forms: { chunk: [], kept: [] } },
  'http.take': { weight: 82, slots: ['node', 'path', 'kept'] },
  'http.update': { weight: 62, slots: ['node', 'server', 'path', 'increment'], forms: { connection: [] } },
  'http.room': { weight: 58, slots: ['node', 'path', 'increment'], forms: { connection: [] } },
  'http.stop': {
    weight: 84,
    slots: ['node', 'path', 'sent', 'left', 'stream', 'connection'],
    forms: { connection: [] },
  },
  'http.go-away': { weight: 88, slots: ['node', 'last'], forms: { notice: [] } },
  'http.told-away': {
    weight: 86,
    slots: ['node', 'last', 'again'],
    forms: { notice: [], none: [], alone: [], all: [] },
  },
  'http.ignore': { weight: 83, slots: ['node', 'path', 'stream', 'last'] },
  'http.done': {
    weight: 78,
    slots: ['node', 'path', 'of', 'took'],
    forms: {
      'looked-up': [],
      created: [...outcomes.created, 'worked', 'way'],
      refused: [...outcomes.refused, 'worked', 'way'],
    },
  },
  'http.broken': {
    weight: 88,
    slots: ['node', 'server', 'path', 'read'],
    forms: { post: [], 'given-up': [], unknown: [], certificate: ['error'], gone: [] },
  },
  'http.drop': { weight: 87, slots: ['node', 'browser', 'path', 'left'] },
  'http.complete': { weight: 92, slots: ['node', 'version', 'files', 'took'] },
} as const satisfies NoteKinds;

type SlotTypes = Record<'connection' | 'read' | 'sent' | 'status', number> &
  Record<'location' | 'path' | 'server', string> & { 'http.room': object; of: number; phrase: string };

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
