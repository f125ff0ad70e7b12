// The algorithm beside the stage: the line that just ran, with its values.
import { isAccessible } from './support/accessible.ts';
import { button, drawerView, node, openScenario, reload, settle, showDetails } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('the pseudocode opens at the first step and follows the steps, yields to a selection, and stays closed until it is asked for', async ({
  page,
}) => {
  await openScenario(page, 'routing-textbook');
  const panel = page.getByRole('region', { name: 'Pseudocode' });
  const line = panel.locator('[aria-current]');
  await expect(panel).toBeHidden();
  for (let step = 0; step < 8; step += 1) await page.keyboard.press('ArrowRight');
  await settle(page);
  await expect(line).toContainText('d(m) = d(n) + cost');
  await expect(line).toContainText('1 + 3 = 4 < 5');
  await expect(panel.getByRole('definition')).toHaveText([/x/, /w/, '1', '3', '4']);
  await isAccessible(page, '.inspector');

  await node(page, 'w').click();
  await expect(panel).toBeHidden();
  await expect(button(page, 'Show all of the pseudocode')).toContainText('d(m) = d(n) + cost');
  await button(page, 'Show all of the pseudocode').click();
  await button(page, 'Hide the pseudocode').click();
  await reload(page);
  await showDetails(page);
  await expect(button(page, 'Pseudocode')).toHaveAttribute('aria-expanded', 'false');
  await expect(panel).toBeHidden();
  await page.keyboard.press('a');
  await expect(line).toBeVisible();
});

test('on a phone the pseudocode is a view of Events', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openScenario(page, 'routing-textbook');
  await page.getByRole('tab', { name: 'Events' }).click();
  await drawerView(page, 'Pseudocode').click();
  await expect(page.getByRole('region', { name: 'Pseudocode' }).locator('[aria-current]')).toContainText(
    'd(source) = 0',
  );
});
