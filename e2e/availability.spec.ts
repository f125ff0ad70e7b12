// Availability on the page: the user's failures, the minutes that they cost, a fix, and the report.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import { openDesign } from './support/design.ts';
import { button, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

const design = `title: Shop
parts:
  users: { is: clients, rate: 20/s, calls: api, timeout: 1s }
  api: { is: service, work: 10ms } # ours
`;

const panel = (page: Page): Locator => page.getByRole('region', { name: 'Availability' });
const figure = (page: Page): Locator => panel(page).locator('.figure strong');

async function type(page: Page, name: string, text: string): Promise<void> {
  await panel(page).getByRole('textbox', { name, exact: true }).click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type(text);
  await page.keyboard.press('Enter');
}

test('an engineer fills in a failure and a goal, applies the fix, and saves a report', async ({ page }) => {
  test.slow();
  await openDesign(page, design);
  await button(page, 'How available is it?').click();
  await expect(panel(page).getByRole('row', { name: /^api crashes/ })).toBeVisible();
  await expect(figure(page)).toBeHidden();

  await type(page, 'api crashes: Every', '30d');
  await type(page, 'api crashes: For', '1h');
  await expect(figure(page)).toHaveText('99.86%', WORK);
  await expect(
    panel(page)
      .getByRole('row', { name: /^api crashes/ })
      .getByRole('cell')
      .last(),
  ).toHaveText('60');
  await isAccessible(page);

  await type(page, 'Goal', '99.9');
  await expect(figure(page)).toHaveAttribute('data-met', 'false');
  await button(page, 'Apply').click(WORK);
  await expect(figure(page)).toHaveAttribute('data-met', 'true', WORK);

  const saved = page.waitForEvent('download', WORK);
  await button(page, 'Save report').click();
  const report = readFileSync(await (await saved).path(), 'utf8');
  expect(/<h1>.*?<\/span>/s.exec(report)![0]).toMatch(/99\.9%\? 99\.9\d+%/);
  expect(report).toContain('# ours');
});

test('how often a failure happens is edited in place, and a wrong time changes nothing', async ({ page }) => {
  await openDesign(page, `${design}failures: [{ crash: api, every: 30d, for: 1h }]\n`);
  await button(page, 'How available is it?').click();
  await expect(figure(page)).toHaveText('99.86%', WORK);

  await type(page, 'api crashes: Every', '1 week');
  await expect(figure(page)).toHaveText('99.4%');
  await panel(page).getByRole('heading').click();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(figure(page)).toHaveText('99.86%');
  await expect(panel(page).getByRole('textbox', { name: 'api crashes: Every' })).toHaveValue('30d');
  await type(page, 'api crashes: Every', '1 week');
  await expect(figure(page)).toHaveText('99.4%');
  for (const wrong of ['often', '30min']) {
    await type(page, 'api crashes: Every', wrong);
    await expect(panel(page).getByRole('alert')).toBeVisible();
    await expect(figure(page)).toHaveText('99.4%');
  }

  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('Delete');
  await page.keyboard.press('Enter');
  await expect(figure(page)).toBeHidden();
});
