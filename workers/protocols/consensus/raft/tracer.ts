import { logTracer } from '../../shared/tracers/log.ts';
import { entryAt } from './log.ts';
import type { Disk, Message } from './state.ts';

export const raftTracer = logTracer({
  protocol: 'raft',
  words: { leads: 'raft.leader', proposes: 'raft.propose', applies: 'raft.apply', index: 'index', tells: 'term' },
  refuses: ['raft.propose-refused', 'raft.propose-refused-transfer'],
  entryAt: ({ log }: Disk, index) => entryAt(log, index),
  entryIn: (message: Message, index) =>
    message.kind === 'AppendEntries' ? message.entries[index - message.prevLogIndex - 1] : undefined,
});
