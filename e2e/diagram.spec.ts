// The diagram of a system: reading it, arranging it, and breaking things in it.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import { openDesign } from './support/design.ts';
import {
  answerCard,
  button,
  goTo,
  node,
  now,
  pause,
  reload,
  settle,
  undoButton,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

const design = `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 1s }
  api: { is: service, count: 2, calls: [db, ads] } # ours
  db: { is: database }
  ads: { is: service }
`;
const autoscaled = design.replace('count: 2', 'count: { min: 2, max: 3 }');

const part = (page: Page, name: string): Locator => page.locator(`[data-part=${name}]`);
const placesIn = async (page: Page) =>
  page.locator('.part').evaluateAll((cards) => cards.map(({ style }) => `${style.left} ${style.top}`));

async function open(page: Page, text: string): Promise<void> {
  await openDesign(page, text);
  await pause(page);
  await goTo(page, '2 s');
}

async function drag(page: Page, name: string, right: number, down: number): Promise<void> {
  const { x, y } = (await part(page, name).boundingBox())!;
  await page.mouse.move(x + 20, y + 20);
  await page.mouse.down();
  await page.mouse.move(x + 20 + right, y + 20 + down, { steps: 4 });
  await page.mouse.up();
}

test('twenty parts are in view, pointing lights the neighbours, and no link passes behind a node', async ({ page }) => {
  await open(page, readFileSync('e2e/fixtures/twenty-parts.yaml', 'utf8'));
  await expect(button(page, /^Arrow from orders to events: publishes/)).toBeAttached();
  await expect(page.locator('.partcard')).toHaveCount(20);
  for (const card of await page.locator('.partcard').all()) await expect(card).toBeInViewport({ ratio: 0.99 });
  expect((await part(page, 'cart').locator('b').boundingBox())!.height).toBeGreaterThan(14);
  await part(page, 'cart').hover();
  await expect(page.locator('.partcard.lit b')).toHaveText(['gateway', 'sessions', 'catalog', 'cart']);
  await isAccessible(page, '.partsheet');

  await button(page, 'Zoom in').click({ clickCount: 2 });
  await expect(part(page, 'cart').getByText('4 workers')).toBeInViewport({ ratio: 0.5 });
  await expect(part(page, 'web')).not.toBeInViewport();
  await button(page, 'Fit').click();
  await expect(part(page, 'web')).toBeInViewport();

  await button(page, 'Nodes').click();
  await settle(page);
  const covered = await page.locator('[data-link] path.net').evaluateAll((paths: SVGPathElement[]) => {
    const boxes = [...document.querySelectorAll('[data-node] .box')].map((box) => box.getBoundingClientRect());
    const isCovered = ({ x, y }: DOMPoint) =>
      boxes.some(({ left, right, top, bottom }) => x > left + 2 && x < right - 2 && y > top + 2 && y < bottom - 2);
    const pointsOf = (path: SVGPathElement) =>
      Array.from({ length: path.getTotalLength() / 5 }, (_, at) =>
        path.getPointAtLength(5 * at).matrixTransform(path.getScreenCTM()!),
      );
    return {
      isDrawn: boxes.length > 20 && paths.length > 20,
      links: paths.filter((path) => pointsOf(path).some(isCovered)).length,
    };
  });
  expect(covered).toEqual({ isDrawn: true, links: 0 });
});

test('a dragged part leaves the run as it is, and stays through a reload, a link and a file', async ({
  page,
  browser,
}) => {
  await open(page, design);
  await part(page, 'ads').press('k');
  await settle(page);
  const [tidy, moment] = [await placesIn(page), await now(page)];
  await drag(page, 'db', -250, 200);
  const arranged = await placesIn(page);
  expect(arranged.map((place, at) => place === tidy[at])).toEqual([true, true, false, true]);
  await button(page, 'Tidy up').click();
  expect(await placesIn(page)).toEqual(tidy);
  await undoButton(page).click();
  await expect.poll(async () => placesIn(page)).toEqual(arranged);
  expect(await now(page)).toEqual(moment);
  await expect(part(page, 'ads')).toContainText('1 crashed');

  await reload(page);
  await expect.poll(async () => placesIn(page)).toEqual(arranged);
  await button(page, 'Text').click();
  const download = page.waitForEvent('download');
  await button(page, 'Download').click();
  const file = readFileSync(await (await download).path(), 'utf8');
  expect(file).toMatch(/# ours.*positions:/s);
  await button(page, 'Share').click();
  const link = page.getByRole('dialog').getByRole('textbox').first();
  await expect(link).toHaveValue(/\?r=/, WORK);
  const other = await browser.newPage({ serviceWorkers: 'block' });
  await visit(other, await link.inputValue());
  await expect.poll(async () => placesIn(other)).toEqual(arranged);
  await openDesign(other, `title: Copy\n${file}`);
  await expect.poll(async () => placesIn(other)).toEqual(arranged);
  await other.close();
});

test('an edit puts a part where it is meant to be, and moves no other', async ({ page }) => {
  await test.step('adding, renaming and connecting a part moves no other', async () => {
    await open(page, design);
    const before = await placesIn(page);
    await part(page, 'api').click();
    await button(page, 'Add: Service').click();
    await part(page, 'service').press('ArrowRight');
    const after = await placesIn(page);
    expect(after.slice(0, 4)).toEqual(before);
    await page.getByRole('textbox', { name: 'Name', exact: true }).fill('mail');
    await page.keyboard.press('Enter');
    await part(page, 'mail').dragTo(part(page, 'db'));
    await expect(button(page, /^Arrow from mail to db/)).toBeAttached(WORK);
    expect(await placesIn(page)).toEqual(after);
  });

  await test.step('a dropped or pasted part lands at the pointer, and the drawing stays still', async () => {
    await open(page, design);
    const [sheet, before] = [page.locator('.partsheet'), await part(page, 'api').boundingBox()];
    const [dropped, pasted] = [
      { x: 40, y: 100 },
      { x: 200, y: 480 },
    ];
    await button(page, 'Add: Cache').dragTo(sheet, { targetPosition: dropped });
    await part(page, 'cache').press('ControlOrMeta+c');
    await sheet.click({ button: 'right', position: pasted });
    await page.getByRole('menuitem', { name: 'Paste' }).click();
    await expect(part(page, 'cache2')).toBeVisible(WORK);
    for (const [name, position] of [
      ['cache', dropped],
      ['cache2', pasted],
    ] as const) {
      await sheet.hover({ position });
      await expect(page.locator('.partcard:hover b')).toHaveText(name);
    }
    await page.keyboard.press('Delete');
    await expect(part(page, 'cache2')).toHaveCount(0, WORK);
    expect(await part(page, 'api').boundingBox()).toEqual(before);
  });

  await test.step('parts that are added faster than they are drawn go behind what was selected at each click', async () => {
    await open(page, design);
    const clicked = [
      part(page, 'ads'),
      button(page, 'Add: Cache'),
      button(page, 'Add: Database'),
      part(page, 'api'),
      button(page, 'Add: Service'),
      part(page, 'db'),
    ];
    await page.evaluate(
      (all) => all.forEach((each) => each.dispatchEvent(new MouseEvent('click', { bubbles: true }))),
      await Promise.all(clicked.map(async (each) => each.elementHandle())),
    );
    await expect(part(page, 'service')).toBeVisible(WORK);
    for (const ends of ['ads to cache', 'cache to database', 'api to service']) {
      await expect(button(page, new RegExp(`^Arrow from ${ends}`))).toBeAttached();
    }
    await expect(part(page, 'db')).toHaveAttribute('aria-pressed', 'true');
  });
});

test('the stage does not cut off the crash buttons of the last part in a long chain', async ({ page }) => {
  const services = ['a', 'b', 'c', 'd'].map(
    (name, at) => `  ${name}: { is: service, calls: ${'bcd'[at] ?? 'worker'} }`,
  );
  const lines = ['parts:', '  users: { is: clients, calls: a }', ...services, '  worker: { is: service, count: 2 }'];
  await open(page, lines.join('\n'));
  await part(page, 'worker').click();
  await expect(button(page, 'Crash all')).toBeInViewport({ ratio: 1 });
});

test('a part is crashed and restarted, and an arrow cut and restored, in the diagram', async ({ page }) => {
  await open(page, design);
  await part(page, 'api').click();
  await button(page, 'Crash all').click();
  await expect(part(page, 'api')).toContainText('2 crashed', WORK);
  await expect(answerCard(page)).toContainText(/Crash apiUndo.*\d+ of \d+ requests fail/, WORK);
  await expect(page.locator('.caption')).toContainText(/crashed .?api-1.?, .?api-2.?: what they held/);
  await expect(button(page, 'Restart the nodes')).toBeVisible(WORK);
  await expect(undoButton(page)).toHaveAccessibleName(/Crash api$/);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(part(page, 'api')).not.toContainText('crashed', WORK);
  await page.keyboard.press('ControlOrMeta+Shift+z');
  await expect(part(page, 'api')).toContainText('2 crashed', WORK);
  await goTo(page, '3 s');
  await button(page, 'Restart part').click();
  await expect(part(page, 'api')).not.toContainText('crashed', WORK);

  const arrow = page.locator('.arrow[data-to=db]');
  const { x, y, height } = (await arrow.locator('.tip').boundingBox())!;
  await page.mouse.click(x, y + height / 2);
  await button(page, 'Cut').click();
  await goTo(page, '6 s');
  await expect(page.locator('.arrow[data-to=api]')).toContainText('fail', WORK);
  await expect(arrow).toContainText('Restore');
  await arrow.getByRole('button', { name: /^Arrow/ }).press('h');
  await expect(arrow).toContainText('Cut', WORK);
});

test('a setting in which the selected parts differ is blank, and can be set for all', async ({ page }) => {
  await open(page, design);
  await part(page, 'api').click();
  await part(page, 'ads').click({ modifiers: ['Shift'] });
  const count = page.getByRole('textbox', { name: 'Instances', exact: true });
  await expect(count).toHaveValue('');
  await count.fill('2');
  await count.press('Enter');
  await expect(part(page, 'ads')).toContainText('×2', WORK);
});

test('the answer’s buttons are about its cut, not an earlier crash or a later move', async ({ page }) => {
  await open(page, design);
  await part(page, 'ads').press('k');
  await settle(page);
  await button(page, /^Arrow from api to db/).press('x');
  await expect(answerCard(page)).toContainText('Restore the link', WORK);
  await drag(page, 'db', -250, 200);
  const arranged = await placesIn(page);
  await answerCard(page).getByRole('button', { name: 'Undo' }).click();
  await expect(page.locator('.arrow.severed')).toHaveCount(0);
  expect(await placesIn(page)).toEqual(arranged);
});

test('instances join and leave on a card', async ({ page }) => {
  await test.step('one instance is added and removed in the card’s menu and in the inspector', async () => {
    await open(page, design);
    await part(page, 'api').click();
    await button(page, /^Add an instance/).click();
    await expect(part(page, 'api')).toContainText('×3', WORK);
    await expect(page.getByText('at the start of the run')).toBeVisible();
    await button(page, /^Remove instance .?api-1/).click();
    await settle(page);
    await goTo(page, '6 s');
    await expect(part(page, 'api')).toContainText('×2', WORK);
    await part(page, 'api').click({ button: 'right' });
    await expect(page.getByRole('menuitem', { name: 'Remove the whole part' })).toBeVisible();
    await page.getByRole('menuitem', { name: /^Remove instance .?api-3/ }).click();
    await settle(page);
    await goTo(page, '9 s');
    await expect(part(page, 'api')).not.toContainText('×', WORK);
  });

  await test.step('a Raft store grows from three to five, and serves after two of them are crashed on its card', async () => {
    await open(page, design.replace('is: database', 'is: raft'));
    await part(page, 'db').click();
    await button(page, 'Add a server').dblclick();
    await expect(part(page, 'db')).toContainText('×5', WORK);
    await goTo(page, '4 s');
    for (const name of [/^Crash .?db-1/, /^Crash .?db-2/]) {
      await page.locator('.partsheet').getByRole('button', { name }).click();
    }
    await expect(part(page, 'db')).toContainText('2 crashed', WORK);
    await expect(answerCard(page)).toContainText('reaches a majority: 3 of 5 servers', WORK);
  });

  await test.step('a broker’s menu adds a consumer, whose card has room for the count', async () => {
    await open(
      page,
      `${design}  bus: rabbitmq\n  mailer: { is: service, consumes: bus }\n  more: { is: clients, publishes: bus }`,
    );
    await part(page, 'bus').click({ button: 'right' });
    await page.getByRole('menuitem', { name: /^Add a consumer/ }).click();
    await expect(button(page, 'Add a server')).toContainText('bus');
    await expect(part(page, 'mailer')).toContainText('×2', WORK);
    for (let times = 0; times < 3; times++) await button(page, 'Zoom out').click();
    await expect(part(page, 'mailer').getByText('×2')).toBeInViewport({ ratio: 0.99 });
  });
});

test('the chips of a database show which instance is the primary, before and after a failover', async ({ page }) => {
  await open(page, design.replace(/db: .*/, 'db: { is: database, count: 2, failover: 1s }'));
  await goTo(page, '1s');
  await button(page, /^Instance db-1, primary/i).click();
  await page.getByRole('menuitem', { name: 'Crash' }).click();
  await goTo(page, '4s');
  await expect(button(page, 'Instance db-1, down')).toBeVisible();
  await expect(button(page, /^Instance db-2, primary/i)).toBeVisible();
});

test('an answer leaves room for the settings of the selected part in a low window', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, design);
  await part(page, 'api').click();
  await button(page, 'Add a server').click();
  await expect(page.locator('.answercard')).toContainText('api ends with', WORK);
  await expect(page.getByRole('textbox', { name: 'Instances' })).toBeInViewport({ ratio: 1 });
});

