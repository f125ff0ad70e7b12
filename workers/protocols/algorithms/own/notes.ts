import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const sending = ['sent', 'to'] as const;

export const notes = {
  'own.note': { weight: 60, slots: ['node', 'key', 'en', 'zh'] },
  'own.step': {
    weight: 40,
    slots: ['node', 'handler', 'from', 'input', 'changes', 'lines', ...sending],
    forms: {
      start: [],
      'start-sends': [],
      receive: [],
      'receive-sends': [],
      expire: [],
      'expire-sends': [],
      request: [],
      'request-sends': [],
      link: [],
      'link-sends': [],
    },
  },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
