// A file that is edited on the page keeps all lines that the edits are not about.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright/test';
import { openDesign } from './support/design.ts';
import { button, pause, reload, settle, WORK, openFile, undoButton } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

const design = `\ufeff# Shop
parts:
  users: { is: clients, rate: 5/s, calls: [api] }   # measured
  api: { is: service, work: &usual 5ms, calls: db }
  # sized in May
  db: {is: database, work: *usual} # primary

  ads: 'service'
accept: [db] # for now
until: 4s # end`.replaceAll('\n', '\r\n');

/** Without the positions of the cards, which the page adds. */
async function download(page: Page): Promise<string> {
  const started = page.waitForEvent('download');
  await button(page, 'Download').click();
  return readFileSync(await (await started).path(), 'utf8').replace(/\r?\npositions:.*/s, '');
}

test('a file keeps its other bytes through cut and paste, renaming, typing and a reload', async ({ page }) => {
  const db = page.locator('[data-part=db]');
  const editor = page.locator('.textpane').getByRole('textbox');
  await openDesign(page, design);
  await pause(page);
  await db.click();
  await page.keyboard.press('ControlOrMeta+x');
  await expect(db).toBeHidden(WORK);
  await page.keyboard.press('ControlOrMeta+v');
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('store');
  await page.keyboard.press('Enter');
  await button(page, 'Text').click();
  await expect(editor).toContainText('store', WORK);
  const renamed = design.replaceAll('db', 'store');
  expect(await download(page)).toBe(renamed);

  await editor.press('ControlOrMeta+Home');
  await page.keyboard.insertText('title: Ours\n');
  await expect(page).toHaveTitle(/Ours/, WORK);
  await settle(page);
  await reload(page);
  await button(page, 'Text').click();
  expect(await download(page)).toBe(renamed.replace('# Shop', 'title: Ours\r\n# Shop'));
});

test('after an edit and Undo, the download is the file as it was, under its name', async ({ page }) => {
  await openFile(page, { name: 'Our shop.yml', mimeType: 'application/yaml', buffer: Buffer.from(design) });
  await pause(page);
  await page.locator('[data-part=ads]').click();
  await page.keyboard.press('Delete');
  await expect(page.locator('[data-part=ads]')).toBeHidden(WORK);
  await undoButton(page).click();
  await expect(page.locator('[data-part=ads]')).toBeVisible(WORK);
  await settle(page);
  await reload(page);
  await button(page, 'Text').click();
  const started = page.waitForEvent('download');
  await button(page, 'Download').click();
  const saved = await started;
  expect([saved.suggestedFilename(), readFileSync(await saved.path(), 'utf8')]).toEqual(['Our shop.yml', design]);
});
