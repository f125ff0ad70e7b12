import type { LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import type { NodeKind } from '../../../workers/core/model/presentation/appearance.ts';
import type { Detail } from '../layout/detail.ts';
import type { Point, Size } from '../layout/geometry.ts';
import { placeFrames, type FrameSize } from './frames.ts';
import type { LaneLayout } from '../scene/lane-view.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';

/** The nodes' positions in columns on a stage of a given size, and the room for each. */
export type LanePlan = Pick<LaneLayout, 'positions' | 'words'> & {
  /** Each node's column, counted from the left. */
  readonly places: ReadonlyMap<NodeId, number>;
  /** The paths of the links, in place of lanes between the columns. */
  readonly route?: LaneLayout['lanes']['curveOf'];
  /** The smallest spacing between marks of each shape (px); Infinity if no mark has that shape. */
  readonly pitch: { readonly [shape in Exclude<Shape, 'frame'>]: number };
  readonly narrow: boolean;
  /** Half the width of a box (px). */
  readonly boxHalfWidth: number;
  /** The frame sizes of nodes that hold queues. */
  readonly frames: ReadonlyMap<NodeId, FrameSize>;
  /** The horizontal distance in which a lane reaches the height of its box (px). */
  readonly reach: number;
};

/** The shapes that size a column. A mark with another outline takes as much room as one of these. */
type Shape = 'circle' | 'diamond' | 'box' | 'frame';
const shapes: { readonly [outline in NodeKind['outline']]: Shape } = {
  circle: 'circle',
  disc: 'diamond',
  diamond: 'diamond',
  tag: 'box',
  box: 'box',
  frame: 'frame',
};

/** The most marks of each shape in one column that can still be told apart. */
const MOST = { circle: 60, diamond: 12, box: 60, frame: 8 } satisfies { readonly [shape in Shape]: number };

/** The layout's dimensions for a size of stage (px). */
export type Ground = {
  readonly narrow: boolean;
  /** The x position of the first column, whose middle bows a little to the left. */
  readonly first: number;
  readonly firstBow: number;
  readonly second: number;
  /** The margin right of the last column, for the queue lengths (px). */
  readonly right: number;
  readonly boxWidth: number;
  readonly reach: number;
  readonly top: number;
  readonly bottom: number;
};

/** Below these sizes there is no room for names and figures beside the drawing (px). */
export const NARROW = 560;
const LOW = 300;

/** The width of a box beside frames on a phone (px). */
const BOX_BESIDE_FRAMES = 52;

/** From this many boxes on, a half-height stage is filled to its edges. */
const CROWD = 6;

/** The height that each box needs for all to stand below the tools, and the stage's margins then (px). */
const BELOW_TOOLS = { box: 20, margins: 100 };

function groundOf({ width, height }: Size, boxes: number, hasFrames: boolean): Ground {
  if (width < NARROW) {
    return {
      narrow: true,
      first: 20,
      firstBow: 0,
      second: 76,
      right: 44,
      boxWidth: 60,
      reach: 34,
      top: height < 200 ? 50 : 64,
      bottom: height < 200 && boxes > CROWD ? 16 : 28,
    };
  }
  const clearsTools = !hasFrames && height >= Math.min(LOW, BELOW_TOOLS.margins + boxes * BELOW_TOOLS.box);
  return {
    narrow: false,
    first: 84,
    firstBow: 14,
    second: Math.min(392, Math.max(190, Math.round(width * 0.275))),
    right: 112,
    boxWidth: 92,
    reach: 112,
    top: clearsTools ? 88 : boxes > CROWD ? 42 : 48,
    bottom: height >= LOW ? 52 : boxes > CROWD ? 34 : 44,
  };
}

/** A box with room for a weight, and the narrowest stage that has such boxes (px). */
export const WEIGHTED_BOX = 140;
const WEIGHTED_STAGE = 700;

function boxWidthOf({ boxWidth }: Ground, kinds: ReadonlyMap<NodeId, NodeKind>, { width }: Size): number {
  return width >= WEIGHTED_STAGE && [...kinds.values()].some(({ weighted }) => weighted) ? WEIGHTED_BOX : boxWidth;
}

/** A column of discs (px): their maximum spacing and radius, and their margins to the edges of the stage. */
type Discs = { readonly pitch: number; readonly radius: number; readonly top: number; readonly bottom: number };

/** The margins leave room for the chips above the first column, and for the legend below it. */
const wideDiscs = {
  circle: { pitch: 100, radius: 17, top: 44, bottom: 38 },
  diamond: { pitch: 130, radius: 24, top: 38, bottom: 36 },
} satisfies { readonly [column: string]: Discs };
const narrowDiscs = {
  circle: { pitch: 80, radius: 11, top: 47, bottom: 8 },
  diamond: { pitch: 90, radius: 15, top: 40, bottom: 8 },
} satisfies { readonly [column: string]: Discs };
/** Boxes are not drawn farther apart than this (px). */
const BOX_PITCH = 110;
/** The distance from the last column's middle to the stage's edge, if message cells are drawn beside it (px). */
const placesRoom = { wide: 230, narrow: 100 } as const;
/** The least distance of a box from the left edge (px). */
const EDGE = 6;
/** A disc's radius as a fraction of the distance to its neighbour. */
const FILLED = 0.42;

/** With more frames side by side there is no room for text. */
const ABREAST_MAX = 6;

type Column = {
  readonly number: number;
  readonly shape: Shape;
  readonly abreast: boolean;
  readonly nodes: readonly NodeId[];
};

/** The height that each frame needs to be stacked in one column, and the stage's margins (px). */
const STACKED = { frame: 44, margins: 96 };
/** The width that each frame needs beside the others, and that the other columns need (px). */
const ABREAST = { frame: 90, others: 420 };

function columnsOf(kinds: ReadonlyMap<NodeId, NodeKind>, { width, height }: Size): readonly Column[] {
  const stackable = [...kinds.values()].filter(({ abreast }) => abreast === 'where-low').length;
  const fitting = Math.min(ABREAST_MAX, (width - ABREAST.others) / ABREAST.frame);
  const isLow = stackable <= fitting && height < STACKED.margins + stackable * STACKED.frame;
  const columns = new Map<string, Column & { readonly nodes: NodeId[] }>();
  for (const [id, { column: number, outline, abreast: when }] of kinds) {
    if (number === undefined) continue;
    const abreast = when === true || (when === 'where-low' && isLow);
    const key = abreast ? `${number} ${id}` : String(number);
    getOrInsert(columns, key, () => ({ number, shape: shapes[outline], abreast, nodes: [] })).nodes.push(id);
  }
  return [...columns.values()].toSorted((a, b) => a.number - b.number);
}

/** Whether most links join different columns. A mesh of peers or routers is not laid out in columns. */
function leadAcross(links: readonly LinkSpec[], kinds: ReadonlyMap<NodeId, NodeKind>): boolean {
  const joined = links.map(({ ends }) => ends.map((end) => kinds.get(end)?.column));
  const across = joined.filter(([a, b]) => a !== undefined && b !== undefined && a !== b);
  return 2 * across.length >= links.length;
}

/**
 * Lays out nodes in the columns that their protocol declares, from left to right, with a lane to each box.
 * @param rows the number of queues of each node
 * @returns null if there are fewer than two columns, or too many nodes in one
 */
export function planLanes(
  kinds: ReadonlyMap<NodeId, NodeKind>,
  links: readonly LinkSpec[],
  size: Size,
  given: Ground | null = null,
  rows: ReadonlyMap<NodeId, number> = new Map(),
): LanePlan | null {
  const columns = columnsOf(kinds, size);
  const last = columns.at(-1);
  if (
    !last ||
    columns.length < 2 ||
    columns.some(({ shape, nodes }) => nodes.length > MOST[shape]) ||
    columns.filter(({ shape }) => shape === 'frame').length > ABREAST_MAX ||
    !leadAcross(links, kinds)
  ) {
    return null;
  }
  const hasFrames = columns.some(({ shape }) => shape === 'frame');
  const ground = given ?? groundOf(size, last.nodes.length, hasFrames);
  const room = Math.max(40, size.height - ground.top - ground.bottom);
  const middle = ground.top + room / 2;
  const discs = ground.narrow ? narrowDiscs : wideDiscs;
  // All columns share one vertical centre, whatever their bottom margins.
  const roomFor = ({ top, bottom }: Discs): number => 2 * Math.min(middle - top, size.height - bottom - middle);
  const pitchOf = ({ shape, nodes: { length } }: Column): number => {
    if (shape === 'frame') return room / length;
    if (shape !== 'box') return pitchOfDiscs(length, roomFor(discs[shape]), discs[shape]);
    // Beside frames, the last box has its status below it.
    return length < 2 ? room : Math.min(BOX_PITCH, room / (hasFrames && !ground.narrow ? length : length - 1));
  };
  const closest = (shape: Shape): number =>
    Math.min(...columns.filter((column) => column.shape === shape).map(pitchOf));
  const boxHalfWidth = (hasFrames && ground.narrow ? BOX_BESIDE_FRAMES : boxWidthOf(ground, kinds, size)) / 2;
  const hasPlaces = !given && last.nodes.some((id) => rows.has(id));
  const right = size.width - (hasPlaces ? placesRoom[ground.narrow ? 'narrow' : 'wide'] : ground.right + boxHalfWidth);
  /** The distance between two middle columns (px). They are spread from the second column to the last one's lanes. */
  const between = (right - boxHalfWidth - ground.reach - ground.second) / Math.max(1, columns.length - 2);
  const framed = hasFrames ? placeFrames(columns, size, ground.narrow, room, rows) : null;
  const xOf = (column: Column, place: number, aside: number): number => {
    if (framed) return framed.xs[place]!;
    if (column === last) return right;
    if (place > 0) return ground.second + (place - 1) * between;
    return Math.max(
      ground.first - ground.firstBow * (1 - aside * aside),
      column.shape === 'box' ? boxHalfWidth + EDGE : 0,
    );
  };
  return {
    positions: new Map(
      columns.flatMap((column, place) => {
        const { nodes } = column;
        const pitch = pitchOf(column);
        return nodes.map((id, at): [NodeId, Point] => {
          // From −1 at the column's first node to 1 at its last.
          const aside = nodes.length === 1 ? 0 : (2 * at) / (nodes.length - 1) - 1;
          return [id, { x: xOf(column, place, aside), y: middle + (at - (nodes.length - 1) / 2) * pitch }];
        });
      }),
    ),
    places: new Map(columns.flatMap(({ nodes }, place) => nodes.map((id) => [id, place] as const))),
    pitch: { circle: closest('circle'), diamond: closest('diamond'), box: closest('box') },
    narrow: ground.narrow,
    boxHalfWidth,
    frames: framed?.sizes ?? new Map(),
    reach: ground.reach,
    words: { left: ground.second - 24, top: middle - ((last.nodes.length - 1) / 2) * pitchOf(last), middle },
  };
}

/** The spacing at which `count` discs fit, with the outer ones fully visible. */
function pitchOfDiscs(count: number, room: number, { pitch, radius }: Discs): number {
  const small = room / (count - 1 + 2 * FILLED);
  return Math.min(pitch, small * FILLED <= radius || count < 2 ? small : (room - 2 * radius) / (count - 1));
}

/** The sizes of the marks in lanes at a scale of the camera (px). */
export type LaneSizes = {
  readonly detail: Detail;
  readonly circleRadius: number;
  readonly diamondRadius: number;
  readonly boxHalfWidth: number;
  readonly boxHalfHeight: number;
  /** Radius of a message's glyph. */
  readonly radius: number;
};

/** The least box heights for a label in the normal and in the small font (px). */
const LETTERS = 20;
const SMALL_LETTERS = 9;

export function laneSizes({ pitch, narrow, boxHalfWidth }: LanePlan, scale: number): LaneSizes {
  const discs = narrow ? narrowDiscs : wideDiscs;
  const height = Math.max(
    3,
    Math.min(narrow ? 22 : 30, pitch.box * scale - Math.min(4, Math.max(1.5, pitch.box * scale * 0.13))),
  );
  const detail = height >= LETTERS && !narrow ? 'full' : height >= SMALL_LETTERS ? 'compact' : 'small';
  return {
    detail,
    circleRadius: Math.max(3, Math.min(discs.circle.radius, pitch.circle * scale * FILLED)),
    diamondRadius: Math.max(5, Math.min(discs.diamond.radius, pitch.diamond * scale * FILLED)),
    boxHalfWidth,
    boxHalfHeight: height / 2,
    radius: detail === 'full' ? 7 : detail === 'compact' ? 5 : 4,
  };
}
