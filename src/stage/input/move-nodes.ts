import type { NodeId } from '../../../workers/core/model/topology.ts';
import { groupOf } from '../gestures/board.ts';
import type { Point } from '../layout/geometry.ts';
import type { StageContext } from './context.ts';

export type Moving = {
  /** @returns the nodes' positions at this distance from where they were picked up (px) */
  shift(by: Point): ReadonlyMap<NodeId, Point>;
  /** Ends the move as one undo step. */
  drop(): void;
  cancel(): void;
};

/** Picks a node up, with the nodes that are selected with it. */
export function beginMove({ session, board, scene, camera, moveNodes }: StageContext, id: NodeId): Moving {
  const nodes = groupOf(board, id).flatMap((each) => scene().node(each) ?? []);
  const from = new Map(nodes.map(({ spec, home }) => [spec.id, home]));
  let to = from;
  return {
    shift(by) {
      const { k } = camera.transform;
      to = new Map([...from].map(([each, { x, y }]) => [each, { x: x + by.x / k, y: y + by.y / k }]));
      return to;
    },
    drop() {
      if (to === from) return;
      const { moves = [], branch } = session.store.getState();
      const done = moves.filter(({ isUndone }) => !isUndone);
      session.store.setState({ moves: [...done, { node: id, branch, at: to, other: from, isUndone: false }] });
    },
    cancel: () => to === from || moveNodes(from),
  };
}
