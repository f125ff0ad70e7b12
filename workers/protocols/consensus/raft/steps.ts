/** Raft's tables of steps: each vote, each AppendEntries that repairs or extends a log, and the servers' states. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { StepCell, StepRecorderOf, StepTable } from '../../../core/model/presentation/steps.ts';
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isEventOf, stateOf } from '../../shared/folds/access.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import { NONE, stepWords } from '../../shared/step-words.ts';
import { lastTerm, sliceLog, type Log } from './log.ts';
import { raft } from './protocol.ts';
import type { State } from './state.ts';

/** The maximum number of log entries that a cell shows; it shows the newest. */
const ENTRIES_SHOWN = 30;

const granted = { en: 'yes', zh: '同意' };
const hasVoted = { en: 'no: has voted in this term', zh: '拒绝：本任期已投过票' };
const hasLeader = { en: 'no: has a leader', zh: '拒绝：已有领导者' };
const isStale = { en: 'no: its term is higher', zh: '拒绝：自己的任期更大' };
const matches = { en: 'yes: nothing new', zh: '接受：没有新条目' };

/** The table cell for the answer that each note reports. */
const answers = new Map<string, StepCell>([
  ['raft.vote', granted],
  ['raft.vote-again', granted],
  ['raft.pre-vote', granted],
  ['raft.vote-refused-term', isStale],
  ['raft.vote-refused-itself', hasVoted],
  ['raft.vote-refused-voted', hasVoted],
  ['raft.vote-refused-log', { en: 'no: its log is more up to date', zh: '拒绝：自己的日志更新' }],
  ['raft.vote-refused-leader', hasLeader],
  ['raft.vote-refused-leading', hasLeader],
  ['raft.append', { en: 'yes: appended', zh: '接受：追加' }],
  ['raft.truncate', { en: 'yes: overwritten', zh: '接受：覆盖' }],
  ['raft.append-known', matches],
  ['raft.append-refused-term', isStale],
  ['raft.append-refused-gap', { en: 'no: no such entry', zh: '拒绝：没有这一条' }],
  ['raft.append-refused-term-differs', { en: 'no: another term there', zh: '拒绝：该处任期不同' }],
]);

const roles: { readonly [role in State['role']]: StepCell } = {
  follower: { en: 'follower', zh: '跟随者' },
  'pre-candidate': { en: 'pre-candidate', zh: '预候选人' },
  candidate: { en: 'candidate', zh: '候选人' },
  leader: { en: 'leader', zh: '领导者' },
};

const words = {
  term: { en: 'term', zh: '任期' },
  log: { en: 'log', zh: '日志' },
  answer: { en: 'answer', zh: '答复' },
  last: { en: 'its last index, term', zh: '其最后一条的索引、任期' },
};
const voteColumns = [words.term, roles.candidate, { en: 'voter', zh: '投票者' }, words.last, words.answer];
const appendColumns = [roles.leader, roles.follower, 'prevLogIndex', 'prevLogTerm', 'entries', words.answer, words.log];

function termsText(entries: readonly { readonly term: number }[], isPart = entries.length > ENTRIES_SHOWN): string {
  const terms = entries.slice(-ENTRIES_SHOWN).map(({ term }) => term);
  return [...(isPart ? ['…'] : []), ...terms].join(' ') || NONE;
}

function logText(log: Log): string {
  const first = Math.max(log.snapshotIndex, log.lastIndex - ENTRIES_SHOWN) + 1;
  return termsText(sliceLog(log, first, ENTRIES_SHOWN), first > 1);
}

function answerIn(event: TapeEvent): StepCell | undefined {
  return notesIn(event).flatMap(({ key }) => answers.get(key) ?? [])[0];
}

function serversTable(worldView: WorldView, nameOf: (node: NodeId) => string): StepTable {
  const servers = worldView.nodes.filter((node) => worldView.config(node, raft.name) !== undefined);
  const rows = servers.map((node) => {
    const state = stateOf(raft, worldView, node);
    if (!state) return [nameOf(node), stepWords.down, '', '', '', ''];
    const { role, currentTerm, votedFor, commitIndex, log } = state;
    const vote = votedFor === null ? NONE : nameOf(votedFor);
    return [nameOf(node), roles[role], String(currentTerm), vote, String(commitIndex), logText(log)];
  });
  const columns = [stepWords.server, { en: 'role', zh: '角色' }, words.term, 'votedFor', 'commitIndex', words.log];
  return { title: { en: 'Servers', zh: '各服务器的状态' }, columns, rows };
}

/** Raft gets no tables if it only serves a broker or a service registry. */
const isSubject = ({ protocol, config: { stateMachine } }: ProcessSpec): boolean =>
  protocol === raft.name && (!stateMachine || stateMachine === 'kv');

export const raftSteps: StepRecorderOf = ({ processes }, nameOf) => {
  if (!processes.some(isSubject)) return null;
  const votes: StepCell[][] = [];
  const appends: StepCell[][] = [];
  /** The term in which each follower's log last matched its leader's. Heartbeats after that get no row. */
  const matchedIn = new Map<NodeId, number>();
  return {
    take(event, worldView) {
      if (!isEventOf(raft, event) || event.input.kind !== 'receive') return;
      const { node, input } = event;
      const { message } = input;
      const [ends, answer] = [[nameOf(input.from), nameOf(node)], answerIn(event)];
      const log = stateOf(raft, worldView, node)?.log;
      if (log && message.kind === 'RequestVote') {
        const term = `${message.term}${message.preVote ? ' (Pre-Vote)' : ''}`;
        votes.push([term, ...ends, `${log.lastIndex}, ${lastTerm(log)}`, answer ?? '']);
      }
      if (!log || message.kind !== 'AppendEntries' || (!answer && matchedIn.get(node) === message.term)) return;
      const { term, prevLogIndex, prevLogTerm, entries } = message;
      if (!answer || entries.length > 0) matchedIn.set(node, term);
      appends.push([
        ...ends,
        String(prevLogIndex),
        String(prevLogTerm),
        termsText(entries),
        answer ?? matches,
        logText(log),
      ]);
    },
    tables: (worldView) => [
      { title: 'RequestVote', columns: voteColumns, rows: votes },
      { title: 'AppendEntries', columns: appendColumns, rows: appends },
      serversTable(worldView, nameOf),
    ],
  };
};
