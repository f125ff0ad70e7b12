/** Sizes and places frames: the large marks of nodes that hold queues. */
import type { EventChunk } from '../../../workers/service/contract.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Frame } from '../../run/state/types.ts';
import type { Size } from '../layout/geometry.ts';

/** Half the size of a frame (px). */
export type FrameSize = { readonly halfWidth: number; readonly halfHeight: number };

/** One column of the stage, which may be a frame: its shape and its nodes. */
type Column = { readonly shape: string; readonly abreast: boolean; readonly nodes: readonly NodeId[] };

/**
 * The margins (px): at the stage's edges, between columns, between adjacent frames, and right of the last column, for
 * the workers' cells.
 */
const wide = { edge: 26, gap: 104, between: 44, right: 186, column: 76, most: 720 };
const narrow = { edge: 12, gap: 22, between: 12, right: 52, column: 40, most: 240 };

/** The width that a wide stage needs besides its frames, and the width of a frame with text plus its gap (px). */
const CRAMPED = 640;
const WORDED = 160;

/** The gap between two columns of several frames, whose links cross, and the least stage width for it (px). */
const CROSSING = { gap: 150, stage: 1100 };

/** The height of a frame's header plus padding, and the maximum height of a row (px). */
export const HEAD = 26;
const FOOT = 10;
const ROW_MAX = 52;
/** The gap between two frames of a column: in px, or as a fraction of their pitch. */
const BETWEEN = 16;
const APART = 0.18;

/** Positions the columns and sizes their frames. Frames share the width that the other columns leave. */
export function placeFrames(
  columns: readonly Column[],
  { width }: Size,
  isNarrow: boolean,
  room: number,
  rows: ReadonlyMap<NodeId, number>,
): { readonly xs: readonly number[]; readonly sizes: ReadonlyMap<NodeId, FrameSize> } {
  const ground = isNarrow ? narrow : wide;
  const isFrame = ({ shape }: Column): boolean => shape === 'frame';
  const frames = columns.filter(isFrame).length;
  // On a small stage the gaps shrink before the frames do.
  const [between, gap] = [ground.between, ground.gap].map((most) =>
    isNarrow || width >= CRAMPED + frames * WORDED ? most : most / 2,
  );
  const gapAfter = (place: number): number => {
    const pair = columns.slice(place, place + 2);
    if (pair.length < 2) return 0;
    if (!pair.every(isFrame)) return gap!;
    return width >= CROSSING.stage && pair.every(({ nodes }) => nodes.length > 1) ? CROSSING.gap : between!;
  };
  const gaps = columns.reduce((sum, _column, place) => sum + gapAfter(place), 0);
  const left =
    width -
    ground.edge -
    (isFrame(columns.at(-1)!) ? ground.edge : ground.right) -
    gaps -
    (columns.length - frames) * ground.column;
  const share = Math.min(ground.most, left / frames);
  // On a phone labels go above the discs, and need the remaining room.
  const spare = left - share * frames;
  const broader = isNarrow && frames < columns.length ? spare / (columns.length - frames) : 0;
  let edge = ground.edge + (broader > 0 ? 0 : spare / 2);
  const xs = columns.map((column, place) => {
    const own = isFrame(column) ? share : ground.column + broader;
    const middle = edge + own / 2;
    edge += own + gapAfter(place);
    return middle;
  });
  // Frames side by side all get the greatest height, so that a crashed node stays aligned.
  const highest = Math.max(
    1,
    ...columns.flatMap(({ abreast, nodes }) => (abreast ? nodes.map((id) => rows.get(id) ?? 1) : [])),
  );
  const sizeOf = (id: NodeId, { abreast, nodes }: Column): FrameSize => {
    const pitch = room / nodes.length;
    const height = Math.min(
      pitch - Math.min(BETWEEN, pitch * APART),
      HEAD + FOOT + (abreast ? highest : (rows.get(id) ?? 1)) * ROW_MAX,
    );
    return { halfWidth: share / 2, halfHeight: height / 2 };
  };
  return {
    xs,
    sizes: new Map(
      columns.filter(isFrame).flatMap((column) => column.nodes.map((id) => [id, sizeOf(id, column)] as const)),
    ),
  };
}

type Rows = ReadonlyMap<NodeId, number>;

/** The maximum number of queues of each node, in earlier frames, this frame and the loaded chunk. */
export function rowsIn(frame: Frame | null, chunk: EventChunk | null, before: Rows): Rows {
  const rows = new Map(before);
  const shown = frame?.nodes.flatMap(({ spec, processes }) => processes.map(({ view }) => ({ node: spec.id, view })));
  for (const { node, view } of [...(chunk?.events ?? []), ...(shown ?? [])]) {
    if (node !== null && view?.queues) rows.set(node, Math.max(rows.get(node) ?? 0, view.queues.length));
  }
  return rows;
}

/** Whether a node has got more queues than its frame was sized for, as a broker does when clients subscribe. */
export function outgrows({ nodes }: Frame, rows: Rows): boolean {
  return nodes.some(({ spec, processes }) =>
    processes.some(({ view }) => (view.queues?.length ?? 0) > (rows.get(spec.id) ?? 0)),
  );
}
