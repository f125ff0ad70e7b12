/** Draws replicated logs in a frame: the records of each log that the node leads, and a chip for each followed log. */
import type { Queue, QueueCell } from '../../../workers/core/model/presentation/process-view.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { translate } from '../../base/i18n/text.ts';
import { huesOf } from '../../base/ui/hues.ts';
import type { NodeAt } from '../../run/state/types.ts';
import { textWidth } from '../layout/geometry.ts';
import type { NodeMark } from '../scene/scene.ts';
import { addText, addPath, addRect, type Group } from '../svg.ts';
import './logs.css';

/** A row in the frame (px): its left and right edge, its middle, and its height. */
type Row = { readonly left: number; readonly right: number; readonly middle: number; readonly height: number };

type LogCell = Omit<QueueCell, 'state'> & { readonly state: QueueCell['state'] | 'gap'; readonly offsets?: string };

/** Sizes (px). A frame at least `ROOMY` wide has a column for its label and its chips. */
const ROOMY = 420;
const CHIPS_COLUMN = 150;
const PAD = 10;
const GAP = 3;
const LETTERS = 11;
const CHIP = 16;
const CELL_MAX = 26;
const DOTS = 12;
/** From this row height on, offsets are shown above the cells, and the committed offset and lag below them. */
const WITH_OFFSETS = 36;
const WITH_LAG = 48;
const LINE = 12;

/** For each log, the committed offset of the reader that is farthest behind. */
export function committedIn(nodes: readonly NodeAt[]): ReadonlyMap<string, number> {
  const lowest = new Map<string, number>();
  for (const { up, processes } of nodes) {
    for (const { log, offset } of up ? processes.flatMap(({ view }) => view.committed ?? []) : []) {
      lowest.set(log, Math.min(offset, lowest.get(log) ?? offset));
    }
  }
  return lowest;
}

/** A replica of a log. `isStale`: a replaced leader that still believes that it leads. */
type Log = Queue & { readonly isStale?: true };

export function withStaleMark(log: Queue, nodes: readonly NodeAt[]): Log {
  const isNewer = ({ name, epoch = 0 }: Queue): boolean => name === log.name && epoch > (log.epoch ?? 0);
  const isStale =
    log.look === 'solid' && nodes.some(({ processes }) => processes.some(({ view }) => view.queues?.some(isNewer)));
  return isStale ? { ...log, isStale } : log;
}

export function logsIn(nodes: readonly NodeAt[]): readonly Queue[] {
  return nodes.flatMap(({ processes }) =>
    processes.flatMap(({ view }) => view.queues?.filter(({ isLog }) => isLog) ?? []),
  );
}

/**
 * A log has the same hue on all nodes, whichever other logs a node has.
 * @param before the hues so far, which are kept because a log may be missing while its only node is down
 */
export function logHuesIn(nodes: readonly NodeAt[], before?: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const names = [...new Set(logsIn(nodes).map(({ name }) => name))].toSorted();
  return before && nodes.some(({ up }) => !up) && names.every((name) => before.has(name)) ? before : huesOf(names);
}

/** The records, and a cell for each run of offsets between them that has no record. */
export function withGaps(cells: readonly QueueCell[]): readonly LogCell[] {
  return cells.flatMap((cell, at): readonly LogCell[] => {
    const [first, last] = [(cells[at - 1]?.offset ?? NaN) + 1, (cell.offset ?? NaN) - 1];
    if (!(first <= last)) return [cell];
    const offsets = first === last ? String(first) : `${first}–${last}`;
    return [{ text: translate('stage.log.gap'), state: 'gap', offset: first, offsets }, cell];
  });
}

