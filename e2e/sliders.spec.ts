// Sliders under the picture: dragged with a real mouse, moved by keys, and pinned in a system.
import type { Locator, Page } from 'playwright/test';
import { answerCard, button, network, now, openScenario, reload, settle, undoButton, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

const slider = (page: Page, name: string): Locator => page.getByRole('slider', { name, exact: true });

/** Moves the mouse to a share of the track. */
async function pointAt(track: Locator, share: number): Promise<void> {
  const { x, y, width, height } = (await track.boundingBox())!;
  await track.page().mouse.move(x + share * width, y + height / 2, { steps: 4 });
}

test('the picture follows a held slider at the same moment, and one Undo takes the drag back', async ({ page }) => {
  await openScenario(page, 'balance-round-robin', '0.5 s');
  const rate = slider(page, 'Requests');
  const [before, box] = [await now(page), await network(page).boundingBox()];
  await pointAt(rate, 0.5);
  await page.mouse.down();
  await pointAt(rate, 1);
  await expect.poll(async () => (await now(page)).event, WORK).toBeGreaterThan(2 * before.event);
  expect([(await now(page)).time, await network(page).boundingBox()]).toEqual([before.time, box]);
  await page.mouse.up();
  await settle(page);
  await expect(rate).toHaveAttribute('aria-valuetext', '400/s');
  await expect(answerCard(page)).toContainText(/Requests 100\/s\s→\s400\/s/);
  await page.keyboard.press('Control+z');
  await expect(rate).toHaveAttribute('aria-valuetext', '100/s');
  await settle(page);
  expect(await now(page)).toEqual(before);
  await expect(undoButton(page)).toBeDisabled();
});

test('the picture keeps its size when the sliders come', async ({ page, context }) => {
  let letThrough = (): void => {};
  const isDrawn = new Promise<void>((resolve) => (letThrough = resolve));
  await context.route(/\/deferred-ui-/, (route) => isDrawn.then(() => route.continue()));
  await page.goto('#/raft-election?paused');
  await expect(page.locator('.sheetview [data-node]').last()).toBeVisible(WORK);
  const before = await page.locator('.stage').boundingBox();
  letThrough();
  await expect(page.locator('.sliders input').first()).toBeVisible(WORK);
  expect(await page.locator('.stage').boundingBox()).toEqual(before);
});

test('an earlier drag is listed in its slider’s words', async ({ page }) => {
  await openScenario(page, 'algorithm-go-back-n');
  for (const name of ['Loss', 'Window']) {
    await slider(page, name).press('End');
    await settle(page);
  }
  await expect(page.locator('.actionlist')).toContainText(/^1\. Loss .+→\s40%$/, WORK);
});

test('a pinned setting is a slider that keys move, and both are there after a reload', async ({ page }) => {
  await openScenario(page, 'system-connection-pool');
  await button(page, 'Parts').click();
  await page.locator('[data-part=api]').click({ position: { x: 12, y: 12 } });
  await button(page, 'Pin as a slider: Instances').click();
  const instances = page.getByRole('slider', { name: /^api.*instances$/i });
  await expect(instances).toHaveAttribute('aria-valuetext', '2', WORK);
  await instances.press('ArrowRight');
  await expect(page.locator('[data-part=api]')).toHaveAccessibleName(/×3/, WORK);
  await settle(page);
  await reload(page);
  await expect(instances).toHaveAttribute('aria-valuetext', '3');
});
