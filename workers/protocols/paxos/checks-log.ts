/**
 * What must hold of a log that several servers keep alike, and what is measured of it, for each protocol that keeps
 * one.
 */
import type { NoteArgs } from '../../core/model/event.ts';
import type { Invariant, WorldView, Metric } from '../../core/model/invariant.ts';
import type { Json } from '../../core/util/json.ts';
import type { Table } from '../../core/util/table.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { isSame, nothing, valueAt, withValue, type ByIndex } from '../shared/folds/by-index.ts';
import { placeAt } from './log.ts';

/** The notes by which a protocol tells of its log, and the slot in which the place stands. */
export type LogWords = {
  readonly process: string;
  readonly leads: string;
  readonly commits: string;
  readonly applies: string;
  readonly index: string;
};

type Applied = { readonly node: NodeId; readonly command: Json };

/** The log of a server, and up to which place it has applied it. */
type AppliedLog = { readonly log: Table<Json>; readonly applied: number };

/** What is compared: how to read a server's state, and what must be the same of what stands in its log. */
type Reading = { readonly logOf: (state: Json) => AppliedLog; readonly commandOf: (entry: Json) => Json };

/** The first place at which two running servers have applied different commands. */
function divergence(
  { process, index }: LogWords,
  { logOf, commandOf }: Reading,
  worldView: WorldView,
): NoteArgs | null {
  const first: Applied[] = [];
  for (const node of worldView.nodes) {
    const state = worldView.state(node, process);
    if (state === undefined) continue;
    const { log, applied } = logOf(state);
    for (let place = 1; place <= applied; place++) {
      const entry = placeAt(log, place);
      if (entry === undefined) continue;
      const before = (first[place] ??= { node, command: commandOf(entry) });
      if (!isSame(before.command, commandOf(entry))) return { node, other: before.node, [index]: place };
    }
  }
  return null;
}

/** At each place, all servers apply the same. */
export function sameApplied(words: LogWords, said: Pick<Invariant, 'name' | 'source'>, reading: Reading): Invariant {
  const { process, applies, index } = words;
  return {
    ...said,
    sense: 'always',
    on: [applies],
    initial: nothing,
    wrong: (worldView) => divergence(words, reading, worldView),
    step(value, { node, effects }, worldView, broken) {
      const state = node === null ? undefined : worldView.state(node, process);
      if (!state || node === null) return value;
      let applied = value as ByIndex<Applied>;
      for (const effect of effects) {
        if (effect.kind !== 'note' || effect.key !== applies) continue;
        const place = Number(effect.args[index]);
        const command = reading.commandOf(placeAt(reading.logOf(state).log, place)!);
        const before = valueAt(applied, place);
        if (!before) applied = withValue(applied, place, { node, command });
        else if (!isSame(before.command, command)) broken({ node, other: before.node, [index]: place });
      }
      return applied;
    },
  };
}

/** `silence`: the longest time without a new decision, from the first leader on. */
export type LogCounts = {
  readonly messages: number;
  readonly bytes: number;
  readonly leaders: number;
  readonly chosen: number;
  readonly lastAt: Nanoseconds | null;
  readonly silence: Nanoseconds;
};

/** Makes metrics of what is counted once for all of them. */
export function logMetric({
  process,
  leads,
  commits,
  index,
}: LogWords): (name: string, read: (counts: LogCounts) => number | null) => Metric {
  const counted: Pick<Metric, 'on' | 'initial' | 'step'> = {
    on: ['start', 'receive', 'timer', 'request', 'told'],
    initial: { messages: 0, bytes: 0, leaders: 0, chosen: 0, lastAt: null, silence: 0 },
    step(value, event) {
      if (event.process !== process) return value;
      let { messages, bytes, leaders, chosen, lastAt, silence } = value as LogCounts;
      for (const effect of event.effects) {
        if (effect.kind === 'send') {
          messages++;
          bytes += effect.bytes;
        } else if (effect.kind === 'note' && effect.key === leads) {
          leaders++;
          lastAt ??= event.time;
        } else if (effect.kind === 'note' && effect.key === commits) {
          chosen = Math.max(chosen, Number(effect.args[index]));
          silence = Math.max(silence, event.time - (lastAt ?? event.time));
          lastAt = event.time;
        }
      }
      return { messages, bytes, leaders, chosen, lastAt, silence };
    },
  };
  return (name, read) => ({ name, ...counted, read: (value: Json) => read(value as LogCounts) });
}
