// Present, as a teacher uses it: with a clicker's two keys and a mouse.
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import {
  button,
  clickAt,
  cutLinks,
  drag,
  link,
  node,
  openScenario,
  placeOfNode,
  placeOnLink,
  settle,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use({ ...withoutMotion, viewport: { width: 1280, height: 720 } });

const sentence = (page: Page): Locator => page.locator('.sentence');

async function click(page: Page, key: 'PageDown' | 'PageUp'): Promise<void> {
  await page.keyboard.press(key);
  await settle(page);
}

async function goToLastStep(page: Page): Promise<void> {
  await button(page, /^Go to step/)
    .last()
    .click();
  await settle(page);
}

/** The size of an element's letters in the window (px). */
const sizeOf = (text: Locator): Promise<number> =>
  text.evaluate((element) => {
    const main = element.closest('main')!;
    const scale = main.getBoundingClientRect().width / main.offsetWidth;
    return Math.round(parseFloat(getComputedStyle(element).fontSize) * scale);
  });

test('a clicker leads from the question through its action to the answer, and Esc leaves', async ({ page }) => {
  await openScenario(page, 'raft-election');
  await button(page, 'Present').click();
  await expect(page).toHaveURL(/\?present#\/raft-election/);
  await settle(page);
  await isAccessible(page);
  await goToLastStep(page);
  await expect(sentence(page)).toContainText('Who takes over');
  await expect(node(page, 'S4')).toHaveAccessibleName(/leader/i);

  await click(page, 'PageDown');
  await expect(node(page, 'S4')).toHaveAccessibleName(/down|crashed/i, WORK);
  await expect(sentence(page)).toContainText('S4 crashes', WORK);
  await click(page, 'PageUp');
  await expect(sentence(page)).toContainText('Who takes over');
  await expect(node(page, 'S4')).not.toHaveAccessibleName(/down|crashed/i);

  await click(page, 'PageDown');
  await expect(sentence(page)).toContainText('S4 crashes', WORK);
  await goToLastStep(page);
  await expect(sentence(page)).toContainText('S2', WORK);
  await expect(button(page, 'Next')).toBeDisabled();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Share')).toBeVisible();
  await expect(page).not.toHaveURL(/present/);
});

test('the picture scales with the screen, and takes a drag and a cut where the pointer is', async ({ page }) => {
  await visit(page, '?present#/routing-two-ways');
  const { width, height } = (await page.locator('.stage').boundingBox())!;
  expect(width * height).toBeGreaterThan((2 / 3) * 1280 * 720);
  const labels = await page.locator('.stage text:visible').all();
  expect(Math.min(...(await Promise.all(labels.map(sizeOf))))).toBe(20);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect.poll(async () => Math.min(...(await Promise.all(labels.map(sizeOf))))).toBe(30);
  const canvas = page.locator('.stage canvas').first();
  const coarseness = (element: HTMLCanvasElement): number => element.getBoundingClientRect().width / element.width;
  await expect.poll(() => canvas.evaluate(coarseness)).toBeCloseTo(1, 2);

  const from = await placeOfNode(node(page, 'C'));
  await drag(page, from, { x: from.x + 90, y: from.y + 60 });
  await expect.poll(async () => (await placeOfNode(node(page, 'C'))).x).toBeCloseTo(from.x + 90, -1);

  const before = await sentence(page).innerText();
  const onLink = await placeOnLink(link(page, 'A–C'), 0.3);
  await clickAt(page, onLink, { button: 'right' });
  expect((await page.getByRole('menu').boundingBox())!.x).toBeCloseTo(onLink.x, -1);
  await expect(page.getByRole('menuitem', { name: /^Inspect/ })).toHaveCount(0);
  await page.getByRole('menuitem', { name: /^Cut/ }).first().click();
  await expect(cutLinks(page)).toHaveCount(1);
  await settle(page);
  await expect(sentence(page)).not.toHaveText(before);
  await expect(sentence(page)).toContainText(/\d/, WORK);
});

test('a slider keeps the clicker working, and what it changes is measured', async ({ page }) => {
  await visit(page, '?present#/balance-weighted');
  const slider = page.getByRole('slider').last();
  const written = await sentence(page).innerText();
  const value = await slider.inputValue();
  await slider.click({ position: { x: 12, y: 12 } });
  await expect(slider).not.toHaveValue(value);
  await settle(page);
  await expect(sentence(page)).not.toHaveText(written);
  const moved = await slider.inputValue();
  await page.keyboard.press('ArrowRight');
  await expect(button(page, 'Go to step 1')).not.toHaveAttribute('aria-current', WORK);
  await expect(slider).toHaveValue(moved);
  await expect(page.locator('.slider :focus-visible')).toHaveCount(0);
});

test('Next asks about two runs, although their key steps are not found yet', async ({ page }) => {
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      override postMessage(message: { path?: string[] }, transfer?: object): void {
        if (message.path?.[0] !== 'keySteps') super.postMessage(message, transfer);
      }
    };
  });
  await page.goto('?present#/routing-lost-hello');
  await expect(sentence(page)).toContainText('Routers send', WORK);
  await page.keyboard.press('PageDown');
  await expect(sentence(page)).toContainText('?');
});

test('a slider that takes the question’s action is answered with that question', async ({ page }) => {
  await visit(page, '?present#/system-connection-pool');
  const slider = page.getByRole('slider', { name: 'db connections' });
  await slider.fill(String(Number(await slider.inputValue()) + 4));
  await expect(sentence(page)).toContainText(/^db connections 4\s→\s8\..*\?.*Yes\./, WORK);
});

test('the longest part of a delay is in view, below its title', async ({ page }) => {
  await visit(page, '?present#/system-connection-pool');
  await click(page, 'PageDown');
  const rows = page.locator('.delaywaterfall tr');
  await expect(rows.first()).toBeAttached(WORK);
  const widths = await rows.locator('td > div').evaluateAll((bars) => bars.map((bar) => bar.clientWidth));
  await expect(rows.nth(widths.indexOf(Math.max(...widths)))).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator('.delaywaterfall caption')).toBeInViewport({ ratio: 0.9 });
});

test('a slider is answered in its own words, with each run’s figure before and after', async ({ page }) => {
  await visit(page, '?present#/balance-unequal');
  await page.getByRole('slider', { name: 'Requests' }).click({ position: { x: 12, y: 12 } });
  await expect(sentence(page)).toContainText(/^Requests 140\/s\s→.*Result at.*A\s.*→.*B\s.*→/, WORK);
  expect(await sizeOf(sentence(page))).toBe(28);
});

test('a lesson hides its answer until Next, and its sentence gives way to what an action does', async ({ page }) => {
  await visit(page, '#/routing-textbook?lesson=shortest-paths');
  const written = await sentence(page).innerText();
  await link(page, 'u–x').press('x');
  await settle(page);
  await expect(sentence(page)).not.toHaveText(written);
  await click(page, 'PageUp');
  await expect(sentence(page)).toHaveText(written);
  await expect(cutLinks(page)).toHaveCount(0);

  const choices = page.getByRole('radiogroup');
  while (!(await choices.isVisible())) await click(page, 'PageDown');
  await expect(choices).not.toContainText('correct');
  await isAccessible(page);
  await click(page, 'PageDown');
  await expect(choices).toContainText('correct');
  await click(page, 'PageUp');
  await expect(choices).not.toContainText('correct');
});
