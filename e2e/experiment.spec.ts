// "Experiment": the curve of p99 against load, and one of its runs.
import { button, openScenario, settle, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

test(
  'an experiment draws p99 from 50% to 95% load, and keeps its results while a point is opened',
  { tag: '@journey' },
  async ({ page }) => {
    const openExperiment = async (): Promise<void> => {
      await button(page, 'More').click();
      await page.getByRole('menuitem', { name: 'Experiment…' }).click();
    };
    await openScenario(page, 'balance-unequal');
    await openExperiment();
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
    await openExperiment();
    await expect(dialog.getByText('20 of 20 runs')).toBeVisible();
  },
);
