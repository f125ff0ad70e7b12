// Five routers drawn, named and joined; Dijkstra's algorithm from the third, a cut, and the link to it in another
// browser: by mouse, by keys alone, by touch.
import type { Browser, Locator, Page } from 'playwright/test';
import {
  answerCard,
  clickAt,
  goTo,
  openGallery,
  openScenario,
  placeOfNode,
  settle,
  standsAt,
  untilOpened,
  visit,
  WORK,
  type WindowPoint,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

const words = {
  en: {
    draw: 'Draw your own',
    runs: 'What runs on this network',
    first: 'Who begins',
    here: 'Shortest path from here',
    share: 'Share',
    undo: /^Undo/,
    forward: 'Step forward',
  },
  zh: {
    draw: '画自己的网络',
    runs: '在这个网络上运行什么',
    first: '由谁开始',
    here: '从这里出发',
    share: '分享',
    undo: /^撤销/,
    forward: '前进一步',
  },
} as const;
type Language = keyof typeof words;

const names = ['Home', '咖啡馆', 'Lab', 'Park', 'Pier'];
/** Shares of the stage's width and height. */
const places: readonly (readonly [number, number])[] = [
  [0.2, 0.35],
  [0.45, 0.2],
  [0.4, 0.72],
  [0.72, 0.3],
  [0.7, 0.68],
];
const links = [
  ['Home', '咖啡馆', 4],
  ['Home', 'Lab', 3],
  ['咖啡馆', 'Lab', 2],
  ['咖啡馆', 'Park', 12],
  ['Lab', 'Pier', 6],
  ['Lab', 'Park', 1],
] as const;

function node(page: Page, name: string): Locator {
  return page.locator(`.sheetview [data-node][aria-label^="${name}"]`);
}

/** The one field on the sheet takes what is typed. */
async function write(page: Page, what: string): Promise<void> {
  await expect(page.locator('.sheetfield')).toBeFocused();
  await page.keyboard.insertText(what);
  await page.keyboard.press('Enter');
  await expect(page.locator('.sheetfield')).toHaveCount(0);
  await settle(page);
}

async function stage(page: Page): Promise<(place: readonly [number, number]) => WindowPoint> {
  const box = (await page.locator('.sheetview').boundingBox())!;
  return ([x, y]) => ({ x: box.x + x * box.width, y: box.y + y * box.height });
}

/** Steps to the end. @returns what was tried on the way, as the sheet shows it */
async function stepThrough(page: Page, step: () => Promise<void>): Promise<readonly string[]> {
  const tried: string[] = [];
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (let event = 0; event < 60; event++) {
    await step();
    await standsAt(page, event);
    const [shown] = await page.locator('.tried').allTextContents();
    if (shown) tried.push(shown);
    if (/∞/.test((await page.locator('.faces').allTextContents()).join('')) || event < 10) continue;
    break;
  }
  return tried;
}

/** Opens the link to this run where nothing is known of it. */
async function openElsewhere(page: Page, browser: Browser): Promise<void> {
  const link = page.getByRole('dialog').getByRole('textbox').first();
  await expect(link).toHaveValue(/\?r=/, WORK);
  const address = await link.inputValue();
  const event = await page.locator('main').getAttribute('data-event');
  const other = await (await browser.newContext({ serviceWorkers: 'block' })).newPage();
  await visit(other, address);
  await expect(other.locator('main')).toHaveAttribute('data-event', event!);
  for (const name of names) await expect(node(other, name)).toBeVisible();
  await expect(other.locator('.ln.cut')).toHaveCount(1);
  await other.context().close();
}

for (const language of ['en', 'zh'] as const satisfies readonly Language[]) {
  test.describe(language, () => {
    test.use({ locale: language === 'en' ? 'en-GB' : 'zh-CN' });
    const said = words[language];

    test('by mouse', async ({ page, browser }) => {
      await openGallery(page);
      await page.getByRole('link', { name: said.draw }).click();
      await untilOpened(page);
      const at = await stage(page);
      for (const [index, name] of names.entries()) {
        const { x, y } = at(places[index]!);
        await page.mouse.dblclick(x, y);
        await write(page, name);
      }
      for (const [a, b, cost] of links) {
        const [from, to] = [await placeOfNode(node(page, a)), await placeOfNode(node(page, b))];
        const rim = (await node(page, a).locator('.rim').boundingBox())!;
        await page.mouse.move(from.x, rim.y + 2);
        await page.mouse.down();
        await page.mouse.move(to.x, to.y, { steps: 5 });
        await page.mouse.up();
        await write(page, String(cost));
      }
      await page.locator('.runsbutton').click();
      await page.getByRole('dialog', { name: said.runs }).getByLabel(said.first).selectOption('Pier');
      await page.keyboard.press('Escape');
      await expect(page.locator('.runsbutton')).toContainText('Pier');
      await settle(page);
      await clickAt(page, await placeOfNode(node(page, 'Lab')), { button: 'right' });
      await page.getByRole('menuitem', { name: said.here }).click();
      await expect(page.locator('.runsbutton')).toContainText('Lab');
      const tried = await stepThrough(page, () => page.getByRole('button', { name: said.forward }).click());
      expect(tried.length).toBeGreaterThan(3);
      // From Lab: Park 1, the café 2, Home 3, Pier 6.
      await expect(page.locator('.faces')).toContainText(/Park.*1/);
      await page.locator('[data-link="n1-n3"]').focus();
      await page.keyboard.press('x');
      await expect(page.locator('.ln.cut')).toHaveCount(1);
      await settle(page);
      await page.getByRole('button', { name: said.share }).click();
      await openElsewhere(page, browser);
    });
  });
}

test('by keys alone', async ({ page, browser }) => {
  await openGallery(page);
  await page.getByRole('link', { name: words.en.draw }).focus();
  await page.keyboard.press('Enter');
  await untilOpened(page);
  await page.keyboard.press('n');
  for (const name of names) {
    await page.keyboard.press('n');
    await write(page, name);
  }
  for (const [a, b, cost] of links) {
    await node(page, a).focus();
    await page.keyboard.press('l');
    await expect(page.locator('.stagetip')).toBeVisible();
    for (const _ of names) {
      if ((await node(page, b).and(page.locator(':focus')).count()) === 0) await page.keyboard.press('Tab');
    }
    await page.keyboard.press('Enter');
    await write(page, String(cost));
  }
  await stepThrough(page, () => page.keyboard.press('ArrowRight'));
  await page.locator('[data-link="n1-n3"]').focus();
  await page.keyboard.press('x');
  await expect(page.locator('.ln.cut')).toHaveCount(1);
  await settle(page);
  await page.getByRole('button', { name: 'Share' }).focus();
  await page.keyboard.press('Enter');
  await openElsewhere(page, browser);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('by touch', async ({ page, browser }) => {
    await openGallery(page);
    await page.getByRole('link', { name: words.en.draw }).tap();
    await untilOpened(page);
    const at = await stage(page);
    await page.locator('.runsbutton').tap();
    await expect(page.locator('.drawpopover').getByRole('button', { name: /^Raft/ }).first()).toBeVisible();
    await page.locator('.runsbutton').tap();
    const touch = await page.context().newCDPSession(page);
    for (const [index, name] of names.entries()) {
      const { x, y } = at(places[index]!);
      await page.touchscreen.tap(x, y);
      await page.touchscreen.tap(x, y);
      await write(page, name);
    }
    await page.getByRole('button', { name: 'Add node' }).tap();
    for (const [a, b, cost] of links) {
      const [from, to] = [await placeOfNode(node(page, a)), await placeOfNode(node(page, b))];
      await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
      await touch.send('Input.dispatchTouchEvent', {
        type: 'touchMove',
        touchPoints: [{ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }],
      });
      await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] });
      await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      await write(page, String(cost));
    }
    await stepThrough(page, () => page.getByRole('button', { name: 'Step forward' }).tap());
    await page.getByRole('button', { name: 'Cut', exact: true }).tap();
    const line = (await page.locator('[data-link="n1-n3"] .hit').boundingBox())!;
    await page.touchscreen.tap(line.x + line.width / 2, line.y + line.height / 2);
    await expect(page.locator('.ln.cut')).toHaveCount(1);
    await settle(page);
    await page.getByRole('button', { name: 'Share' }).tap();
    await openElsewhere(page, browser);
  });
});

