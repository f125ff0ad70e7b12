/** A diagram as its author sees it: boxes with all their text, frames around them, and arrows as they are drawn. */
import type { DrawingPosition } from '../../core/model/topology.ts';

export type Box = {
  readonly id: string;
  /** The lines of its text. */
  readonly lines: readonly string[];
  /** The tool's name for its outline or icon, such as `cylinder` or `mxgraph.aws4.rds`. */
  readonly shape: string;
  /** The box around it. */
  readonly frame?: string | undefined;
  readonly centre?: DrawingPosition;
};

export type Arrow = {
  /** An end that touches no box is undefined. */
  readonly from: string | undefined;
  readonly to: string | undefined;
  /** False for a line with no head, or with two. */
  readonly directed: boolean;
  readonly label: string;
};

export type Drawing = {
  readonly boxes: readonly Box[];
  readonly arrows: readonly Arrow[];
  /** The names of the pages that were not read. */
  readonly otherPages?: readonly string[];
};

/** The most shapes, and the most arrows, of a drawing that is read as a system. Each is compared with every other. */
export const SHAPES_MAX = 2000;

export function splitLines(text: string): readonly string[] {
  return text.split(/\r?\n|\\n/).flatMap((line) => line.replace(/\s+/g, ' ').trim() || []);
}
