// The stage draws what a scenario is about.
import type { Page } from 'playwright/test';
import { button, drawer, goTo, network, openScenario, settle } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('the stage shows the settings that a scenario is about', async ({ page }) => {
  await test.step('weighted servers show their weights', async () => {
    await openScenario(page, 'balance-weighted');
    await expect(network(page).first().locator('[data-weight]')).toHaveText(['6', '1', '1', '1', '1', '1', '1']);
    await expect(
      network(page)
        .first()
        .getByRole('button', { name: /^S1, .*weight 6/ }),
    ).toBeVisible();
  });

  await test.step('the links of BGP say who is whose customer', async () => {
    await openScenario(page, 'routing-leak');
    const stage = network(page).first();
    await expect(stage.getByText(/^customer of .?West/)).toHaveCount(2);
    await expect(stage.getByText('peers')).toHaveCount(1);
    await expect(stage.getByRole('button', { name: /^Link .*customer of .?West/ })).toHaveCount(2);
  });
});

test('Kafka marks the committed offset and the lag in each partition that has records', async ({ page }) => {
  await openScenario(page, 'broker-partitions', '7 s');
  // The word is left out where the mark stands at the first record shown.
  await expect(network(page).locator('.lag text')).toHaveText(['committed 21', 'lag 7', /^(committed )?32$/, 'lag 10']);
});

test('"Why?" is about the step in the caption, although events of hidden layers have followed it', async ({ page }) => {
  await openScenario(page, 'broker-session', '9 s');
  await button(page, 'Why?').click();
  await settle(page);
  await expect(page.locator('.reasons li').first()).toContainText('broker deletes message 29');
});

test('a broadcast shows who has the latest message, and the tree by which it came', async ({ page }) => {
  await openScenario(page, 'message-broadcast', '0.09 s');
  await expect(page.locator('.diagram')).toContainText(['11 copies, 4 wasted', '7 copies']);
  await page.getByRole('button', { name: 'View on the stage' }).click();
  await expect(page.getByText('8 of 8 have the latest message')).toHaveCount(2);
  await expect(network(page).first().locator('.gossip path')).toHaveCount(7);
});

test('the clients of Raft are on the stage while they write', async ({ page }) => {
  await test.step('they stand at their servers, from their first write on', async () => {
    await openScenario(page, 'raft-wrong-side', '2.6 s');
    const clients = network(page).locator('.clients text');
    await expect(clients).toHaveText([/x ← 4/]);
    await goTo(page, '7.1 s');
    await expect(clients).toHaveCount(4);
  });

  await test.step('a client leaves the stage after its last write', async () => {
    await openScenario(page, 'raft-leader-crash', '2.015 s');
    const clients = network(page).locator('.clients g:not(.entry) text');
    await expect(clients).toHaveText([/x ← 8/]);
    await goTo(page, '5 s');
    await expect(clients).toHaveCount(0);
  });

  await test.step('a write that its server refuses is not quoted', async () => {
    await openScenario(page, 'raft-disruptive', '2.95 s');
    const clients = network(page).locator('.clients text');
    await expect(clients).toHaveText([/x ← 7/]);
    await goTo(page, '5 s');
    await expect(clients).toHaveText(['client']);
  });
});

/** The pairs of elements of two kinds that lie on each other, by their texts. */
function findOverlaps(page: Page, kinds: readonly [string, string]): Promise<readonly string[]> {
  return page.evaluate((selectors) => {
    const [ones, others] = selectors.map((selector) =>
      [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true })),
    );
    const isOn = (a: DOMRect, b: DOMRect): boolean =>
      a.left < b.right && b.left < a.right && a.top + 2 < b.bottom && b.top + 2 < a.bottom;
    return ones!.flatMap((one) =>
      others!
        .filter((other) => isOn(one.getBoundingClientRect(), other.getBoundingClientRect()))
        .map((other) => `${one.textContent} on ${other.textContent}`),
    );
  }, kinds);
}

function findLinksUnderSum(): string[] {
  const sum = document.querySelector('.sum');
  const box = sum?.querySelector('rect')?.getBoundingClientRect();
  return [...document.querySelectorAll<SVGPathElement>('.ln:not(.trying) .net')].flatMap((line) => {
    const points = Array.from({ length: 50 }, (_, at) =>
      line.getPointAtLength((at * line.getTotalLength()) / 50).matrixTransform(line.getScreenCTM()!),
    );
    const isUnder = box && points.some(({ x, y }) => box.left < x && x < box.right && box.top < y && y < box.bottom);
    return isUnder ? `${sum!.textContent} on ${line.closest('[data-link]')!.getAttribute('data-link')}` : [];
  });
}

test.describe('in a window of 1440 × 900', () => {
  test.use({ viewport: { width: 1440, height: 900 } });

  test('no cell, chip or note covers a text', async ({ page }) => {
    for (const [id, ...kinds] of [
      ['broker-exactly-once', '.queues .cell', '.sheetview text:not(.queues *)'],
      ['message-storm', '.chip', '.sheetview text'],
      ['raft-prevote', '.islandnote > *', '.mapkey > span'],
    ] as const) {
      await openScenario(page, id);
      await expect(page.locator(kinds[0]).first()).toBeVisible();
      await expect.poll(() => findOverlaps(page, kinds), id).toEqual([]);
    }
  });

  test('the sum of a link that Dijkstra tries lies on no other link', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openScenario(page, 'routing-textbook');
    const crossed: string[] = [];
    for (let step = 0; step < 20; step++) {
      await button(page, 'Step forward').click();
      await settle(page);
      crossed.push(...(await page.evaluate(findLinksUnderSum)));
    }
    expect(crossed).toEqual([]);
  });

  test('consumers without room for a line a partition name their partitions in one line', async ({ page }) => {
    await openScenario(page, 'broker-consumer-protocol');
    await drawer(page, 'Events');
    await expect(network(page).first().locator('.queues .qsays')).toHaveText(['P0 P1 P2', 'P3 P4 P5']);
  });
});