export function drawLogs(
  group: Group,
  logs: readonly Log[],
  { box: { halfWidth, halfHeight }, spec }: NodeMark,
  committed: ReadonlyMap<string, number>,
  hues: ReadonlyMap<string, string>,
): void {
  const groupOf = ({ name, look, isStale }: Log): Group =>
    group.append('g').attr('class', `log ${isStale ? 'stale' : look} ${hues.get(name) ?? 'k-blue'}`);
  const isRoomy = 2 * halfWidth >= ROOMY;
  const [left, right] = [PAD - halfWidth, halfWidth - PAD];
  const afterLabel = left + textWidth(spec.label, LETTERS + 2, true) + PAD;
  const isBelowLabel = isRoomy && halfHeight >= 24;
  const chips: Row = {
    left: isBelowLabel ? left : afterLabel,
    right: isRoomy ? left + CHIPS_COLUMN : right,
    middle: isBelowLabel ? 35 - halfHeight : Math.min(0, 13 - halfHeight),
    height: Math.min(CHIP, 2 * halfHeight - 2),
  };
  // A frame of one line has chips for all its logs.
  const rowLogs = logs.filter(
    ({ look, isStale }) => look === 'solid' && (isRoomy || isStale || halfHeight > CHIP + GAP),
  );
  const others = logs.filter((log) => !rowLogs.includes(log));
  drawChips(others, groupOf, chips, isRoomy ? halfHeight : chips.middle + CHIP);
  const top = (isRoomy ? 2 : 23) - halfHeight;
  const [start, height] = [isRoomy ? chips.right + PAD : left, halfHeight - 2 - top];
  // Where rows would be too low for letters, the logs stand in two columns, with their short names.
  const isCrowded = rowLogs.length > 1 && height < rowLogs.length * (LETTERS + GAP);
  const columns = isCrowded && !rowLogs.some((log) => log.isStale) ? 2 : 1;
  const [width, pitch] = [(right - start) / columns, height / Math.max(1, Math.ceil(rowLogs.length / columns))];
  if (pitch < GAP + 1) return;
  rowLogs.forEach((log, at) => {
    const x = start + (at % columns) * width;
    const row = { left: x, right: x + width, middle: top + (Math.floor(at / columns) + 0.5) * pitch, height: pitch };
    // Committed offsets refer to the new leader's records.
    drawLed(
      groupOf(log),
      columns === 1 && 2 * halfWidth >= ROOMY / 2 ? { ...log, name: fullName(log) } : log,
      row,
      isRoomy,
      log.isStale ? undefined : committed.get(log.name),
    );
  });
}

function drawLabel(group: Group, text: string, { left, right, middle, height }: Row): void {
  addRect(group, null, left, middle - height / 2, Math.max(0, right - left), height).attr(
    'rx',
    Math.min(5, height / 3),
  );
  if (height >= LETTERS) {
    addText(group, null, (left + right) / 2, middle + 4, text);
  }
}

type Chip = Row & { readonly text: string };

/** Wraps chips into as many lines as fit above `bottom`. A last chip counts those that do not fit. */
export function placeChips(texts: readonly string[], first: Row, bottom: number, more = 0): readonly Chip[] {
  const chips: Chip[] = [];
  let { left, middle } = first;
  for (const text of more > 0 ? [...texts, `+${more}`] : texts) {
    const width = textWidth(text, LETTERS) + PAD;
    if (left + width > first.right) [left, middle] = [first.left, middle + CHIP + GAP];
    if (middle + CHIP / 2 > bottom || left + width > first.right) {
      const kept = Math.min(chips.length, texts.length - 1);
      return kept < 0 ? [] : placeChips(texts.slice(0, kept), first, bottom, more + texts.length - kept);
    }
    chips.push({ ...first, left, right: left + width, middle, text });
    left += width + GAP;
  }
  return chips;
}

function fullName({ name, title }: Queue): string {
  return title ? translate(runtimeKey(title.key), title.args ?? {}) : name;
}

/** Draws a chip for each log, with its log end offset: in words, if all then fit. */
function drawChips(logs: readonly Queue[], groupOf: (log: Queue) => Group, first: Row, bottom: number): void {
  const worded = logs.map((log) => translate('stage.log.copy', { name: fullName(log), length: log.length }));
  const fits = placeChips(worded, first, bottom).at(-1)?.text === worded.at(-1);
  const hasLeader = logs.some(({ look }) => look === 'solid');
  const texts = fits && !hasLeader ? worded : logs.map(({ name, length }) => `${name}: ${length}`);
  placeChips(texts, first, bottom).forEach((chip, at) => {
    const log: Queue = chip.text === texts[at] ? logs[at]! : { ...logs[at]!, name: '', look: 'open' };
    drawLabel(groupOf(log).append('g').attr('class', 'tag'), chip.text, chip);
  });
}

/** The newest cells that fit into `room`, and their left margin, which holds the ellipsis. */
export function fitCells<Cell>(
  cells: readonly Cell[],
  hasEarlier: boolean,
  room: number,
  pitch: number,
): { shown: readonly Cell[]; indent: number } {
  const indent = hasEarlier || cells.length * pitch > room ? DOTS : 0;
  const fitting = Math.floor((room - indent) / pitch);
  return fitting > 0 ? { shown: cells.slice(-fitting), indent } : { shown: [], indent: room >= indent ? indent : 0 };
}

