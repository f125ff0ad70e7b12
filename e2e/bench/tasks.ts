/** How long the tasks of a page's main thread are, and how much memory the page holds. */
import { execFileSync } from 'node:child_process';
import type { Browser, Page } from 'playwright/test';

type TraceEvent = {
  readonly name: string;
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly tdur?: number;
  readonly args: { readonly name?: string };
};

/** What follows from an action is over after so many frames. */
const SETTLING = 90;

async function paintFrames(page: Page, count: number): Promise<void> {
  await page.evaluate(async (frames) => {
    for (let frame = 0; frame < frames; frame++) await new Promise((resolve) => requestAnimationFrame(resolve));
  }, count);
}

/**
 * When it began (µs of the system's monotonic clock), and how long it took (ms of the thread's own time: what other
 * programs take does not count).
 */
export type Task = { readonly began: number; readonly took: number };

/** @returns the tasks of the main thread while `action` is done, and what follows from it. */
export async function tasksWhile(browser: Browser, page: Page, action: () => Promise<void>): Promise<readonly Task[]> {
  await browser.startTracing(page, { categories: ['toplevel'] });
  await action();
  await paintFrames(page, SETTLING);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as {
    readonly traceEvents: readonly TraceEvent[];
  };
  const mains = traceEvents.filter(({ name, args }) => name === 'thread_name' && args.name === 'CrRendererMain');
  const tasks = traceEvents.filter(
    ({ name, ph, pid, tid }) =>
      name === 'ThreadControllerImpl::RunTask' &&
      ph === 'X' &&
      mains.some((main) => main.pid === pid && main.tid === tid),
  );
  return tasks.map(({ ts, dur = 0, tdur = dur }) => ({ began: ts, took: tdur / 1000 }));
}

/** @returns how long the longest of them took (ms). */
export async function longestTask(browser: Browser, page: Page, action: () => Promise<void>): Promise<number> {
  return (await tasksWhile(browser, page, action)).reduce((most, { took }) => Math.max(most, took), 0);
}

/** The memory of the largest page that is open (MB). */
export async function memoryOfPage(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  const pages = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => String(id));
  const sizes = execFileSync('ps', ['-o', 'rss=', '-p', pages.join()], { encoding: 'utf8' });
  return Math.max(...sizes.trim().split('\n').map(Number)) / 1000;
}