test('a typed list is kept when it is closed, selecting shifts nothing, and a slow double click renames its node', async ({
  page,
}) => {
  await openScenario(page, 'sheet-list');
  await page.getByRole('button', { name: 'Start from a shape' }).click();
  await page.getByLabel('Paste a list').fill('Home Lab 3');
  await page.keyboard.press('Escape');
  await expect(node(page, 'Home')).toBeVisible();
  await settle(page);
  await node(page, 'Home').hover();
  const { x } = await placeOfNode(node(page, 'Home'));
  await node(page, 'Home').click();
  await expect(page.getByRole('heading', { name: 'Home' })).toBeVisible();
  expect((await placeOfNode(node(page, 'Home'))).x).toBe(x);
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(page.locator('.sheetfield')).toHaveValue('Home');
});

test('the palette opens a sheet, a node that is dropped on another is linked to it, and L goes on from there', async ({
  page,
}) => {
  await openScenario(page, 'routing-textbook');
  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('draw your own\n');
  await expect(page).toHaveURL(/#\/sheet-/);
  await expect(page.locator('.emptynote')).toBeVisible(WORK);
  await settle(page);
  const at = await stage(page);
  for (const [index, name] of ['Home', 'Lab', 'Park'].entries()) {
    const { x, y } = at(places[index]!);
    await page.mouse.dblclick(x, y);
    await write(page, name);
  }
  const [home, lab] = [await placeOfNode(node(page, 'Home')), await placeOfNode(node(page, 'Lab'))];
  await page.mouse.move(home.x, home.y);
  await page.mouse.down();
  await page.mouse.move(lab.x, lab.y, { steps: 3 });
  await page.mouse.up();
  await write(page, '4');
  await expect(page.locator('[data-link="n1-n2"]')).toBeFocused();
  expect((await placeOfNode(node(page, 'Home'))).x).toBeCloseTo(home.x, -1);

  // A dialog gives the keyboard back.
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-link="n1-n2"]')).toBeFocused();
  await page.keyboard.press('l');
  await expect(page.locator('.stagetip')).toContainText('Lab');
});

