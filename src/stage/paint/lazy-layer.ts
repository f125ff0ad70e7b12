import type { ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import type { NodeSpec } from '../../../workers/core/model/topology.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import type { LayerLabels } from '../labels/place.ts';
import type { Size } from '../layout/geometry.ts';
import type { Scene } from '../scene/scene.ts';

export type DrawnLayer = { draw(scene: Scene, frame: Frame, size: Size): LayerLabels | void };

export type Holds = (view: ProcessView, node: NodeSpec) => boolean;

/** An overlay that only some protocols use, loaded when a node first has content for it. */
export class LazyLayer {
  /** Whether any node has had content for the layer. */
  wanted = false;
  private nodes: Frame['nodes'] = [];
  private layer: DrawnLayer | null = null;
  private readonly holds: Holds | null;
  private readonly load: () => Promise<DrawnLayer>;
  private readonly redraw: () => void;

  /** @param holds null for a layer that only `want` loads */
  constructor(holds: Holds | null, load: () => Promise<DrawnLayer>, redraw: () => void) {
    this.holds = holds;
    this.load = load;
    this.redraw = redraw;
  }

  draw(scene: Scene, frame: Frame, size: Size): LayerLabels | void {
    const { nodes: before, holds } = this;
    this.nodes = frame.nodes;
    const hasChanged = (node: NodeAt, at: number): boolean =>
      node !== before[at] && node.processes.some(({ view }) => holds?.(view, node.spec));
    if (!this.wanted && holds && frame.nodes.some(hasChanged)) this.want();
    return this.layer?.draw(scene, frame, size);
  }

  want(): void {
    if (this.wanted) return;
    this.wanted = true;
    void importWithRetry(this.load).then((layer) => {
      this.layer = layer;
      this.redraw();
    });
  }
}
