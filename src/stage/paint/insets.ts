import type { Insets } from './camera.ts';
import { SOME, type Lanes, type Scene } from '../scene/scene.ts';
import type { Size } from '../layout/geometry.ts';
import type { SearchView } from '../scene/search-view.ts';

/** Below this width (px) the edges are narrow. */
const ROOMY_WIDTH = 560;
/**
 * Half of a stage beside an open drawer is lower than this (px): nodes stand between chips and tools, and nearer to the
 * edges.
 */
const LOW_HEIGHT = 320;
/** A stage above an open drawer on a laptop is lower than this (px): its margins would take half of it. */
const SHORT_HEIGHT = 420;
/** One run on a phone has at least this height, each of two less (px). */
const PHONE_HEIGHT = 280;
/** Beside a disc stand its role, its log and a few words (px). */
const BLOCK_ROOM = 200;

/** Whether a stage, such as half of one above a drawer, has no room for roles and logs beside its discs. */
export function isCramped({ width, height }: Size): boolean {
  return height < SHORT_HEIGHT && width < 4 * BLOCK_ROOM;
}

/** Where nothing stands beside nodes but a word. */
function tightInsets({ width, height }: Size, hasDiscs: boolean): Insets {
  if (!hasDiscs) return { top: 68, right: 30, bottom: 46, left: 26 };
  // On a phone the tools are as large as a finger, and a disc in the corner stands below them.
  return width < ROOMY_WIDTH && height >= PHONE_HEIGHT
    ? { top: 88, right: 44, bottom: 54, left: 44 }
    : { top: 66, right: 44, bottom: 62, left: 44 };
}

function laneInsets({ band }: Lanes, { width }: Size): Insets {
  if (band) return { top: 76 + band.height + band.above, right: width / 7, bottom: 90, left: width / 7 };
  return width < ROOMY_WIDTH
    ? { top: 64, right: 70, bottom: 30, left: 20 }
    : { top: 72, right: 158, bottom: 52, left: 70 };
}

/**
 * The room that a fitted network leaves at the edges of its stage: for chips, tools, the key and what is written beside
 * nodes.
 */
export function insetsOf(scene: Scene, size: Size, search: SearchView | null): Insets {
  const narrow = size.width < ROOMY_WIDTH;
  if (scene.lanes) return laneInsets(scene.lanes, size);
  const short = size.height < SHORT_HEIGHT;
  if (search?.costSize) {
    return narrow
      ? { top: 76, right: 44, bottom: 40, left: 44 }
      : { top: short ? 66 : 110, right: 110, bottom: short ? 100 : 130, left: 110 };
  }
  const discs = scene.nodes.filter(({ kind }) => kind.outline === 'disc');
  if (narrow || isCramped(size)) return tightInsets(size, discs.length > 0);
  if (size.height < LOW_HEIGHT) return { top: 46, right: BLOCK_ROOM + 14, bottom: 64, left: BLOCK_ROOM + 14 };
  const clients = scene.nodes.toSorted((a, b) => a.home.x - b.home.x)[0]?.kind.end;
  // On half a stage the blocks go above and below their discs, rather than press these together.
  const side = Math.min(BLOCK_ROOM, size.width / 5);
  // Many nodes on a short stage are drawn without blocks, and need the height.
  if (discs.length > 0 && !(short && scene.nodes.length > SOME)) {
    return { top: 84, right: side, bottom: clients ? 130 : 100, left: clients ? 50 : side };
  }
  return { top: short ? 58 : 84, right: 124, bottom: short ? 74 : 96, left: 76 };
}
