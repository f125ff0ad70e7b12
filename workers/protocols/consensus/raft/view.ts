import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { server } from '../nodes.ts';
import { clientWrites, raftAsks, requestText } from './user-requests.ts';
import type { Message } from './state.ts';

/**
 * Argument names that several event-log messages share: for a vote, a membership change, and a count of voters. `joint`
 * adds the count of the old voters in a joint configuration.
 */
const vote = ['node', 'for', 'term', 'currentTerm', 'votedFor', 'lastLogIndex', 'lastLogTerm', 'lastIndex', 'lastTerm'];
const change = ['node', 'to', 'term', 'index', 'commitIndex', 'committedTerm'];
const tally = ['count', 'majority', 'servers'];
const joint = { joint: ['countOld', 'majorityOld', 'serversOld'] };

/** How the page draws Raft. `weight` ranks the protocol's event-log messages for display as captions. */
export const raftAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Raft', zh: 'Raft 算法' },
  nodes: { disc: server },
  termOf: ({ numbers }) => numbers['currentTerm'],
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
  versionsIn: () => [],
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
  notes: {
    'raft.start': { weight: 6, slots: ['node', 'term', 'votedFor', 'lastIndex', 'min', 'max', 'timeout'] },
    'raft.recover': { weight: 82, slots: ['node', 'term', 'votedFor', 'lastIndex', 'min', 'max', 'timeout'] },
    'raft.pre-election': { weight: 80, slots: ['node', 'term', 'currentTerm'], forms: { again: [], asked: [] } },
    'raft.campaign-refused': { weight: 79, slots: ['node', 'since', 'timeout'], forms: { recovered: [] } },
    'raft.election': {
      weight: 86,
      slots: ['node', 'term', 'was'],
      forms: { again: [], asked: [], 'pre-votes': [], transfer: [] },
    },
    'raft.leader': { weight: 95, leads: true, slots: ['node', 'term', ...tally], forms: joint },
    'raft.vote': { weight: 60, slots: vote },
    'raft.vote-again': { weight: 58, slots: vote },
    'raft.pre-vote': { weight: 56, slots: vote },
    'raft.vote-refused-term': { weight: 65, slots: vote },
    'raft.vote-refused-voted': { weight: 66, slots: vote },
    'raft.vote-refused-itself': { weight: 66, slots: vote },
    'raft.vote-refused-log': { weight: 74, slots: vote },
    'raft.vote-refused-leader': {
      weight: 73,
      slots: ['node', 'for', 'term', 'currentTerm', 'since', 'timeout'],
      forms: { recovered: [] },
    },
    'raft.vote-refused-leading': { weight: 73, slots: ['node', 'for', 'term', 'currentTerm'] },
    'raft.vote-received': { weight: 62, slots: ['node', 'from', 'term', ...tally], forms: joint },
    'raft.pre-vote-received': { weight: 58, slots: ['node', 'from', 'term', ...tally], forms: joint },
    'raft.vote-denied': { weight: 59, slots: ['node', 'from', 'term', ...tally], forms: joint },
    'raft.vote-late': { weight: 18, slots: ['node', 'from', 'term'], forms: { behind: [] } },
    'raft.step-down': { weight: 90, slots: ['node', 'from', 'term', 'was'] },
    'raft.give-up': { weight: 76, slots: ['node', 'from', 'term', 'was'] },
    'raft.term': { weight: 34, slots: ['node', 'from', 'term', 'was'] },
    'raft.quorum-lost': { weight: 91, slots: ['node', 'term', 'timeout', ...tally], forms: joint },
    'raft.follow': { weight: 48, slots: ['node', 'leader', 'term', 'min', 'max', 'timeout'] },
    'raft.concede': { weight: 77, slots: ['node', 'leader', 'term', 'min', 'max', 'timeout'], forms: { leader: [] } },
    'raft.heartbeat': { weight: 5, slots: ['node', 'leader', 'term', 'min', 'max', 'timeout'] },
    'raft.heartbeat-sent': { weight: 9, slots: ['node', 'term', 'servers', 'interval'] },
    'raft.propose': { weight: 70, slots: ['node', 'index', 'term', ...tally], forms: joint },
    'raft.propose-refused': { weight: 52, slots: ['node', 'leader', 'term'] },
    'raft.propose-refused-transfer': { weight: 52, slots: ['node', 'to', 'term'] },
    'raft.append': { weight: 46, slots: ['node', 'leader', 'prevLogIndex', 'prevLogTerm', 'first', 'last', 'count'] },
    'raft.append-known': { weight: 30, slots: ['node', 'leader', 'first', 'last', 'count'] },
    'raft.truncate': {
      weight: 84,
      slots: [
        'node',
        'leader',
        'prevLogIndex',
        'prevLogTerm',
        'first',
        'last',
        'count',
        'deleted',
        'mine',
        'term',
        'gone',
      ],
      forms: { stale: [] },
    },
    'raft.append-refused-term': { weight: 68, slots: ['node', 'leader', 'term', 'currentTerm'] },
    'raft.append-refused-gap': {
      weight: 67,
      slots: ['node', 'leader', 'prevLogIndex', 'prevLogTerm', 'lastIndex', 'mine', 'conflictTerm', 'conflictIndex'],
    },
    'raft.append-refused-term-differs': {
      weight: 69,
      slots: ['node', 'leader', 'prevLogIndex', 'prevLogTerm', 'lastIndex', 'mine', 'conflictTerm', 'conflictIndex'],
    },
    'raft.back-up': {
      weight: 64,
      slots: ['node', 'from', 'was', 'nextIndex', 'conflictTerm', 'conflictIndex', 'skipped'],
    },
    'raft.matched': { weight: 40, slots: ['node', 'from', 'index', 'was', 'lastIndex', 'behind'] },
    'raft.answered': { weight: 4, slots: ['node', 'from', 'term', 'index', 'round'] },
    'raft.synced': { weight: 20, slots: ['node', 'messages', 'delay'] },
    'raft.reply-late': {
      weight: 16,
      slots: ['node', 'from', 'term', 'currentTerm'],
      forms: { deposed: [], earlier: [], overtaken: [], removed: [] },
    },
    'raft.commit': { weight: 79, slots: ['node', 'index', 'term', 'was', 'currentTerm', ...tally], forms: joint },
    'raft.commit-waits': { weight: 78, slots: ['node', 'index', 'term', 'was', 'currentTerm', ...tally], forms: joint },
    'raft.commit-learned': {
      weight: 50,
      slots: ['node', 'leader', 'index', 'was', 'leaderCommit', 'verified'],
      forms: { unclamped: [] },
    },
    'raft.apply': { weight: 42, slots: ['node', 'index', 'term', 'command'] },
    'raft.snapshot': { weight: 72, slots: ['node', 'index', 'term', 'entries', 'left', 'bytes'] },
    'raft.snapshot-needed': { weight: 76, slots: ['node', 'to', 'index', 'nextIndex', 'bytes', 'chunk'] },
    'raft.snapshot-next': { weight: 44, slots: ['node', 'to', 'index', 'offset', 'was', 'bytes'] },
    'raft.snapshot-resume': { weight: 66, slots: ['node', 'to', 'index', 'offset', 'was', 'bytes'] },
    'raft.snapshot-sent': { weight: 64, slots: ['node', 'to', 'index', 'next', 'lastIndex'] },
    'raft.snapshot-chunk': { weight: 43, slots: ['node', 'leader', 'index', 'bytes', 'offset'] },
    'raft.snapshot-gap': { weight: 58, slots: ['node', 'leader', 'index', 'offset', 'expected'] },
    'raft.snapshot-repeated': { weight: 31, slots: ['node', 'leader', 'index', 'offset', 'expected'] },
    'raft.snapshot-older': { weight: 57, slots: ['node', 'leader', 'index', 'arriving'] },
    'raft.snapshot-known': { weight: 56, slots: ['node', 'leader', 'index', 'commitIndex'] },
    'raft.snapshot-refused-term': { weight: 68, slots: ['node', 'leader', 'term', 'currentTerm'] },
    'raft.snapshot-installed': { weight: 81, slots: ['node', 'leader', 'index', 'term', 'was', 'kept'] },
    'raft.change-refused-follower': { weight: 52, slots: change },
    'raft.change-refused-busy': { weight: 67, slots: change },
    'raft.change-refused-transfer': { weight: 67, slots: change },
    'raft.change-refused-term': { weight: 75, slots: change },
    'raft.change-refused-same': { weight: 50, slots: change },
    'raft.change-refused-nobody': { weight: 50, slots: change },
    'raft.change-refused-many': { weight: 67, slots: change },
    'raft.catch-up': { weight: 71, slots: ['node', 'server', 'round', 'rounds', 'target', 'limit'] },
    'raft.caught-up': {
      weight: 73,
      slots: ['node', 'server', 'round', 'rounds', 'took', 'limit', 'matchIndex', 'lastIndex'],
    },
    'raft.catch-up-failed': { weight: 78, slots: ['node', 'server', 'round', 'rounds', 'took', 'limit'] },
    'raft.configuration': {
      weight: 85,
      slots: ['node', 'index', 'term', 'voters', 'servers', 'majority'],
      forms: { later: [] },
    },
    'raft.joint': {
      weight: 88,
      slots: ['node', 'index', 'term', 'voters', 'servers', 'majority', 'votersOld', 'serversOld', 'majorityOld'],
      forms: { later: [] },
    },
    'raft.configuration-used': { weight: 70, slots: ['node', 'index', 'was', 'voters', 'servers', 'majority'] },
    'raft.joint-used': {
      weight: 72,
      slots: ['node', 'index', 'was', 'voters', 'servers', 'majority', 'votersOld', 'majorityOld'],
    },
    'raft.configuration-back': { weight: 83, slots: ['node', 'index', 'was', 'voters', 'servers', 'majority'] },
    'raft.removed': { weight: 91, slots: ['node', 'index', 'term', 'servers'] },
    'raft.transfer': { weight: 80, slots: ['node', 'to', 'matchIndex', 'lastIndex', 'behind', 'limit'] },
    'raft.transfer-refused': { weight: 52, slots: ['node', 'to', 'term'], forms: { busy: [], target: [] } },
    'raft.timeout-now-sent': { weight: 82, slots: ['node', 'to', 'term', 'lastIndex'] },
    'raft.timeout-now-late': { weight: 30, slots: ['node', 'from', 'term', 'currentTerm'], forms: { 'no-voter': [] } },
    'raft.transfer-aborted': { weight: 83, slots: ['node', 'to', 'term', 'limit'] },
    'raft.stop-unanswered': { weight: 83, slots: ['node', 'limit'] },
    'raft.forward': { weight: 53, slots: ['node', 'leader', 'term'], forms: { read: [] } },
    'raft.forward-waits': { weight: 55, slots: ['node', 'term'] },
    'raft.forward-answered': { weight: 29, slots: ['node', 'leader', 'index'], forms: { read: [] } },
    'raft.stalled': { weight: 35, slots: ['node', 'from'] },
    'raft.read-refused': { weight: 51, slots: ['node', 'leader', 'term'] },
    'raft.read-waits': { weight: 68, slots: ['node', 'term', 'commitIndex', 'committedTerm'] },
    'raft.read-index': { weight: 69, slots: ['node', 'index', 'round', ...tally], forms: joint },
    'raft.read': { weight: 77, slots: ['node', 'index', 'round', 'lastApplied', ...tally], forms: joint },
    'raft.read-lease': { weight: 78, slots: ['node', 'index', 'left', 'timeout', 'drift'] },
  },
};
