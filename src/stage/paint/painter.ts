import type { Player } from '../../run/state/types.ts';
import type { StagePicture } from '../picture.ts';

/** Schedules drawing: at once, except that thousands of marks moved by the camera are spread over several frames. */
export type Painter = {
  /** Draws the current state, and touches only the elements that have changed. */
  readonly redraw: () => void;
  /** Suspends the pending redraws while the camera is still moving. */
  readonly wait: () => void;
  readonly stop: () => void;
};

export function painterOf(
  player: Pick<Player, 'inNextFrame'>,
  picture: Pick<StagePicture, 'isLate' | 'catchUp'>,
  draw: () => void,
): Painter {
  let drawing = false;
  let stopped = false;
  let callOff: (() => void) | null = null;
  const wait = (): void => callOff?.();
  // Not by a timer: several batches would be drawn before a slow frame, which must then lay out and paint them all.
  const whileLate = (work: () => void): void => {
    wait();
    callOff = picture.isLate ? player.inNextFrame(work) : null;
  };
  const catchUp = (): void => {
    picture.catchUp();
    whileLate(catchUp);
  };
  return {
    redraw() {
      // Removing a focused element fires a focus event synchronously, which would re-enter this function.
      if (stopped || drawing) return;
      drawing = true;
      draw();
      drawing = false;
      // Skip a frame, since the next one is busy painting the marks that were just drawn.
      whileLate(() => whileLate(catchUp));
    },
    wait,
    stop() {
      stopped = true;
      wait();
    },
  };
}
