// The charts of load balancing: read at the playhead, the same on the way back, of both runs where two stand side by
// side.
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import { button, drawer, drawerView, goTo, openFile, openScenario, settle, WORK } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

/** Shows a chart as its table. */
async function tableOf(charts: Locator, title: string): Promise<Locator> {
  const figure = charts.locator('figure').filter({ hasText: title }).first();
  const toggle = figure.getByRole('button', { name: `Table: ${title}`, exact: true });
  if ((await toggle.getAttribute('aria-pressed')) !== 'true') await toggle.click();
  return figure.getByRole('table');
}

/** The cells of the row of that name, once it is there. */
async function row(table: Locator, name: string): Promise<readonly string[]> {
  const found = table.getByRole('row').filter({ has: table.page().getByRole('rowheader', { name, exact: true }) });
  await expect(found).toBeVisible();
  return found.getByRole('cell').allInnerTexts();
}

/** Where axes end: the last tick of each. */
async function axes(page: Page): Promise<{ readonly time: number; readonly waiting: number }> {
  const ticks = await page.locator('.charts figure').first().locator('.tick').allTextContents();
  const numbers = (of: (tick: string) => boolean): number =>
    Math.max(...ticks.filter(of).map((tick) => Number.parseFloat(tick.replace(',', ''))));
  const isTime = (tick: string): boolean => / m?s$/.test(tick);
  return { time: numbers(isTime), waiting: numbers((tick) => !isTime(tick)) };
}

test(
  'two policies under the same arrivals: four unequal servers are served far better by two choices',
  { tag: '@journey' },
  async ({ page }) => {
    await openScenario(page, 'balance-unequal', '6 s');
    const charts = await drawer(page, 'Compare');
    await expect(page.locator('.drawer .legend')).toHaveText(/A Round-robin.*B Power of two choices/);

    const latency = await tableOf(charts, 'Delay by percentile');
    const [a, b] = await row(latency, 'p99');
    // Round-robin lets the slow server drown: seconds against milliseconds.
    expect(a).toMatch(/ s$/);
    expect(b).toMatch(/ ms$/);
    // The strip has the same p99.
    const strip = (await page.getByRole('region', { name: 'Live metrics' }).innerText()).replaceAll(/\s/g, '');
    for (const p99 of [a!, b!]) expect(strip).toContain(p99.replaceAll(/\s/g, ''));

    const [share, capacity] = await row(await tableOf(charts, 'Share of requests so far'), 'S4');
    expect([share, capacity]).toEqual(['25%', '14%']);
    await expect((await tableOf(charts, 'Waiting at each server (peaks)')).getByRole('row')).toHaveCount(9);
  },
);

test('what is measured follows the playhead, and is the same on the way back', async ({ page }) => {
  await openScenario(page, 'balance-plain-or-weighted', '3 s');
  const charts = await drawer(page, 'Compare');
  const latency = await tableOf(charts, 'Delay by percentile');
  const count = charts.locator('figcaption em').filter({ hasText: 'requests' }).first();
  const before = await count.innerText();
  const median = await row(latency, 'p50');
  await goTo(page, '9 s');
  await expect(count).not.toHaveText(before);
  await goTo(page, '3 s');
  await expect(count).toHaveText(before);
  expect(await row(latency, 'p50')).toEqual(median);
});

test('numbers are those up to the playhead, of both runs', async ({ page }) => {
  await openScenario(page, 'balance-plain-or-weighted', '2 s');
  const metrics = await drawer(page, 'Metrics');
  const arrived = metrics
    .getByRole('row')
    .filter({ has: page.getByRole('rowheader', { name: 'Requests arrived', exact: true }) })
    .getByRole('cell');
  await expect(arrived).toHaveCount(2);
  await expect(metrics.getByRole('rowheader', { name: 'Requests in the system' })).toHaveCount(0);
  // The same arrivals: what one run has received, the other has.
  expect(new Set(await arrived.allInnerTexts()).size).toBe(1);
  const [a] = await arrived.allInnerTexts();
  // Letters are names of tabs while one of them has the focus.
  await button(page, 'Step forward').click();
  await goTo(page, '4 s');
  await expect(arrived.first()).not.toHaveText(a!);
});

test('while it plays, axes stand still or grow', async ({ page }) => {
  await openScenario(page, 'balance-unequal');
  await drawer(page, 'Compare');
  await button(page, 'Play').click();
  let last = { time: 0, waiting: 0 };
  for (let looks = 0; looks < 20; looks++) {
    const seen = await page.locator('.clock').first().innerText();
    await expect(page.locator('.clock').first()).not.toHaveText(seen, WORK);
    const now = await axes(page);
    expect(now.time).toBeGreaterThanOrEqual(last.time);
    expect(now.waiting).toBeGreaterThanOrEqual(last.waiting);
    last = now;
  }
});

