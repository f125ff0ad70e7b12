import { select } from 'd3-selection';
import type { Strip, TableColumn } from '../../../workers/core/model/presentation/process-view.ts';
import type { LabelOffset } from '../layout/geometry.ts';
import { measureBlock, measureColumn, ROW, type Block, type BlockPainter } from '../scene/block.ts';
import { blockWords, shortenBlock } from '../scene/block-words.ts';
import { layOutStrip } from '../scene/strip.ts';
import { addRect, addText, addPath, type Group } from '../svg.ts';

type Anchor = LabelOffset['anchor'];

/** The baselines of the role and of its status, and the top of the strip, from the node's middle (px). */
const ROLE_Y = -11;
const STRIP_Y = -5;
const SAYS_Y = 25;
const STRIP_HEIGHT = 14;
/** The number of shades that terms cycle through, so that adjacent terms differ. */
const SHADES = 3;
/** The maximum width of a block's hit area (px). */
const HIT_WIDTH = 124;

const leftEdge = (anchor: Anchor, width: number): number =>
  anchor === 'start' ? 0 : anchor === 'end' ? -width : -width / 2;

function addAnchoredText(group: Group, className: string, x: number, y: number, anchor: Anchor, text: string): void {
  addText(group, className, x, y, text).attr('text-anchor', anchor);
}

export const blockPainter: BlockPainter = {
  words: blockWords,
  shorten: shortenBlock,
  measure: measureBlock,
  draw: drawBlock,
};

/** Writes a role, the log's strip or a table, and a few words beside a node. */
function drawBlock(element: SVGGElement, role: string, block: Block, { dx, dy, anchor }: LabelOffset): void {
  const { strip, table, says } = block;
  const group = select(element).append('g').attr('class', 'roleblock').attr('transform', `translate(${dx} ${dy})`);
  const { width, halfHeight, lower } = measureBlock(role, block);
  // A press on the text counts as a press on the node.
  const hit = Math.min(width, HIT_WIDTH);
  addRect(group, 'blockhit', leftEdge(anchor, hit), lower - halfHeight, hit, 2 * halfHeight);
  addAnchoredText(group, 'role halo', 0, table ? ROW.words - 5 - halfHeight : ROLE_Y, anchor, role);
  if (table) {
    drawTable(group, table, anchor, halfHeight - ROW.cell - (says === '' ? 0 : ROW.words));
    addAnchoredText(group, 'status halo', 0, halfHeight - 2, anchor, says);
    return;
  }
  if (strip) drawStrip(group.append('g'), strip, anchor);
  addAnchoredText(group, block.isTight ? 'status halo' : 'says halo', 0, strip ? SAYS_Y : STRIP_Y + 13, anchor, says);
}

/** @param top the upper edge of the cells, with the headings above it */
function drawTable(group: Group, table: readonly TableColumn[], anchor: Anchor, top: number): void {
  const widths = table.map(measureColumn);
  let x = leftEdge(
    anchor,
    widths.reduce((sum, width) => sum + width),
  );
  for (const [at, { heading, value, isChosen }] of table.entries()) {
    const width = widths[at]!;
    addRect(group, isChosen ? 'column chosen' : 'column', x, top, width, ROW.cell);
    addAnchoredText(group, 'folded halo', x + width / 2, top - 4, 'middle', heading);
    addAnchoredText(group, 'value', x + width / 2, top + ROW.cell / 2 + 5, 'middle', value);
    x += width;
  }
}

/** Draws a log's strip, with a line below the committed entries. */
function drawStrip(group: Group, strip: Strip, anchor: Anchor): void {
  const parts = layOutStrip(strip);
  const [last, committed] = [parts.at(-1), parts.findLast(({ isCommitted }) => isCommitted)];
  if (!last) return;
  group.attr('transform', `translate(${leftEdge(anchor, last.x + last.width).toFixed(1)} ${STRIP_Y})`);
  for (const { first, term, text, isCommitted, x, width } of parts) {
    const isSnapshot = first === 1 && strip.snapshot !== undefined;
    const shade = isSnapshot ? 'snapshot' : isCommitted ? `t${(((term ?? 1) - 1) % SHADES) + 1}` : 'open';
    const air = term === null ? 2 : 0;
    const hasBox = term !== null || !isCommitted || isSnapshot;
    if (hasBox) addRect(group, `cell ${shade}`, x - air, 0, width + 2 * air, STRIP_HEIGHT).attr('rx', 2);
    const className = term === null ? 'folded' : term < 10 ? 'term' : 'term long';
    addAnchoredText(group, className, x + width / 2, 10.8, 'middle', text);
  }
  if (!committed) return;
  const end = (committed.x + committed.width).toFixed(1);
  addPath(group, 'committed', `M0 ${STRIP_HEIGHT + 2.5}H${end}`);
}
