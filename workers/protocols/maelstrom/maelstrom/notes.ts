import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const formsOf = (...names: readonly string[]) => Object.fromEntries(names.map((name) => [name, []]));

export const notes = {
  'maelstrom.step': {
    weight: 40,
    slots: ['node', 'from', 'input', 'sent', 'to', 'log'],
    forms: formsOf(...['start', 'receive', 'expire', 'write'].flatMap((cause) => [cause, `${cause}-sends`])),
  },
  'maelstrom.service': {
    weight: 40,
    slots: ['node', 'from', 'input', 'answer'],
    forms: formsOf('answer', 'unknown'),
  },
  'maelstrom.waits': { weight: 40, slots: ['node', 'from', 'input'] },
  'maelstrom.pause': { weight: 80, slots: ['node'] },
  'maelstrom.resume': { weight: 80, slots: ['node', 'messages'] },
  'maelstrom.failed': {
    weight: 100,
    slots: ['node', 'what'],
    forms: {
      ...formsOf('exit', 'exception', 'missing', 'flood', 'never-rests', 'memory', 'not-deterministic'),
      ...formsOf('no-json', 'no-message', 'unknown-node', 'no-service'),
    },
  },
  'maelstrom.invoke': { weight: 50, slots: ['client', 'worker', 'node', 'phase', 'request'] },
  'maelstrom.complete': {
    weight: 55,
    slots: ['client', 'worker', 'node', 'phase', 'outcome', 'request', 'answer'],
    forms: formsOf('answer', 'timeout'),
  },
  'maelstrom.ignored': {
    weight: 45,
    slots: ['client', 'worker', 'node', 'answer'],
    forms: formsOf('late', 'unaddressed'),
  },
  'maelstrom.not-ready': {
    weight: 100,
    slots: ['node', 'type'],
    forms: { answer: ['answer'], timeout: ['seconds'] },
  },
  'maelstrom.recovery': { weight: 80, slots: ['seconds'] },
  'maelstrom.end': { weight: 90, slots: ['workload'] },
} as const satisfies NoteKinds;

type SlotTypes = { client: string; worker: number; from: string | null; log: readonly string[] };

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
