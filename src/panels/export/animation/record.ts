/** Encodes shots as a GIF or a video. Frames are not drawn in real time, so a slow machine makes the same file. */
import { formatInstant } from '../../../base/i18n/format.ts';
import { currentLanguage } from '../../../base/i18n/text.ts';
import { download } from '../../../base/ui/download.ts';
import { importWithRetry } from '../../../base/util/lazy-import.ts';
import { pendingWork } from '../../../base/util/pending-work.ts';
import type { Session } from '../../../run/state/types.ts';
import { pictureOf, type SvgImage } from '../picture.ts';
import type { Encoder } from './encoder.ts';
import { canvasFor, drawFrame } from './frame.ts';
import type { Shot } from './shots.ts';

export type Format = 'gif' | 'video';

/** Frames a second. A GIF counts its delays in hundredths of a second. */
export const RATES: { readonly [format in Format]: number } = { gif: 12.5, video: 25 };

async function encoderOf(format: Format, context: CanvasRenderingContext2D): Promise<Encoder | null> {
  if (format === 'gif') return (await importWithRetry(() => import('./gif.ts'))).gifEncoder(context);
  return (await importWithRetry(() => import('./video.ts'))).videoEncoder(context);
}

function pictureNow({ store, player }: Session): SvgImage {
  // CSS transitions follow the wall clock, not the exported frames.
  for (const animation of document.getAnimations()) {
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
  }
  const { title } = store.getState().info.scenario.text[currentLanguage()];
  return pictureOf(title, formatInstant(player.playhead.time));
}

/** Fixes the stage's height, since the text below it varies from step to step. @returns a function that undoes this */
function holdStageHeight(): () => void {
  const stage = document.querySelector<HTMLElement>('.stage')!;
  stage.style.flex = `0 0 ${stage.offsetHeight}px`;
  return () => stage.style.removeProperty('flex');
}

/** The view on the stage follows the playhead by requests of its own, and is drawn in a task after their answers. */
async function whenViewShown(): Promise<void> {
  if (!document.querySelector('.stageview')) return;
  const isAnswered = (): boolean => pendingWork.getState().answers + pendingWork.getState().modules === 0;
  const wasAnswered = isAnswered();
  await new Promise((resolve) => setTimeout(resolve));
  if (!wasAnswered || !isAnswered()) await whenViewShown();
}

type Options = { readonly format: Format; readonly signal: AbortSignal; readonly progress: (done: number) => void };

/** @returns false where the browser cannot encode the format */
export async function saveAnimation(
  session: Session,
  shots: AsyncIterable<Shot>,
  { format, signal, progress }: Options,
): Promise<boolean> {
  const context = canvasFor(pictureNow(session));
  const encoder = await encoderOf(format, context);
  if (!encoder) return false;
  const release = holdStageHeight();
  try {
    for await (const { caption, seconds, done } of shots) {
      if (signal.aborted) break;
      await whenViewShown();
      await drawFrame(context, pictureNow(session), caption);
      await encoder.add(seconds);
      progress(done);
    }
  } finally {
    release();
  }
  if (signal.aborted) await encoder.cancel();
  else download(await encoder.finish(), `${session.store.getState().info.scenario.id}.${encoder.extension}`);
  return true;
}
