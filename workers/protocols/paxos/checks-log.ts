/** Invariants and metrics for a replicated log, shared by Multi-Paxos and Viewstamped Replication. */
import type { MetricName } from '../../core/model/presentation/texts.ts';
import { isNote, type NoteKeyOf } from '../../core/model/note.ts';
import type { NoteArgs } from '../../core/model/event.ts';
import type { Invariant, WorldView, Metric } from '../../core/model/invariant.ts';
import { hasSameJsonText, type Json } from '../../core/util/json.ts';
import type { Table } from '../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { nothing, valueAt, withValue, type ByIndex } from '../shared/folds/by-index.ts';
import { placeAt } from './log.ts';
import { notesOf, eachNote } from '../shared/folds/notes.ts';

/**
 * The keys of the notes that a protocol writes when a server becomes leader, commits an entry and applies an
 * entry. `index` is the name of the argument that holds the entry's log index.
 */
export type LogWords = {
  readonly leads: NoteKeyOf<'multi-paxos' | 'viewstamped'>;
  readonly commits: NoteKeyOf<'multi-paxos' | 'viewstamped'>;
  readonly applies: NoteKeyOf<'multi-paxos' | 'viewstamped'>;
  readonly index: 'slot' | 'op';
};

type Applied = { readonly node: NodeId; readonly command: Json };

/** A server's log, and the index of the last entry that the server has applied. */
type AppliedLog<Entry> = { readonly log: Table<Entry>; readonly applied: number };

/** Accessors for a protocol's logs. `commandOf` extracts the part of an entry that must be equal on all servers. */
type Reading<Entry> = {
  /** Reads a node's log; undefined if no server is running on the node. */
  readonly logAt: (worldView: WorldView, node: NodeId) => AppliedLog<Entry> | undefined;
  readonly commandOf: (entry: Entry) => Json;
};

/** Finds a log index at which two running servers have applied different commands; null if there is none. */
function divergence<Entry extends Json>(
  { index }: LogWords,
  { logAt, commandOf }: Reading<Entry>,
  worldView: WorldView,
): NoteArgs | null {
  const first: Applied[] = [];
  for (const node of worldView.nodes) {
    const server = logAt(worldView, node);
    if (!server) continue;
    const { log, applied } = server;
    for (let place = 1; place <= applied; place++) {
      const entry = placeAt(log, place);
      if (entry === undefined) continue;
      const before = (first[place] ??= { node, command: commandOf(entry) });
      if (!hasSameJsonText(before.command, commandOf(entry))) return { node, other: before.node, [index]: place };
    }
  }
  return null;
}

/** Creates the invariant that all servers apply the same command at each log index. */
export function sameApplied<Entry extends Json>(
  words: LogWords,
  said: Pick<Invariant, 'name' | 'source'>,
  reading: Reading<Entry>,
): Invariant<ByIndex<Applied>> {
  const { applies, index } = words;
  return {
    ...said,
    on: [applies],
    initial: nothing,
    wrong: (worldView) => divergence(words, reading, worldView),
    step(value, { node, effects }, worldView, broken) {
      const server = node === null ? undefined : reading.logAt(worldView, node);
      if (!server || node === null) return value;
      let applied = value;
      for (const effect of effects) {
        if (!isNote(effect, applies)) continue;
        const place = effect.args[index]!;
        const command = reading.commandOf(placeAt(server.log, place)!);
        const before = valueAt(applied, place);
        if (!before) applied = withValue(applied, place, { node, command });
        else if (!hasSameJsonText(before.command, command)) broken({ node, other: before.node, [index]: place });
      }
      return applied;
    },
  };
}

/** The highest log index that any server has committed. */
export function highestCommitted(name: MetricName, { commits, index }: LogWords): Metric<number> {
  return {
    name,
    on: [commits],
    initial: 0,
    step: eachNote(commits, (highest, args) => Math.max(highest, args[index]!)),
    read: (highest) => highest,
  };
}

type Silence = { readonly lastAt: Nanoseconds | null; readonly longest: Nanoseconds; readonly done: ByIndex<true> };

/** The longest time without a new commit since the first election. A new leader commits old entries again. */
export function longestSilence({ leads, commits, index }: LogWords): Metric<Silence> {
  return {
    name: 'longestSilenceMs',
    on: [leads, commits],
    initial: { lastAt: null, longest: 0, done: nothing },
    step({ lastAt, longest, done }, event) {
      const since = lastAt ?? event.time;
      const places = notesOf(event, commits).map((args) => args[index]!);
      if (places.every((place) => valueAt(done, place))) return { lastAt: since, longest, done };
      const after = places.reduce((all, place) => withValue(all, place, true), done);
      return { lastAt: event.time, longest: Math.max(longest, event.time - since), done: after };
    },
    read(silence, _worldView, work) {
      // The time since the last commit counts as well, but only without a leader, or if a request has gone unanswered.
      const { time, groups, unavailable } = work();
      const lastAt = silence.lastAt ?? 0;
      const isWanted = groups.some(({ open, tally }) => open.length > 0 || tally.history.lastOfferedAt > lastAt);
      const lasting = isWanted || unavailable.at(-1)?.to === null ? time - lastAt : 0;
      return Math.max(silence.longest, lasting) / MILLISECOND;
    },
  };
}
