// Contact sheets of built-in scenarios, each at the moment of its answer.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test, type Page } from 'playwright/test';
import { builtinScenarios } from '../support/bundle.ts';
import { openScenario, settle } from '../support/person.ts';
import { withoutMotion } from '../support/test.ts';
import { options, prefixes } from './sheet-options.ts';

const [COLUMNS, ROWS] = options.phone ? [5, 1] : [2, 2];

test.use({
  ...withoutMotion,
  viewport: options.phone ? { width: 390, height: 844 } : { width: 1440, height: 900 },
  locale: options.zh ? 'zh-CN' : 'en-US',
  colorScheme: options.dark ? 'dark' : 'light',
});

/** Goes to the answer, or to each key step, and yields a name for each picture. */
async function* moments(page: Page, id: string): AsyncGenerator<string> {
  await openScenario(page, id);
  const suggestion = page.locator('button.suggestion');
  if (await suggestion.isVisible()) await suggestion.dispatchEvent('click');
  await expect(page.locator('button.suggestion[aria-disabled=true]')).toBeHidden({ timeout: 60_000 });
  await settle(page);
  const stops = await page.locator('.keylist li > button').all();
  if (stops.length === 0) yield id;
  for (const [at, stop] of stops.entries()) {
    const isLast = at === stops.length - 1;
    if (!isLast && !options.steps) continue;
    await stop.dispatchEvent('click');
    await settle(page);
    yield isLast ? id : `${id}.${at + 1}`;
  }
  if (await page.getByRole('dialog').isVisible()) await page.keyboard.press('Escape');
}

test('contact sheets', async ({ page, browser }) => {
  test.setTimeout(0);
  const ids = builtinScenarios
    .map(({ id }) => id)
    .filter((id) => prefixes.some((prefix) => prefix === 'all' || id.startsWith(prefix)));
  expect(ids, 'scenarios whose ids begin so').not.toEqual([]);
  const folder = options.out ?? mkdtempSync(path.join(tmpdir(), 'netsplit-sheets-'));
  process.stdout.write(`Writing to ${folder}\n`);
  const sheet = await browser.newPage({ viewport: { width: 2000, height: 100 }, colorScheme: 'light' });
  const figures: string[] = [];
  let sheets = 0;
  const writeSheet = async (): Promise<void> => {
    const grid = `display: grid; grid-template-columns: repeat(${COLUMNS}, 1fr); gap: 8px; font: 18px sans-serif`;
    await sheet.setContent(`<body style="${grid}">${figures.splice(0).join('')}</body>`);
    await sheet.screenshot({ path: path.join(folder, `sheet-${++sheets}.jpg`), fullPage: true });
  };
  for (const id of ids) {
    for await (const name of moments(page, id)) {
      const picture = await page.screenshot({ path: path.join(folder, `${name}.jpg`) });
      figures.push(`<div>${name}<img width="100%" src="data:image/jpeg;base64,${picture.toString('base64')}"></div>`);
      if (figures.length === COLUMNS * ROWS) await writeSheet();
    }
  }
  if (figures.length > 0) await writeSheet();
});
