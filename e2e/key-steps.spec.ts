// The key steps lead from an action to its answer, by Next and Back or by themselves.
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import {
  answerCard,
  backToAction,
  button,
  keySteps,
  link,
  node,
  now,
  openScenario,
  settle,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

const items = (page: Page): Locator => keySteps(page).locator('li');

async function crashLeader(page: Page): Promise<void> {
  await openScenario(page, 'raft-election', '1 s');
  await button(page, /^S\d, leader/).press('k');
  await settle(page);
}

test('Next alone leads from a crash to the new leader without moving, and Back returns to the crash', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await crashLeader(page);
  const [crash, place] = [await now(page), await button(page, 'Next').boundingBox()];
  const named: string[] = [];
  for (const item of (await items(page).all()).slice(1)) {
    await button(page, 'Next').click();
    await settle(page);
    await expect(item).toHaveAttribute('aria-current', 'step');
    expect(await button(page, 'Next').boundingBox()).toEqual(place);
    named.push(...(await page.locator('.stepmessages text').allTextContents()));
  }
  expect(named.join()).toMatch(/vote/i);
  await expect(button(page, 'Next')).toBeDisabled();
  await expect(button(page, /^S\d, leader, term 2/)).toBeVisible();
  // The pseudocode gives way to the answer, and returns with a step.
  await expect(page.getByRole('region', { name: 'Pseudocode' })).toBeHidden();
  await isAccessible(page, '.answercard');
  await button(page, 'Back').click();
  await expect(page.getByRole('region', { name: 'Pseudocode' })).toBeVisible();
  await backToAction(page);
  expect(await now(page)).toEqual(crash);
});

test('a number on the rail goes to its step, which is lit until an arrow key leaves it', async ({ page }) => {
  await crashLeader(page);
  await page.locator('.m-step').nth(1).click();
  await settle(page);
  await expect(items(page).nth(1)).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('[data-dimmed]')).not.toHaveCount(0);
  const { event } = await now(page);
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('main')).toHaveAttribute('data-event', String(event + 1));
  await expect(page.locator('[data-dimmed]')).toHaveCount(0);
});

test('a run with nothing more to show rests at the answer, and a further action plays on', async ({ page }) => {
  await crashLeader(page);
  // Playing stands at each step for as long as it takes to read it.
  await page.locator('.m-step').last().click();
  await settle(page);
  await button(page, 'Play').click();
  await expect(items(page).last()).toHaveAttribute('aria-current', 'step', WORK);
  await expect(button(page, 'Play')).toBeVisible(WORK);
  await node(page, 'S3').press('k');
  await expect(button(page, 'Pause')).toBeVisible(WORK);
});

test('a run plays through a violation that the steps tell, until both leaders are on the stage', async ({ page }) => {
  await openScenario(page, 'raft-small');
  const ask = button(page, 'Let S1 forget its vote');
  expect((await ask.boundingBox())!.height).toBeLessThan(60);
  await ask.click();
  await expect(button(page, /^S\d, leader, term 1/)).toHaveCount(2, WORK);
  await expect(button(page, 'Play')).toBeVisible(WORK);
});

test('a second cut has its own steps and result, and a click shows those of the first again', async ({ page }) => {
  await openScenario(page, 'routing-textbook');
  for (const ends of ['u–x', 'y–z']) {
    await link(page, ends).press('x');
    await settle(page);
    await expect(items(page).first()).toContainText(`The link ${ends} is cut.`);
    await button(page, 'Go to the result').click();
    await settle(page);
  }
  await expect(answerCard(page)).toContainText('z is now 10 away from u instead of 7.');
  await expect(node(page, 'z')).toHaveAccessibleName(/\b10\b/);
  await isAccessible(page, '.answercard');
  await page.getByRole('group', { name: 'Earlier actions' }).getByRole('button').click();
  await expect(items(page).first()).toContainText('The link u–x is cut.', WORK);
  // Another layout mounts the card anew.
  for (const width of [390, 1440]) {
    const card = await answerCard(page).elementHandle();
    await page.setViewportSize({ width, height: 900 });
    await page.waitForFunction((old) => !old?.isConnected, card);
    await settle(page);
  }
  const later = page.getByRole('group', { name: 'Later actions' }).getByRole('button');
  await expect(later).toHaveCSS('text-decoration-line', 'line-through');
  await later.press('Enter');
  await expect(answerCard(page)).toContainText('z is now 10 away', WORK);
});

test('Auto stands still until the list of steps has loaded', async ({ page }) => {
  await page.route(/deferred-ui-/, async (route) => {
    await page.evaluate(async () => {
      for (let frame = 0; frame < 20; frame++) await new Promise(requestAnimationFrame);
    });
    await route.continue();
  });
  await page.context().route(/worker-key-steps-/, () => {});
  await page.goto('#/commit-count');
  await expect(page.locator('main')).toHaveAttribute('data-time', '1000000', WORK);
});

test('the answer about two runs is computed before the question, and shown only after it', async ({ page }) => {
  await openScenario(page, 'balance-plain-or-weighted');
  await expect(items(page).first()).toBeVisible(WORK);
  await settle(page);
  const answer = page.locator('.answercard[aria-busy="false"] p.answer');
  await expect(answer).toHaveCount(0);
  // A worker that had yet to compute the answer would need this code.
  await page.context().route(/worker-two-tapes-/, () => {});
  await answerCard(page).locator('.suggestion').click();
  await expect(answer).toBeVisible(WORK);
});
