// A design is mended under its fault, and an action on two runs is answered for each.
import type { Locator, Page } from 'playwright/test';
import { answerCard, button, goTo, node, openScenario, pause, placeOfNode, reload, WORK } from './support/person.ts';
import { openDesign, watchFailure } from './support/design.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

const design = `parts:
  users: { is: clients, rate: 10/s, calls: lb, timeout: 1s }
  lb: { is: balancer, calls: api }
  api: { is: service, workers: 4, work: 10ms }
`;

const label = (page: Page): Locator => answerCard(page).locator('.chip');
const sentences = (page: Page): Locator => answerCard(page).locator('.answer');
const nodeIn = (page: Page, letter: 'A' | 'B', name: string): Locator =>
  page
    .getByRole('group', { name: `Run ${letter}`, exact: true })
    .getByRole('button', { name: new RegExp(`^${name}, `) });

async function set(page: Page, name: string, value: string): Promise<void> {
  const field = page.getByRole('textbox', { name, exact: true });
  await field.fill(value);
  await field.press('Enter');
}

const FEWER_FAIL = /requests fail, instead of \d+/;

test('a weak spot stays through a useless edit and a useful one, and both designs stand side by side', async ({
  page,
}) => {
  await openDesign(page, design);
  await button(page, 'Find weak spots').click();
  await watchFailure(page, 'api', 'crashes');
  await expect(sentences(page)).toContainText('fail', WORK);

  await button(page, /^api\b.*Service/i).click();
  await set(page, 'Workers per instance', '5');
  await expect(label(page)).toHaveText('api: Workers per instance 4 → 5', WORK);
  await expect(sentences(page)).toHaveText(/fail, as without the change/, WORK);

  await set(page, 'Instances', '3');
  await expect(label(page)).toHaveText('api: Instances 1 → 3', WORK);
  await expect(sentences(page)).toContainText(FEWER_FAIL, WORK);

  await pause(page);
  await button(page, 'See both side by side').click();
  await expect(nodeIn(page, 'B', 'api-3')).toBeVisible(WORK);
  await expect(sentences(page)).toContainText(FEWER_FAIL, WORK);
  await goTo(page, '2 s');
  await nodeIn(page, 'B', 'api-2').press('k');
  await expect(label(page)).toHaveText(/Crash .?api-2/, WORK);
  await nodeIn(page, 'A', 'lb').press('k');
  await expect(sentences(page)).toHaveCount(2, WORK);
  await goTo(page, '6 s');
  await expect(nodeIn(page, 'A', 'api')).toHaveAccessibleName(/, down/);
  await expect(nodeIn(page, 'B', 'api-1')).toHaveAccessibleName(/, down/);

  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(sentences(page)).toContainText([FEWER_FAIL], WORK);
  await reload(page);
  await button(page, 'See one run').click();
  await expect(label(page)).toHaveText('api: Instances 1 → 3', WORK);
});

test('one run is seen again in the view from which the user came', async ({ page }) => {
  await openDesign(page, design);
  await button(page, 'Nodes').click();
  await goTo(page, '2 s');
  await node(page, 'api').press('k');
  await button(page, 'See both side by side').click();
  await button(page, 'See one run').click();
  await expect(button(page, 'Nodes')).toHaveAttribute('aria-pressed', 'true');
});

test('after a reload, Crash all also hits the instance that an edit adds', async ({ page }) => {
  await openDesign(page, `${design.replace('workers: 4', 'count: 2, calls: db')}  db: { is: database, count: 2 }\n`);
  await expect(button(page, /^db\b.*Database/i)).toContainText('×2');
  await goTo(page, '2 s');
  await button(page, /^api\b.*Service/i).click();
  await button(page, 'Crash all').first().click();
  await expect(sentences(page)).toContainText('fail', WORK);
  await reload(page);

  await button(page, /^api\b.*Service/i).click();
  await set(page, 'Instances', '3');
  await expect(label(page)).toHaveText('api: Instances 2 → 3', WORK);
  await expect(page.getByRole('group', { name: 'Earlier actions' })).toHaveText('1. Crash api');
  await pause(page);
  await button(page, 'See both side by side').click();
  await expect(nodeIn(page, 'B', 'api-3')).toBeVisible(WORK);
  await goTo(page, '3 s');
  await expect(nodeIn(page, 'B', 'api-3')).toHaveAccessibleName(/crashed|down/);
});

test('a fault whose target an edit removes is named, and leaves both runs', async ({ page }) => {
  await openDesign(page, design.replace('workers: 4', 'count: 3'));
  await pause(page);
  await goTo(page, '3 s');
  await button(page, /^api\b.*Service/i).click();
  await button(page, 'Crash api-3').click();
  await set(page, 'Instances', '2');
  await expect(answerCard(page)).toContainText(/the target is gone or was edited: Crash .?api-3/, WORK);
  await button(page, 'See both side by side').click();
  await expect(nodeIn(page, 'B', 'api-2')).toBeVisible(WORK);
  await goTo(page, '4 s');
  await expect(nodeIn(page, 'A', 'api-3')).not.toHaveAccessibleName(/, down/);
});

test('a crash in two runs is answered for A and for B', async ({ page }) => {
  await openScenario(page, 'balance-plain-or-weighted');
  await nodeIn(page, 'A', 'LB').press('k');
  await expect(sentences(page)).toHaveText(
    [/\b[78]\d\d of [78]\d\d requests fail/, /\b[78]\d\d of [78]\d\d requests fail/],
    WORK,
  );
  await expect(label(page)).toHaveText(/^Crash/);
  await answerCard(page).getByRole('button', { name: 'Undo' }).click();
  await expect(button(page, 'Show the answer')).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('lifting the finger chooses nothing in the menu under it, and a tap brings Crash into view', async ({
    page,
  }) => {
    // In a low window the menu moves up, under the finger.
    const size = page.viewportSize()!;
    await page.setViewportSize({ ...size, height: 600 });
    await openScenario(page, 'raft-election', '1 s');
    const touch = await page.context().newCDPSession(page);
    const place = await placeOfNode(node(page, 'S5'));
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [place] });
    await page.waitForFunction(({ x, y }) => document.elementFromPoint(x, y)?.closest('[role=menuitem]'), place);
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await page.getByRole('menuitem', { name: 'Inspect' }).tap();
    await expect(node(page, 'S5')).not.toHaveAccessibleName(/, down/);

    await page.setViewportSize(size);
    await node(page, 'S2').tap();
    const crash = page.getByRole('region', { name: 'Inspector' }).getByRole('button', { name: 'Crash', exact: true });
    await expect(crash).toBeInViewport({ ratio: 1 });
    await crash.tap();
    await expect(sentences(page)).toBeInViewport(WORK);
  });
});
