/** The layers that draw cuts. This module loads with the first visible cut. */
import type { Frame, SessionState } from '../../run/state/types.ts';
import { mountCracks, type CrackLayer } from './cracks.ts';
import { pointAt, type Box, type Size } from '../layout/geometry.ts';
import { drawIslands } from './island-notes.ts';
import type { Pill } from './overlay.ts';
import { isLegible } from './shortening.ts';
import type { Scene } from '../scene/scene.ts';
import { islandNotes, noteBox, ownPart, pillOn, splitter, type IslandNote, type Splits } from '../scene/split.ts';
import { cutOf } from '../../run/frames/connection.ts';

/** The cuts of one stage: the cracks in the sheet, and their labels. */
export type Cuts = {
  readonly find: ReturnType<typeof splitter>;
  readonly cracks: CrackLayer;
  readonly pillsOf: typeof pillsOf;
  readonly notesOf: typeof islandNotes;
  readonly drawNotes: typeof drawNotes;
};

export function mountCuts(links: SVGSVGElement): Cuts {
  return { find: splitter(), cracks: mountCracks(links), pillsOf, notesOf: islandNotes, drawNotes };
}

/**
 * Draws the islands' notes. A small stage omits those that have found no place beside the nodes and the `taken` areas.
 * @returns the areas of the drawn notes
 */
function drawNotes(
  parent: HTMLElement,
  notes: readonly IslandNote[],
  scene: Scene,
  taken: readonly Box[],
  size: Size,
): Box[] {
  const isSmall = scene.detail !== 'full';
  const drawn = notes.filter((note) => !isSmall || isLegible(noteBox(note, scene), scene, taken, size));
  drawIslands(parent, drawn, isSmall);
  return drawn.map((note) => noteBox(note, scene));
}

/** The maximum number of labels on cuts; more would hide the cuts themselves. */
const PILLS_MAX = 3;

/** The labels of the visible cuts: the newest if there is room, and always that of the selected link. */
function pillsOf(
  frame: Frame,
  session: SessionState,
  scene: Scene,
  splits: Splits,
  size: Size,
  covered: readonly Box[],
): readonly Pill[] {
  const taken = splits.inSheet.size === 0 ? [] : [...covered, ...scene.nodes.map(({ box }) => box)];
  const selected = session.selection?.kind === 'link' ? session.selection.id : null;
  return splits.list.flatMap(({ group, crack }, rank) => {
    const chosen = selected !== null && group.links.includes(selected) ? selected : null;
    // On a small stage only a partition has its label, a short one.
    const small = scene.detail !== 'full';
    const isPartition = crack !== null || (rank === 0 && group.links.length > 1);
    if (chosen === null && ((small && !isPartition) || rank >= PILLS_MAX)) return [];
    const id = chosen ?? group.links[Math.floor(group.links.length / 2)] ?? '';
    const link = scene.link(id);
    const state = frame.links.find(({ spec }) => spec.id === id)?.state;
    const cut = state && cutOf(state);
    if (!link || !cut) return [];
    const box = crack && pillOn(crack, size, small, taken, ownPart(splits, rank));
    if (box) taken.push(box);
    return [{ group: small ? { ...group, time: null } : group, link, at: pointAt(link.curve, cut.at), box }];
  });
}
