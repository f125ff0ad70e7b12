import { readFileSync } from 'node:fs';
import { expect, test } from 'playwright/test';
import { WORK } from './support/person.ts';
import { listScriptSizes, sizeOf } from './support/script-size.ts';

test('an inline script is refused', async ({ page }) => {
  await page.goto('');
  const ran = await page.evaluate(() => {
    const script = document.createElement('script');
    script.textContent = 'document.documentElement.dataset.ran = "yes"';
    document.head.append(script);
    return document.documentElement.dataset['ran'] === 'yes';
  });
  expect(ran).toBe(false);
});

test('a chosen theme is there before the page is drawn', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('netsplit.theme', 'dark'));
  // Only the document and the script that sets the theme arrive: the application never starts.
  await page.route(/assets/, (route) => route.abort());
  await page.goto('');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('every address in the built page is relative, so that any folder can serve it', () => {
  const html = readFileSync('dist/index.html', 'utf8');
  const addresses = [...html.matchAll(/(?:href|src)="([^"]*)"/g)].map((match) => match[1]);
  expect(addresses.length).toBeGreaterThan(2);
  expect(addresses.filter((address) => !address?.startsWith('./'))).toEqual([]);
});

test('the licences of the packages in the page and in its worker go with it, each once', () => {
  const named = [...readFileSync('dist/licenses.md', 'utf8').matchAll(/^## (\S+) - /gm)].map((match) => match[1]);
  expect(named.filter((name) => name === 'react' || name === 'comlink' || name === 'valibot')).toEqual([
    'comlink',
    'react',
    'valibot',
  ]);
});

/** Bytes of script before the first picture, gzip, the worker included. docs/measured-figures.md states these. */
const FIRST_SCREEN_MAX = 310_000;
const ANY_SCENARIO_MAX = 456_000;
/** A system with a broker or a store loads these protocols too. */
const ANY_SYSTEM_MAX = 558_000;

/** The progress bar loads only on a slow machine. */
const AFTER_THE_PICTURE = /\/(deferred-ui|land|ProgressBar)-/;

for (const [name, address, limit] of [
  ['the first screen', '', FIRST_SCREEN_MAX],
  ['two runs of Kafka', '#/broker-rebalance', ANY_SCENARIO_MAX],
  ['a system of services', '#/system-metastable?paused', ANY_SCENARIO_MAX],
  ['Kafka beside RabbitMQ', '#/broker-same-job?paused', ANY_SCENARIO_MAX],
  ['a textbook algorithm', '#/algorithm-flooding?paused', ANY_SCENARIO_MAX],
  ['a test of Maelstrom', '#/maelstrom-broadcast?paused', ANY_SCENARIO_MAX],
  ['a system with Kafka', '#/system-checkout?paused', ANY_SYSTEM_MAX],
] as const) {
  test(`${name}: a picture after at most ${limit / 1000} kB of script`, async ({ page, context }) => {
    const scripts = new Set<string>();
    // What stands around the picture is held back: the picture must do without it.
    await context.route(/\.js$/, (route) => {
      const file = new URL(route.request().url()).pathname.slice(1);
      if (AFTER_THE_PICTURE.test(file)) return undefined;
      scripts.add(file);
      return route.continue();
    });
    await page.goto(address);
    await expect(page.locator('.sheetview [data-node]').last()).toBeVisible(WORK);
    const sizes = [...scripts].map((file) => [file, sizeOf(file)] as const);
    expect(sizes.filter(([file]) => file.includes('worker-definition')).length).toBeGreaterThan(0);
    const bytes = sizes.reduce((sum, [, size]) => sum + size, 0);
    expect(bytes, JSON.stringify(sizes)).toBeLessThanOrEqual(limit);
  });
}

for (const [id, shown, unneeded] of [
  ['system-checkout', '.addserver', /worker-paxos-/],
  ['broker-static-membership', '.keystep', /\/scenarios-/],
] as const) {
  test(`${id} opens without the scripts of other families`, async ({ page, context }) => {
    const asked: string[] = [];
    // A prepared answer loads more, for the click.
    await context.route(/worker-prepared-/, () => {});
    context.on('request', (request) => asked.push(request.url()));
    await page.goto(`#/${id}?paused`);
    await expect(page.locator(shown).first()).toBeVisible(WORK);
    expect(asked.filter((url) => unneeded.test(url))).toEqual([]);
  });
}

test('no scenario asks for more script ahead of its first picture than its limit', () => {
  const totals = listScriptSizes();
  expect(totals.length).toBeGreaterThan(100);
  const limitOf = (id: string): number => (id.startsWith('system-') ? ANY_SYSTEM_MAX : ANY_SCENARIO_MAX);
  expect(totals.filter(({ id, bytes }) => bytes > limitOf(id))).toEqual([]);
});

test('there is something to read before the script has come', async ({ page }) => {
  await page.route(/assets.*\.js$/, () => {});
  await page.goto('', { waitUntil: 'commit' });
  await expect(page.getByRole('status')).toBeVisible();
});
