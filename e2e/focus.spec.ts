// The keyboard focus never falls to the page.
import { button, node, openStoppedAt, settle } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('after a scenario is opened from the gallery, and after Delete, the network has the focus', async ({ page }) => {
  const network = page.getByRole('group', { name: 'Network', exact: true });
  await page.goto('#/');
  await page.locator('a[href="#/routing-two-ways"]').first().press('Enter');
  await expect(network).toBeFocused();
  await button(page, 'Pause').click();
  await settle(page);
  await node(page, 'D').press('Delete');
  await expect(node(page, 'D')).toHaveCount(0);
  await expect(network).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(network.locator('[data-node]:focus')).toHaveCount(1);
});

test('Esc closes "Why?"', async ({ page }) => {
  await openStoppedAt(page, 'raft-election', '20');
  await button(page, 'Why?').press('Enter');
  const answer = page.locator('.inspectorbody.why');
  await expect(answer).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(answer).toHaveCount(0);
  await expect(page.getByRole('group', { name: 'Network', exact: true })).toBeFocused();
});
