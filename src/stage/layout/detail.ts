/**
 * The level of detail of nodes, by the number of visible nodes and the stage's width: `full` a box with its label in it
 * and its name beside; `compact` a small box with the label beside; `small` a small box, labelled only when hovered,
 * focused or selected; `dot` a dot, labelled likewise.
 */
export type Detail = 'full' | 'compact' | 'small' | 'dot';

/** Beyond this many nodes, labels show on hover, focus and selection. */
export const LABELLED_MAX = 32;
/** Beyond this many nodes, labels go beside the nodes instead of inside. */
const LARGE_MAX = 24;
/** Beyond this many nodes, they are dots. */
export const BOXED_MAX = 80;
/** Beyond this many packets in flight, links show density instead of glyphs. */
export const GLYPHS_MAX = 400;
/** Up to this many packets in flight carry their names. */
export const NAMED_MAX = { playing: 8, paused: 40 };
/** Below this width (px) there is no room for names beside boxes. */
export const ROOMY_WIDTH = 560;

/** The stage height per node that large nodes need (px). */
const HEIGHT_EACH = 36;

/** @param nodes the number of visible nodes @param width the stage's width (px), like `height` */
export function detailFor(nodes: number, width: number, height = Infinity): Detail {
  if (nodes > BOXED_MAX) return 'dot';
  if (nodes > LABELLED_MAX) return 'small';
  return nodes > LARGE_MAX || width < ROOMY_WIDTH || height < nodes * HEIGHT_EACH ? 'compact' : 'full';
}

/** From this height (px), a narrow stage has room for text above and below its nodes. */
export const TALL_HEIGHT = 380;

/** The level of detail of text. A narrow but tall stage shows values, logs and costs beside small nodes. */
export function wordDetailFor(detail: Detail, width: number, height: number): Detail {
  return detail === 'compact' && width < ROOMY_WIDTH && height >= TALL_HEIGHT ? 'full' : detail;
}

/** Whether every node is labelled, not only the hovered, focused or selected ones. */
export function labelsAll(detail: Detail): boolean {
  return detail === 'full' || detail === 'compact';
}

/** Radius of a message's glyph (px). */
export function glyphRadius(detail: Detail): number {
  if (detail === 'full') return 8.5;
  return detail === 'dot' ? 4.5 : 6;
}

/** The factor by which a cut's crack is scaled, to match the size of the nodes at this level of detail. */
export function crackScale(detail: Detail): number {
  return detail === 'full' ? 1 : detail === 'dot' ? 0.4 : 0.7;
}
