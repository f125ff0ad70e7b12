// The button under a scenario's first sentence does what the sentence suggests.
import type { Page } from 'playwright/test';
import { expect, test } from './support/test.ts';
import { button, caption, link, openScenario, untilIdle, WORK } from './support/person.ts';

const suggestion = (page: Page) => page.locator('.caption .suggestion');

test('the first scenario’s button cuts the link and plays on; Undo takes it back', async ({ page }) => {
  await openScenario(page, 'routing-abilene');
  await expect(suggestion(page)).toHaveAccessibleName('Cut Denver–Kansas City');
  await suggestion(page).press('Enter');
  await expect(link(page, 'DNVR–KSCY')).toHaveAccessibleName(/, cut/);
  await button(page, 'Pause').click();
  await expect(suggestion(page)).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await untilIdle(page);
  await expect(link(page, 'DNVR–KSCY')).toHaveAccessibleName(/, up/);
  await expect(suggestion(page)).toBeVisible();
});

test('on a phone the page that a button opens takes the place of the inspector', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openScenario(page, 'raft-figure-7');
  await suggestion(page).click();
  await expect(page.locator('.logs table')).toBeVisible();
});

test('a button turns a rule off, and the badge names what has happened', async ({ page }) => {
  await openScenario(page, 'algorithm-pbft');
  await button(page, 'Use a quorum of two').click();
  await expect(page.locator('.chip.bad')).toHaveText('Honest nodes committed different values', WORK);
});

test('a suggestion is not offered again, and a result that is far away is reached', async ({ page }) => {
  await openScenario(page, 'algorithm-crdt-set');
  await suggestion(page).click();
  await expect(suggestion(page)).toHaveCount(0);
  await expect(page.locator('.chip.bad')).toBeVisible();
  await expect(suggestion(page)).toHaveCount(0);
});

test('of two runs a button changes only the one that it names', async ({ page }) => {
  await openScenario(page, 'message-encodings');
  await expect(suggestion(page)).toHaveAccessibleName(/MessagePack in B$/);
  await suggestion(page).click();
  await expect(page.getByRole('button', { name: /: MessagePack$/ })).toHaveCount(1);
  await expect(page.getByRole('button', { name: /: JSON$/ })).toHaveCount(1);
});

test('after a jump, the caption of a playing run does not tell what the jump has passed over', async ({ page }) => {
  await openScenario(page, 'broker-rabbitmq-vhosts');
  await suggestion(page).click();
  await expect(caption(page)).toContainText('is full', WORK);
  await page.keyboard.press('g');
  await page.getByRole('dialog').getByRole('textbox').fill('4500 ms');
  await page.keyboard.press('Enter');
  await expect(page.locator('main')).toHaveAttribute('data-time', /^(4[5-9]\d{8}|[5-9]\d{9}|\d{11})$/, WORK);
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  expect(await caption(page).textContent()).not.toContain('is full');
});
