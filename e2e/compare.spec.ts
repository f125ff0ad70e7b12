// Two policies under the same arrivals, side by side on one clock: by mouse, by keyboard, and what is done to which.
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import {
  answerCard,
  button,
  caption,
  clickAt,
  goTo,
  keySteps,
  now,
  openScenario,
  pause,
  placeOfNode,
  settle,
  standsAt,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

/** Round-robin (A) beside weighted round-robin (B), over three servers of different speed. */
const SCENARIO = 'balance-plain-or-weighted';

function run(page: Page, letter: 'A' | 'B'): Locator {
  return page.getByRole('group', { name: `Run ${letter}`, exact: true });
}

function node(page: Page, letter: 'A' | 'B', label: string): Locator {
  return run(page, letter).getByRole('button', { name: new RegExp(`^${label}, `) });
}

function policy(page: Page, letter: 'A' | 'B'): Locator {
  return run(page, letter).getByRole('button', { name: /^policy: / });
}

async function openPair(page: Page): Promise<void> {
  await openScenario(page, SCENARIO, '2.5 s');
}

/** The names of all nodes and links of a run, with what they say of their state, and its slots as they are drawn. */
async function picture(page: Page, letter: 'A' | 'B'): Promise<string> {
  const names = await run(page, letter)
    .getByRole('group', { name: 'Network' })
    .getByRole('button')
    .evaluateAll((marks) => marks.map((mark) => mark.getAttribute('aria-label')));
  return JSON.stringify([names, await run(page, letter).locator('.pill').count()]);
}

const both = async (page: Page): Promise<readonly string[]> => [await picture(page, 'A'), await picture(page, 'B')];

async function fromMenu(page: Page, name: RegExp): Promise<void> {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name }).click();
}

test('a step is one event of the focused run, and back shows both as they were', async ({ page }) => {
  await openPair(page);
  for (const letter of ['A', 'B'] as const) {
    await clickAt(page, await placeOfNode(node(page, letter, 'LB')));
    await page.keyboard.press('Escape');
    await settle(page);
    const { event } = await now(page);
    const seen = [await both(page)];
    for (let step = 1; step <= 5; step++) {
      await page.keyboard.press('ArrowRight');
      await standsAt(page, event + step);
      seen.push(await both(page));
    }
    for (let step = 4; step >= 0; step--) {
      await page.keyboard.press('ArrowLeft');
      await standsAt(page, event + step);
      expect(await both(page)).toEqual(seen[step]);
    }
  }
});

test('both stand at the same time, whichever is focused; playing and scrubbing move both', async ({ page }) => {
  await openPair(page);
  const { time } = await now(page);
  const before = await both(page);
  await clickAt(page, await placeOfNode(node(page, 'B', 'LB')));
  expect((await now(page)).time).toBe(time);
  // Run B repeats itself every five requests.
  await goTo(page, '3.01 s');
  const later = await both(page);
  for (const at of [0, 1]) expect(later[at]).not.toBe(before[at]);
  await button(page, 'Play').click();
  await expect.poll(async () => (await now(page)).time, WORK).toBeGreaterThan(3_010_000_000);
  await pause(page);
  await goTo(page, '2.5 s');
  expect(await both(page)).toEqual(before);
});

test('what is done to a server is done in both, what is set at a balancer in one; undo takes back the latest', async ({
  page,
}) => {
  await openPair(page);
  await clickAt(page, await placeOfNode(node(page, 'A', 'S1')), { button: 'right' });
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await settle(page);
  for (const letter of ['A', 'B'] as const) {
    await expect(node(page, letter, 'S1')).toHaveAccessibleName(/, down/);
  }
  await policy(page, 'B').click();
  await page.getByRole('menuitemradio', { name: /^Least connections/ }).click();
  await settle(page);
  await expect(policy(page, 'B')).toHaveAccessibleName('policy: Least connections');
  await expect(policy(page, 'A')).toHaveAccessibleName('policy: Round-robin');
  await expect(button(page, /^Undo: .*policy/)).toBeEnabled();
  // Undo is asked for while the other run is looked at.
  await clickAt(page, await placeOfNode(node(page, 'A', 'LB')));
  await button(page, /^Undo: .*policy/).click();
  await settle(page);
  await expect(policy(page, 'B')).toHaveAccessibleName('policy: Smooth weighted round-robin (nginx)');
  for (const letter of ['A', 'B'] as const) {
    await expect(node(page, letter, 'S1')).toHaveAccessibleName(/, down/);
  }
  await page.keyboard.press('Control+z');
  await settle(page);
  for (const letter of ['A', 'B'] as const) {
    await expect(node(page, letter, 'S1')).not.toHaveAccessibleName(/, down/);
  }
  await page.keyboard.press('Control+Shift+Z');
  await settle(page);
  for (const letter of ['A', 'B'] as const) {
    await expect(node(page, letter, 'S1')).toHaveAccessibleName(/, down/);
  }
});