test('a card shows what a crash has done', async ({ page }) => {
  await test.step('a card offers no crash of an instance that has not started', async () => {
    await open(page, autoscaled.replace('min: 2', 'min: 1'));
    await part(page, 'api').click();
    const crashOne = page.locator('.partsheet').getByRole('button', { name: /^Crash .?api-/ });
    await crashOne.click();
    await expect(part(page, 'api')).toContainText('1 crashed', WORK);
    await expect(crashOne).toHaveCount(0);
  });

  await test.step('the card of a crashed consumer shows its backlog', async () => {
    await openDesign(
      page,
      `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, publishes: bus }
  bus: { is: rabbitmq }
  billing: { is: service, consumes: bus }
events: [{ at: 1s, crash: billing }]
until: 5s`,
    );
    await goTo(page, '4s');
    await expect(page.locator('[data-part="billing"]')).toContainText(/1 crashed\s*backlog \d+/);
  });

  await test.step('a part in two regions has one card, whose chips tell which instance is down', async () => {
    const regions = 'regions: { eu: [api-1], us: [users, api-2, db, ads] }';
    await open(page, `${design}${regions}\nevents: [{ at: 1s, crash: api-1 }]`);
    await goTo(page, '4 s');
    await expect(page.locator('[data-part=api]')).toHaveText(/1 crashed/, WORK);
    await expect(page.locator('.instance')).toHaveText(['eu', 'us']);
    await expect(page.locator('.arrow[data-to=api]')).toHaveText(/failed/);
    await button(page, 'Instance api-1, Region eu, down').click();
    await page.getByRole('menuitem', { name: /^Restart/ }).click();
    await settle(page);
    await expect(button(page, 'Instance api-1, Region eu')).toBeVisible();
  });
});

