import type { Lanes, LinkMark, Scene } from './scene.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Frame } from '../../run/state/types.ts';
import type { LayerLabels } from '../labels/place.ts';
import type { Point } from '../layout/geometry.ts';

/** The name of a node's part. Outside a system each node is a part of its own. */
export type PartOf = (node: NodeId) => string;

/** A lane's role in its balancer's last choice. `out`: its server gets no requests; `control`: of a control plane. */
export type LaneRole = 'pick' | 'cand' | 'out' | 'control';

/** The nodes' positions on a stage, and how they and their links are drawn there. */
export type LaneLayout = {
  /** In px of that stage. */
  readonly positions: ReadonlyMap<NodeId, Point>;
  /** The position of the text beside the drawing (px): its left edge, the first lane, and the middle of all lanes. */
  readonly words: { readonly left: number; readonly top: number; readonly middle: number };
  readonly lanes: Lanes;
};

/** The lanes of one stage, as the scene needs them; `lanes/` implements the type. */
export type LaneView = {
  /** Updates the queues' ends and the balancers' choices from a frame. */
  update(frame: Frame, scene: Scene): void;
  /** Draws the queues and the work of the last `update`, and returns what lies outside their nodes. */
  draw(stageWidth: number): LayerLabels | undefined;
  roleOf(link: LinkMark): LaneRole | null;
  /** Whether the nodes are in rows below a queue of tickets. */
  readonly hasBand: boolean;
  /** A server's weight, and why it gets no requests; empty if neither applies. */
  description(node: NodeId): string;
};
