import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'playwright/test';
import { WORK } from './support/person.ts';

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
const FIRST_SCREEN_MAX = 295_000;
const ANY_SCENARIO_MAX = 440_000;
/** Whole systems and textbook algorithms are kept in the short form, which loads all protocols. */
const SHORT_FORM_MAX = 830_000;

/** The progress bar loads only on a slow machine. */
const AFTER_THE_PICTURE = /\/(deferred-ui|land|ProgressBar)-/;

const sizeOf = (file: string): number => gzipSync(readFileSync(`dist/${file}`)).length;

for (const [name, address, limit] of [
  ['the first screen', '', FIRST_SCREEN_MAX],
  ['two runs of Kafka', '#/broker-rebalance', ANY_SCENARIO_MAX],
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
    expect(sizes.filter(([file]) => file.includes('worker-definition')).length).toBeGreaterThan(1);
    const bytes = sizes.reduce((sum, [, size]) => sum + size, 0);
    expect(bytes, JSON.stringify(sizes)).toBeLessThanOrEqual(limit);
  });
}

test('no scenario asks for more script ahead of its first picture than its limit', () => {
  const named = [...readFileSync('dist/index.html', 'utf8').matchAll(/"\.\/([^"]*\.js)"/g)].map((match) => match[1]!);
  const { files, gaps } = JSON.parse(/gaps } = (.*);/.exec(readFileSync('dist/prefetch.js', 'utf8'))![1]!) as {
    readonly files: readonly string[];
    readonly gaps: { readonly [scenario: string]: readonly number[] };
  };
  const sizes = files.map(sizeOf);
  const ofPage = named.reduce((sum, file) => sum + sizeOf(file), 0);
  const totals = Object.entries(gaps).map(([id, own]) => {
    let at = 0;
    return { id, bytes: own.reduce((sum, gap) => sum + sizes[(at += gap)]!, ofPage) };
  });
  expect(totals.length).toBeGreaterThan(100);
  const limitOf = (id: string): number =>
    /^(system|algorithm|maelstrom)-/.test(id) ? SHORT_FORM_MAX : ANY_SCENARIO_MAX;
  expect(totals.filter(({ id, bytes }) => bytes > limitOf(id))).toEqual([]);
});

test('there is something to read before the script has come', async ({ page }) => {
  await page.route(/assets.*\.js$/, () => {});
  await page.goto('', { waitUntil: 'commit' });
  await expect(page.getByRole('status')).toBeVisible();
});
