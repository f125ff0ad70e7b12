// Who waits and who works, on one clock; and the bar of delay of a message that is looked at.
import { isAccessible } from './support/accessible.ts';
import { clickAt, drawer, goTo, link, openScenario, placeOnLink } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('a synchronous publisher has sent three orders while the other has sent thirteen, and the orders wait instead', async ({
  page,
}) => {
  await openScenario(page, 'message-slow-subscriber', '249.5 ms');
  const clock = await drawer(page, 'On one clock');
  const runs = clock.getByRole('img');
  const told = [
    /shop: 3 sent, mean gap 100\.1 ms\. print: 0 queued\./,
    /shop: 13 sent, mean gap 20 ms\. print: 7 queued, 1 dropped\./,
  ];
  await expect(runs).toHaveCount(2);
  for (const [at, words] of told.entries()) await expect(runs.nth(at)).toHaveAccessibleName(words);
  await expect(clock).toContainText(/delivered\s*9 ÷ 9 = 100 %/);

  // The same on the way back. In the list of tabs, keys are the tabs'.
  await clock.focus();
  await goTo(page, '600 ms');
  await expect(runs.nth(1)).toHaveAccessibleName(/shop: 31 sent/);
  await goTo(page, '249.5 ms');
  for (const [at, words] of told.entries()) await expect(runs.nth(at)).toHaveAccessibleName(words);

  await isAccessible(page, '.drawer');
});

test('a message that is longer than its link can be clicked anywhere, and shows what its delay is made of', async ({
  page,
}) => {
  await openScenario(page, 'message-end-to-end', '6 ms');
  await expect(page.locator('.diagram .formula')).toContainText(
    '8.192 kB × 8 b/B ÷ 10 Mb/s + 1,200 km ÷ 200 km/ms = 12.55 ms',
  );
  await page.getByRole('button', { name: 'View on the stage' }).click();
  await clickAt(page, await placeOnLink(link(page, 'truck–depot'), 0.3));
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await expect(inspector).toContainText('8,192 B ÷ 10 Mb/s');
  await expect(inspector).toContainText('12.55 ms');
});

test('a click on a diagram crashes a node, and the message no longer reaches those behind it', async ({ page }) => {
  await openScenario(page, 'message-patterns', '10 ms');
  await page.locator('.diagram').getByRole('button', { name: 'Crash M' }).click();
  await goTo(page, '190 ms');
  await expect(page.locator('.diagram .host.is-lit text')).toHaveText(['A', 'W', 'X', 'Y', 'Z']);
  await isAccessible(page, '.stageview');
});
