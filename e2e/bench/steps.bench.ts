/**
 * From opening each scenario to its key steps. The slowest are also opened on the page of the release whose
 * `build/netsplit.js` `NETSPLIT_EARLIER` names. Writes build/bench-steps.md.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test, type Browser } from 'playwright/test';
import { preview } from 'vite';
import { goal, table } from '../../workers/dev/bench/support/table.ts';
import { inFreshPage } from './pages.ts';

const SLOWEST = 10;

/** `NETSPLIT_SCREENS` narrows the list to the ids that begin so. */
function listScenarios(): string[] {
  const wanted = process.env['NETSPLIT_SCREENS']?.replace(/^all$/, '').split(',') ?? [''];
  const lines = execFileSync(process.execPath, ['build/netsplit.js', 'list'], { encoding: 'utf8' }).trim().split('\n');
  const ids = lines.slice(1).map((line) => line.split(' ')[0] ?? '');
  return ids.filter((id) => id !== '' && wanted.some((start) => id.startsWith(start)));
}

/** @returns seconds; NaN for a scenario that opens without steps */
function timeSteps(browser: Browser, url: string, id: string): Promise<number> {
  return inFreshPage(browser, url, async (page) => {
    await page.goto(`#/${id}`);
    const listedAt = page.waitForFunction(() => document.querySelector('.keystep') && performance.now(), null, {
      timeout: 30_000,
    });
    return listedAt.then(
      async (handle) => Number(await handle.jsonValue()) / 1000,
      () => NaN,
    );
  });
}

type Timed = [id: string, seconds: number];

async function compareWith(earlier: string, browser: Browser, timed: readonly Timed[]): Promise<string> {
  const root = path.resolve(earlier, '../..');
  const server = await preview({ root, configFile: false, preview: { host: '127.0.0.1', port: 0 } });
  const rows = [];
  for (const [id, now] of timed) {
    const old = await timeSteps(browser, server.resolvedUrls!.local[0]!, id);
    rows.push([id, old, now, now / old, goal('at most 0.4', now / old <= 0.4)]);
  }
  await server.close();
  return table(['scenario', 'earlier, seconds', 'now, seconds', 'times as long', 'goal'], rows);
}

test('each scenario is opened until it lists its key steps', async ({ browser, baseURL }) => {
  test.setTimeout(0);
  const all: Timed[] = [];
  for (const id of listScenarios()) all.push([id, await timeSteps(browser, baseURL!, id)]);
  const timed = all.filter(([, seconds]) => seconds > 0).sort((a, b) => b[1] - a[1]);
  const unlisted = all.filter((each) => !timed.includes(each)).map(([id]) => id);
  const earlier = process.env['NETSPLIT_EARLIER'];
  const parts = [
    '## From opening a scenario to its key steps',
    earlier && (await compareWith(earlier, browser, timed.slice(0, SLOWEST))),
    table(['scenario', 'seconds'], timed),
    unlisted.length > 0 && `No steps within 30 s: ${unlisted.join(', ')}.`,
  ];
  mkdirSync('build', { recursive: true });
  writeFileSync('build/bench-steps.md', `${parts.filter(Boolean).join('\n\n')}\n`);
});
