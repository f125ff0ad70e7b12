import type { Lanes, LinkMark, Scene } from './scene.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Frame } from '../../run/state/types.ts';
import type { Box, Point } from '../layout/geometry.ts';

/** What a lane was in its balancer's last choice; `out`: its server gets nothing now. */
export type LaneRole = 'pick' | 'cand' | 'out';

/** Where nodes stand on a stage, and how they and their links are drawn there. */
export type Laid = {
  /** In px of that stage. */
  readonly positions: ReadonlyMap<NodeId, Point>;
  /** Where words beside the drawing stand (px): their left edge, the first lane, the middle of all lanes. */
  readonly words: { readonly left: number; readonly top: number; readonly middle: number };
  readonly lanes: Lanes;
};

/** What happens on the lanes of one stage. */
export type LaneView = {
  /** Takes up a picture: where the lines end, and what the balancers have chosen. */
  update(frame: Frame, scene: Scene): void;
  /** Draws the lines and the servers' work, as they were taken up, on a stage of this width (px). */
  draw(width: number): void;
  /** What is drawn besides nodes and links, and words keep clear of. */
  covered(scene: Scene): readonly Box[];
  roleOf(link: LinkMark): LaneRole | null;
  /** A balancer looked at servers that it did not take. */
  readonly appearanceAround: boolean;
  readonly chooses: boolean;
  readonly waits: boolean;
  readonly watches: boolean;
  /** Nodes stand in rows below a line of tickets. */
  readonly hasBand: boolean;
  /** Why a server gets nothing; empty for one that does. */
  outText(node: NodeId): string;
};
