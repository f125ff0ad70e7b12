// Someone who knows a drawing program, and has not read the manual.
import type { Locator, Page } from 'playwright/test';
import { openDesign } from './support/design.ts';
import {
  answerCard,
  button,
  clickAt,
  cutLinks,
  drag,
  goTo,
  keySteps,
  link,
  network,
  node,
  openScenario,
  pause,
  placeOfNode,
  reload,
  settle,
  untilIdle,
  visit,
  WORK,
  type WindowPoint,
} from './support/person.ts';
import { openShortened } from './support/shortened.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

const part = (page: Page, name: string): Locator => page.locator(`[data-part=${name}]`);
const arrow = (page: Page, from: string, to: string): Locator =>
  page.locator(`.arrow[data-from=${from}][data-to=${to}]`);
const selectedParts = (page: Page): Locator => page.locator('.partcard[aria-pressed=true] b');
const selectedNodes = (page: Page): Locator => page.locator('[data-node]:has(.selr)');
const crashedNodes = (page: Page): Locator => page.locator('[data-node][aria-label*=", down"]');
const menuItem = (page: Page, name: string): Locator => page.getByRole('menuitem', { name, exact: true });
const shifted = ({ x, y }: WindowPoint, right: number, down: number): WindowPoint => ({ x: x + right, y: y + down });
const placesIn = async (page: Page) =>
  page.locator('.part').evaluateAll((cards) => cards.map(({ style }) => `${style.left} ${style.top}`));

async function command(page: Page, key: string): Promise<void> {
  await page.keyboard.press(`ControlOrMeta+${key}`);
  await untilIdle(page);
}

async function selectNodes(page: Page, first: Locator, second: Locator): Promise<void> {
  await clickAt(page, await placeOfNode(first));
  await settle(page);
  await second.hover();
  await page.keyboard.down('Shift');
  await clickAt(page, await placeOfNode(second));
  await page.keyboard.up('Shift');
  await expect(page.getByRole('heading', { name: '2 selected' })).toBeVisible();
}

async function dragBoxAround(page: Page, ...items: readonly Locator[]): Promise<void> {
  const boxes = await Promise.all(items.map(async (item) => (await item.boundingBox())!));
  const [xs, ys] = [boxes.flatMap(({ x, width }) => [x, x + width]), boxes.flatMap(({ y, height }) => [y, y + height])];
  await drag(page, { x: Math.max(...xs) + 6, y: Math.max(...ys) + 6 }, { x: Math.min(...xs), y: Math.min(...ys) });
}

test('two duplicated Raft servers become voters, and two selected ones crash or are cut off in one step', async ({
  page,
}) => {
  await openScenario(page, 'raft-small', '500ms');
  await selectNodes(page, node(page, 'S1'), node(page, 'S2'));
  await command(page, 'd');
  await expect(selectedNodes(page)).toHaveText([/S4/, /S5/], WORK);
  await expect(link(page, 'S4–S5').or(link(page, 'S5–S4'))).toBeAttached();
  await page.keyboard.press('Escape');
  await expect(keySteps(page)).toContainText(/S5 (is|are) added and linked/, WORK);
  await goTo(page, '1s');
  await selectNodes(page, node(page, 'S1'), node(page, 'S2'));
  await button(page, 'Crash').click();
  await expect(crashedNodes(page)).toHaveCount(2, WORK);
  await expect(answerCard(page)).toContainText('reaches a majority: 3 of 5 servers', WORK);
  await command(page, 'z');
  await expect(crashedNodes(page)).toHaveCount(0);
  await clickAt(page, await placeOfNode(node(page, 'S2')), { button: 'right' });
  await menuItem(page, 'Cut off from the rest').click();
  await expect(link(page, 'S1–S3').and(cutLinks(page))).toBeAttached(WORK);
  await expect(link(page, 'S1–S2').and(cutLinks(page))).toHaveCount(0);
  await reload(page);
  await expect(node(page, 'S5')).toBeVisible();
});

test('routers in a box are moved, pasted and deleted, each as one undo step', async ({ page }) => {
  await openShortened(page, 'routing-abilene', '1s', { seconds: 12 });
  const [denver, kansas, nodes] = [node(page, 'DNVR'), node(page, 'KSCY'), page.locator('.sheetview [data-node]')];
  await dragBoxAround(page, denver, kansas);
  await expect(selectedNodes(page)).toHaveCount(2);
  await settle(page);
  await denver.hover();
  const [from, other] = [await placeOfNode(denver), await placeOfNode(kansas)];
  await drag(page, from, shifted(from, 0, -50));
  expect((await placeOfNode(kansas)).y).toBeCloseTo(other.y - 50, -1);
  await command(page, 'z');
  expect([await placeOfNode(denver), await placeOfNode(kansas)]).toEqual([from, other]);

  await command(page, 'c');
  await command(page, 'v');
  await expect(selectedNodes(page)).toHaveText([/DNVR2/, /KSCY2/], WORK);
  await expect(link(page, 'DNVR2–KSCY2')).toBeAttached();
  await expect(link(page, 'DNVR2–KSCY')).toHaveCount(0);
  await page.keyboard.press('Delete');
  await expect(nodes).toHaveCount(11, WORK);
  await expect(denver).toBeVisible();
  await command(page, 'z');
  await expect(nodes).toHaveCount(13);
  await command(page, 'a');
  await expect(selectedNodes(page)).toHaveCount(13);
  await page.keyboard.press('Escape');
  await expect(selectedNodes(page)).toHaveCount(0);
});

