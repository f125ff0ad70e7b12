// What somebody sees who comes without an address: one story, few controls, and details on demand.
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import {
  answerCard,
  button,
  clickAt,
  link,
  node,
  openScenario,
  placeOnLink,
  reload,
  settle,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

const CONTROLS_MAX = 20;

/** A skip link is off the screen until it has the focus. */
const controls = (page: Page): Locator =>
  page.locator(':is(a[href], button, input, select):not(.sheetview *, .skip)').filter({ visible: true });

for (const size of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]) {
  test(`at most ${CONTROLS_MAX} controls, and a bold route from Seattle to New York: ${size.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await visit(page, '?paused');
    await expect(page.locator('[data-link][data-route="used"]')).toHaveCount(5);
    await expect(node(page, 'STTL')).toHaveAttribute('data-route', 'end');
    await expect(node(page, 'NYCM')).toHaveAttribute('data-route', 'end');
    expect(await controls(page).count()).toBeLessThanOrEqual(CONTROLS_MAX);
    await isAccessible(page);
    await page.getByRole('link', { name: 'Course' }).click();
    await expect(page.getByRole('heading', { name: /^Course/ })).toBeInViewport();
  });
}

test('on a phone the whole result can be read', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await visit(page, '?paused');
  await button(page, 'Cut Denver–Kansas City').click();
  await expect(button(page, 'Go to the result')).toBeVisible(WORK);
  await expect(answerCard(page).locator('.answer')).toBeInViewport({ ratio: 1 });
});

test('a cut and a reload leave the screen calm', async ({ page }) => {
  await visit(page, '?paused');
  await button(page, 'Cut any link').click();
  await clickAt(page, await placeOnLink(link(page, 'DNVR–KSCY'), 0.3));
  await expect(link(page, 'CHIN–NYCM')).toHaveAttribute('data-route', 'earlier');
  await reload(page);
  await expect(button(page, 'Undo: Cut Denver–Kansas City')).toBeVisible();
  await expect(button(page, 'Cut any link')).toBeVisible();
});

for (const [action, control] of [
  ['a step', (page: Page) => button(page, 'Step forward')],
  ['a selection', (page: Page) => node(page, 'DNVR')],
  ['the drawer', (page: Page) => button(page, 'Details')],
] as const) {
  test(`${action} brings the tools, which stay`, async ({ page }) => {
    await visit(page, '?paused');
    await expect(button(page, 'Ping')).toBeHidden();
    await control(page).click();
    await expect(button(page, 'Ping')).toBeVisible();
    await reload(page);
    await expect(button(page, 'Ping')).toBeVisible();
  });
}

test('the bar of a laptop has the ways to make something', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openScenario(page, 'raft-wrong-side');
  await button(page, 'Make your own').click();
  await page.getByRole('menuitem', { name: 'Build a system' }).click();
  await expect(page).toHaveURL(/my-system/);
  await settle(page);
});

for (const [stops, name, target] of [
  [1, 'transport', (page: Page) => button(page, 'Play')],
  [2, 'stage', (page: Page) => page.locator('[data-node][tabindex="0"]')],
  [3, 'editor', (page: Page) => page.locator('.cm-content')],
] as const) {
  test(`stop ${stops} of Tab leads to the ${name}`, async ({ page }) => {
    await openScenario(page, 'my-algorithm-1');
    for (let stop = 0; stop < stops; stop++) await page.keyboard.press('Tab');
    await expect(page.locator(':focus')).toBeInViewport();
    await page.keyboard.press('Enter');
    await expect(target(page)).toBeFocused();
  });
}
