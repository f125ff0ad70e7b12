// Every text can be read whole, and there is little of it. NETSPLIT_SCREENS=all takes every scenario, and a list such as
// raft-,paxos-gap those whose ids begin so.
import { createHash } from 'node:crypto';
import type { Page, ViewportSize } from 'playwright/test';
import { builtinScenarios } from './support/bundle.ts';
import { countWordsAndNumbers, readScreen } from './support/legibility.ts';
import { button, clickAt, keySteps, link, node, openScenario, placeOfNode, settle, WORK } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

/** Outside the network's own labels and the key steps, as a scenario opens in the widest window, in English. */
const WORDS_MAX = 120;
const NUMBERS_MAX = 25;

const SAMPLE = { size: 5, seed: 1 };

/** In every sample: ten lanes beside the tools, labels and tags below them, counts of gossip, notes of islands, and two runs. */
const CROWDED = [
  'balance-two-choices',
  'paxos-back-off',
  'message-raft-over-tcp',
  'coordination-false-suspicion',
  'raft-bug-2015',
  'raft-prevote',
];

/** Short on purpose: a branch's name, which its tooltip gives whole, and a hash in the label of a step. */
const ABRIDGED = /lanebuttons.*cut off$|stepmessages.*shortened$/;

/** Loading the page costs as much as reading a scenario. */
const SCENARIOS_A_PAGE = 12;

const sizes = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
] as const;

function chosenIds(wanted: string | undefined): readonly string[] {
  const ids = builtinScenarios.map(({ id }) => id);
  if (wanted === 'all') return ids;
  if (wanted) return ids.filter((id) => wanted.split(',').some((prefix) => id.startsWith(prefix)));
  const lot = (id: string): string => createHash('sha1').update(`${SAMPLE.seed} ${id}`).digest('hex');
  const drawn = ids.toSorted((a, b) => lot(a).localeCompare(lot(b))).slice(0, SAMPLE.size);
  return [...drawn, ...CROWDED];
}

/** The page measures its boxes in one frame, and draws into them in the next. */
async function untilRedrawn(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  await settle(page);
}

async function switchLanguage(page: Page): Promise<void> {
  const root = page.locator('html');
  const before = await root.getAttribute('lang');
  // A narrow window hides the button, and has the same command in a menu.
  await page.locator('.choices button').first().dispatchEvent('click');
  await expect(root).not.toHaveAttribute('lang', before!);
}

/** What cannot be read now. A screen with a fault leaves a picture. */
async function faultsNow(page: Page, moment: string): Promise<readonly string[]> {
  await untilRedrawn(page);
  const screen = `${moment}, ${page.viewportSize()!.width} px, ${await page.locator('html').getAttribute('lang')}`;
  const { faults } = await readScreen(page);
  if (faults.length > 0) await page.screenshot({ path: test.info().outputPath(`${screen}.png`) });
  return faults.map((fault) => `${screen}: ${fault}`);
}

/** What cannot be read at each of these sizes, in both languages. */
async function faultsAt(page: Page, windows: readonly ViewportSize[], moment: string): Promise<readonly string[]> {
  const faults: string[] = [];
  for (const size of windows) {
    await page.setViewportSize(size);
    faults.push(...(await faultsNow(page, moment)));
    await switchLanguage(page);
    faults.push(...(await faultsNow(page, moment)));
  }
  return faults;
}

async function open(page: Page, id: string): Promise<void> {
  await openScenario(page, id);
  await expect(page).toHaveTitle(`${builtinScenarios.find((each) => each.id === id)!.text.en.title} · Netsplit`);
  await untilRedrawn(page);
}

