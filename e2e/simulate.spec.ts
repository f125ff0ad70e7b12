// From a capture to a system that can be changed.
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import { button, offerFile, openGallery, WORK, type Files } from './support/person.ts';
import { expect, test } from './support/test.ts';

async function simulate(page: Page, recording: Files): Promise<void> {
  await offerFile(page, recording);
  await button(page, 'Simulate this setting').click();
}

async function openPrediction(page: Page, trace: Files): Promise<Locator> {
  await simulate(page, trace);
  await button(page, 'Compare and predict').click(WORK);
  return page.getByRole('dialog');
}

test(
  'a capture is simulated with each host in its role, beside its own rates and latencies',
  { tag: '@journey' },
  async ({ page }) => {
    await simulate(page, 'workers/io/fixtures/recorded/three-hosts.pcap');
    await page.getByText('Table and notes').click(WORK);
    await expect(page.getByRole('row', { name: /^10\.1\.0\.4\// })).toContainText(/22(\.\d)?ms \| 22(\.\d)?ms/, WORK);
    await expect(
      page
        .getByRole('region', { name: 'System', exact: true })
        .getByRole('button', { name: /^10\.1\.0\.3/ })
        .first(),
    ).toBeVisible();
  },
);

/** Every 400 ms a request of 100 ms, for which `shop` calls `stock`. The last of forty fails. */
function zipkinFile(name: string, first: number): { name: string; mimeType: string; buffer: Buffer } {
  const spans = Array.from({ length: 20 }, (_, at) => first + at).flatMap((number) => {
    const span = { traceId: `c0ffee${number}`, name: 'get', kind: 'SERVER', timestamp: 1e15 + 4e5 * number };
    const tags = number === 39 ? { error: '' } : {};
    return [
      { ...span, id: 'a', duration: 1e5, localEndpoint: { serviceName: 'shop' }, tags },
      { ...span, id: 'b', parentId: 'a', duration: 1e5, localEndpoint: { serviceName: 'stock' } },
    ];
  });
  return { name, mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(spans)) };
}

test('two files of traces show their requests, and their model asks for the limits that they do not show', async ({
  page,
}) => {
  await openGallery(page);
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles([zipkinFile('early.json', 0), zipkinFile('late.json', 20)]);
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.getByText('40 requests in 15.7 s, of which 1 failed. Delay: p50 100 ms')).toBeVisible(WORK);
  await expect(page.getByRole('tab', { name: 'Timeline' })).toBeVisible();
  await expect(page.getByRole('tab', { name: 'Packets' })).toBeHidden();
  await button(page, 'Failed').click();
  const waterfall = page.getByRole('table', { name: /c0ffee39/ });
  await expect(waterfall.getByRole('row')).toHaveText([/shop get.*failed, 100 ms/, /stock get.*100 ms/]);

  await button(page, 'Simulate this setting').click();
  const fit = page.getByText('the model matches the recording');
  await expect(fit).toBeVisible(WORK);
  const row = page.getByRole('row', { name: /^stock\/get/ });
  await expect(row).toBeHidden();
  await fit.click();
  await expect(row).toContainText(/100ms \| 100ms/);

  await button(page, 'Compare and predict').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('The recording shows no limit');
  await isAccessible(page);
  await dialog.getByLabel('stock: threads').fill('2');
  await page.keyboard.press('Enter');
  // Two threads of 100 ms serve 20 requests a second, and then two requests are in the shop.
  await expect(dialog).toContainText(/threads of stock .* at about 20 requests a second/, WORK);
  await expect(dialog).toContainText(/shop must work on 2 requests at once/);
});

test('workers that a trace cannot tell from blocking ones are freed by a switch, which raises the limit', async ({
  page,
}) => {
  const dialog = await openPrediction(page, 'workers/io/fixtures/models/trace-two-routes.json');
  for (const part of ['shop', 'stock', 'pay']) await dialog.getByLabel(`${part}: threads`).fill('4');
  await dialog.getByLabel('Highest acceptable p99').fill('1000');
  await page.keyboard.press('Enter');
  // Every second request holds one of shop's workers for two calls of 100 ms: at most 40 requests a second.
  await expect(dialog).toContainText(/about 3\d[.\d]* requests a second\. The limit is shop/, WORK);
  await expect(dialog.getByRole('switch', { name: /blocks in calls/ })).toHaveCount(1);
  const blocking = dialog.getByRole('switch', { name: /^shop blocks in calls/ });
  await blocking.click();
  // Now it holds only one of each callee's, for 100 ms: at most 80.
  await expect(dialog).toContainText(/about [67]\d[.\d]* requests a second\. The limit is (stock|pay)/, WORK);
  await expect(blocking).not.toBeChecked();
});

test('too few workers are put down to blocking only at a service that makes calls', async ({ page }) => {
  const spans = [0, 10, 20].flatMap((ms) => {
    const span = { traceId: String(ms + 1), name: 'get', kind: 'SERVER', timestamp: 1e15 + 1000 * ms, duration: 1e5 };
    return [
      { ...span, id: 'a', localEndpoint: { serviceName: 'shop' } },
      { ...span, id: 'b', parentId: 'a', localEndpoint: { serviceName: 'stock' } },
    ];
  });
  const buffer = Buffer.from(JSON.stringify(spans));
  const dialog = await openPrediction(page, { name: 'trace.json', mimeType: 'application/json', buffer });
  const [shop, stock] = [dialog.getByLabel('shop: threads'), dialog.getByLabel('stock: threads')];
  await shop.fill('1');
  await stock.fill('1');
  await page.keyboard.press('Enter');
  // Workers that do not block are no threads, and their field says so.
  const free = dialog.getByLabel('shop: requests at once');
  await expect(free).toHaveAccessibleName(/requests at once\. .* do not block in calls\.$/, WORK);
  await expect(stock).toHaveAccessibleName(/requests at once\.$/);
});

test('in a small window the downloads stay beside the metric, and no finding is squeezed', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 500 });
  const dialog = await openPrediction(page, 'workers/io/fixtures/models/trace-two-routes.json');
  await dialog.getByLabel('shop: threads').fill('4');
  await page.keyboard.press('Enter');
  const download = (await dialog.getByRole('button', { name: 'Download SVG' }).boundingBox())!;
  const metric = (await dialog.getByRole('combobox', { name: 'Metric' }).boundingBox())!;
  expect(download.y).toBeLessThan(metric.y + metric.height);
  const finding = dialog.getByText('The recording has fewer than 100 requests');
  expect(await finding.evaluate((line) => line.scrollHeight - line.clientHeight)).toBe(0);
});
