import type { MountedStage } from '../mount.ts';
import { mountGestures } from './gestures.ts';
import { mountKeyboard } from './keyboard.ts';
import { contextOf } from './make-context.ts';

/** Lets pointer and keys act on a stage. The first picture does without all of it. @returns an end to it */
export function mountInput(stage: MountedStage): () => void {
  const context = stage.connect(contextOf);
  const stops = [mountGestures(context), mountKeyboard(context)];
  return () => {
    for (const stop of stops) stop();
  };
}
