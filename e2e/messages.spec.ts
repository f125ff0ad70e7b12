// Numbered messages on the stage.
import { openScenario } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('long after a lost acknowledgement, one bank still shows the duplicate, and the other that it dropped it', async ({
  page,
}) => {
  await openScenario(page, 'message-delivery', '3 s');
  const views = page.getByRole('figure', { name: 'Numbered messages' });
  await expect(views.first()).toContainText(/Ack 3lost.*3 again/);
  await expect(views.first().locator('.is-duplicate').first()).toHaveText('3 ×2');
  await expect(views.last().locator('.is-dropped').first()).toHaveText('3 ×2');
  await expect(views.last().locator('.is-duplicate')).toHaveCount(0);
});

test('a slow joiner shows its first messages as lost, with the reason', async ({ page }) => {
  await openScenario(page, 'broker-slow-joiner', '300 ms');
  await expect(page.getByRole('figure', { name: 'Numbered messages' })).toContainText(/lost: not? subscribe/);
});
