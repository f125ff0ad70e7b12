import type { NoteKinds, NotesOf } from '../../../core/model/note.ts';

const failures = { timeout: [], overload: [], 'rate-limit': [], error: [], connection: [], breaker: [] } as const;
const ended = ['node', 'trace', 'took'] as const;

export const notes = {
  'service.request': {
    weight: 50,
    slots: ['node', 'part', 'trace', 'key'],
    about: ['trace'],
    forms: { publishes: [] },
  },
  'service.call': {
    weight: 45,
    slots: ['node', 'to', 'part', 'trace', 'span', 'parent', 'attempt'],
    forms: { again: [], hedge: [] },
  },
  'service.return': {
    weight: 36,
    slots: [...ended, 'part', 'span', 'to'],
    forms: { ...failures, miss: [], cancelled: [] },
  },
  'service.connect': { weight: 63, slots: ['node', 'to', 'trace'], forms: { unanswered: [], refused: [] } },
  'service.endpoint': { weight: 4, slots: ['node', 'endpoint', 'call'] },
  'service.endpoint-end': { weight: 3, slots: ['node', 'endpoint', 'call'], forms: { timeout: [], error: [] } },
  'service.fallback': { weight: 69, slots: ['node', 'part', 'trace', 'instead'] },
  'service.without': { weight: 68, slots: ['node', 'part', 'trace'] },
  'service.pool-wait': { weight: 47, slots: ['node', 'part', 'trace', 'pool', 'waiting'] },
  'service.pool': { weight: 43, slots: ['node', 'part', 'trace', 'parent', 'waited'], forms: { timeout: [] } },
  'service.no-connection': { weight: 78, slots: ['node', 'caller', 'limit'] },
  'service.scale': {
    weight: 88,
    slots: ['node', 'from', 'to', 'load', 'target', 'desired', 'startup'],
    forms: { out: [], in: [], backlog: [] },
  },
  'service.back-off': { weight: 87, slots: ['node', 'instance', 'wait'] },
  'service.replace': { weight: 87, slots: ['node', 'instance', 'left'] },
  'service.register': { weight: 85, slots: ['node', 'instance'] },
  'service.deregister': { weight: 86, slots: ['node', 'instance'] },
  'service.late': { weight: 34, slots: ['node'] },
  'service.queue': { weight: 46, slots: ['node', 'trace', 'waiting'] },
  'service.work': { weight: 44, slots: ['node', 'part', 'trace', 'parent', 'waited', 'takes'] },
  'service.cache': {
    weight: 54,
    slots: ['node', 'trace', 'key', 'hits', 'misses'],
    forms: { hit: [], miss: [], absent: [], joined: [] },
  },
  'service.answer': { weight: 48, slots: ended },
  'service.refuse': { weight: 70, slots: ended, forms: failures },
  'service.skip': { weight: 71, slots: [...ended, 'origin', 'number'], forms: { 'dead-letter': ['to'] } },
  'service.retry-message': { weight: 66, slots: ['node', 'trace', 'attempt', 'attempts', 'delay'] },
  'service.unpublished': { weight: 72, slots: ['node', 'trace'], forms: { timeout: [], error: [] } },
  'service.relay': { weight: 80, slots: ['node', 'from', 'count'] },
  'service.undo': { weight: 73, slots: ['node', 'trace', 'step', 'part'] },
  'service.undo-failed': { weight: 79, slots: ['node', 'trace', 'part'] },
  'service.saga': {
    weight: 35,
    slots: ['node', 'trace', 'parent', 'job', 'undone', 'left'],
    forms: { done: [], empty: [], undone: [], left: [] },
  },
  'service.done': { weight: 58, slots: [...ended, 'part'], about: ['trace'] },
  'service.fail': { weight: 74, slots: [...ended, 'part'], about: ['trace'], forms: failures },
  'service.retry': { weight: 67, slots: ['node', 'part', 'attempt', 'attempts', 'delay'] },
  'service.budget': { weight: 75, slots: ['node', 'part', 'retries', 'allowed'] },
  'service.breaker-opens': { weight: 84, slots: ['node', 'part', 'failures', 'time'] },
  'service.breaker-closes': { weight: 82, slots: ['node', 'part'] },
  'service.breaker-refuses': { weight: 60, slots: ['node', 'part', 'trace'] },
  'connection.send': { weight: 62, slots: ['node', 'peer', 'messages'], forms: { waited: [], gap: [], timeout: [] } },
  'connection.arrive': { weight: 33, slots: ['node', 'peer'], forms: { early: [], duplicate: [], stale: [] } },
  'connection.reset': { weight: 77, slots: ['node', 'peer'] },
  'service.load': { weight: 5, slots: ['node', 'part', 'percent', 'waiting'] },
} as const satisfies NoteKinds;

type SlotTypes = Record<'attempt' | 'job' | 'number' | 'percent' | 'undone' | 'waiting', number> &
  Record<'endpoint' | 'parent' | 'part' | 'span' | 'target' | 'to' | 'trace', string> & {
    'service.scale': object;
    waited: number;
    takes: number;
    took: number;
  };

declare module '../../../core/model/note.ts' {
  interface Notes extends NotesOf<typeof notes, SlotTypes> {}
}
