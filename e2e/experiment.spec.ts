// "Experiment": the curve of p99 against load, and one of its runs.
import type { Page } from 'playwright/test';
import { openDesign } from './support/design.ts';
import { button, openScenario, settle, undoButton, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

async function openExperiment(page: Page): Promise<void> {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Experiment…' }).click();
}

test(
  'an experiment draws p99 from 50% to 95% load, and keeps its results while a point is opened',
  { tag: '@journey' },
  async ({ page }) => {
    await openScenario(page, 'balance-unequal');
    await openExperiment(page);
    const dialog = page.getByRole('dialog', { name: /^Experiment/ });
    await dialog.getByLabel('Seeds').fill('2');
    await dialog.getByLabel('Length of a run').fill('2s');
    await dialog.getByRole('button', { name: 'Start' }).click();
    await expect(dialog.getByText('20 of 20 runs')).toBeVisible(WORK);
    await expect(dialog.getByRole('columnheader', { name: '95%' })).toBeVisible();
    await expect(dialog.locator('polyline')).toHaveCount(1);

    const saved = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Download CSV' }).click();
    expect((await saved).suggestedFilename()).toBe('balance-unequal-experiment.csv');

    await dialog.getByRole('button', { name: '50%', exact: true }).click();
    await dialog.getByRole('button', { name: 'Open this run' }).click();
    // Half of what the four servers can do.
    await expect(page.getByText(/\b88\b/).first()).toBeVisible(WORK);
    await settle(page);
    await openExperiment(page);
    await expect(dialog.getByText('20 of 20 runs')).toBeVisible();
  },
);

test('an edit hides the results of the earlier design, and Undo brings them back', async ({ page }) => {
  const dialog = page.getByRole('dialog', { name: /^Experiment/ });
  await openDesign(page, 'parts:\n  users: { is: clients, rate: 5/s, calls: api }\n  api: service\nuntil: 1s\n');
  await openExperiment(page);
  await dialog.getByLabel('Seeds').fill('1');
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(dialog.getByText(/^(\d+) of \1 runs$/)).toBeVisible(WORK);
  await page.keyboard.press('Escape');
  await page.locator('[data-part=api]').click();
  await page.getByRole('textbox', { name: 'Instances', exact: true }).fill('2');
  await page.keyboard.press('Enter');
  await expect(undoButton(page)).toBeEnabled(WORK);
  await openExperiment(page);
  await expect(dialog).toContainText('The scenario has changed');
  await expect(dialog.locator('polyline')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await undoButton(page).click();
  await openExperiment(page);
  await expect(dialog.locator('polyline')).toHaveCount(1);
});
