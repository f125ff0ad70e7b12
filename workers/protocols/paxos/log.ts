/** A log as a table, whose keys are places with leading zeros, so that they stand in order; and how it is shown. */
import type { Json } from '../../core/util/json.ts';
import { tableGet, tableRemove, tableSet, type Table } from '../../core/util/table.ts';
import type { Panel } from '../../core/model/presentation/panel.ts';
import type { Strip } from '../../core/model/presentation/view.ts';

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

/** What stands in the places from one to another, at most so many. */
export function placesFrom<Value>(log: Table<Value>, from: number, to: number, most = Infinity): readonly Value[] {
  const found: Value[] = [];
  for (let place = from; place <= to && found.length < most; place++) {
    const value = placeAt(log, place);
    if (value !== undefined) found.push(value);
  }
  return found;
}

/** Places in the strip beside the node, and in the inspector's list. */
const STRIP = 8;
const SHOWN = 64;

/** A log that is shown: how far it reaches, how far it is decided, and what to say of an entry. */
export type ShownLog<Value> = {
  readonly log: Table<Value>;
  readonly last: number;
  readonly committed: number;
  /** The number of the leader by whom it stands there. */
  readonly termOf: (entry: Value) => number;
  readonly commandOf: (entry: Value) => string;
};

/** The newest places by their leaders; 0 for a gap. */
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

/** @param sign what stands before the number of a leader */
export function logPanel<Value extends Json>(
  { log, last, committed, termOf, commandOf }: ShownLog<Value>,
  title: string,
  sign: string,
): Panel {
  const entries = [];
  for (let index = last; index > Math.max(0, last - SHOWN); index--) {
    const entry = placeAt(log, index);
    if (entry !== undefined) entries.push({ index, term: termOf(entry), command: commandOf(entry) });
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
