/** What a person waits for on the page, in designs of several shapes and sizes. Writes build/bench-designs.md. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { test, type Browser, type Page } from 'playwright/test';
import { SECOND } from '../../workers/core/model/time.ts';
import { digits, table, type Cell } from '../../workers/dev/bench/support/table.ts';
import { answerCard, button, offerFile, undoButton, untilIdle } from '../support/person.ts';
import { inFreshPage, timed } from './pages.ts';

const designs = [
  { name: 'tickets', part: 'catalog' },
  { name: 'kafka-consumers', part: 'billing' },
  { name: 'autoscaled-cache', part: 'render' },
  { name: 'twenty-five-parts', part: 'menus' },
] as const;

type Design = (typeof designs)[number];

const LOADS = [1, 10];
const PATIENCE = 600_000;

function readDesign({ name, part }: Design, load: number): Buffer {
  const text = readFileSync(`workers/dev/bench/peers/${name}.yaml`, 'utf8');
  const loaded = text.replaceAll(/(?<=\brate: )\d+/g, (rate) => `${load * Number(rate)}`);
  return Buffer.from(`${loaded}sliders: [{ setting: ${part}.workers, from: 1, to: 8, step: 1, label: Workers }]\n`);
}

/** Each step ends when its result is on the screen. The next one does not wait for the rest of the run. */
function listSteps(page: Page, design: Design, load: number): Record<string, () => Promise<void>> {
  const answered = (change: RegExp) =>
    answerCard(page).filter({ hasText: change }).locator('p.answer').first().waitFor();
  return {
    async opening() {
      await offerFile(page, { name: 'design.yaml', mimeType: 'text/yaml', buffer: readDesign(design, load) });
      await page.locator('[data-part]').first().waitFor();
      await untilIdle(page);
    },
    async 'going to 10 s'() {
      await page.keyboard.press('g');
      await page.getByLabel('Step or time').fill('10s');
      await page.keyboard.press('Enter');
      await page.locator(`main[data-time="${10 * SECOND}"][data-idle="true"]`).waitFor();
    },
    async Follow() {
      await page.locator('[data-figure]', { hasText: /^Delay p99/ }).click();
      await button(page, 'Follow the slowest').click();
      await answered(/slowest/);
      await button(page, 'Stop following').click();
    },
    async 'a slider’s picture'() {
      await page.getByRole('slider', { name: 'Workers' }).press('ArrowRight');
      await undoButton(page).and(page.locator(':enabled')).waitFor();
      await untilIdle(page);
    },
    'its answer': () => answered(/Workers/),
    async 'the answer to a crash'() {
      await page.keyboard.press('Control+z');
      await untilIdle(page);
      await page.locator(`[data-part=${design.part}]`).click({ position: { x: 12, y: 12 } });
      await button(page, /^Crash/)
        .first()
        .click();
      await answered(/crash/i);
    },
  };
}

async function timeSteps(page: Page, browser: Browser, design: Design, load: number): Promise<[string, string][]> {
  page.setDefaultTimeout(PATIENCE);
  const cells: [string, string][] = [];
  for (const [name, step] of Object.entries(listSteps(page, design, load))) {
    const { wall, cpu } = await timed(browser, step);
    cells.push([name, `${digits(wall)} (${digits(cpu)})`]);
  }
  return cells;
}

test('designs are opened, followed, changed and broken', async ({ browser, baseURL }) => {
  const rows: Cell[][] = [];
  let steps: string[] = [];
  for (const load of LOADS) {
    for (const design of designs) {
      const cells = await inFreshPage(browser, baseURL ?? '', (page) => timeSteps(page, browser, design, load));
      steps = cells.map(([name]) => name);
      rows.push([design.name, load, ...cells.map(([, cell]) => cell)]);
    }
  }
  mkdirSync('build', { recursive: true });
  const figures = table(['design', 'load', ...steps], rows);
  writeFileSync('build/bench-designs.md', `## Designs on the page, in seconds (CPU seconds)\n\n${figures}\n`);
});
