import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test, type Response } from 'playwright/test';

test('the built page starts without breaking its own Content-Security-Policy', async ({ page }) => {
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto('');
  await expect(page).toHaveTitle(/Netsplit/);
  await expect(page.locator('#root > *').first()).toBeVisible();
  expect(complaints).toEqual([]);
});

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

// React takes 68 kB of the page's script, the stage 35, D3 8.
test('the first picture needs at most 150 kB of script in the page, and 260 kB in the worker', async ({ page }) => {
  const scripts: Response[] = [];
  page.on('response', (response) => {
    // The progress bar loads only on a slow machine.
    if (response.url().endsWith('.js') && !response.url().includes('ProgressBar')) scripts.push(response);
  });
  // What stands around the picture is held back until the picture has been seen.
  let release = (): void => {};
  const seen = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/(deferred-ui|land)-[^/]*\.js$/, async (route) => {
    await seen;
    await route.continue();
  });
  await page.goto('');
  await expect(page.locator('[data-node]').first()).toBeVisible();
  const sizes = await Promise.all(
    scripts.map(async (script) => [script.url(), gzipSync(await script.body()).length] as const),
  );
  for (const [isWorker, limit] of [
    [false, 150_000],
    [true, 260_000],
  ] as const) {
    const part = sizes.filter(([url]) => url.includes('worker-') === isWorker);
    const bytes = part.reduce((sum, [, size]) => sum + size, 0);
    expect(bytes).toBeGreaterThan(0);
    expect(bytes, `bytes of script, gzip: ${JSON.stringify(part)}`).toBeLessThanOrEqual(limit);
  }
  release();
  await expect(page.getByRole('button', { name: 'Share' })).toBeVisible();
});
