/** What the page's main thread does for a frame, while something is done to the page. */
import type { Page } from 'playwright/test';

declare global {
  /** Counted in the page, and not in its document: a write there would be part of what is measured. */
  var benchFrames: number | undefined;
}

/** Time of the main thread for a frame (ms), and frames a second. */
export type Sample = { readonly main: number; readonly rate: number };

/** Measures while `work` is done. */
export async function sampleWhile(page: Page, work: () => Promise<void>): Promise<Sample> {
  const session = await page.context().newCDPSession(page);
  // The thread's own time: what other programs take meanwhile does not count.
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const read = async (): Promise<{ readonly busy: number; readonly frames: number; readonly now: number }> => {
    const { metrics } = await session.send('Performance.getMetrics');
    const counted = await page.evaluate(() => ({
      frames: globalThis.benchFrames ?? 0,
      now: performance.now(),
    }));
    return { busy: 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN), ...counted };
  };
  await page.evaluate(() => {
    if (globalThis.benchFrames !== undefined) return;
    const count = (): void => {
      globalThis.benchFrames = (globalThis.benchFrames ?? 0) + 1;
      requestAnimationFrame(count);
    };
    requestAnimationFrame(count);
  });
  const before = await read();
  await work();
  const after = await read();
  await session.detach();
  const frames = after.frames - before.frames;
  return { main: (after.busy - before.busy) / frames, rate: (1000 * frames) / (after.now - before.now) };
}
