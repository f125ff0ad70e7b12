/** From a click on a scenario's request button to its answer, beside a cut's answer. Writes build/bench-request.md. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { test, type Page } from 'playwright/test';
import { median } from '../../workers/dev/bench/support/measure.ts';
import { goal, table, type Cell } from '../../workers/dev/bench/support/table.ts';
import { button, link } from '../support/person.ts';
import { inFreshPage } from './pages.ts';

const ROUNDS = Number(process.env['NETSPLIT_BENCH_ROUNDS'] ?? 3);

const cases = [
  { id: 'raft-lease', request: 'Write', cut: 'S1–S2' },
  { id: 'routing-two-ways', request: 'Ping', cut: 'C–B' },
  { id: 'balance-round-robin', request: 'Send a request', cut: 'LB–S1' },
];

/** @returns the seconds from the last click or key */
async function timeAnswer(page: Page, id: string, act: (page: Page) => Promise<void>): Promise<number> {
  await page.goto(`#/${id}?paused`);
  await page.locator('main[data-idle="true"]:not([data-computing="true"])').waitFor();
  await page.locator('.keystep').first().waitFor();
  const timed = page.evaluate(async () => {
    let start = NaN;
    for (const type of ['click', 'keydown']) addEventListener(type, ({ timeStamp }) => (start = timeStamp), true);
    while (!document.querySelector('.answercard[aria-busy="false"] p.answer')) await new Promise(requestAnimationFrame);
    return (performance.now() - start) / 1000;
  });
  await act(page);
  return timed;
}

test('a request is sent, and a link is cut', async ({ browser, baseURL }) => {
  const rows: Cell[][] = [];
  for (const { id, request, cut } of cases) {
    const time = (act: (page: Page) => Promise<void>) =>
      inFreshPage(browser, baseURL!, (page) => timeAnswer(page, id, act));
    const cuts: number[] = [];
    const requests: number[] = [];
    while (cuts.length < ROUNDS) {
      cuts.push(await time((page) => link(page, cut).press('x')));
      requests.push(await time((page) => button(page, request).click()));
    }
    const ratio = median(requests) / median(cuts);
    rows.push([id, request, median(cuts), median(requests), ratio, goal('at most 1', ratio <= 1)]);
  }
  const text = table(['scenario', 'button', 'cut, seconds', 'request, seconds', 'times as long', 'goal'], rows);
  mkdirSync('build', { recursive: true });
  writeFileSync('build/bench-request.md', `## From a request to its answer, beside a cut\n\n${text}\n`);
});
