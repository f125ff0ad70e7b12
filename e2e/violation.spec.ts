// A rule is switched off, and the page leads to the step at which an invariant breaks.
import { button, caption, network, openScenario, settle, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('with the Figure 8 rule switched off, the page shows where a committed entry is lost', async ({ page }) => {
  await openScenario(page, 'raft-figure-8');
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Settings' }).click();
  const rule = page.getByRole('switch', { name: /Figure 8/ });
  await expect(rule).toBeChecked();
  await rule.click();
  await button(page, 'Apply and restart').click();
  await expect(page.getByText('1 rule off', { exact: true })).toBeVisible(WORK);
  await settle(page);
  await page.keyboard.press('End');
  await button(page, 'A leader lacks a committed entry').click();
  await settle(page);
  await button(page, 'Go to the first wrong step').click();
  await settle(page);
  await expect(caption(page)).toContainText('Broken rule: “A leader has every entry committed before its term”.');
  await expect(network(page)).toHaveClass(/wrong/);
  await button(page, 'Play on anyway').click();
  await expect(button(page, 'Pause')).toBeVisible();
  await expect(network(page)).not.toHaveClass(/wrong/);
});
