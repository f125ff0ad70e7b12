/** Encodes shots as a GIF or a video. Frames are not drawn in real time, so a slow machine makes the same file. */
import { download } from '../../../base/ui/download.ts';
import { importWithRetry } from '../../../base/util/lazy-import.ts';
import { pendingWork } from '../../../base/util/pending-work.ts';
import type { Session } from '../../../run/state/types.ts';
import { pictureOfSlide, type SvgImage } from '../picture.ts';
import type { Encoder } from './encoder.ts';
import { createCanvas, drawFrame } from './frame.ts';
import type { Shot } from './shots.ts';

export type Format = 'gif' | 'video';

/** Frames a second. A GIF counts its delays in hundredths of a second. */
export const RATES: { readonly [format in Format]: number } = { gif: 12.5, video: 25 };

async function encoderOf(format: Format, context: CanvasRenderingContext2D): Promise<Encoder | null> {
  if (format === 'gif') return (await importWithRetry(() => import('./gif.ts'))).gifEncoder(context);
  return (await importWithRetry(() => import('./video.ts'))).videoEncoder(context);
}

function pictureNow(): SvgImage {
  // CSS transitions follow the wall clock, not the exported frames.
  for (const animation of document.getAnimations()) {
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
  }
  return pictureOfSlide();
}

/** The sentence is drawn in a later task. So is the view on the stage, after the answers to requests of its own. */
async function whenViewShown(): Promise<void> {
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
  const context = createCanvas();
  const encoder = await encoderOf(format, context);
  if (!encoder) return false;
  try {
    for await (const { caption, seconds, done } of shots) {
      if (signal.aborted) break;
      session.store.setState({ exportedCaption: caption });
      await whenViewShown();
      await drawFrame(context, pictureNow());
      await encoder.add(seconds);
      progress(done);
    }
  } finally {
    session.store.setState({ exportedCaption: undefined });
  }
  if (signal.aborted) await encoder.cancel();
  else download(await encoder.finish(), `${session.store.getState().info.scenario.id}.${encoder.extension}`);
  return true;
}