test('two selected servers crash in both of two runs, and one undo brings all back', async ({ page }) => {
  await openScenario(page, 'balance-plain-or-weighted', '1s');
  await selectNodes(page, node(page, 'S1').last(), node(page, 'S2').last());
  await page.keyboard.press('k');
  await expect(crashedNodes(page)).toHaveCount(4, WORK);
  await command(page, 'z');
  await expect(crashedNodes(page)).toHaveCount(0);
});

test('a new node is dragged onto another through its open name field', async ({ page }) => {
  await openScenario(page, 'sheet-drag');
  for (const [label, x] of [
    ['n1', 200],
    ['n2', 500],
  ] as const) {
    await network(page).dblclick({ position: { x, y: 200 } });
    await expect(node(page, label)).toBeVisible(WORK);
    await settle(page);
  }
  await expect(page.locator('.sheetfield')).toBeFocused();
  await drag(page, await placeOfNode(node(page, 'n2')), await placeOfNode(node(page, 'n1')));
  await expect(page.locator('.sheetview [data-link]')).toHaveCount(1, WORK);
});

test('a system of twelve parts is built from copies, rearranged, and opens so from its link', async ({
  page,
  browser,
}) => {
  await visit(page, '?paused#/my-system-1');
  await page.locator('.partsheet').dblclick();
  await menuItem(page, 'Add: Clients').click();
  for (const kind of ['Load balancer', 'Service', 'Database']) await button(page, `Add: ${kind}`).click();
  await expect(part(page, 'database')).toBeVisible(WORK);
  await pause(page);
  await part(page, 'service').dblclick();
  await page.keyboard.type('database\n');
  await expect(page.locator('.sheetfield')).toHaveJSProperty('validationMessage', 'The name database is taken.');
  await command(page, 'a');
  await page.keyboard.type('api\n');
  await expect(selectedParts(page)).toHaveText(['api'], WORK);

  await dragBoxAround(page, part(page, 'api'), part(page, 'database'));
  await command(page, 'd');
  await expect(selectedParts(page)).toHaveText(['api2', 'database2'], WORK);
  await expect(arrow(page, 'api2', 'database2')).toBeAttached();
  await expect(arrow(page, 'balancer', 'api2')).toBeAttached();
  for (const key of ['a', 'c', 'v']) await command(page, key);
  await expect(page.locator('.partcard')).toHaveCount(12, WORK);
  await page.keyboard.press('Delete');
  await expect(page.locator('.partcard')).toHaveCount(6, WORK);
  await command(page, 'z');
  await expect(page.locator('.partcard')).toHaveCount(12, WORK);
  await settle(page);

  await part(page, 'api4').click();
  await part(page, 'database4').click({ modifiers: ['Shift'] });
  const [before, grip] = [await placesIn(page), shifted((await part(page, 'api4').boundingBox())!, 20, 20)];
  await drag(page, grip, shifted(grip, -60, 40));
  const arranged = await placesIn(page);
  expect(arranged.filter((place) => !before.includes(place))).toHaveLength(2);
  await button(page, 'Share').click();
  const address = page.getByRole('dialog').getByRole('textbox').first();
  await expect(address).toHaveValue(/\?r=/, WORK);
  const other = await browser.newPage({ serviceWorkers: 'block' });
  await visit(other, await address.inputValue());
  await expect.poll(async () => placesIn(other)).toEqual(arranged);
  await other.close();
});

async function openShop(page: Page): Promise<void> {
  await openDesign(
    page,
    'parts:\n  users: { is: clients, rate: 5/s, calls: api }\n  api: { is: service, calls: db }\n  db: database\n',
  );
  await pause(page);
}

test('Ctrl+X takes away a router, a server or a part, and Ctrl+V brings it back with its links', async ({ page }) => {
  const cutAndPaste = async (item: Locator): Promise<void> => {
    await command(page, 'x');
    await expect(item).toHaveCount(0, WORK);
    await command(page, 'v');
  };
  for (const [id, name, linked] of [
    ['routing-two-cuts', 'DNVR', 'DNVR2–KSCY'],
    ['paxos-round', 'S3', 'S1–S3'],
  ] as const) {
    await openScenario(page, id, '100ms');
    await clickAt(page, await placeOfNode(node(page, name)));
    await cutAndPaste(node(page, name));
    await expect(link(page, linked)).toBeAttached(WORK);
  }
  await openShop(page);
  await part(page, 'api').click();
  const places = await placesIn(page);
  await cutAndPaste(part(page, 'api'));
  await expect(arrow(page, 'api', 'db')).toBeAttached(WORK);
  await expect(arrow(page, 'users', 'api')).toBeAttached();
  await expect.poll(async () => placesIn(page)).toEqual(places);
});

