// A drawing of an architecture, pasted onto the page and corrected at its cards.
import type { Page } from 'playwright/test';
import { drawioModel } from '../workers/io/testing/drawings.ts';
import { button, openGallery, undoButton, untilOpened } from './support/person.ts';
import { expect, test } from './support/test.ts';

const FLOWCHART = 'flowchart LR\n  Browser --> API[Orders API x3] --> Sessions\n  Stock --> API --> DB[(PostgreSQL)]';

async function runPasted(page: Page, text: string): Promise<void> {
  await openGallery(page);
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);
  await button(page, 'Run as a system').click();
  await untilOpened(page);
}

const guess = (page: Page, name: string) => button(page, new RegExp(`^The role of ${name} is guessed`));

test('one click corrects a role or turns an arrow, and Undo takes it back', async ({ page }) => {
  await runPasted(page, FLOWCHART);
  await guess(page, 'sessions').hover();
  await button(page, 'Make sessions: Cache').click();
  await expect(guess(page, 'sessions')).toHaveText('Cache?');
  await button(page, 'Turn the arrow from stock to orders-api').click();
  await expect(button(page, 'Arrow from orders-api to stock: calls')).toBeAttached();
  await undoButton(page).click();
  await expect(button(page, 'Arrow from stock to orders-api: calls')).toBeAttached();
  await button(page, 'Guesses').click();
  await expect(guess(page, 'sessions')).toBeHidden();
});

test('the keyboard corrects a role', async ({ page }) => {
  await runPasted(page, FLOWCHART);
  await guess(page, 'sessions').focus();
  for (const key of ['Enter', 'Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(guess(page, 'sessions')).toHaveText('Cache?');
  await expect(guess(page, 'sessions')).toBeFocused();
});

test('shapes that are copied in draw.io keep their places', async ({ page }) => {
  await runPasted(page, encodeURIComponent(drawioModel));
  const [above, below] = await Promise.all(
    ['orders', 'redis'].map((name) => page.locator(`[data-part="${name}"]`).boundingBox()),
  );
  expect(below!.y - above!.y).toBeGreaterThan(2 * above!.height);
});
