/** The metrics of a Raft run. */
import { notesOf, notesIn, foldMetric } from '../../../shared/folds/notes.ts';
import type { Metric, Fold } from '../../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isEventOf } from '../../../shared/folds/access.ts';
import { raft } from '../protocol.ts';
import { nobody, ofServer, withServer, type ByServer } from './seen.ts';
import type { Message } from '../state.ts';
import type { Mutable } from '../../../../core/util/json.ts';

/** The packets sent, counted by purpose. */
type Sent = {
  readonly votes: number;
  readonly entries: number;
  readonly heartbeats: number;
  readonly snapshots: number;
  readonly replies: number;
  readonly bytes: number;
};

function purposeOf(message: Message): keyof Sent | null {
  switch (message.kind) {
    case 'RequestVote':
      return 'votes';
    case 'AppendEntries':
      return message.entries.length > 0 ? 'entries' : 'heartbeats';
    case 'InstallSnapshot':
      return 'snapshots';
    case 'RequestVoteReply':
    case 'AppendEntriesReply':
    case 'InstallSnapshotReply':
      return 'replies';
    case 'TimeoutNow':
    case 'Forward':
    case 'ForwardReply':
      return null;
  }
}

/** Copies the counters key by key: this runs at almost every event, and a spread would double its cost. */
function copyOf({ votes, entries, heartbeats, snapshots, replies, bytes }: Sent): Mutable<Sent> {
  return { votes, entries, heartbeats, snapshots, replies, bytes };
}

const sent: Fold<Sent> = {
  on: ['start', 'receive', 'timer', 'request', 'told'],
  initial: { votes: 0, entries: 0, heartbeats: 0, snapshots: 0, replies: 0, bytes: 0 },
  step(value, event) {
    if (!isEventOf(raft, event)) return value;
    let count: Mutable<Sent> | null = null;
    for (const effect of event.effects) {
      if (effect.kind !== 'send') continue;
      count ??= copyOf(value);
      const purpose = purposeOf(effect.message);
      count.bytes += effect.bytes;
      if (purpose) count[purpose]++;
    }
    return count ?? value;
  },
};

/**
 * The elections that were won and their total duration. `since`: when each server began to ask for votes; null once the
 * server has won, given up or restarted.
 */
type Elections = { readonly since: ByServer<Nanoseconds | null>; readonly won: number; readonly total: Nanoseconds };

const candidacyNotes = ['raft.pre-election', 'raft.election'] as const;
const endNotes = ['raft.concede', 'raft.give-up', 'raft.recover', 'raft.start', 'raft.leader'] as const;
const electionNotes = [...candidacyNotes, ...endNotes];

const elections: Fold<Elections> = {
  on: electionNotes,
  initial: { since: nobody, won: 0, total: 0 },
  step: (value, event) =>
    notesIn(event, electionNotes).reduce((seen, { key }) => elect(seen, event.node!, key, event.time), value),
};

function elect({ since, won, total }: Elections, server: NodeId, note: string, now: Nanoseconds): Elections {
  const began = ofServer(since, server) ?? now;
  if (note === 'raft.pre-election') return { since: withServer(since, server, now), won, total };
  // An election that follows a Pre-Vote keeps the Pre-Vote's start time.
  if (note === 'raft.election') return { since: withServer(since, server, began), won, total };
  const ended = withServer(since, server, null);
  if (note === 'raft.leader') return { since: ended, won: won + 1, total: total + now - began };
  return { since: ended, won, total };
}

/** The highest commit index of any server. */
const commits: Fold<number> = {
  on: ['raft.commit'],
  initial: 0,
  step: (before, event) => Math.max(before, ...notesOf(event, 'raft.commit').map(({ index }) => index)),
};

export const raftMetrics: readonly Metric[] = [
  foldMetric('leaderElections', elections, ({ won }) => won),
  foldMetric('electionTimeMeanMs', elections, ({ won, total }) => (won === 0 ? null : total / won / MILLISECOND)),
  foldMetric('entriesCommitted', commits, (index) => index),
  foldMetric('commitsPerSecond', commits, (index, _worldView, work) =>
    work().time === 0 ? null : (index * SECOND) / work().time,
  ),
  foldMetric('voteRequestsSent', sent, ({ votes }) => votes),
  foldMetric('entryMessagesSent', sent, ({ entries }) => entries),
  foldMetric('heartbeatsSent', sent, ({ heartbeats }) => heartbeats),
  foldMetric('snapshotChunksSent', sent, ({ snapshots }) => snapshots),
  foldMetric('raftRepliesSent', sent, ({ replies }) => replies),
  foldMetric('raftBytesSent', sent, ({ bytes }) => bytes),
];