test('parts that are dropped before the first one is drawn all land at the pointer', async ({ page }) => {
  await visit(page, '?paused#/my-system-1');
  await button(page, 'Add: Cache').waitFor();
  await settle(page);
  const drops = [
    ['clients', 300, 300],
    ['service', 800, 250],
    ['cache', 600, 500],
  ] as const;
  await page.locator('.partsheet').evaluate((sheet, all) => {
    for (const [kind, clientX, clientY] of all) {
      const dataTransfer = new DataTransfer();
      dataTransfer.setData('application/x-netsplit-kind', kind);
      sheet.dispatchEvent(new DragEvent('drop', { bubbles: true, dataTransfer, clientX, clientY }));
    }
  }, drops);
  await expect(part(page, 'cache')).toBeVisible(WORK);
  for (const [kind, x, y] of drops) {
    await page.mouse.move(x, y);
    await expect(page.locator('.partcard:hover b')).toHaveText(kind);
  }
});

test('a paused run stays paused through several edits', async ({ page }) => {
  await visit(page, '#/my-system-1');
  await button(page, 'Add: Raft cluster').click();
  await expect(part(page, 'raft')).toBeVisible(WORK);
  await pause(page);
  await goTo(page, '2 s');
  for (const name of ['service', 'service2', 'service3']) {
    await button(page, 'Add: Service').click();
    await expect(part(page, name)).toBeVisible(WORK);
    await settle(page);
    await expect(button(page, 'Play')).toBeVisible();
    expect((await now(page)).time).toBe(0);
  }
});

