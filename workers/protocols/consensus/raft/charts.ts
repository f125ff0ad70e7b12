/** Raft's charts: all logs side by side with their deleted entries, and leaders and commits over time. */
import type { ChartFold, LogCell, LogRow } from '../../../core/model/presentation/chart.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { leadershipCharts, type Election } from '../../shared/charts/leadership.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { nobody, ofServer, runningServers, withServer, type ByServer } from './checks/seen.ts';
import { commandLabel } from './command.ts';
import { sliceLog } from './log.ts';
import { majorities } from './majorities.ts';
import { raft } from './protocol.ts';
import type { Disk, State } from './state.ts';
import { eachNote } from '../../shared/folds/notes.ts';
import { deletedCells } from '../../shared/charts/readings.ts';
import { maxBy } from '../../../core/util/list.ts';

/** How many of the newest entries the chart shows of each server's log. */
const ENTRIES_SHOWN = 18;
/** How many it shows of a log that ends before those. */
const END_SHOWN = 6;

type Deleted = ByServer<readonly LogCell[]>;

const logs: ChartFold<Deleted> = {
  part: 'logs',
  on: ['raft.truncate'],
  initial: nobody,
  step: eachNote('raft.truncate', (deleted, { node, first, gone }) =>
    withServer(deleted, node, deletedCells(first, gone)),
  ),
  read(value, _time, worldView) {
    const leaders = runningServers(worldView).filter(({ state }) => state.role === 'leader');
    const newest = maxBy(leaders, ({ state }) => state.currentTerm);
    const stored = worldView.nodes.flatMap((node) => {
      // A server that is down still has its log, but has forgotten how much of it is committed.
      const disk = worldView.disk(node, raft.name) as Disk | undefined;
      const kept = stateOf(raft, worldView, node) ?? (disk && { log: disk.log, commitIndex: 0 });
      return kept ? { node, kept } : [];
    });
    const last = Math.max(0, ...stored.map(({ kept }) => kept.log.lastIndex));
    return { logs: stored.map(({ node, kept }) => rowOf(node, kept, newest, last, ofServer(value, node) ?? [])) };
  },
};

type Server = { readonly node: NodeId; readonly state: State };

function rowOf(
  node: NodeId,
  { log, commitIndex }: Pick<State, 'log' | 'commitIndex'>,
  leader: Server | undefined,
  last: number,
  deleted: readonly LogCell[],
): LogRow {
  const first = Math.max(log.snapshotIndex + 1, Math.min(last - ENTRIES_SHOWN, log.lastIndex - END_SHOWN) + 1, 1);
  const progress = leader?.state.progress.find(({ server }) => server === node);
  return {
    node,
    leads: leader?.node === node,
    entries: sliceLog(log, first, ENTRIES_SHOWN).map((entry, at) => ({
      index: first + at,
      term: entry.term,
      text: commandLabel(entry),
    })),
    lastIndex: log.lastIndex,
    committed: Math.min(commitIndex, log.lastIndex),
    next: progress?.nextIndex ?? null,
    match: progress?.matchIndex ?? null,
    deleted: log.lastIndex < (deleted.at(-1)?.index ?? 0) ? deleted : [],
  };
}

export const raftElection: Election = {
  stands: ['raft.pre-election', 'raft.election'],
  leads: 'raft.leader',
  term: 'term',
  leaves: ['raft.step-down', 'raft.quorum-lost', 'raft.removed'],
  proposes: 'raft.propose',
  applies: 'raft.apply',
  index: 'index',
  tells: 'term',
};

export const raftCharts: readonly ChartFold[] = [logs, leadershipCharts(raftElection), majorities];
