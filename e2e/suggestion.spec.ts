// The button under a scenario's first sentence does what the sentence suggests.
import type { Page } from 'playwright/test';
import { expect, test } from './support/test.ts';
import { button, link, openScenario, untilIdle } from './support/person.ts';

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
