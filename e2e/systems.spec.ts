import { drawer, openScenario, settle } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('a system names its busiest part, and follows one request through all parts', async ({ page }) => {
  await openScenario(page, 'system-checkout', '10 s');
  await drawer(page, 'Charts');
  await expect(page.getByRole('region', { name: 'Live metrics' })).toContainText(/Busiest part \d+% db/);
  await page.getByRole('button', { name: 'Slowest' }).click();
  await settle(page);
  const spans = page.getByRole('table', { name: /through all parts/ }).getByRole('rowheader');
  await expect(spans).toContainText([
    'request of users',
    'call to lb',
    'call to cache',
    'call to db',
    'work at db',
    'message on orders',
  ]);
});