test('parts are cut, pasted and renamed as in a drawing program', async ({ page }) => {
  await test.step('a cut part that is pasted at the pointer returns to its place by Undo', async () => {
    await openShop(page);
    await part(page, 'db').click();
    const places = await placesIn(page);
    await command(page, 'x');
    await expect(part(page, 'db')).toHaveCount(0, WORK);
    await page.locator('.partsheet').click({ button: 'right', position: { x: 200, y: 480 } });
    await menuItem(page, 'Paste').click();
    await expect(part(page, 'db')).toBeVisible(WORK);
    expect(await placesIn(page)).not.toEqual(places);
    await command(page, 'z');
    await expect(part(page, 'db')).toHaveCount(0, WORK);
    // The move is a step of its own, between the cut and the paste.
    for (const key of ['z', 'z']) await command(page, key);
    await expect.poll(async () => placesIn(page)).toEqual(places);
  });

  await test.step('a double-click on an instance renames its part', async () => {
    await button(page, 'Nodes').click();
    await settle(page);
    await node(page, 'api').dblclick();
    await page.locator('.sheetfield').fill('web');
    await page.keyboard.press('Enter');
    await expect(node(page, 'web')).toBeVisible(WORK);
    await button(page, 'Parts').click();
    await expect(arrow(page, 'web', 'db')).toBeAttached();
  });
});

test('two parts are cut off and crashed at once, an arrow is deleted, and the middle button pans', async ({ page }) => {
  await openShop(page);
  await goTo(page, '2 s');
  await part(page, 'api').click();
  await part(page, 'db').press('Shift+Enter');
  await part(page, 'db').click({ button: 'right' });
  await menuItem(page, 'Cut off from the rest').click();
  await expect(page.locator('.arrow.severed')).toHaveAttribute('data-to', 'api', WORK);
  await button(page, 'Crash').click();
  await expect(page.locator('.partcard.crashed')).toHaveCount(2, WORK);
  await command(page, 'z');
  await expect(page.locator('.partcard.crashed')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(selectedParts(page)).toHaveCount(0);
  await clickAt(page, shifted((await arrow(page, 'api', 'db').locator('.tip').boundingBox())!, 0, 5));
  await page.keyboard.press('Delete');
  await expect(arrow(page, 'api', 'db')).toHaveCount(0, WORK);
  await settle(page);

  const { x, y } = (await part(page, 'api').boundingBox())!;
  await page.mouse.move(x, y - 30);
  await page.mouse.down({ button: 'middle' });
  await page.mouse.move(x + 50, y - 30);
  await page.mouse.up({ button: 'middle' });
  await expect.poll(async () => (await part(page, 'api').boundingBox())!.x).toBeCloseTo(x + 50, -1);
});

test.describe('with a finger', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  async function holdAndPan(page: Page, item: Locator): Promise<void> {
    const session = await page.context().newCDPSession(page);
    const touch = async (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: WindowPoint[]) =>
      session.send('Input.dispatchTouchEvent', { type, touchPoints });
    await settle(page);
    const box = (await item.boundingBox())!;
    await touch('touchStart', shifted(box, box.width / 2, box.height / 2));
    await expect(menuItem(page, 'Duplicate')).toBeVisible();
    await touch('touchEnd');
    await expect(page.getByRole('menuitem').last()).toBeInViewport();
    await page.keyboard.press('Escape');
    const empty = { x: 14, y: box.y + box.height + 45 };
    await Promise.all([touch('touchStart', empty), touch('touchMove', shifted(empty, 40, 0)), touch('touchEnd')]);
    await expect.poll(async () => (await item.boundingBox())!.x).toBeGreaterThan(box.x + 20);
  }

  test('the menu of a node stays open, the background pans, and a tap brings Crash into view', async ({ page }) => {
    await openScenario(page, 'raft-election', '1s');
    await holdAndPan(page, node(page, 'S4').locator('.rim'));
    await expect(crashedNodes(page)).toHaveCount(0);
    await button(page, 'Fit').tap();
    await node(page, 'S4').tap();
    await expect(button(page, 'Crash')).toBeInViewport({ ratio: 1 });
  });

  test('buttons zoom the parts in and out, the menu of a part stays open, and the background pans', async ({
    page,
  }) => {
    await openShop(page);
    const width = async () => (await part(page, 'api').boundingBox())!.width;
    const fitted = await width();
    await button(page, 'Zoom in').tap();
    await expect.poll(width).toBeGreaterThan(1.3 * fitted);
    await button(page, 'Zoom out').tap();
    await expect.poll(width).toBeCloseTo(fitted, 0);
    await holdAndPan(page, part(page, 'api'));
  });
});
