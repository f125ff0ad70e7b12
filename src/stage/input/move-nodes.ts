import type { NodeId } from '../../../workers/core/model/topology.ts';
import { groupOf } from '../gestures/board.ts';
import type { Point } from '../layout/geometry.ts';
import type { StageContext } from './context.ts';

/** The positions of some nodes in the layout. */
type Homes = ReadonlyMap<NodeId, Point>;

function showAt({ session, arrangement, redraw }: StageContext, homes: Homes): void {
  for (const [id, home] of homes) {
    const node = arrangement.scene.node(id);
    if (node) arrangement.move(node, home);
  }
  // During playback, the next animation frame redraws anyway.
  if (!session.store.getState().playing) redraw();
}

/** Draws dragged nodes. */
export function carryNodes(context: StageContext, homes: Homes): void {
  const [first = ''] = homes.keys();
  context.picture.raise(context.scene().node(first) ?? null, context.scene());
  showAt(context, homes);
}

/** Drops nodes, and stores their positions in the session. */
export function moveNodes(context: StageContext, homes: Homes): void {
  context.picture.raise(null, context.scene());
  showAt(context, homes);
  context.sheet.put(...homes);
}

/** The end of a drag, its undo and its redo move the nodes. */
export function followMoves(context: StageContext): void {
  const stop = context.session.store.subscribe(({ moves }, before) => {
    if (moves === before.moves) return;
    const turned = moves?.findLast((move) => !before.moves?.includes(move));
    if (turned && turned.node !== null) moveNodes(context, turned.at);
  });
  context.closed.addEventListener('abort', stop);
}

export type Moving = {
  /** @returns the nodes' positions at this distance from where they were picked up (px) */
  shift(by: Point): Homes;
  /** Ends the move as one undo step. */
  drop(): void;
  cancel(): void;
};

/** Picks a node up, with the nodes that are selected with it. */
export function beginMove(context: StageContext, id: NodeId): Moving {
  const { session, board, scene, camera } = context;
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
    cancel: () => to === from || moveNodes(context, from),
  };
}
