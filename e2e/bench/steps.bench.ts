/**
 * From opening each scenario to its key steps. The slowest are also opened on the page of the release whose
 * `build/netsplit.js` `NETSPLIT_EARLIER` names. Writes build/bench-steps.md.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test, type Browser, type Page } from 'playwright/test';
import { preview } from 'vite';
import { median } from '../../workers/dev/bench/support/measure.ts';
import { goal, table } from '../../workers/dev/bench/support/table.ts';
import { inFreshPage } from './pages.ts';

const SLOWEST = 10;
const ROUNDS = Number(process.env['NETSPLIT_BENCH_ROUNDS'] ?? 3);

/** `NETSPLIT_SCREENS` narrows the list to the ids that begin so. */
function listScenarios(): string[] {
  const wanted = process.env['NETSPLIT_SCREENS']?.replace(/^all$/, '').split(',') ?? [''];
  const lines = execFileSync(process.execPath, ['build/netsplit.js', 'list'], { encoding: 'utf8' }).trim().split('\n');
  const ids = lines.slice(1).map((line) => line.split(' ')[0] ?? '');
  return ids.filter((id) => id !== '' && wanted.some((start) => id.startsWith(start)));
}

/** @returns seconds; NaN for a scenario that opens without steps */
async function timeSteps(page: Page, id: string): Promise<number> {
  await page.goto(`#/${id}`);
  const listedAt = page.waitForFunction(() => document.querySelector('.keystep') && performance.now(), null, {
    timeout: 30_000,
  });
  return listedAt.then(
    async (handle) => Number(await handle.jsonValue()) / 1000,
    () => NaN,
  );
}

/** The peak resident size of the tab, with its worker, once the run is computed. Only Linux tells it. */
async function readPeakMegabytes(browser: Browser, page: Page, id: string): Promise<number> {
  await page.goto(`#/${id}?paused`);
  await page.locator('.keystep').first().waitFor();
  await page.locator('main[data-computing="false"]').waitFor({ timeout: 120_000 });
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const files = processInfo.filter(({ type }) => type === 'renderer').map((tab) => `/proc/${tab.id}/status`);
  const peaks = files.filter(existsSync).map((file) => /VmHWM:\s*(\d+)/.exec(readFileSync(file, 'utf8'))?.[1] ?? 0);
  return Math.max(0, ...peaks.map(Number)) / 1000;
}

/** Both pages are timed anew, in turn: a time that has made a scenario one of the slowest is likely an outlier. */
async function compare(browser: Browser, urls: readonly [earlier: string, now: string], id: string) {
  const builds = urls.map((url) => ({ url, seconds: [] as number[] }));
  for (let round = 0; round < ROUNDS; round++) {
    for (const { url, seconds } of builds) seconds.push(await inFreshPage(browser, url, (page) => timeSteps(page, id)));
  }
  const peaks = [];
  for (const url of urls) peaks.push(await inFreshPage(browser, url, (page) => readPeakMegabytes(browser, page, id)));
  const [old = 0, now = 0] = builds.map(({ seconds }) => median(seconds));
  return [id, old, now, now / old, ...peaks, goal('at most 0.4', now / old <= 0.4)];
}

type Timed = [id: string, seconds: number];

async function compareWith(earlier: string, browser: Browser, url: string, timed: readonly Timed[]): Promise<string> {
  const root = path.resolve(earlier, '../..');
  const server = await preview({ root, configFile: false, preview: { host: '127.0.0.1', port: 0 } });
  const rows = [];
  for (const [id] of timed) rows.push(await compare(browser, [server.resolvedUrls!.local[0]!, url], id));
  await server.close();
  return table(
    ['scenario', 'earlier, seconds', 'now, seconds', 'times as long', 'earlier, peak MB', 'now, peak MB', 'goal'],
    rows,
  );
}

test('each scenario is opened until it lists its key steps', async ({ browser, baseURL }) => {
  test.setTimeout(0);
  const all: Timed[] = [];
  for (const id of listScenarios()) all.push([id, await inFreshPage(browser, baseURL!, (page) => timeSteps(page, id))]);
  const timed = all.filter(([, seconds]) => seconds > 0).sort((a, b) => b[1] - a[1]);
  const unlisted = all.filter((each) => !timed.includes(each)).map(([id]) => id);
  const earlier = process.env['NETSPLIT_EARLIER'];
  const parts = [
    '## From opening a scenario to its key steps',
    earlier && (await compareWith(earlier, browser, baseURL!, timed.slice(0, SLOWEST))),
    table(['scenario', 'seconds'], timed),
    unlisted.length > 0 && `No steps within 30 s: ${unlisted.join(', ')}.`,
  ];
  mkdirSync('build', { recursive: true });
  writeFileSync('build/bench-steps.md', `${parts.filter(Boolean).join('\n\n')}\n`);
});