/**
 * The log's name, and its newest records from left to right, after dots if there are earlier ones.
 * Those before the committed offset are grey.
 */
function drawLed(
  group: Group,
  { name, says, cells: records, start: first = 0, length, readable = length, hasEarlier, isStale }: Log,
  row: Row,
  isRoomy: boolean,
  committed: number | undefined,
): void {
  const cells = withGaps(records);
  const hasOffsets = row.height >= WITH_OFFSETS;
  const [above, below] = [hasOffsets ? LINE : 0, row.height >= WITH_LAG ? LINE : 0];
  const height = Math.min(CELL_MAX, row.height - GAP - above - below);
  const middle = row.middle + (above - below) / 2;
  const usual = isRoomy && says ? `${name} ${translate(runtimeKey(says.key), says.args ?? {})}` : name;
  const title = isStale ? translate('stage.log.stale', { name }) : usual;
  const start = row.left + textWidth(title, LETTERS, true) + PAD;
  drawLabel(group.append('g').attr('class', 'tag'), title, { left: row.left, right: start, middle, height });
  const width = Math.max(CHIP, ...cells.map(({ text }) => textWidth(text, LETTERS) + (isRoomy ? 16 : 8)));
  const { shown, indent } = fitCells(cells, hasEarlier === true, row.right - start - GAP, width + GAP);
  if (indent > 0) {
    addPath(group, 'more', `M${start + 5} ${middle}h.01m4 0h.01m4 0h.01`);
  }
  if (length === 0 && height >= LETTERS) {
    addText(group, 'qsays', start + PAD, middle + 4, translate('stage.log.empty'));
  }
  const leftOf = (at: number): number => start + indent + 2 * GAP + at * (width + GAP);
  const isDone = (offset = Infinity): boolean => offset < (committed ?? 0);
  // Without its committed offset, a lag would be taken for the work that still waits.
  if (committed !== undefined && below > 0 && shown.length > 0) {
    const lag = readable - Math.max(first, committed);
    const left = leftOf(shown.filter(({ offset }) => isDone(offset)).length) - GAP / 2;
    const right = leftOf(shown.filter(({ offset = 0 }) => offset < readable).length) - GAP;
    const line = { left, right, middle: middle + (height + LINE) / 2 + 1, height: LINE };
    const mark = { offset: committed, isEarlier: committed < (shown[0]!.offset ?? 0) };
    drawLag(group.append('g').attr('class', 'lag'), mark, lag, line, row.left - PAD);
  }
  shown.forEach(({ text, state, offset, offsets, origin, number }, at) => {
    const left = leftOf(at);
    const cell = group.append('g').attr('class', `record ${state}`).classed('done', isDone(offset));
    cell.attr('data-message', origin ? `${origin} ${number}` : null);
    drawLabel(cell, text, { left, right: left + width, middle, height });
    if (!hasOffsets || offset === undefined) return;
    addText(cell, 'offset', left + width / 2, middle - height / 2 - 4, offsets ?? offset);
  });
}

/** `isEarlier`: the offset lies before all cells that are shown. */
type Committed = { readonly offset: number; readonly isEarlier: boolean };

/**
 * Draws a triangle that points up at the committed offset, or left towards it, and a bracket from there to the last
 * readable record. Text ends at `edge`.
 */
function drawLag(
  group: Group,
  { offset: committed, isEarlier }: Committed,
  count: number,
  { left, right, middle }: Row,
  edge: number,
): void {
  const write = (text: string, x: number, anchor: string) =>
    addText(group, null, x, middle + 4, text).attr('text-anchor', anchor);
  addPath(group, 'committed', isEarlier ? `M${left - 5} ${middle}l8 -4.5v9z` : `M${left} ${middle - 6}l4.5 7h-9z`);
  const words = translate('stage.log.committed', { offset: committed });
  write(left - 8 - textWidth(words, LETTERS) < edge ? String(committed) : words, left - 8, 'end');
  if (count <= 0) return;
  const lag = translate('stage.log.lag', { lag: count });
  const [centre, half] = [(left + 8 + right) / 2, textWidth(lag, LETTERS, true) / 2 + GAP];
  write(lag, Math.max(centre, left + 8 + half), 'middle').attr('class', 'count');
  if (centre + half >= right) return;
  addPath(group, 'bracket', `M${left + 8} ${middle}H${centre - half}M${centre + half} ${middle}H${right}v-5`);
}
