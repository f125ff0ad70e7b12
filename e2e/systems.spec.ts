import { drawer, openScenario, settle } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('a system follows one request through all parts', async ({ page }) => {
  await openScenario(page, 'system-checkout', '10 s');
  await drawer(page, 'Charts');
  await page.getByRole('button', { name: /^Delay p99/ }).click();
  await page.getByRole('button', { name: 'Follow the slowest' }).click();
  await settle(page);
  const spans = page.getByRole('table', { name: /^Where its/ }).getByRole('rowheader');
  await expect(spans).toContainText(['users → lb', 'cache works', 'db works']);
});
