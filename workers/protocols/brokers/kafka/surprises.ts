/** Faults that the shared counts miss, since no message counts as lost or handled twice. */
import { keysOfReaders, readNote, notesIn, foldMetric, type NoteReaders } from '../../shared/folds/notes.ts';
import type { Notes } from '../../../core/model/note.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { Fold, Metric } from '../../../core/model/invariant.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { joinNames } from '../../../core/util/names.ts';
import { hasSeen, withSeen, type SeenNumbers } from '../../shared/streams/duplicates.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../core/util/table.ts';

type Counted = JsonObject & { readonly count: number };

/** A fold with one step for each kind of note. */
function counting<Value extends Counted>(initial: Value, steps: NoteReaders<Value, Value>): Fold<Value> {
  return {
    on: keysOfReaders(steps),
    initial,
    step: (value, event) => notesIn(event).reduce((before, note) => readNote(steps, before, note) ?? before, value),
  };
}

function warningOf<Value extends Counted>(key: string, fold: Fold<Value>): ChartFold<Value> {
  return {
    part: 'warnings',
    ...fold,
    read: ({ count }) => ({ warnings: count > 0 ? [{ key, args: { count } }] : [] }),
  };
}

// ── Confirmed messages that a new leader lacks: a group may have handled them, but no other reader will ──

type Range = readonly [from: number, end: number];
type Missing = { readonly confirmed: Table<readonly Range[]>; readonly count: number };

/** Ranges of confirmed offsets that are kept for each partition. Only transaction markers and retries split a range. */
const RANGES_MAX = 256;

function withConfirmed({ confirmed, count }: Missing, { partition, offset }: Notes['broker.confirm']): Missing {
  if (partition === undefined || offset === undefined) return { confirmed, count };
  const ranges = tableGet(confirmed, partition) ?? [];
  const last = ranges.at(-1);
  const next: readonly Range[] =
    last?.[1] === offset
      ? ranges.with(ranges.length - 1, [last[0], offset + 1])
      : [...ranges.slice(-RANGES_MAX), [offset, offset + 1]];
  return { confirmed: tableSet(confirmed, partition, next), count };
}

function withLeader({ confirmed, count }: Missing, { partition, end: logEnd }: Notes['kafka.lead']): Missing {
  const ranges = tableGet(confirmed, partition) ?? [];
  const lacking = ranges.reduce((sum, [from, end]) => sum + Math.max(0, end - Math.max(from, logEnd)), 0);
  const kept = ranges.filter(([from]) => from < logEnd).map(([from, end]): Range => [from, Math.min(end, logEnd)]);
  return { confirmed: tableSet(confirmed, partition, kept), count: count + lacking };
}

const missing = counting<Missing>(
  { confirmed: emptyTable(), count: 0 },
  {
    'kafka.lead': withLeader,
    'broker.confirm': withConfirmed,
  },
);

// ── Output that a program has written twice, because it handled the input twice ──

type Duplicates = { readonly seen: Table<SeenNumbers>; readonly count: number };

const duplicates = counting<Duplicates>(
  { seen: emptyTable(), count: 0 },
  {
    'broker.handle'(value, { origin, number, group, causeOrigin, causeNumber, causeGroup }) {
      if (causeOrigin === undefined || causeNumber === undefined || causeGroup === undefined) return value;
      const output = { origin, topic: joinNames([group], ' '), number };
      if (hasSeen(value.seen, output)) return value;
      const topic = joinNames([group, causeGroup], ' ');
      const input = { origin: causeOrigin, topic, number: causeNumber };
      const seen = withSeen(value.seen, output);
      return hasSeen(seen, input)
        ? { seen, count: value.count + 1 }
        : { seen: withSeen(seen, input), count: value.count };
    },
  },
);

// ── Partitions in which a new group skipped the existing records ──

const skipped = counting<{ readonly partitions: Table<true>; readonly count: number }>(
  { partitions: emptyTable(), count: 0 },
  {
    'kafka.latest'(value, { partition }) {
      const partitions = tableSet(value.partitions, partition, true);
      return { partitions, count: partitions.size };
    },
  },
);

export const surpriseMetrics: readonly Metric[] = [
  foldMetric('messagesMissingFromLog', missing, ({ count }) => count),
  foldMetric('outputsDuplicated', duplicates, ({ count }) => count),
];

export const surpriseWarnings: readonly ChartFold[] = [
  warningOf('kafka.warning.missing', missing),
  warningOf('kafka.warning.duplicated', duplicates),
  warningOf('kafka.warning.latest', skipped),
];
