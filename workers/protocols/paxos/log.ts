/**
 * A replicated log stored as a sorted map, and its display on the page. The keys are log indices ("places"), padded
 * with leading zeros so that they sort numerically.
 */
import type { Json } from '../../core/util/json.ts';
import { tableGet, tableRemove, tableSet, type Table } from '../../core/util/table.ts';
import type { Panel } from '../../core/model/presentation/panel.ts';
import type { Strip } from '../../core/model/presentation/process-view.ts';

const DIGITS = 10;

function keyOf(place: number): string {
  return String(place).padStart(DIGITS, '0');
}

export function placeAt<Value>(log: Table<Value>, place: number): Value | undefined {
  return tableGet(log, keyOf(place));
}

export function withPlace<Value>(log: Table<Value>, place: number, value: Value): Table<Value> {
  return tableSet(log, keyOf(place), value);
}

export function withoutPlace<Value>(log: Table<Value>, place: number): Table<Value> {
  return tableRemove(log, keyOf(place));
}

/** The entries with indices `from` to `to` inclusive, skipping gaps. Returns at most `most` entries. */
export function placesFrom<Value>(log: Table<Value>, from: number, to: number, most = Infinity): readonly Value[] {
  const found: Value[] = [];
  for (let place = from; place <= to && found.length < most; place++) {
    const value = placeAt(log, place);
    if (value !== undefined) found.push(value);
  }
  return found;
}

/** The number of log entries drawn in the strip beside a node, and (`SHOWN`) listed in the inspector. */
const STRIP = 8;
const SHOWN = 64;

/** A log to display, with its last index, its commit index, and accessors for its entries. */
export type ShownLog<Value> = {
  readonly log: Table<Value>;
  readonly last: number;
  readonly committed: number;
  /** The ballot or view number in which the entry was written. */
  readonly termOf: (entry: Value) => number;
  readonly commandOf: (entry: Value) => string;
};

/** The strip drawn beside a node: the ballot or view number of each of the newest entries, or 0 for a gap. */
export function stripOf<Value extends Json>({
  log,
  last,
  committed,
  termOf,
}: Omit<ShownLog<Value>, 'commandOf'>): Strip {
  const from = Math.max(1, last - STRIP + 1);
  const terms = Array.from({ length: last - from + 1 }, (_item, at) => {
    const entry = placeAt(log, from + at);
    return entry === undefined ? 0 : termOf(entry);
  });
  return { length: last, committed, terms };
}

/** The inspector's panel for a log, gaps included. @param sign the letter shown before each ballot or view number */
export function logPanel<Value extends Json>(
  { log, last, committed, termOf, commandOf }: ShownLog<Value>,
  title: string,
  sign: string,
): Panel {
  const entries = [];
  for (let index = last; index > Math.max(0, last - SHOWN); index--) {
    const entry = placeAt(log, index);
    entries.push(
      entry === undefined
        ? { index, term: 0, command: '∅' }
        : { index, term: termOf(entry), command: commandOf(entry) },
    );
  }
  return {
    kind: 'log',
    id: 'log',
    title: { key: title },
    entries,
    sign,
    commitIndex: committed,
    lastApplied: committed,
    snapshotIndex: 0,
  };
}
