import type { Tracer } from '../../../core/model/presentation/tracer.ts';
import { logTracer } from '../../shared/tracers/log.ts';
import { entryAt } from './log.ts';
import type { Disk, Message } from './state.ts';
import { ReadTrace } from './read-trace.ts';

const entryTracer = logTracer({
  protocol: 'raft',
  words: { leads: 'raft.leader', proposes: 'raft.propose', applies: 'raft.apply', index: 'index', tells: 'term' },
  refuses: ['raft.propose-refused', 'raft.propose-refused-transfer'],
  entryAt: ({ log }: Disk, index) => entryAt(log, index),
  entryIn: (message: Message, index) =>
    message.kind === 'AppendEntries' ? message.entries[index - message.prevLogIndex - 1] : undefined,
});

export const raftTracer: Tracer = {
  ...entryTracer,
  trace: (key, all) => (key.startsWith('read:') ? new ReadTrace(key) : entryTracer.trace(key, all)),
  requests: (...offeredAt) => [
    ...entryTracer.requests!(...offeredAt),
    { verb: 'read', value: 'x', request: { kind: 'read' } },
    { verb: 'read-unchecked', request: { kind: 'read', unchecked: true } },
  ],
  sentences: {
    ...entryTracer.sentences,
    'read.confirming': {
      en: '{node} asks the others whether it still leads.',
      zh: '{node} 向其他服务器确认自己是否仍是领导者。',
    },
  },
};
