/** Records the rows of numbered messages, in bounded memory. */
import type { ChartReading } from '../../../core/model/presentation/chart.ts';
import {
  countMessages,
  foldRanges,
  isEventful,
  type MessageCell,
  type MessageRange,
  type MessageRow,
} from '../../../core/model/presentation/messages.ts';
import { extended } from '../../../core/util/json.ts';

export type RowName = Omit<MessageRow, 'ranges'>;
type Change = Partial<MessageCell> | ((cell: MessageCell) => Partial<MessageCell>);

/** More rows than any stage has room for. */
const ROWS_MAX = 48;
export const RANGES_MAX = 256;
/** Folding spares this many of the oldest ranges, of the newest, and of the first eventful ones between them. */
const SPARED = 48;
const EXPECTED: MessageCell = { state: 'expected' };

/** A draft of the rows, which leaves the given ones unchanged. */
export class MessageRows {
  rows: readonly MessageRow[];

  constructor(rows: readonly MessageRow[] = []) {
    this.rows = rows;
  }

  get reading(): Partial<ChartReading> {
    return { messages: this.rows };
  }

  get(name: RowName, number: number): MessageCell | undefined {
    const ranges = this.rows[this.#find(name)]?.ranges ?? [];
    const range = ranges[indexOfRange(ranges, number)];
    return range && range.from <= number ? range.cell : undefined;
  }

  /** Whether the row has a higher number with such a cell. */
  hasLater(name: RowName, number: number, matches: (cell: MessageCell) => boolean): boolean {
    return this.rows[this.#find(name)]?.ranges.some(({ to, cell }) => to > number && matches(cell)) ?? false;
  }

  /** Adds messages after the last one. */
  append(name: RowName, to: number, state: MessageCell['state'], label = ''): void {
    this.#change(name, (ranges) => {
      const from = (ranges.at(-1)?.to ?? 0) + 1;
      return from > to ? ranges : [...ranges, { from, to, cell: { state, label } }];
    });
  }

  /** @param presumed the cell before the change, if it is new or has been folded */
  set(name: RowName, number: number, change: Change, presumed = EXPECTED): void {
    this.#change(name, (ranges) => withChange(ranges, number, change, presumed));
  }

  #change(name: RowName, change: (ranges: readonly MessageRange[]) => readonly MessageRange[]): void {
    const at = this.#find(name);
    if (at < 0 && this.rows.length >= ROWS_MAX) return;
    // This runs for every packet, and Node 20 is slow at spreads and at `with`.
    const { origin, topic, holder, role } = name;
    const row = { origin, topic, holder, role, ranges: bounded(change(at < 0 ? [] : this.rows[at]!.ranges)) };
    this.rows = at < 0 ? [...this.rows, row] : this.rows.toSpliced(at, 1, row);
  }

  #find({ origin, topic, holder, role }: RowName): number {
    return this.rows.findIndex(
      (row) => row.holder === holder && row.origin === origin && row.topic === topic && row.role === role,
    );
  }
}

/** The index of the range that holds the number, or would hold it. Most events are about the newest messages. */
function indexOfRange(ranges: readonly MessageRange[], number: number): number {
  let at = ranges.length;
  while (at > 0 && ranges[at - 1]!.to >= number) at--;
  return at;
}

function withChange(ranges: readonly MessageRange[], number: number, change: Change, presumed: MessageCell) {
  const at = indexOfRange(ranges, number);
  const old = ranges[at];
  const isKnown = old !== undefined && old.from <= number;
  const cell = isKnown && old.cell.state !== 'folded' ? old.cell : presumed;
  const fields = typeof change === 'function' ? change(cell) : change;
  const changed = { from: number, to: number, cell: extended(cell, fields) };
  if (!isKnown) return replaced(ranges, at, 0, [changed]);
  if (old.cell.state === 'folded') {
    const counts = countMessages([old, changed]);
    const lost = counts.lost - countMessages([{ ...changed, cell }]).lost;
    return ranges.with(at, { ...old, cell: { state: 'folded', ...counts, lost } });
  }
  const { from, to } = old;
  return replaced(ranges, at, 1, [{ from, to: number - 1, cell }, changed, { from: number + 1, to, cell }]);
}

function isSameTrail(a: MessageCell['trail'], b: MessageCell['trail']): boolean {
  if (!a || a.length !== b?.length) return a === b;
  return a.every(
    ({ packet, kind, isLost }, at) => packet === b[at]?.packet && kind === b[at]?.kind && isLost === b[at].isLost,
  );
}

function isSameCell(a: MessageCell, b: MessageCell): boolean {
  const hasSameWords = a.label === b.label && a.remark === b.remark && a.reason === b.reason && a.againBy === b.againBy;
  const hasSameCounts =
    a.lost === b.lost && a.again === b.again && a.dropped === b.dropped && a.failures === b.failures;
  const hasSameOrder = a.partition === b.partition && a.overtaken === b.overtaken;
  return a.state === b.state && hasSameWords && hasSameCounts && hasSameOrder && isSameTrail(a.trail, b.trail);
}

/** Like `toSpliced`, but drops empty ranges and joins equal neighbours. */
function replaced(ranges: readonly MessageRange[], at: number, count: number, added: readonly MessageRange[]) {
  const joined = ranges.slice(0, at);
  for (const range of added) join(joined, range);
  const next = ranges[at + count];
  if (!next) return joined;
  join(joined, next);
  // This runs for every packet, and `concat` is slow in Node 20.
  for (const range of ranges.slice(at + count + 1)) joined.push(range);
  return joined;
}

function join(ranges: MessageRange[], range: MessageRange): void {
  if (range.from > range.to) return;
  const last = ranges.at(-1);
  const continues = last?.to === range.from - 1 && isSameCell(last.cell, range.cell);
  if (continues) ranges[ranges.length - 1] = { from: last.from, to: range.to, cell: last.cell };
  else ranges.push(range);
}

function bounded(ranges: readonly MessageRange[]): readonly MessageRange[] {
  if (ranges.length <= RANGES_MAX) return ranges;
  const kept = ranges.slice(0, SPARED);
  let eventful = 0;
  for (const range of ranges.slice(SPARED, -SPARED)) {
    if (isEventful(range.cell) && ++eventful <= SPARED) kept.push(range);
    else kept.push(foldRanges(kept.at(-1)!.cell.state === 'folded' ? [kept.pop()!, range] : [range]));
  }
  return [...kept, ...ranges.slice(-SPARED)];
}
