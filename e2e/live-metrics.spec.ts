import { expect, test } from 'playwright/test';
import { drawer, goTo, openScenario } from './support/person.ts';

for (const [width, height] of [
  [1280, 720],
  [390, 844],
] as const) {
  test(`delay, throughput and reliability are in view, and a click shows the formula, ${width} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openScenario(page, 'routing-abilene');
    const strip = page.getByRole('region', { name: 'Live metrics' });
    await expect(strip).toBeInViewport({ ratio: 1 });
    await expect(strip.getByRole('button', { name: /^Delay/ })).toContainText('29.2');
    await expect(strip.getByRole('button', { name: /^Reliability/ })).toContainText('100%');
    await strip.getByRole('button', { name: /^Throughput/ }).click();
    const metrics = page.getByRole('region', { name: 'Metrics', exact: true });
    await expect(metrics.getByRole('figure').filter({ hasText: 'Throughput' })).toBeInViewport();
    await expect(metrics).toContainText(/\d+ ÷ [\d.]+ s = [\d.]+ packets\/s/);
  });
}

test('the figures follow the playhead, also backwards', async ({ page }) => {
  await openScenario(page, 'routing-two-cuts', '50 s');
  const reliability = page.getByRole('region', { name: 'Live metrics' }).getByRole('button', { name: /^Reliability/ });
  await expect(reliability).toContainText(/ \d\d(\.\d)?%/);
  await goTo(page, '3 s');
  await expect(reliability).toContainText('100%');
});

test('the drawer has five tabs, and keeps the height that it is given', async ({ page }) => {
  await openScenario(page, 'raft-wrong-side', '2 s');
  await drawer(page, 'Events');
  await expect(page.getByRole('tab')).toHaveText(['Metrics', 'Timeline', 'Events', 'Packets', 'Checks']);
  const box = page.getByRole('region', { name: 'Drawer' });
  const heightOf = async (): Promise<number> => Math.round((await box.boundingBox())!.height);
  const before = await heightOf();
  const handle = page.getByRole('slider', { name: 'Height of the drawer' });
  await expect(handle).toHaveAttribute('aria-valuenow', String(before));
  await handle.press('ArrowUp');
  await expect.poll(heightOf).toBe(before + 40);
  await handle.hover();
  await page.mouse.down();
  await page.mouse.move(700, (await box.boundingBox())!.y - 97);
  await page.mouse.up();
  await expect.poll(heightOf).toBe(before + 140);
  await page.reload();
  await drawer(page, 'Events');
  await expect.poll(heightOf).toBe(before + 140);
});
