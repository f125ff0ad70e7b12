/** A system at 1,000 requests a second on the page: playing, and a change of a setting. Writes build/bench-system.md. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, test, type Browser, type Locator, type Page } from 'playwright/test';
import { SECOND } from '../../workers/core/model/time.ts';
import { median } from '../../workers/dev/bench/support/measure.ts';
import { goal, table } from '../../workers/dev/bench/support/table.ts';
import { button, now, visit, WORK } from '../support/person.ts';
import { listScriptSizes } from '../support/script-size.ts';
import { inFreshPage, timed, type Took } from './pages.ts';

/** So long that it is still being computed when the measurement ends. */
const SYSTEM = `parts:
  users: { is: clients, rate: 1000/s, calls: lb }
  lb: { is: balancer, policy: least-connections, calls: api }
  api: { is: service, count: 4, workers: 4, work: 10ms, calls: db }
  db: { is: database, connections: 20, work: 10ms }
until: 300s
`;
const PLAYED_S = 10;
/** Faster than the page can compute, so that the pace is the most that it reaches. */
const SPEED = '10';
const PACE_GOAL = 2;
const SCRIPT_GOAL_KB = 450;
const ROUNDS = Number(process.env['NETSPLIT_BENCH_ROUNDS'] ?? 3);

const service = (page: Page): Locator =>
  page.getByRole('region', { name: 'System', exact: true }).getByRole('button', { name: /^api\b/ });

async function begin(page: Page): Promise<void> {
  await visit(page, '#/my-system-1');
  await button(page, 'Text').click();
  await page.getByRole('textbox', { name: 'The scenario as YAML' }).fill(SYSTEM);
  await service(page).click(WORK);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption(SPEED);
  if (await button(page, 'Play').isVisible()) await button(page, 'Play').click();
}

/** The service is about 62% busy before the change, and a fifth of that after it. */
async function shortenWork(page: Page, browser: Browser): Promise<Took> {
  const field = page.getByRole('textbox', { name: 'Work time, mean', exact: true });
  await field.fill('2');
  const card = await service(page).elementHandle();
  return timed(browser, async () => {
    await field.press('Enter');
    await page.waitForFunction((part) => /(?<!\d)([1-9]|[12]\d)% busy/.test(part.textContent), card, {
      ...WORK,
      polling: 20,
    });
  });
}

async function round(page: Page, browser: Browser) {
  await begin(page);
  const from = await now(page);
  const playing = await timed(browser, () => delay(PLAYED_S * 1000));
  const played = ((await now(page)).time - from.time) / SECOND;
  await expect(page.locator('main')).toHaveAttribute('data-computing', 'true');
  await expect(service(page)).toContainText(/[4-9]\d% busy/);
  return { pace: played / playing.wall, cores: playing.cpu / playing.wall, change: await shortenWork(page, browser) };
}

test('a system plays while it is computed, and a setting is changed', async ({ browser, baseURL }) => {
  const rounds: Awaited<ReturnType<typeof round>>[] = [];
  while (rounds.length < ROUNDS) rounds.push(await inFreshPage(browser, baseURL ?? '', (page) => round(page, browser)));
  const middle = (figure: (each: (typeof rounds)[number]) => number): number => median(rounds.map(figure));
  const [pace, wait] = [middle((each) => each.pace), middle(({ change }) => change.wall)];
  const script = listScriptSizes().find(({ id }) => id === 'system-metastable')!.bytes / 1000;
  const figures = table(
    ['1,000 requests a second', `median of ${ROUNDS}`, 'goal'],
    [
      ['virtual seconds played in a second', pace, goal(`≥ ${PACE_GOAL}`, pace >= PACE_GOAL)],
      ['cores used meanwhile', middle(({ cores }) => cores)],
      ['from a change of a setting to its first figures, s', wait, goal('≤ 1', wait <= 1)],
      ['CPU time meanwhile, s', middle(({ change }) => change.cpu)],
      [
        'script before the first picture of a system, kB',
        script,
        goal(`≤ ${SCRIPT_GOAL_KB}`, script <= SCRIPT_GOAL_KB),
      ],
    ],
  );
  mkdirSync('build', { recursive: true });
  writeFileSync('build/bench-system.md', `## A system on the page\n\n${figures}\n`);
});
