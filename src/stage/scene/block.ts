/** The lines beside a disc: its role, its log or its table, and a few words. Sizes only; `paint/block.ts` draws them. */
import type { Strip, TableColumn } from '../../../workers/core/model/presentation/process-view.ts';
import { measureText } from '../labels/forms.ts';
import type { LabelOffset } from '../layout/geometry.ts';
import type { blockWords, shortenBlock } from './block-words.ts';
import { layOutStrip } from './strip.ts';

/** The details below a node's role. The table's headings are translated. */
export type Block = {
  readonly strip: Strip | null;
  readonly table: readonly TableColumn[] | null;
  readonly says: string;
  /** Measures and draws the block. The first screen has no discs, so this code loads with the first disc. */
  readonly painter: BlockPainter;
  /** Where room is scarce, the block takes only the width of its current content. */
  readonly isTight?: true;
};

export type BlockPainter = {
  readonly words: typeof blockWords;
  readonly shorten: typeof shortenBlock;
  measure(role: string, block: Block): BlockSize;
  draw(element: SVGGElement, role: string, block: Block, place: LabelOffset): void;
};

/** `lower`: the offset of the block's centre below its node's centre, for a block beside the node (px). */
export type BlockSize = { readonly width: number; readonly halfHeight: number; readonly lower: number };

/** Heights of a line of words, of a table's headings and of its cells (px). */
export const ROW = { words: 18, heading: 15, cell: 24 };
/** The fixed size of a block without a table (px), which has room for a timer's countdown. */
const USUAL: BlockSize = { width: 138, halfHeight: 25, lower: 3 };
const ONE_LINE = { halfHeight: 8, lower: -15 };
const TWO_LINES = { halfHeight: 17, lower: -6 };

export function measureColumn({ heading, value }: TableColumn): number {
  return Math.ceil(Math.max(26, measureText(heading, 11) + 8, measureText(value, 14, true) + 10));
}

export function measureBlock(role: string, { strip, table, says, isTight }: Block): BlockSize {
  const last = isTight && strip ? layOutStrip(strip).at(-1) : undefined;
  const least = Math.max(measureText(role, 13), last ? last.x + last.width : 0, isTight ? 0 : USUAL.width);
  const words = isTight && says === '' ? ONE_LINE : TWO_LINES;
  if (!table) return { ...USUAL, ...(!strip && words), width: Math.max(least, measureText(says, 12)) };
  const columns = table.reduce((sum, column) => sum + measureColumn(column), 0);
  const lines = [role, says].filter((line) => line !== '').length;
  const height = lines * ROW.words + (table.some(({ heading }) => heading !== '') ? ROW.heading : 0) + ROW.cell;
  return { width: Math.max(columns, measureText(role, 13), measureText(says, 12)), halfHeight: height / 2, lower: 0 };
}
