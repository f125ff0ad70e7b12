/** A frame with replicated logs: the records of those that it leads, and a chip for each that it follows. */
import type { Selection } from 'd3-selection';
import type { Queue } from '../../../workers/core/model/presentation/view.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { translate } from '../../base/i18n/text.ts';
import { huesOf } from '../../base/ui/hues.ts';
import { textWidth } from '../layout/geometry.ts';
import type { NodeMark } from '../scene/scene.ts';
import './logs.css';

type Group = Selection<SVGGElement, unknown, null, undefined>;
/** A place in the frame (px): its left and right edge, its middle, and its height. */
type Row = { readonly left: number; readonly right: number; readonly middle: number; readonly height: number };

/** Sizes (px). A frame that is roomy has a column for its label and its chips. */
const ROOMY = 420;
const CHIPS_COLUMN = 150;
const PAD = 10;
const GAP = 3;
const LETTERS = 11;
const CHIP = 16;
const CELL_MAX = 26;
/** A row that is so high has the offsets above its cells. */
const WITH_OFFSETS = 40;

export function drawLogs(
  group: Group,
  logs: readonly Queue[],
  { box: { halfWidth, halfHeight }, spec }: NodeMark,
): void {
  const hues = huesOf(logs.map(({ name }) => name));
  const groupOf = ({ name, look }: Queue): Group =>
    group.append('g').attr('class', `log ${look} ${hues.get(name) ?? 'k-blue'}`);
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
  drawChips(
    logs.filter(({ look }) => look !== 'solid'),
    groupOf,
    chips,
    isRoomy ? halfHeight : chips.middle + CHIP,
  );
  const led = logs.filter(({ look }) => look === 'solid');
  const top = (isRoomy ? 2 : 23) - halfHeight;
  const pitch = (halfHeight - 2 - top) / Math.max(1, led.length);
  if (pitch < GAP + 1) return;
  led.forEach((log, at) => {
    const row = { left: isRoomy ? chips.right + PAD : left, right, middle: top + (at + 0.5) * pitch, height: pitch };
    drawLed(groupOf(log), log, row, isRoomy);
  });
}

function drawLabel(group: Group, text: string, { left, right, middle, height }: Row): void {
  const rect = group
    .append('rect')
    .attr('x', left)
    .attr('y', middle - height / 2);
  rect
    .attr('width', right - left)
    .attr('height', height)
    .attr('rx', Math.min(5, height / 3));
  if (height >= LETTERS) {
    group
      .append('text')
      .attr('x', (left + right) / 2)
      .attr('y', middle + 4)
      .text(text);
  }
}

/** Each with its log end offset, in as many lines as there is room for above `bottom`. */
function drawChips(logs: readonly Queue[], groupOf: (log: Queue) => Group, first: Row, bottom: number): void {
  let { left, middle } = first;
  for (const log of logs) {
    const text = `${log.name} ${log.length}`;
    const width = textWidth(text, LETTERS) + PAD;
    if (left + width > first.right) [left, middle] = [first.left, middle + CHIP + GAP];
    if (middle + CHIP / 2 > bottom || left + width > first.right) return;
    drawLabel(groupOf(log).append('g').attr('class', 'tag'), text, { ...first, left, right: left + width, middle });
    left += width + GAP;
  }
}

/** The log's name, and its newest records from left to right. Those with the key of the last one are outlined. */
function drawLed(group: Group, { name, says, cells, length }: Queue, row: Row, isRoomy: boolean): void {
  const hasOffsets = row.height >= WITH_OFFSETS;
  const height = Math.min(CELL_MAX, row.height - GAP);
  const middle = row.middle + (hasOffsets ? 6 : 0);
  const title = isRoomy && says ? `${name} ${translate(runtimeKey(says.key), says.args ?? {})}` : name;
  const start = row.left + textWidth(title, LETTERS, true) + PAD;
  drawLabel(group.append('g').attr('class', 'tag'), title, { left: row.left, right: start, middle, height });
  const width = Math.max(CHIP, ...cells.map(({ text }) => textWidth(text, LETTERS) + (isRoomy ? 16 : 8)));
  const fitting = Math.floor((row.right - start - GAP) / (width + GAP));
  const shown = fitting > 0 ? cells.slice(-fitting) : [];
  if (length === 0 && height >= LETTERS) {
    group
      .append('text')
      .attr('class', 'qsays')
      .attr('x', start + PAD)
      .attr('y', middle + 4)
      .text(translate('stage.log.empty'));
  }
  shown.forEach(({ text, state, offset }, at) => {
    const left = start + 2 * GAP + at * (width + GAP);
    const cell = group
      .append('g')
      .attr('class', `record ${state}`)
      .classed('same', text === cells.at(-1)!.text);
    drawLabel(cell, text, { left, right: left + width, middle, height });
    if (!hasOffsets || offset === undefined) return;
    cell
      .append('text')
      .attr('class', 'offset')
      .attr('x', left + width / 2)
      .attr('y', middle - height / 2 - 4)
      .text(offset);
  });
}
