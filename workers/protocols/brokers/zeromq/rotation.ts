/** Round robin over pipes, in libzmq's order: for sending (load balancing) and for reading (fair queuing). */
import type { Rotation } from './state.ts';

export const noRotation: Rotation = { pipes: [], turn: 0 };

export function joined(rotation: Rotation, pipe: number): Rotation {
  return rotation.pipes.includes(pipe) ? rotation : { pipes: [...rotation.pipes, pipe], turn: rotation.turn };
}

/** The last pipe takes the place of the one that leaves. */
export function left(rotation: Rotation, pipe: number): Rotation {
  if (!rotation.pipes.includes(pipe)) return rotation;
  const last = rotation.pipes.at(-1)!;
  const pipes = rotation.pipes.slice(0, -1).map((other) => (other === pipe ? last : other));
  return { pipes, turn: rotation.turn < pipes.length ? rotation.turn : 0 };
}

/** The next pipe that is ready, if any. A pipe that is not ready in its turn leaves the rotation. */
export function nextIn(
  before: Rotation,
  isReady: (pipe: number) => boolean,
): { readonly rotation: Rotation; readonly pipe: number | null } {
  let rotation = before;
  while (rotation.pipes.length > 0) {
    const { pipes, turn } = rotation;
    const pipe = pipes[turn]!;
    if (isReady(pipe)) return { rotation: { pipes, turn: (turn + 1) % pipes.length }, pipe };
    rotation = left(rotation, pipe);
  }
  return { rotation, pipe: null };
}