/** Begins and ends in the widest window, in English. */
async function faultsOf(page: Page, id: string): Promise<readonly string[]> {
  await open(page, id);
  const { text } = await readScreen(page);
  const { words, numbers } = countWordsAndNumbers(text);
  const isTooMuch = words > WORDS_MAX || numbers > NUMBERS_MAX;
  const atOpening = await faultsAt(page, sizes, `${id} as it opens`);

  const bar = (await page.getByRole('slider', { name: /Playhead|播放头/ }).boundingBox())!;
  await clickAt(page, { x: bar.x + 0.6 * bar.width, y: bar.y + bar.height / 2 });
  await page.mouse.move(0, 0);
  const later = await faultsAt(page, sizes.toReversed(), `${id} at 60%`);
  return [...(isTooMuch ? [`${id}: ${words} words and ${numbers} numbers: ${text}`] : []), ...atOpening, ...later];
}

/** The window keeps its size: a network that was laid out in a wider one has other places. */
async function faultsOfKeySteps(page: Page, id: string): Promise<readonly string[]> {
  await open(page, id);
  const faults = [...(await faultsNow(page, `${id} as it opens`))];
  await page.locator('.answercard .primary').first().click();
  await settle(page);
  // The action plays on, until a step is chosen.
  await keySteps(page).locator('li button').first().dispatchEvent('click');
  await untilRedrawn(page);
  const place = await button(page, 'Next').boundingBox();
  for (let step = 1; ; step++) {
    const moment = `${id} at step ${step}`;
    faults.push(...(await faultsNow(page, moment)));
    await expect(keySteps(page).locator('[aria-current]'), moment).toBeInViewport({ ratio: 0.98 });
    expect(await button(page, 'Next').boundingBox(), moment).toEqual(place);
    if (await button(page, 'Next').isDisabled()) return faults.filter((fault) => !ABRIDGED.test(fault));
    await button(page, 'Next').click();
  }
}

const ids = chosenIds(process.env['NETSPLIT_SCREENS']);
for (let first = 0; first < ids.length; first += SCENARIOS_A_PAGE) {
  const batch = ids.slice(first, first + SCENARIOS_A_PAGE);
  test(`few words and numbers, and no text cut off, covered or on another: ${batch.join(', ')}`, async ({ page }) => {
    test.slow();
    const faults: string[] = [];
    for (const id of batch) faults.push(...(await faultsOf(page, id)));
    expect(faults).toEqual([]);
  });

  for (const size of sizes.slice(1)) {
    test(`every key step can be read at ${size.width} px: ${batch.join(', ')}`, async ({ page }) => {
      test.slow();
      await page.setViewportSize(size);
      const faults: string[] = [];
      for (const id of batch) faults.push(...(await faultsOfKeySteps(page, id)));
      expect(faults).toEqual([]);
    });
  }
}

test('two networks that open on a phone use most of its width', async ({ page }) => {
  await page.setViewportSize(sizes[2]);
  await open(page, 'raft-prevote');
  const places = await page
    .locator('.mark .disc')
    .evaluateAll((all) => all.map((disc) => disc.getBoundingClientRect().x));
  expect(Math.max(...places) - Math.min(...places)).toBeGreaterThan(sizes[2].width / 2);
});

async function goToAnswer(page: Page): Promise<void> {
  await settle(page);
  await page.locator('.keyanswer > button').dispatchEvent('click');
  await untilRedrawn(page);
}