test('the charts of two runs can be read by pointing, and by everybody', async ({ page }) => {
  await openScenario(page, 'balance-unequal', '3 s');
  const charts = await drawer(page, 'Compare');

  await test.step('who points at a server’s share sees its line in both runs', async () => {
    const waiting = charts.locator('figure').first();
    await expect(waiting.locator('.endname').filter({ hasText: 'Round-robin S4' })).toHaveCount(1);
    await charts.locator('.rowname').filter({ hasText: 'S2' }).hover();
    await expect(waiting.locator('.endname')).toHaveText(['Round-robin S2', 'Power of two… S2']);
    await page.mouse.move(5, 5);
    await expect(waiting.locator('.endname').filter({ hasText: 'Round-robin S4' })).toHaveCount(1);
  });

  await test.step('charts and tables are accessible', async () => {
    await tableOf(charts, 'Delay by percentile');
    await isAccessible(page, '.drawer');
    // What a drawing shows is also said.
    await expect(charts.locator('figure').first().locator('.unseen')).toHaveText(
      /Round-robin: The line with the highest peak is S4: \d+ at its last point, \d+ at its peak\. Power of two…: /,
    );
  });
});

test('one run alone has its charts, without letters', async ({ page }) => {
  await openScenario(page, 'balance-round-robin');
  const charts = await drawer(page, 'Charts');
  await expect(charts.getByText('Waiting at each server')).toBeVisible();
  await expect(page.locator('.drawer .legend')).toBeHidden();
  const shares = await tableOf(charts, 'Share of requests so far');
  await expect(shares.getByRole('columnheader', { name: 'share', exact: true })).toBeVisible();
});

test('every run has the charts of its network: delay, throughput, share delivered, each with its table', async ({
  page,
}) => {
  await openScenario(page, 'routing-abilene', '10.4 s');
  const charts = await drawer(page, 'Charts');
  await expect(charts.getByText(/all packets\s*\d+ delivered ÷ \(\d+ \+ 0 lost\) = 100%/)).toBeVisible();
  await expect(
    charts.getByText(/delay\s*queueing 0 \+ transmission [\d.]+ \+ propagation [\d.]+ = [\d.]+ ms/),
  ).toBeVisible();
  await expect(charts.getByText(/\d+% of the delay on links so far is propagation/)).toBeVisible();
  await charts.getByRole('button', { name: /^Table: No packet has been lost/ }).click();
  await expect(charts.getByRole('row', { name: 'share delivered 100%' })).toBeVisible();
});

test('on a phone each chart has a view of its own', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openScenario(page, 'balance-plain-or-weighted');
  for (const [tab, title] of [
    ['Delay', 'Delay by percentile'],
    ['Queues', 'Waiting at each server'],
    ['Shares', 'Share of requests so far'],
  ] as const) {
    await drawerView(page, tab).click();
    await settle(page);
    const figures = page.locator('.charts figure');
    await expect(figures).toHaveCount(1);
    await expect(figures.getByRole('button', { name: `Table: ${title}` })).toBeVisible();
    await expect(figures.locator('svg.chart')).toBeVisible();
  }
  await settle(page);
  await drawerView(page, 'Other charts').click();
  await expect(page.locator('.charts figure').filter({ hasText: 'Requests a second' })).toHaveCount(1);
  await expect(button(page, 'Table: Delay by percentile')).toHaveCount(0);
});

test('each of two Raft clusters has its own leaders and outages in its own, named track', async ({ page }) => {
  const design = `parts:
  users: { is: clients, rate: 5/s, calls: api }
  api: { is: service, steps: [carts, shop] }
  shop: { is: service, calls: stock }
  carts: { is: raft, count: 3 }
  stock: { is: raft, count: 3 }
events: [{ at: 1s, crash: stock-1 }]
until: 3s`;
  await openFile(page, { name: 'two.yaml', mimeType: 'text/yaml', buffer: Buffer.from(design) });
  await goTo(page, '2 s');
  const charts = await drawer(page, 'Charts');
  for (const [cluster, outages] of Object.entries({ carts: 0, stock: 1 })) {
    const track = charts.locator('figure').filter({ hasText: new RegExp(`^${cluster}: .* without a working leader`) });
    await expect(track).toContainText(new RegExp(`${cluster}-\\d, term `));
    await expect(track.locator('.outage')).toHaveCount(outages);
  }
});
