// What is loaded when it is first wanted may not be there: the network is down, or the server has another build by now.
import {
  button,
  caption,
  clickAt,
  link,
  now,
  openScenario,
  placeOnLink,
  settle,
  standsAt,
  takeTool,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

test.use({ expectedComplaint: /Failed to load resource|ImportError/ });

test('a part that cannot be had says so in its own place and is had at the next try; the run goes on', async ({
  page,
  context,
}) => {
  // The stage's tools would be loaded ahead, as soon as the network has the focus.
  const tools = /\/tools-/;
  await page.route(tools, (route) => route.abort());
  await openScenario(page, 'routing-two-ways', '12 s');
  const { event } = await now(page);
  const missing = page.getByRole('alert').filter({ hasText: 'A part of the page could not be loaded' });

  await page.route(/DrawerPanels/, (route) => route.abort());
  await button(page, 'Details').click();
  await expect(page.locator('.main').filter({ has: missing })).toBeVisible();
  await button(page, 'Step forward').click();
  await standsAt(page, event + 1);
  await expect(button(page, 'Reload the page')).toBeVisible();
  await page.unroute(/DrawerPanels/);
  await missing.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('tab', { name: 'Events' })).toBeVisible();
  await expect(missing).toBeHidden();

  // What has no place of its own is said above the transport, and then done.
  await context.setOffline(true);
  await takeTool(page, 'Cut');
  await clickAt(page, await placeOnLink(link(page, 'A–C'), 0.5));
  await expect(missing).toContainText('the server does not answer');
  await context.setOffline(false);
  await page.unroute(tools);
  await missing.getByRole('button', { name: 'Try again' }).click();
  await settle(page);
  await expect(link(page, 'A–C')).toHaveAccessibleName(/, cut/);
  await expect(caption(page)).toContainText('You cut A–C');
});