test('an autoscaled part shows its limit among the parts, and its control plane among the nodes', async ({ page }) => {
  await open(page, autoscaled);

  await test.step('the links of a control plane differ from calls, and pointing at a node lights its own', async () => {
    await button(page, 'Nodes').click();
    await settle(page);
    await expect(button(page, /api-control.*control traffic/)).toHaveCount(4);
    await expect(page.locator('[data-link].control')).toHaveCount(4);
    await node(page, 'db').hover();
    await expect(page.locator('.traced')).toHaveCount(3);
    await expect(page.locator('.traced[data-link*=db]')).toHaveCount(3);
  });

  await test.step('the part shows only its limit until its instances run', async () => {
    await button(page, 'Parts').click();
    await expect(part(page, 'api')).toContainText('×2/3');
    await button(page, 'Add: Cache').click();
    await expect(part(page, 'cache')).toBeVisible(WORK);
    await settle(page);
    await expect(part(page, 'api')).toContainText('≤3');
  });
});

test('in Chinese, the rate of failures fits between two cards, and the layer has a Chinese name', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, `${design.replace('is: database', 'is: raft')}events: [{ at: 0.5s, crash: api }]`);
  await button(page, /中/).click();
  const label = page.locator('.arrow[data-to=api]').getByText('失败');
  await expect(label).toBeVisible(WORK);
  const [left, middle, right] = await Promise.all(
    [part(page, 'users'), label, part(page, 'api')].map(async (each) => each.boundingBox()),
  );
  expect(middle!.x).toBeGreaterThan(left!.x + left!.width);
  expect(middle!.x + middle!.width).toBeLessThan(right!.x);
  await button(page, '详细信息').click();
  await expect(page.getByText(/服务.?第 [\d,]+ 步/)).toBeVisible();
});

