import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const asked = ['node', 'client', 'request', 'op', 'key', 'value', 'text', 'server'] as const;
const ended = [...asked, 'attempt', 'took'] as const;
const applied = ['node', 'client', 'sequence', 'index', 'text', 'key', 'was'] as const;

export const notes = {
  'client.invoke': { weight: 44, slots: asked },
  'client.ok': { weight: 54, slots: ended },
  'client.fail': { weight: 57, slots: ended, forms: { unanswered: [], expired: [] } },
  'client.info': { weight: 72, slots: ended },
  'client.retry': {
    weight: 63,
    slots: ['node', 'client', 'request', 'server', 'was', 'attempt', 'attempts', 'timeout', 'text'],
  },
  'client.redirected': { weight: 41, slots: ['node', 'client', 'request', 'server', 'leader', 'text'] },
  'client.waits': { weight: 39, slots: ['node', 'client', 'request', 'server', 'leader', 'text'] },
  'client.register': { weight: 37, slots: ['node', 'client', 'server'] },
  'client.registered': { weight: 38, slots: ['node', 'client', 'clientId', 'server'] },
  'client.late': { weight: 12, slots: ['node', 'client', 'server'] },
  'kv.register': { weight: 33, slots: ['node', 'client'] },
  'kv.request': { weight: 36, slots: ['node', 'client', 'sequence', 'attempt', 'text'] },
  'kv.answer': { weight: 30, slots: ['node', 'client', 'sequence'] },
  'kv.query': { weight: 35, slots: ['node', 'client', 'sequence', 'key'], forms: { logged: [] } },
  'kv.proposed': { weight: 22, slots: ['node', 'client', 'sequence', 'index', 'term'] },
  'kv.no-leader': { weight: 37, slots: ['node', 'client', 'leader'] },
  'kv.not-leader': { weight: 37, slots: ['node', 'client', 'leader'], forms: { transfer: [] } },
  'kv.session': { weight: 31, slots: ['node', 'client', 'sequence', 'index'] },
  'kv.set': { weight: 43, slots: applied },
  'kv.get': { weight: 32, slots: applied },
  'kv.cas-refused': { weight: 45, slots: applied },
  'kv.duplicate': { weight: 71, slots: ['node', 'client', 'sequence', 'index', 'text'] },
  'kv.expired': { weight: 61, slots: ['node', 'client', 'sequence', 'index', 'text'], forms: { settled: [] } },
  'kv.read': { weight: 47, slots: ['node', 'client', 'sequence', 'text', 'index'], forms: { serializable: [] } },
  'kv.forwarded': { weight: 21, slots: ['node', 'client'] },
  'kv.abandon': { weight: 66, slots: ['node', 'requests', 'leader'] },
  'kv.nobody-waits': { weight: 20, slots: ['node', 'leader'] },
  'kv.snapshot': { weight: 49, slots: ['node', 'index', 'keys', 'sessions'] },
  'kv.restore': { weight: 64, slots: ['node', 'index', 'keys', 'sessions'] },
} as const satisfies NoteKinds;

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes> {}
}
