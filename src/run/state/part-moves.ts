import type { Session, SessionState } from './types.ts';

/** Changes the positions of a system's parts, as one undo step. */
export function recordPartPositions({ store }: Session, at: SessionState['partPositions']): void {
  const { moves = [], branch: shown, partPositions: other, previewedFailure } = store.getState();
  const branch = previewedFailure?.left.branch ?? shown;
  const done = moves.filter(({ isUndone }) => !isUndone);
  store.setState({ partPositions: at, moves: [...done, { node: null, branch, at, other, isUndone: false }] });
}
