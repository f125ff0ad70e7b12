// Requests that come by a trace from a file: docs/request-logs.md.
import type { Locator, Page } from 'playwright/test';
import { button, openScenario, settle, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

async function settings(page: Page): Promise<Locator> {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Settings' }).click();
  return page.getByRole('dialog', { name: 'Settings' });
}

async function choose(
  dialog: Locator,
  name: string,
  text: string,
  encoding: 'utf8' | 'utf16le' = 'utf8',
): Promise<void> {
  await dialog
    .getByLabel('From a file…')
    .and(dialog.locator('input'))
    .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text, encoding) });
  await expect(dialog.getByText(name)).toBeVisible();
  await dialog.getByRole('button', { name: 'Apply and restart' }).click();
}

test('a trace is chosen, what is wrong with it is told by its line, and the requests come by it', async ({ page }) => {
  await openScenario(page, 'balance');
  const dialog = await settings(page);
  await choose(dialog, 'wrong.txt', '1\nsoon\n');
  await expect(dialog.getByRole('alert')).toContainText('Line 2: the time is "soon"');

  // As Excel saves "Unicode Text".
  await choose(dialog, 'morning.txt', '\uFEFFtime\tkey\twork\n0,2\tann\t20ms\n0,5\tbob\t30ms\n', 'utf16le');
  await expect(dialog).toBeHidden(WORK);
  await settle(page);
  const again = await settings(page);
  await expect(again.getByLabel('arrivals')).toHaveValue('trace');
  await expect(again.getByText('3 lines')).toBeVisible();
});