test('the caption says what both made of the same request', async ({ page }) => {
  await openScenario(page, 'balance-unequal', '2.5 s');
  for (let steps = 0; steps < 40; steps++) {
    if (/takes S\d, which is next in turn\..*samples S\d/s.test(await caption(page).innerText())) return;
    const { event } = await now(page);
    await page.keyboard.press('ArrowRight');
    await standsAt(page, event + 1);
  }
  throw new Error('40 events, and none of them is a choice');
});

test('runs that no policy names are compared by a setting, which stands above each', async ({ page }) => {
  await openScenario(page, 'raft-chaos');
  await fromMenu(page, /^Compare two runs/);
  await page.getByRole('menuitem', { name: 'PreVote before an election: on' }).click();
  await settle(page);
  await expect(run(page, 'A')).toContainText('PreVote off');
  await expect(run(page, 'B')).toContainText('PreVote on');
});

test('a run is compared by the menu, and one of the two goes on alone', async ({ page }) => {
  await openScenario(page, 'balance-round-robin', '0.4 s');
  const { event, time } = await now(page);
  await fromMenu(page, /^Compare with another policy/);
  await page.getByRole('menuitemradio', { name: /^Shortest queue|^Join shortest queue|^Shortest line/ }).click();
  await expect(run(page, 'B').getByRole('group', { name: 'Network' })).toBeVisible(WORK);
  await settle(page);
  expect(await now(page)).toEqual({ event, time });
  await clickAt(page, await placeOfNode(node(page, 'B', 'LB')));
  await fromMenu(page, /^Keep only run B/);
  await expect(run(page, 'B')).toBeHidden();
  await settle(page);
  await expect(page.locator('.runhead').getByRole('button', { name: /^policy: / })).not.toHaveAccessibleName(
    'policy: Round-robin',
  );
  expect((await now(page)).time).toBe(time);
  await page.keyboard.press('ArrowRight');
  await settle(page);
});

test('a weighted policy on unequal servers is offered weights by speed, and a second run starts with them', async ({
  page,
}) => {
  await openScenario(page, 'balance-plain-or-weighted');
  await expect(run(page, 'B').locator('[data-weight]')).toHaveText(['2', '2', '1']);
  await policy(page, 'A').click();
  await page.getByRole('menuitemradio', { name: /^Weighted random/ }).click();
  await button(page, 'Set weights by speed').click();
  await expect(caption(page)).toContainText('You set the weights to 2, 2, 1.', WORK);
  await goTo(page, '2.1 s');
  await expect(run(page, 'A').locator('[data-weight]')).toHaveText(['2', '2', '1']);
  await expect(button(page, 'Set weights by speed')).toBeHidden();

  await openScenario(page, 'balance-unequal');
  await fromMenu(page, /^Keep only run A/);
  await expect(run(page, 'B')).toBeHidden();
  await fromMenu(page, /^Compare with another policy/);
  await page.getByRole('menuitemradio', { name: /^Smooth weighted.*with weights by speed/ }).click();
  await expect(run(page, 'B').locator('[data-weight]')).toHaveText(['9', '5', '5', '3'], WORK);
});

test('by keyboard: the run in which the focus is is the one that is looked at, and its policy is set and stepped back over', async ({
  page,
}) => {
  await openPair(page);
  await policy(page, 'B').focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.type('Rou');
  await page.keyboard.press('Enter');
  await settle(page);
  await expect(policy(page, 'B')).toHaveAccessibleName('policy: Round-robin');
  await expect(caption(page)).toContainText('You set the policy to Round-robin.');
  const { event } = await now(page);
  await page.keyboard.press('ArrowLeft');
  await standsAt(page, event - 1);
  await expect(policy(page, 'B')).toHaveAccessibleName('policy: Smooth weighted round-robin (nginx)');
});

