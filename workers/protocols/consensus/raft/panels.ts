/** What the page shows of a Raft server: beside its node, and in the inspector. */
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel, type Field } from '../../../core/model/presentation/panel.ts';
import type { Strip, TextRef, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { commandLabel } from './command.ts';
import { entryAt, type Log } from './log.ts';
import { isQuorum, votesOf } from './membership/quorum.ts';
import type { Message, Progress, State } from './state.ts';
import { raftAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn } from '../../shared/tables.ts';

/** The maximum number of log entries that the inspector lists. */
const ENTRIES_SHOWN = 64;
/** How many of the newest log entries are drawn in the strip beside a node. */
const STRIP = 8;
/** Rounds of heartbeats without an answer after which a server counts as unreachable. */
const ROUNDS_MISSED = 3;

const terms = new WeakMap<Log, readonly number[]>();

/** The terms of the newest log entries, oldest first. Cached per log object. */
function newestTerms(log: Log): readonly number[] {
  const known = terms.get(log);
  if (known) return known;
  const made: number[] = [];
  for (let index = Math.max(log.snapshotIndex + 1, log.lastIndex - STRIP + 1); index <= log.lastIndex; index++) {
    made.push(entryAt(log, index)!.term);
  }
  terms.set(log, made);
  return made;
}

function stripOf({ log, commitIndex }: State): Strip {
  const strip = { length: log.lastIndex, committed: Math.min(commitIndex, log.lastIndex), terms: newestTerms(log) };
  return log.snapshotIndex === 0 ? strip : { ...strip, snapshot: { index: log.snapshotIndex, term: log.snapshotTerm } };
}

function lastWriteOf({ role, log }: State): string | null {
  const entry = role === 'leader' ? entryAt(log, log.lastIndex) : undefined;
  return entry?.kind === 'command' && typeof entry.data !== 'object' ? String(entry.data) : null;
}

const rules = { bug: () => false };

function saysOf(state: State): TextRef | null {
  if (state.role === 'leader') return hearsMajority(state) ? null : { key: 'raft.says.alone' };
  if (state.role === 'follower') {
    const { leaderId, votedFor: node } = state;
    return leaderId === null && node !== null ? { key: 'raft.says.voted', args: { node } } : null;
  }
  return { key: state.role === 'candidate' ? 'raft.says.votes' : 'raft.says.pre-votes', args: votesOf(rules, state) };
}

/**
 * Whether enough voters have answered during the last rounds of heartbeats. The rounds of waiting reads do not count,
 * because any number of them can begin within one round trip.
 */
function hearsMajority({ progress, round, rounds, reads, configuration, leaderId }: State): boolean {
  const since = round - ROUNDS_MISSED - new Set(reads.map((read) => read.round).filter(Boolean)).size;
  if (since <= 0) return true;
  const sinceAt = rounds.find((begun) => begun.round > since)?.at ?? Infinity;
  const isHeard = (follower: Progress): boolean => follower.round > since || follower.heardAt > sinceAt;
  return isQuorum(
    rules,
    configuration,
    (server) => server === leaderId || progress.some((follower) => follower.server === server && isHeard(follower)),
  );
}

function project(state: State): ProcessView {
  const { currentTerm, commitIndex, lastApplied, log, role, configuration } = state;
  const says = saysOf(state);
  const lastWrite = lastWriteOf(state);
  return {
    glyph: 'disc',
    role,
    strip: stripOf(state),
    ...(lastWrite !== null && { lastWrite }),
    ...(says && { says }),
    voters: configuration.voters,
    ...(configuration.votersOld.length > 0 && { votersOld: configuration.votersOld }),
    numbers: { currentTerm, commitIndex, lastApplied, lastIndex: log.lastIndex },
  };
}

function named(name: string, node: NodeId | null): Field {
  return node === null ? { name, value: '–' } : { name, value: '', nodes: [{ node }] };
}

function listed(name: string, nodes: readonly NodeId[]): Field[] {
  return nodes.length === 0 ? [] : [{ name, value: '', nodes: nodes.map((node) => ({ node })) }];
}

/**
 * The inspector's fields that appear only when they apply: a changed configuration, a snapshot, and a leader's
 * operations in progress.
 */
function passingFields({
  currentTerm,
  commitIndex,
  configuration,
  configurationIndex,
  snapshot,
  arriving,
  transferTo,
  catchingUp,
  reads,
}: State): Field[] {
  const fields: Field[] =
    configurationIndex === 0
      ? []
      : [...listed('votersOld', configuration.votersOld), ...listed('voters', configuration.voters)];
  fields.push(...listed('learners', configuration.learners));
  if (snapshot) fields.push({ name: 'lastIncludedIndex', value: String(snapshot.lastIncludedIndex) });
  if (arriving?.term === currentTerm && arriving.lastIncludedIndex > commitIndex) {
    fields.push({ name: 'offset', value: String(arriving.offset) });
  }
  if (transferTo !== null) fields.push(named('transferTo', transferTo));
  if (catchingUp) fields.push(named('catchingUp', catchingUp.server));
  if (reads.length > 0) fields.push({ name: 'readIndex', value: reads.map(({ index }) => index || '…').join(', ') });
  return fields;
}

function statePanel(state: State): Panel {
  const { currentTerm, votedFor, commitIndex, lastApplied, leaderId } = state;
  return fieldsPanel('state', 'raft.panel.state', [
    { name: 'currentTerm', value: String(currentTerm) },
    named('votedFor', votedFor),
    { name: 'commitIndex', value: String(commitIndex) },
    { name: 'lastApplied', value: String(lastApplied) },
    named('leaderId', leaderId),
    ...passingFields(state),
  ]);
}

function logPanel({ log, commitIndex, lastApplied }: State): Panel {
  const entries: { index: number; term: number; command: string }[] = [];
  for (let index = log.lastIndex; index > Math.max(log.snapshotIndex, log.lastIndex - ENTRIES_SHOWN); index--) {
    const entry = entryAt(log, index)!;
    entries.push({ index, term: entry.term, command: commandLabel(entry) });
  }
  return {
    kind: 'log',
    id: 'log',
    title: { key: 'raft.panel.log' },
    aside: { key: 'raft.panel.log.size', args: { entries: log.lastIndex - log.snapshotIndex } },
    entries,
    commitIndex,
    lastApplied,
    snapshotIndex: log.snapshotIndex,
  };
}

function progressPanel(progress: readonly Progress[]): Panel {
  const sending = progress.some(({ snapshotOffset }) => snapshotOffset !== null);
  return tablePanel('progress', 'raft.panel.progress', progress, [
    nodeColumn('raft.column.server', ({ server }) => server),
    numberColumn('raft.column.next-index', ({ nextIndex }) => nextIndex),
    numberColumn('raft.column.match-index', ({ matchIndex }) => matchIndex),
    sending && numberColumn('raft.column.snapshot', ({ snapshotOffset }) => snapshotOffset),
  ]);
}

function votesPanel({ votes, configuration: { voters, votersOld } }: State): Panel {
  const servers = [...new Set([...voters, ...votersOld])];
  return tablePanel('votes', 'raft.panel.votes', servers, [
    nodeColumn('raft.column.server', (server) => server),
    column('raft.column.vote', (server) => {
      const vote = votes.find((candidate) => candidate.server === server);
      return { value: vote ? (vote.granted ? '✓' : '✗') : '…', style: vote?.granted ? 'strong' : 'muted' };
    }),
  ]);
}

export const raftPresenter: Presenter<State, Message> = {
  ...raftAppearance,
  project,
  ring: (state) => (state.role === 'leader' ? null : 'election'),
  panels(state) {
    return [
      statePanel(state),
      ...(state.role === 'leader' ? [progressPanel(state.progress)] : []),
      ...(state.role === 'candidate' || state.role === 'pre-candidate' ? [votesPanel(state)] : []),
      logPanel(state),
    ];
  },
};
