// Dijkstra's algorithm, as a student steps through it: every relaxation is in the picture.
import { button, caption, link, network, node, now, openScenario, settle } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('the textbook graph waits to be stepped through, and each step says and shows what it changes', async ({
  page,
}) => {
  await openScenario(page, 'routing-textbook');
  await expect(button(page, 'Play')).toBeVisible();
  expect(await now(page)).toMatchObject({ event: 0 });
  await expect(node(page, 'u')).toHaveAccessibleName(/in the queue, distance 0/);

  for (let step = 0; step < 8; step += 1) await page.keyboard.press('ArrowRight');
  await settle(page);
  await expect(caption(page)).toContainText('w is nearer via x: 4 instead of 5');
  await expect(caption(page)).toContainText('relax x–w');
  await expect(node(page, 'x')).toHaveAccessibleName(/settled 2nd, distance 1/);
  await expect(node(page, 'w')).toHaveAccessibleName(/in the queue, distance 4/);
  await expect(node(page, 'z')).toHaveAccessibleName(/not found yet/);
  await expect(network(page).getByText('old path 0 + 5 = 5')).toBeVisible();
  await expect(link(page, 'u–w')).toHaveClass(/given-up/);
  await expect(link(page, 'u–x')).toHaveClass(/shortest/);

  // Back is forward reversed.
  await page.keyboard.press('ArrowLeft');
  await expect(node(page, 'w')).toHaveAccessibleName(/in the queue, distance 5/);
});