test.describe('after own actions', () => {
  test('a phone sends a request from the stage, and shows its outcome whole, with Next in its place', async ({
    page,
  }) => {
    await page.setViewportSize(sizes[2]);
    await openScenario(page, 'raft-wrong-side', '2.6 s');
    const place = await button(page, 'Next').boundingBox();
    await expect(button(page, 'Write')).toBeInViewport({ ratio: 1 });
    for (const server of ['S3', 'S4', 'S5']) {
      await node(page, server).press('k');
      await settle(page);
    }
    await button(page, 'Write').click();
    await expect(page.locator('.keyanswer')).toContainText('Not committed', WORK);
    await goToAnswer(page);
    await expect(page.locator('.keyanswer')).toBeInViewport({ ratio: 0.98 });
    expect(await button(page, 'Next').boundingBox()).toEqual(place);
  });

  test('a laptop shows the last row of a waterfall, and the repair', async ({ page }) => {
    await page.setViewportSize(sizes[1]);
    await openScenario(page, 'routing-abilene', '12 s');
    await link(page, 'ATLA–IPLS').press('x');
    await settle(page);
    await button(page, 'Ping').click();
    await goToAnswer(page);
    await expect(page.locator('.stageview tr').last()).toBeInViewport({ ratio: 1 });
    await expect(button(page, 'Restore Atlanta–Indianapolis')).toBeInViewport({ ratio: 1 });
  });

  test('a laptop shows the answers of both runs whole', async ({ page }) => {
    await page.setViewportSize(sizes[1]);
    await openScenario(page, 'balance-weighted', '0.3 s');
    await node(page, 'S6').first().press('Shift+K');
    await expect(page.locator('.keyanswer .answer')).toHaveCount(2, WORK);
    await goToAnswer(page);
    await expect(page.locator('.keyanswer')).toBeInViewport({ ratio: 0.98 });
  });

  test('in Chinese, a branch has its whole name, and three lines fit in the live metrics', async ({ page }) => {
    await page.setViewportSize(sizes[1]);
    await openScenario(page, 'raft-wrong-side', '2.6 s');
    for (const server of ['S1', 'S5']) {
      await node(page, server).press('k');
      await settle(page);
    }
    await page.keyboard.press('ControlOrMeta+z');
    await switchLanguage(page);
    await expect(page.locator('.lanebuttons')).toBeVisible();
    expect.soft(await faultsNow(page, 'beside a branch')).toEqual([]);
    const cell = page.locator('.livemetrics > :has(.statedetail)').last();
    const [outer, name] = [await cell.boundingBox(), await cell.locator('.figurename').boundingBox()];
    expect(name!.y - outer!.y).toBeGreaterThan(3);
  });
});

test('on a phone the inspector opens below the current step', async ({ page }) => {
  await page.setViewportSize(sizes[2]);
  await open(page, 'routing-abilene');
  await button(page, 'Next').click();
  await settle(page);
  await node(page, 'ATLA').press('Enter');
  await expect(page.locator('.inspectorpage')).toBeInViewport();
  await untilRedrawn(page);
  const step = (await keySteps(page).locator('[aria-current]').boundingBox())!;
  expect((await page.locator('.drawer').boundingBox())!.y).toBeGreaterThanOrEqual(step.y + step.height - 1);
});

test('five servers above a view on a phone leave room for a message between them', async ({ page }) => {
  await page.setViewportSize(sizes[2]);
  await open(page, 'paxos-multi');
  const [upper, lower] = await Promise.all(['S1', 'S2'].map((id) => node(page, id).locator('.ground').boundingBox()));
  expect(lower!.y - upper!.y - upper!.height).toBeGreaterThan(12);
});

/** The texts of those `labels` that one of the `lines` passes through. */
function crossedLabels(page: Page, labels: string, lines: string): Promise<readonly string[]> {
  return page.locator(labels).evaluateAll((all, selector) => {
    const points = [...document.querySelectorAll<SVGGeometryElement>(selector)].flatMap((line) =>
      Array.from({ length: line.getTotalLength() }, (_, at) =>
        line.getPointAtLength(at).matrixTransform(line.getScreenCTM()!),
      ),
    );
    const isCrossed = ({ left, top, right, bottom }: DOMRect): boolean =>
      points.some(({ x, y }) => left < x && x < right && top + 2 < y && y < bottom - 2);
    return all.filter((label) => isCrossed(label.getBoundingClientRect())).map((label) => label.textContent);
  }, lines);
}

