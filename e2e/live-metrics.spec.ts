import { expect, test } from 'playwright/test';
import { openDesign } from './support/design.ts';
import { caption, drawer, goTo, node, now, openScenario, settle } from './support/person.ts';

for (const [width, height] of [
  [1280, 720],
  [390, 844],
] as const) {
  test(`delay, throughput and reliability are in view, and a click shows the formula, ${width} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openScenario(page, 'routing-abilene', '10s');
    const strip = page.getByRole('region', { name: 'Live metrics' });
    await expect(strip).toBeInViewport({ ratio: 1 });
    await expect(strip.locator('[data-figure]', { hasText: /^Delay/ })).toContainText('29.2');
    await expect(strip.locator('[data-figure]', { hasText: /^Reliability/ })).toContainText('100%');
    await strip.locator('[data-figure]', { hasText: /^Throughput/ }).click();
    const metrics = page.getByRole('region', { name: 'Metrics', exact: true });
    await expect(metrics.getByRole('figure').filter({ hasText: 'Throughput' })).toBeInViewport();
    await expect(metrics).toContainText(/\d+ ÷ [\d.]+ s = [\d.]+ packets\/s/);
  });
}

test(
  'the strip has the counts of its window, in an outage, after it and before it',
  { tag: '@journey' },
  async ({ page }) => {
    await openScenario(page, 'routing-two-cuts', '20s');
    const strip = page.getByRole('region', { name: 'Live metrics' });
    const [state, reliability] = [/^State/, /^Reliability/].map((name) =>
      strip.locator('[data-figure]', { hasText: name }),
    );
    await expect(state!).toContainText(/(\d+) of \1 failed/);
    await expect(reliability!).toContainText(/Reliability\s*0%/);
    await expect(reliability!).toHaveAttribute('title', /last 1\ss/);
    await goTo(page, '50 s');
    await expect(state!).toContainText('Healthy');
    await expect(reliability!).toContainText('100%');
    await goTo(page, '3 s');
    await expect(state!).toHaveText(/^State\s*last 1\ss\s*Healthy\s*$/);
  },
);

test('both ends of an outage are lines of what happened', async ({ page }) => {
  await openScenario(page, 'routing-two-cuts', '40s');
  await page.getByRole('region', { name: 'Live metrics' }).locator('[data-figure=state]').click();
  const metrics = page.getByRole('region', { name: 'Metrics', exact: true });
  await expect(metrics).toContainText('The outage ends after 24.2 s');
  await metrics.getByRole('button', { name: /The outage ends/ }).click();
  await settle(page);
  expect((await now(page)).time / 1e9).toBeCloseTo(35.2, 1);
  await goTo(page, '40 s');
  await metrics.getByRole('button', { name: /Outage began/ }).click();
  await settle(page);
  expect((await now(page)).time / 1e9).toBeCloseTo(11, 1);
});

test('the strip of each kind of run says what its users get', async ({ page }) => {
  for (const [scenario, at, says] of [
    ['system-metastable', '12s', /none done.*\d+ of \d+ failed/s],
    ['paxos-two-proposers', '5s', /Outcome\s*not agreed/],
    ['raft-election', '2s', /State.*Idle/],
    ['routing-textbook', '1s', /Nodes settled in all\s*\d/],
  ] as const) {
    await openScenario(page, scenario, at);
    await expect(page.getByRole('region', { name: 'Live metrics' }), scenario).toContainText(says);
  }
});

test('long after the last message, the caption says how old its step is, and Activity still has bars', async ({
  page,
}) => {
  await openScenario(page, 'broker-topic-exchange', '15s');
  await page.keyboard.press('s');
  await expect(page.locator('.activityrows .works rect').first()).toBeInViewport();
  await expect(caption(page)).toContainText(/11\.7\ss ago: broker deletes/);
  await page.keyboard.press('ArrowLeft');
  await settle(page);
  await expect(caption(page)).not.toContainText('ago');
});

test('the drawer has five tabs, and keeps the height that it is given', async ({ page }) => {
  await openScenario(page, 'raft-wrong-side', '2 s');
  await drawer(page, 'Events');
  await expect(page.getByRole('tab')).toHaveText(['Metrics', 'Timeline', 'Events', 'Packets', 'Checks']);
  const box = page.getByRole('region', { name: 'Drawer' });
  const heightOf = async (): Promise<number> => Math.round((await box.boundingBox())!.height);
  const before = await heightOf();
  const handle = page.getByRole('slider', { name: 'Height of the drawer' });
  await expect(handle).toHaveAttribute('aria-valuenow', String(before));
  await handle.press('ArrowUp');
  await expect.poll(heightOf).toBe(before + 40);
  await handle.hover();
  await page.mouse.down();
  await page.mouse.move(700, (await box.boundingBox())!.y - 97);
  await page.mouse.up();
  await expect.poll(heightOf).toBe(before + 140);
  await page.reload();
  await drawer(page, 'Events');
  await expect.poll(heightOf).toBe(before + 140);
});

test('a card does not show the designed rate while an event has set another', async ({ page }) => {
  await openDesign(
    page,
    `parts: { web: { is: clients, rate: 6/s, calls: shop }, shop: { is: service } }
events: [{ at: 1s, configure: web, set: { rate: 30/s }, for: 2s }]
until: 5s`,
  );
  const card = page.locator('[data-part="web"]');
  await goTo(page, '2s');
  await expect(card).toContainText('changed by an event');
  await goTo(page, '4s');
  await expect(card).toContainText('6/s');
});

test('a condition stands at its part’s card while it lasts, also backwards', async ({ page }) => {
  await openDesign(
    page,
    `parts: { web: { is: clients, rate: 6/s, calls: db }, db: { is: database, count: 2, failover: 2s } }
events: [{ at: 1s, crash: db-1 }]
until: 6s`,
  );
  const conditions = page.locator('.part:has([data-part="db"]) .conditions');
  await goTo(page, '5s');
  await expect(conditions).toBeEmpty();
  await goTo(page, '2s');
  await expect(conditions).toHaveText('no primary');
});

test('a cluster that has lost its majority says so at a server', async ({ page }) => {
  await openScenario(page, 'raft-election', '2 s');
  for (const server of ['S1', 'S2', 'S3']) {
    await node(page, server).press('k');
    await settle(page);
  }
  await expect(page.locator('text.condition')).toHaveText('2 of 5 up, 3 needed');
});
