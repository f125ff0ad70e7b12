// Nothing runs over the side of the window, and a finger does what a mouse does.
import type { Page } from 'playwright/test';
import {
  button,
  clickAt,
  goTo,
  link,
  node,
  now,
  openScenario,
  placeOfNode,
  placeOnLink,
  settle,
  standsAt,
  visit,
  type WindowPoint,
  showDetails,
} from './support/person.ts';
import { openShortened } from './support/shortened.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

/** What sticks out to the right or left of the window, by its tag and class. */
async function overflowing(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const over = [...document.querySelectorAll('body *')].filter((element) => {
      // What scrolls in a box of its own, or is drawn on the sheet, is cut off there.
      if (element.closest('svg, .sheetview, [popover]:not(:popover-open)') !== null) return false;
      const { left, right, width } = element.getBoundingClientRect();
      if (width <= 1 || (right <= innerWidth + 0.5 && left >= -0.5)) return false;
      for (let box = element.parentElement; box; box = box.parentElement) {
        if (
          getComputedStyle(box).overflowX !== 'visible' &&
          box !== document.body &&
          box !== document.documentElement
        ) {
          return false;
        }
      }
      return true;
    });
    return [
      ...(document.documentElement.scrollWidth > innerWidth
        ? [`the page is ${document.documentElement.scrollWidth} px wide`]
        : []),
      ...over.map((element) => `${element.tagName} ${element.className}`),
    ];
  });
}

const sizes = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 820, height: 1180 },
  { width: 390, height: 844 },
];

test('the gallery fits at every size', async ({ page }) => {
  await visit(page, '#/');
  for (const size of sizes) {
    await page.setViewportSize(size);
    expect(await overflowing(page), `${size.width} × ${size.height}`).toEqual([]);
  }
});

for (const size of sizes) {
  test(`a scenario fits, with the inspector, a cut and two branches: ${size.width} × ${size.height}`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await openShortened(page, 'routing-abilene', '10.3 s', { seconds: 12 });
    expect(await overflowing(page)).toEqual([]);
    await clickAt(page, await placeOnLink(link(page, 'DNVR–STTL'), 0.4));
    await page.keyboard.press('x');
    await settle(page);
    await page.keyboard.press('ArrowLeft');
    await settle(page);
    await clickAt(page, await placeOnLink(link(page, 'HSTN–LOSA'), 0.3));
    await page.keyboard.press('x');
    await settle(page);
    expect(await overflowing(page)).toEqual([]);
    await showDetails(page);
    expect(await overflowing(page)).toEqual([]);
  });
}

test('the stage keeps its height, however long the sentence below it is', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 720 });
  await openScenario(page, 'raft-wrong-side', '0.2s');
  const heightOf = async (selector: string): Promise<number | undefined> =>
    (await page.locator(selector).boundingBox())?.height;
  const [stages, sentences] = [new Set<number | undefined>(), new Set<number | undefined>()];
  const { event } = await now(page);
  for (let step = 1; step <= 8; step++) {
    await page.keyboard.press('ArrowRight');
    await standsAt(page, event + step);
    stages.add(await heightOf('.stage'));
    sentences.add(await heightOf('.say'));
  }
  expect(stages.size, `with sentences of ${[...sentences].join(', ')} px`).toBe(1);
});

test.describe('with a finger', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  /** Puts a finger down and leaves it there. @returns lifts it. */
  async function hold(page: Page, { x, y }: WindowPoint): Promise<() => Promise<void>> {
    const session = await page.context().newCDPSession(page);
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
    return async () => {
      await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
  }

  test('a tap selects, a long press opens the menu, and what is touched is at least 44 px high', async ({ page }) => {
    await openScenario(page, 'routing-abilene');
    for (const control of await page.getByRole('contentinfo').getByRole('button').all()) {
      if (!(await control.isVisible())) continue;
      const box = await control.boundingBox();
      expect(box?.height, await control.evaluate((element) => element.outerHTML.slice(0, 120))).toBeGreaterThanOrEqual(
        44,
      );
    }

    const lift = await hold(page, await placeOfNode(node(page, 'HSTN')));
    const crash = page.getByRole('menuitem', { name: 'Crash' });
    await expect(crash).toBeVisible();
    await lift();
    await expect(crash).toBeVisible();
    await crash.tap();
    await expect(node(page, 'HSTN')).toHaveAccessibleName(/, down/);

    const { x, y } = await placeOfNode(node(page, 'ATLA'));
    await page.touchscreen.tap(x, y);
    await expect(
      page.getByRole('region', { name: 'Inspector' }).getByRole('heading', { name: 'Atlanta' }),
    ).toBeVisible();
  });

  test('all tabs are in view; the legend and the costs open on a tap', async ({ page }) => {
    await openScenario(page, 'routing-abilene');
    await expect(page.getByText('then computes its own routes')).toBeInViewport({ ratio: 1 });
    await node(page, 'DNVR').tap();
    for (const name of ['Inspector', 'Metrics', 'Timeline', 'Events', 'Packets', 'Checks']) {
      await expect(page.getByRole('tab', { name })).toBeInViewport({ ratio: 0.95 });
    }
    await expect(page.locator('.mapkey')).toBeHidden();
    await button(page, 'Legend and details').tap();
    await expect(page.locator('.mapkey')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.cost', { hasText: '1893' })).toBeVisible();
  });
});

test('the buttons of the caption keep their places while one steps and reads the instructions', async ({ page }) => {
  await openScenario(page, 'raft-election', '20');
  await showDetails(page);
  const [about, why] = [button(page, 'What to watch'), button(page, 'Why?')];
  await expect(why).toBeVisible();
  const places = [await about.boundingBox(), await why.boundingBox()];
  const next = page.locator('.nextb');
  const before = (await next.textContent()) ?? '';
  await goTo(page, '1');
  await expect(next).not.toHaveText(before);
  expect([await about.boundingBox(), await why.boundingBox()].map((box) => box?.x)).toEqual(
    places.map((box) => box?.x),
  );
  await about.click();
  await expect(why).toBeHidden();
  expect((await about.boundingBox())?.x).toBe(places[0]?.x);
});

test('at 200% zoom the stage keeps a useful height, and the transport stays in view', async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 450 });
  await openScenario(page, 'raft-election', '20');
  await expect.poll(async () => (await page.locator('.stage').boundingBox())?.height).toBeGreaterThan(250);
  await expect(button(page, 'Step forward')).toBeInViewport({ ratio: 1 });
});
