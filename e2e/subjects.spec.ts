// The stage draws what a scenario is about.
import { goTo, network, openScenario } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('weighted servers show their weights', async ({ page }) => {
  await openScenario(page, 'balance-weighted');
  await expect(network(page).first().locator('[data-weight]')).toHaveText(['6', '1', '1', '1', '1', '1', '1']);
  await expect(
    network(page)
      .first()
      .getByRole('button', { name: /^S1, .*weight 6/ }),
  ).toBeVisible();
});

test('the links of BGP say who is whose customer', async ({ page }) => {
  await openScenario(page, 'routing-leak');
  const stage = network(page).first();
  await expect(stage.getByText(/^customer of .?West/)).toHaveCount(2);
  await expect(stage.getByText('peers')).toHaveCount(1);
  await expect(stage.getByRole('button', { name: /^Link .*customer of .?West/ })).toHaveCount(2);
});

test('Kafka marks the committed offset and the lag in each partition that has records', async ({ page }) => {
  await openScenario(page, 'broker-partitions', '7 s');
  // The word is left out where the mark stands at the first record shown.
  await expect(network(page).locator('.lag text')).toHaveText(['committed 20', 'lag 8', /^(committed )?30$/, 'lag 12']);
});

test('a broadcast shows who has the latest message, and the tree by which it came', async ({ page }) => {
  await openScenario(page, 'message-broadcast', '0.09 s');
  await expect(page.getByText('8 of 8 have the latest message')).toHaveCount(2);
  await expect(network(page).first().locator('.hearsay path')).toHaveCount(7);
});

test('the clients that write to Raft stand at their servers, from their first write on', async ({ page }) => {
  await openScenario(page, 'raft-wrong-side', '2.6 s');
  const clients = network(page).locator('.clients text');
  await expect(clients).toHaveText([/x ← 4/]);
  await goTo(page, '7.1 s');
  await expect(clients).toHaveCount(4);
});
