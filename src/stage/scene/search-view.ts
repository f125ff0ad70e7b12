import type { LinkId, LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import type { Search } from '../../../workers/core/model/presentation/process-view.ts';
import type { MarkSize, NodeMark, Scene } from './scene.ts';
import type { LayerLabels } from '../labels/place.ts';
import type { Size } from '../layout/geometry.ts';

/** A search as it is drawn on one stage. */
export type SearchView = {
  /** The search's state: a new object with every step. */
  readonly search: Search;
  /** Fits the nodes' boxes to the room on the stage. */
  resize(nodes: readonly NodeMark[], scale: number, stage: Size): void;
  /** Draws the distances inside the nodes, and the link that is being tried. */
  draw(scene: Scene): LayerLabels | undefined;
  /** The font size on links while nodes show their distances inside (px); otherwise null. */
  readonly costSize: number | null;
  /** Null where distances have no room in the nodes. */
  sizeOf(node: NodeMark): MarkSize | null;
  /** How certain a node's distance is: as class names, as full text, and as short text beside the node. */
  classOfNode(node: NodeId): string;
  description(node: NodeId): string;
  tag(node: NodeId): string;
  distance(node: NodeId): string;
  /** The sum of the path that was just replaced: `old path 0 + 5 = 5`; null for other links. */
  sumOf(link: LinkSpec, directions: LinkSpec['directions']): string | null;
  /** Whether the best path to a node ends with this link: finally, so far, or until this step. */
  classOfLink(link: LinkId): 'shortest' | 'best' | 'given-up' | 'trying' | '';
};
