// The pictures of the course, as a class sees them.
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import { button, node, openScenario, settle, visit, WORK } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use({ ...withoutMotion, viewport: { width: 1280, height: 720 } });

const diagram = (page: Page): Locator => page.locator('svg.diagram');

async function goToStep(page: Page, step: number): Promise<void> {
  await button(page, `Go to step ${step} of the lesson`).click();
  await settle(page);
}

test('each layer adds its header to the bytes of a request', async ({ page }) => {
  await visit(page, '#/message-layers?lesson=in-layers');
  await goToStep(page, 2);
  const sums = diagram(page).getByText(/^\d+ B$/);
  const request = 'GET / HTTP/1.1\r\nHost: shop.test\r\n\r\n';
  // TCP with timestamps, IPv4, and Ethernet with its checksum.
  const totals = (bytes: number) => [0, 32, 32 + 20, 32 + 20 + 18].map((headers) => `${bytes + headers} B`);
  await expect(diagram(page)).toContainText(request.replaceAll('\r\n', '↵'));
  await expect(sums).toHaveText(totals(request.length));

  await goToStep(page, 3);
  await expect(diagram(page)).toContainText(/HEADERS.*gRPC DATA/);
  await expect(sums).toHaveText(totals(parseInt((await sums.first().textContent())!)));
});

test('a task is solved in the diagram, where a click selects and the task offers its action', async ({ page }) => {
  await visit(page, '#/broker-partitions?lesson=keys-and-partitions');
  await goToStep(page, 5);
  await diagram(page).getByRole('button', { name: 'c2' }).click();
  await expect(diagram(page).locator('.is-down')).toHaveCount(0);
  await isAccessible(page, '.stageview');
  await page.locator('.lessontask').getByRole('button', { name: /c2/ }).click();
  await expect(page.locator('.lessontask').getByRole('status')).toHaveText('Done.', WORK);
  await expect(diagram(page).getByRole('button', { name: 'c1' })).toHaveCount(3);
});

test('a cheaper link changes Dijkstra’s result at the same step', async ({ page }) => {
  await visit(page, '#/routing-textbook?lesson=shortest-paths');
  await goToStep(page, 5);
  const table = page.locator('.stageview');
  await expect(table).toContainText('3, y');
  await expect(table.getByRole('columnheader').last()).toBeInViewport({ ratio: 0.99 });
  await page.getByRole('slider', { name: 'Cost of u–w' }).press('Home');
  await expect(table).not.toContainText('3, y', WORK);
  await expect(page.locator('.face.settled')).toHaveCount(6);
});

test('a switch makes the senders of all three patterns wait', async ({ page }) => {
  await visit(page, '#/message-patterns?lesson=who-gets-it');
  await goToStep(page, 7);
  const waits = diagram(page).getByText(/^synchronous: waits/);
  await expect(button(page, 'goes on')).toHaveAttribute('aria-pressed', 'true');
  await button(page, 'waits for the answer').click();
  await expect(waits).toHaveCount(3, WORK);
  await button(page, 'goes on').press('Enter');
  await expect(waits).toHaveCount(0, WORK);
});

test('nodes have Chinese names on the Chinese page, and a saved run is the same', async ({ page }) => {
  await openScenario(page, 'broker-slow-subscriber', '2 s');
  const save = async (share: string, scenario: string): Promise<string> => {
    await button(page, share).click();
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, scenario).click()]);
    await page.keyboard.press('Escape');
    return readFile(await file.path(), 'utf8');
  };
  const english = await save('Share', 'Save the scenario');
  await button(page, '中文').click();
  await expect(page.locator('.mark[data-node=phone]')).toHaveText('手机', WORK);
  await expect(page.locator('main')).not.toContainText(/camera|recorder|phone/);
  expect(await save('分享', '保存场景')).toBe(english);
  await button(page, 'English').click();
  await expect(node(page, 'phone')).toBeVisible();
  await expect(page.locator('main')).not.toContainText('手机');
});
