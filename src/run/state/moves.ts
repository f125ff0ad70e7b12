/**
 * Undo and redo for nodes that the user has dragged. Dragging makes no branch, so each move records the branch in which
 * it was made.
 */
import type { BranchId } from '../../../workers/service/contract.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Session, SessionState } from './types.ts';

type Point = { readonly x: number; readonly y: number };

type Change<Node, Place> = { readonly node: Node; readonly at: Place; readonly other: Place };

/**
 * A drag of a node and those selected with it, or without a node a change of the parts' positions. `other` is what
 * undo restores, or what redo restores if the move `isUndone`.
 */
export type Move = (Change<NodeId, ReadonlyMap<NodeId, Point>> | Change<null, SessionState['partPositions']>) & {
  readonly branch: BranchId;
  readonly isUndone: boolean;
};

/** The node drag that the next undo or redo reverses; undefined if there is none, or it was made in another branch. */
export function nextMove(
  { moves = [], branch, previewedFailure }: SessionState,
  way: 'undo' | 'redo',
): Move | undefined {
  const move = way === 'undo' ? moves.findLast(({ isUndone }) => !isUndone) : moves.find(({ isUndone }) => isUndone);
  return [branch, previewedFailure?.left.branch ?? branch].includes(move?.branch ?? -1) ? move : undefined;
}

const turn = <Own extends Move>(move: Own): Own => ({
  ...move,
  at: move.other,
  other: move.at,
  isUndone: !move.isUndone,
});

/**
 * Undoes or redoes a node drag in the store; the network view then moves the node.
 * @returns false if there was no drag to undo or redo
 */
export function turnMove({ store }: Session, way: 'undo' | 'redo'): boolean {
  const move = nextMove(store.getState(), way);
  if (!move) return false;
  if (move.node === null) store.setState({ partPositions: move.other });
  store.setState(({ moves = [] }) => ({ moves: moves.map((each) => (each === move ? turn(move) : each)) }));
  return true;
}