test('each node gets its role, and all links one latency', async ({ page }) => {
  await openScenario(page, 'sheet-roles');
  await page.getByRole('button', { name: 'Start from a shape' }).click();
  await page.getByLabel('Paste a list').fill('LB A\nLB B\nLB S');
  await page.keyboard.press('Escape');
  await expect(node(page, 'S')).toBeVisible();
  await page.getByRole('button', { name: /^Runs/ }).click();
  await page.getByRole('button', { name: /^Load balancing/ }).click();
  await page.getByRole('combobox', { name: 'Role of B' }).selectOption('Client');
  await expect(page.getByRole('combobox', { name: 'Role of B' })).toHaveValue('client');
  const latency = page.getByRole('textbox', { name: /^Latency.*All links/ });
  await latency.fill('80 ms');
  await latency.press('Enter');
  await expect(latency).toHaveValue(/^80\sms$/);
  await page.getByRole('button', { name: 'Text', exact: true }).click();
  await expect(page.getByRole('textbox', { name: 'The scenario as YAML' })).toContainText(
    /latency: 80ms.*servers: \[\w+\]/s,
  );
});

test('servers without links are offered a link to each other', async ({ page }) => {
  await openScenario(page, 'sheet-unlinked');
  await page.getByRole('button', { name: 'Start from a shape' }).click();
  await page.getByLabel('Paste a list').fill('A\nB\nC\nD');
  await page.keyboard.press('Escape');
  await expect(node(page, 'D')).toBeVisible();
  await page.getByRole('button', { name: /^Runs/ }).click();
  await page.getByRole('button', { name: /^Raft/ }).click();
  await expect(answerCard(page)).toContainText('The servers are not linked', WORK);
  await goTo(page, '1 s');
  await page.getByRole('button', { name: 'Connect them all' }).click();
  await expect(page.getByRole('button', { name: /^Link \w–\w/ })).toHaveCount(6);
  await expect(answerCard(page)).toContainText('leads term 1', WORK);
});
