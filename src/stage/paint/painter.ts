import type { Player } from '../../run/state/types.ts';
import type { StagePicture } from '../picture.ts';

/** Says when a picture is drawn: at once, and of thousands of marks that the camera has moved, some in each frame. */
export type Painter = {
  /** Draws what is there: only what differs from what was drawn before is written. */
  readonly redraw: () => void;
  /** The camera moves on: marks that wait would be drawn in vain. */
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
  // Not by a timer: several portions would be drawn before a slow frame, which then has to lay out and paint them all.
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
      // What is taken away while it has the focus tells so at once, in the middle of this.
      if (stopped || drawing) return;
      drawing = true;
      draw();
      drawing = false;
      // The next frame has enough to do with what was drawn just now.
      whileLate(() => whileLate(catchUp));
    },
    wait,
    stop() {
      stopped = true;
      wait();
    },
  };
}