test('a card on a phone counts crashed and paused instances together', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await openDesign(
    page,
    `parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, count: 3 }
events: [{ at: 1ms, crash: api-1 }, { at: 1ms, pause: api-2 }]
opening: { time: 1s }`,
  );
  await expect(part(page, 'api').getByText('2 not running')).toBeInViewport({ ratio: 1, ...WORK });
});

test('the count of failed calls stands on its own arrow, and not on the one above', async ({ page }) => {
  await open(
    page,
    `parts:
  buyers: { is: clients, rate: 20/s, calls: shop/buy }
  readers: { is: clients, rate: 20/s, calls: shop/browse }
  shop: { is: service, endpoints: { browse: [{ work: 5ms }], buy: [pay] } }
  pay: { is: service, errors: 100% }
`,
  );
  const arrow = page.locator('.arrow[data-from=buyers]');
  await expect(arrow).toContainText('calls failed');
  const label = (await arrow.locator('.arrowlabel').boundingBox())!;
  const line = (await arrow.locator('.stroke').boundingBox())!;
  const middle = label.y + label.height / 2;
  expect(middle).toBeGreaterThan(line.y - 2);
  expect(middle).toBeLessThan(line.y + line.height + 2);
});

test('on a phone, the count of failed calls fits between two cards, also with retries', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(
    page,
    `parts:
  users: { is: clients, rate: 20/s, calls: api, retries: 1 }
  api: { is: service, errors: 100% }
`,
  );
  const label = page.locator('.arrow[data-from=users] .arrowlabel');
  await expect(label).toContainText('calls failed');
  const { y, height } = (await label.boundingBox())!;
  const above = (await part(page, 'users').boundingBox())!;
  expect(y).toBeGreaterThanOrEqual(above.y + above.height);
  expect(y + height).toBeLessThanOrEqual((await part(page, 'api').boundingBox())!.y);
});

test('on a phone, the counts of two arrows to one part do not cover each other', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(
    page,
    `parts:
  app: { is: clients, rate: 20/s, calls: api }
  web: { is: clients, rate: 20/s, calls: api }
  api: { is: service, errors: 100% }
`,
  );
  const labels = page.locator('.arrowlabel');
  await expect(labels).toContainText(['calls failed', 'calls failed']);
  const boxes = await Promise.all((await labels.all()).map(async (label) => (await label.boundingBox())!));
  const [left, right] = boxes.toSorted((a, b) => a.x - b.x);
  expect(left!.x + left!.width).toBeLessThanOrEqual(right!.x);
});

test('a small card shows a long queue in the place of its load', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(
    page,
    `parts:
  users: { is: clients, rate: 200/s, calls: a }
  a: { is: service, work: 1ms, calls: b }
  b: { is: service, work: 1ms, calls: c }
  c: { is: service, work: 1ms, calls: db }
  db: { is: service, workers: 1, work: 20ms }
`,
  );
  const topOf = async (locator: Locator) => Math.round((await locator.boundingBox())!.y);
  const line = part(page, 'db').locator('.load');
  expect(await topOf(line.getByText(/^queue \d+/))).toBe(await topOf(line));
  expect(await topOf(line.getByText(/busy/))).toBeLessThan(await topOf(line));
});
