// What pointing offers, and that the network stays where it is meanwhile.
import type { Page } from 'playwright/test';
import {
  button,
  clickAt,
  drawer,
  goTo,
  link,
  node,
  now,
  openScenario,
  placeOfNode,
  placeOnLink,
  settle,
  visit,
  WORK,
  type WindowPoint,
} from './support/person.ts';
import { openShortened } from './support/shortened.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

const pointAt = async (page: Page, { x, y }: WindowPoint): Promise<void> => page.mouse.move(x, y, { steps: 3 });

test('pointing at a link of the route offers Cut, and the link keeps its colour', async ({ page }) => {
  await openScenario(page, 'routing-abilene', '10.3 s');
  const [pointed, other] = [link(page, 'DNVR–KSCY'), link(page, 'CHIN–NYCM')];
  await expect(pointed).toHaveAttribute('data-route', /./);
  await pointAt(page, await placeOnLink(pointed, 0.3));
  const blue = await other.locator('.net').evaluate((line) => getComputedStyle(line).stroke);
  await expect(pointed.locator('.net')).toHaveCSS('stroke', blue);
  await button(page, 'Cut DNVR–KSCY').click();
  await expect(pointed).toHaveAccessibleName(/, cut/);
});

test('pointing at a node offers Crash, and then Restart; a run that plays goes on', async ({ page }) => {
  await openScenario(page, 'raft-election', '1 s');
  await button(page, 'Play').click();
  await pointAt(page, await placeOfNode(node(page, 'S2')));
  await button(page, 'Crash S2').click();
  await expect(node(page, 'S2')).toHaveAccessibleName(/, down/);
  const { time } = await now(page);
  await expect.poll(async () => (await now(page)).time).toBeGreaterThan(time);
  await button(page, 'Pause').click();
  await pointAt(page, await placeOfNode(node(page, 'S2')));
  await button(page, 'Restart node S2').click();
  await expect(node(page, 'S2')).not.toHaveAccessibleName(/, down/);
  await expect(button(page, 'Play')).toBeVisible();
});

for (const [address, ends, label] of [
  ['./?paused', 'ATLA–HSTN', 'LOSA'],
  ['#/raft-election?paused', 'S1–S2', 'S3'],
] as const) {
  test(`selecting a link or a node moves nothing at ${address}`, async ({ page }) => {
    await visit(page, address);
    const before = await placeOfNode(node(page, label));
    for (const place of [await placeOnLink(link(page, ends), 0.3), before]) {
      await clickAt(page, place);
      await expect(page.getByRole('region', { name: 'Inspector' })).toBeVisible();
      await settle(page);
      expect(await placeOfNode(node(page, label))).toEqual(before);
    }
  });
}

test('the arrow into a dead database is red, and ten seeds say what the crash costs', async ({ page }) => {
  await openShortened(page, 'system-connection-pool', '1 s', { seconds: 7 });
  await button(page, 'Nodes').click();
  await node(page, 'db').press('k');
  await settle(page);
  await goTo(page, '6 s');
  await button(page, 'Parts').click();
  await expect(page.locator('.arrows .failing').last()).toContainText(/\d calls? failed/, WORK);

  const branches = await drawer(page, 'Branches');
  await branches.getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(branches.getByRole('row', { name: /^Reliability/ })).toContainText(/−\d+% \(−\d+% to −\d+%\)/, WORK);
});