test('two runs break no rule of accessibility, and say whether they get the same requests', async ({ page }) => {
  await openScenario(page, 'balance-unequal', '2.5 s');
  await isAccessible(page);

  await expect(page.getByText('Both runs get the same requests.')).toBeVisible();
  await openScenario(page, 'balance-closed-loop');
  await expect(page.getByText('Clients wait for answers, so the runs’ requests differ.')).toBeVisible();
});

test('a link holds both runs, with what was done in both and in one alone, and is undone as it was done', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openPair(page);
  await clickAt(page, await placeOfNode(node(page, 'A', 'S3')));
  await page.keyboard.press('k');
  await settle(page);
  const { time } = await now(page);
  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Both runs are in it');
  await expect(dialog).toContainText('The link is on the clipboard.', WORK);
  await visit(page, await dialog.getByRole('textbox').first().inputValue());
  for (const letter of ['A', 'B'] as const) {
    await expect(node(page, letter, 'S3')).toHaveAccessibleName(/, down/);
  }
  await expect(policy(page, 'A')).toHaveAccessibleName(/Round-robin/);
  await expect(policy(page, 'B')).toHaveAccessibleName(/Smooth weighted round-robin/);
  expect(await now(page)).toMatchObject({ time });
  await page.keyboard.press('Control+z');
  await settle(page);
  for (const letter of ['A', 'B'] as const) {
    await expect(node(page, letter, 'S3')).not.toHaveAccessibleName(/, down/);
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('one run is on the stage at a time, and a switch turns to the other', async ({ page }) => {
    await openScenario(page, SCENARIO);
    await expect(policy(page, 'A')).toBeVisible();
    await expect(run(page, 'B')).toBeHidden();
    await page.getByRole('button', { name: /^B /, pressed: false }).first().tap();
    await expect(policy(page, 'B')).toBeVisible();
    await expect(run(page, 'A')).toBeHidden();
    const place = await placeOfNode(node(page, 'B', 'S1'));
    await page.touchscreen.tap(place.x, place.y);
    await expect(page.getByRole('tab', { name: 'Inspector' })).toBeVisible();
    const { event } = await now(page);
    await button(page, 'Step forward').click();
    await standsAt(page, event + 1);
  });
});

test('an action in run B alone stays in the list after one in both runs, and a click leads back', async ({ page }) => {
  await openScenario(page, 'balance-weighted');
  await node(page, 'B', 'S2').press('Enter');
  await button(page, /^More: weight/i).click();
  await expect(keySteps(page)).toContainText('S2’s weight is now 2.', WORK);
  await node(page, 'A', 'S3').click({ button: 'right' });
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  await expect(keySteps(page)).toContainText('S3 crashes.', WORK);
  await button(page, '1. Set the weight of S2 to 2').click();
  await expect(keySteps(page)).toContainText('S2’s weight is now 2.', WORK);
  await expect(button(page, '2. Crash S3')).toBeVisible();
});

test('a weight that is changed in run A has its own answer, and a click on it takes back a later one in run B', async ({
  page,
}) => {
  await openScenario(page, 'balance-weighted');
  await node(page, 'A', 'S2').press('Enter');
  await button(page, /^More: weight/i).click();
  await expect(answerCard(page)).toContainText('Set the weight of S2 to 2', WORK);
  await expect(keySteps(page)).toContainText('S2’s weight is now 2.', WORK);
  await expect(keySteps(page).getByText('B', { exact: true })).toHaveCount(0);

  await node(page, 'B', 'S3').press('Enter');
  await button(page, /^More: weight/i).click();
  await expect(keySteps(page)).toContainText('S3’s weight is now 2.', WORK);
  await button(page, '1. Set the weight of S2 to 2').click();
  await expect(keySteps(page)).toContainText('S2’s weight is now 2.', WORK);
  await expect(button(page, '2. Set the weight of S3 to 2')).toBeVisible();
});
