import type { WorldView } from '../../../core/model/invariant.ts';
import type { DrawnNode } from '../../../core/model/presentation/illustration.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** An illustration of more servers, routers or rows could not be read. */
export const DRAWN_MAX = 16;

export const drawnNode = (worldView: WorldView, node: NodeId): DrawnNode => ({ node, isUp: worldView.isUp(node) });
