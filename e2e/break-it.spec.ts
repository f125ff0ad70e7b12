// The page sets a task, and sees when it is done.
import { button, caption, goTo, node, openScenario, settle, showDetails } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('one crash blocks two-phase commit, and the page says why nobody can be made to disagree', async ({ page }) => {
  await openScenario(page, 'commit-two-phase', '52ms');
  await showDetails(page);
  await button(page, 'Break it').click();
  await settle(page);
  const tasks = page.getByRole('list', { name: 'Break it' });
  await expect(tasks.getByRole('status')).toHaveText(['Not yet.', 'Not yet.']);
  await node(page, 'TM').click();
  await page.keyboard.press('k');
  await expect(caption(page)).toContainText('crash');
  await settle(page);
  await goTo(page, '1s');
  await expect(node(page, 'R1')).toHaveAccessibleName(/blocked/i);
  await expect(tasks.getByRole('status')).toHaveText(['Done.', 'Not yet.']);
  await tasks.getByText('Can it be done?').last().click();
  await expect(tasks.getByText(/cuts and crashes cannot do it/)).toBeVisible();
});
