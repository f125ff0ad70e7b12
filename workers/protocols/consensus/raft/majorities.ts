/** The holders of an entry beside the voters of the next election: the two majorities of the Raft paper, section 5.4.3. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { MajoritiesDiagram, Quorum } from '../../../core/model/presentation/diagram.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { DRAWN_MAX } from '../../shared/charts/diagrams.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { keysOfReaders, notesIn, readNote, type NoteReaders } from '../../shared/folds/notes.ts';
import { runningServers } from './checks/seen.ts';
import { termAt, type Log } from './log.ts';
import { raft } from './protocol.ts';
import type { Disk } from './state.ts';

/** The newest entry that a client has asked for. `holders` are fixed when an election begins. */
type Entry = {
  readonly leader: NodeId;
  readonly index: number;
  readonly term: number;
  readonly isCommitted: boolean;
  readonly holders: readonly NodeId[] | null;
};

type Candidacy = {
  readonly node: NodeId;
  readonly term: number;
  readonly voters: readonly NodeId[];
  /** Those that refuse, since their own log is newer. */
  readonly refusers: readonly NodeId[];
  readonly hasWon: boolean;
};

/** `candidacies`: those of the highest term since the entry. */
type Seen = { readonly entry: Entry | null; readonly candidacies: readonly Candidacy[] };

function logOf(worldView: WorldView, node: NodeId): Log | undefined {
  return (stateOf(raft, worldView, node) ?? (worldView.disk(node, raft.name) as Disk | undefined))?.log;
}

function holds(log: Log | undefined, { index, term, isCommitted }: Entry): boolean {
  return log !== undefined && (termAt(log, index) === term || (isCommitted && index < log.snapshotIndex));
}

const holdersOf = (entry: Entry, worldView: WorldView): readonly NodeId[] =>
  entry.holders ?? worldView.nodes.filter((node) => holds(logOf(worldView, node), entry));

function change(seen: Seen, node: unknown, term: unknown, changed: (before: Candidacy) => Partial<Candidacy>): Seen {
  const candidacies = seen.candidacies.map((each) =>
    each.node === node && each.term === term ? { ...each, ...changed(each) } : each,
  );
  return { ...seen, candidacies };
}

const readers: NoteReaders<Seen, Seen, [WorldView]> = {
  'raft.propose': (_seen, { node, index, term }) => ({
    entry: { leader: node, index, term: Number(term), isCommitted: false, holders: null },
    candidacies: [],
  }),
  'raft.commit'(seen, { node, index }, worldView) {
    const { entry } = seen;
    const isCommitted = entry && index >= entry.index && holds(logOf(worldView, node), entry);
    return isCommitted ? { ...seen, entry: { ...entry, isCommitted } } : seen;
  },
  'raft.election'(seen, args, worldView) {
    const [{ node }, { entry, candidacies }, term] = [args, seen, Number(args.term)];
    if (candidacies.some((each) => each.term > term)) return seen;
    const candidacy = { node, term, voters: [node], refusers: [], hasWon: false };
    return {
      entry: entry && { ...entry, holders: holdersOf({ ...entry, holders: null }, worldView) },
      candidacies: [...candidacies.filter((each) => each.term === term), candidacy],
    };
  },
  'raft.vote': (seen, args) =>
    change(seen, args.for, args.term, ({ voters }) => ({ voters: [...new Set([...voters, args.node])] })),
  'raft.vote-refused-log': (seen, args) =>
    change(seen, args.for, args.term, ({ refusers }) => ({ refusers: [...new Set([...refusers, args.node])] })),
  'raft.leader': (seen, { node, term }) => change(seen, node, term, () => ({ hasWon: true })),
};

function holdersQuorum(entry: Entry, servers: readonly NodeId[], worldView: WorldView): Quorum {
  const members = holdersOf(entry, worldView).filter((node) => servers.includes(node));
  const { index, term, leader } = entry;
  const key = entry.holders ? 'raft.quorum.held' : entry.isCommitted ? 'raft.quorum.committed' : 'raft.quorum.holders';
  return {
    members,
    title: { key, args: { index, count: members.length, all: servers.length } },
    asker: { node: leader, wants: { key: 'raft.quorum.leader', args: { term } } },
  };
}

function votersQuorum({ node, term, voters, hasWon }: Candidacy, servers: readonly NodeId[]): Quorum {
  const members = voters.filter((voter) => servers.includes(voter));
  const key = hasWon ? 'raft.quorum.leader' : 'raft.quorum.candidate';
  return {
    members,
    title: { key: 'raft.quorum.voters', args: { node, count: members.length, all: servers.length } },
    asker: { node, wants: { key, args: { term } } },
  };
}

function diagramOf({ entry, candidacies }: Seen, voters: readonly NodeId[], worldView: WorldView): MajoritiesDiagram {
  const [best] = candidacies.toSorted((a, b) => b.voters.length - a.voters.length);
  const servers = voters.map((node) => {
    const log = logOf(worldView, node);
    const has = entry !== null && holds(log, entry);
    return {
      node,
      holds: entry
        ? { key: has ? 'raft.quorum.has' : 'raft.quorum.lacks', args: { index: entry.index } }
        : { key: 'raft.quorum.log', args: { index: log?.lastIndex ?? 0 } },
      of: has ? 'earlier' : null,
      ...(best?.refusers.includes(node) && { says: { key: 'raft.quorum.refuses' } }),
    } as const;
  });
  return {
    kind: 'majorities',
    servers,
    needed: (voters.length >> 1) + 1,
    earlier: entry && holdersQuorum(entry, voters, worldView),
    later: best ? votersQuorum(best, voters) : null,
  };
}

export const majorities: ChartFold<Seen> = {
  part: 'diagrams',
  on: keysOfReaders(readers),
  initial: { entry: null, candidacies: [] },
  step: (before, event, worldView) =>
    notesIn(event).reduce((seen, note) => readNote(readers, seen, note, worldView) ?? seen, before),
  read(seen, _time, worldView) {
    const running = runningServers(worldView);
    const newest = running.toSorted(
      (a, b) => b.state.currentTerm - a.state.currentTerm || b.state.log.lastIndex - a.state.log.lastIndex,
    )[0];
    const voters = newest?.state.configuration.voters ?? [];
    return voters.length === 0 || voters.length > DRAWN_MAX ? {} : { diagrams: [diagramOf(seen, voters, worldView)] };
  },
};
