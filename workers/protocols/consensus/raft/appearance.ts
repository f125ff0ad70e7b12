import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { server } from '../nodes.ts';
import { clientWrites, raftAsks, requestText } from './user-requests.ts';
import type { Message } from './state.ts';
import { commandLabel } from './command.ts';
import { notes } from './notes.ts';

/** How the page draws Raft. */
export const raftAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Raft', zh: 'Raft 算法' },
  nodes: { disc: server },
  termOf: ({ numbers }) => numbers['currentTerm'],
  members: ({ logs, noOp = !logs }) => ({
    // A leader may change the voters only after it has committed an entry of its own.
    kinds: { disc: noOp ? 'live' : 'restart' },
    cluster: 'disc',
    lists: { voters: {}, learners: {} },
  }),
  glyphs: {
    AppendEntries: { shape: 'square', hue: 'blue', line: 'solid' },
    AppendEntriesReply: { shape: 'square', hue: 'blue', hollow: true },
    RequestVote: { shape: 'triangle', hue: 'orange', line: 'dashed' },
    RequestVoteReply: { shape: 'triangle', hue: 'orange', hollow: true },
    InstallSnapshot: { shape: 'hexagon', hue: 'teal', line: 'solid' },
    InstallSnapshotReply: { shape: 'hexagon', hue: 'teal', hollow: true },
    TimeoutNow: { shape: 'diamond', hue: 'violet', line: 'dash-dot' },
    Forward: { shape: 'circle', hue: 'blue' },
    ForwardReply: { shape: 'circle', hue: 'blue', hollow: true },
  },
  detail: (message) => (message.kind === 'AppendEntries' ? message.entries.map(commandLabel).join(', ') : ''),
  asks: raftAsks,
  challenges: [
    { id: 'raft.two-leaders', goal: [{ kind: 'check', invariant: 'raft.election-safety', violated: true }] },
  ],
  requestText,
  clientWrites,
  marks(message) {
    switch (message.kind) {
      case 'AppendEntries':
        return message.entries.length > 0 ? { entries: message.entries.length } : { small: true };
      case 'AppendEntriesReply':
        return message.success ? {} : { refused: true };
      case 'RequestVoteReply':
        return message.voteGranted ? {} : { refused: true };
      default:
        return {};
    }
  },
  compares: {
    term: ({ numbers }) => numbers['currentTerm'],
    lastLogIndex: ({ numbers }) => numbers['lastIndex'],
    lastLogTerm: ({ strip }) => strip?.terms.at(-1) ?? strip?.snapshot?.term ?? 0,
    prevLogIndex: ({ numbers }) => numbers['lastIndex'],
    leaderCommit: ({ numbers }) => numbers['commitIndex'],
  },
  roles: {
    leader: { look: 'solid', hue: 'blue', leads: true },
    candidate: { look: 'dashed', hue: 'orange' },
    'pre-candidate': { look: 'dashed', hue: 'orange' },
    follower: { look: 'open', hue: 'slate' },
  },
  pseudocode: true,
  notes,
};