test.describe('no line passes through', () => {
  for (const [id, time, labels, lines] of [
    ['algorithm-crdt-set', '0.12 s', '.roleblock', '.net'],
    ['coordination-lock', '11 s', '.mark > .halo', '.band .own'],
  ] as const) {
    test(`the words of ${id} on a phone`, async ({ page }) => {
      await page.setViewportSize(sizes[2]);
      await openScenario(page, id, time);
      await expect(page.locator(labels).first()).toBeVisible();
      await untilRedrawn(page);
      expect(await crossedLabels(page, labels, lines)).toEqual([]);
    });
  }

  test('the button that restores a link of a mesh', async ({ page }) => {
    await page.setViewportSize(sizes[1]);
    await openScenario(page, 'raft-chaos', '0.4 s');
    await link(page, 'S1–S2').press('x');
    await expect(page.locator('.cutpill')).toBeVisible();
    await untilRedrawn(page);
    expect(await crossedLabels(page, '.cutpill', '.net')).toEqual([]);
  });
});

test('a drawn tree that balances load can be read', async ({ page }) => {
  await page.setViewportSize(sizes[1]);
  await openScenario(page, 'sheet-tree');
  await button(page, 'Start from a shape').click();
  await button(page, 'Tree').click();
  await settle(page);
  await page.keyboard.press('Escape');
  await page.locator('.runsbutton').click();
  await page.getByRole('button', { name: /^Load balancing/ }).click();
  await expect(page.locator('.line .srv')).toHaveCount(4, WORK);
  expect(await faultsNow(page, 'a drawn tree')).toEqual([]);
});

test('at the answer, the view still shows that Lifeguard waits longer before each suspicion', async ({ page }) => {
  await open(page, 'coordination-false-suspicion');
  await button(page, 'Show the answer').click();
  await goToAnswer(page);
  await expect(page.locator('.stageview').first()).toContainText(/4\ss.*7\ss/);
  await expect(page.locator('.stageview .trackspan')).toHaveCount(3 + 7);
});

test('a pause of flow control is named in Chinese', async ({ page }) => {
  await openScenario(page, 'message-flow-control', '2 s');
  await switchLanguage(page);
  await expect(page.locator('.stageview').first()).toContainText('窗口 = 0');
});

test('a view shows the chart that it names, also of a hidden layer', async ({ page }) => {
  await openScenario(page, 'application-fleet-broker', '18 s');
  await expect(page.locator('.stageview')).toContainText(/How long TCP waited.*broker → log/);
});

test('the reader finds a text that is cut off, one that is covered, and two that overlap', async ({ page }) => {
  await page.setContent(`
    <p style="width: 40px; overflow: hidden; white-space: nowrap">A text that is too long</p>
    <p style="width: 40px; overflow: auto; white-space: nowrap">A text that scrolls</p>
    <p>Hidden</p><i style="position: absolute; left: 0; width: 30px; height: 20px; margin-top: -36px; background: red"></i>
    <p>Above 3.5 S1<b style="position: absolute; left: 10px">Below</b></p>`);
  const { faults, text } = await readScreen(page);
  expect(faults).toEqual([
    '"A text that is too long" (): cut off',
    '"Hidden" (): covered',
    '"Above 3.5 S1" (): overlaps "Below"',
  ]);
  expect(countWordsAndNumbers(text)).toEqual({ words: 11, numbers: 1 });
});

test('a member that joins a pair on a phone has room in the run that was hidden', async ({ page }) => {
  await page.setViewportSize(sizes[2]);
  await openScenario(page, 'commit-three-phase');
  await button(page, 'Add a server').click(WORK);
  await expect(page.locator('.keystep').first()).toContainText('R4 added', WORK);
  await page.locator('.keystep > button').nth(2).dispatchEvent('click');
  await settle(page);
  const [joined, lowest] = await Promise.all(['R4', 'R2'].map((id) => placeOfNode(node(page, id))));
  expect(Math.hypot(joined!.x - lowest!.x, joined!.y - lowest!.y)).toBeGreaterThan(70);
});
