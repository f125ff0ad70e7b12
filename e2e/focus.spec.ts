// The keyboard focus never falls to the page.
import { button, node, openGallery, openScenario, settle, untilOpened } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('after a scenario is opened from the gallery, and after Delete, the network has the focus', async ({ page }) => {
  const network = page.getByRole('group', { name: 'Network', exact: true });
  await openGallery(page);
  await button(page, 'Routing').click();
  await page.locator('a[href="#/routing-two-ways"]').first().press('Enter');
  await untilOpened(page);
  await expect(network).toBeFocused();
  await node(page, 'D').press('Delete');
  await expect(node(page, 'D')).toHaveCount(0);
  await expect(network).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(network.locator('[data-node]:focus')).toHaveCount(1);
});

test('Esc closes "Why?"', async ({ page }) => {
  await openScenario(page, 'raft-election', '20');
  await button(page, 'Why?').press('Enter');
  await settle(page);
  const answer = page.locator('.inspectorbody.why');
  await expect(answer).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(answer).toHaveCount(0);
  await expect(page.getByRole('group', { name: 'Network', exact: true })).toBeFocused();
});
