/**
 * Undo and redo for nodes that the user has dragged. Dragging makes no branch, so each move records the branch in which
 * it was made.
 */
import type { BranchId } from '../../../workers/service/contract.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Session, SessionState } from './types.ts';

type Point = { readonly x: number; readonly y: number };

/** A drag of a node. `other` is the position that undo restores, or that redo restores if the move `isUndone`. */
export type Move = {
  readonly node: NodeId;
  readonly branch: BranchId;
  readonly at: Point;
  readonly other: Point;
  readonly isUndone: boolean;
};

/** The node drag that the next undo or redo reverses; undefined if there is none, or it was made in another branch. */
export function nextMove({ moves = [], branch }: SessionState, way: 'undo' | 'redo'): Move | undefined {
  const move = way === 'undo' ? moves.findLast(({ isUndone }) => !isUndone) : moves.find(({ isUndone }) => isUndone);
  return move?.branch === branch ? move : undefined;
}

export function recordMove({ store }: Session, node: NodeId, from: Point, to: Point): void {
  if (from.x === to.x && from.y === to.y) return;
  const { moves = [], branch } = store.getState();
  const done = moves.filter(({ isUndone }) => !isUndone);
  store.setState({ moves: [...done, { node, branch, at: to, other: from, isUndone: false }] });
}

/**
 * Undoes or redoes a node drag in the store; the network view then moves the node.
 * @returns false if there was no drag to undo or redo
 */
export function turnMove({ store }: Session, way: 'undo' | 'redo'): boolean {
  const move = nextMove(store.getState(), way);
  if (!move) return false;
  const turned = { ...move, at: move.other, other: move.at, isUndone: !move.isUndone };
  store.setState(({ moves = [] }) => ({ moves: moves.map((each) => (each === move ? turned : each)) }));
  return true;
}
