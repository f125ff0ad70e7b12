// Whoever loads the page again goes on where he was.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator, Page } from 'playwright/test';
import { udpCapture } from '../workers/io/captures/testing/files.ts';
import {
  alertSaying,
  button,
  caption,
  cutByScissors,
  drag,
  link,
  node,
  now,
  openStoppedAt,
  pause,
  placeOfNode,
  settle,
  startAfresh,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

test('after a reload the cut, the moved router and the step are there, and can be gone on with', async ({ page }) => {
  await openStoppedAt(page, 'routing-ring', '12 s');
  await cutByScissors(page, 'R2–R3', 0.5);
  const from = await placeOfNode(node(page, 'R5'));
  await drag(page, from, { x: from.x + 40, y: from.y - 50 });
  const [before, at] = [await now(page), await placeOfNode(node(page, 'R5'))];
  await page.reload();
  await settle(page);
  expect(await now(page)).toEqual(before);
  await expect(link(page, 'R2–R3')).toHaveAccessibleName(/, cut/);
  await expect(caption(page)).toContainText('You cut R2–R3');
  const after = await placeOfNode(node(page, 'R5'));
  expect(after.x).toBeCloseTo(at.x, 0);
  await button(page, /^Undo: /).click();
  await settle(page);
  await expect(link(page, 'R2–R3')).toHaveAccessibleName(/, up/);
});

test('a run that was left is gone on with from the gallery, and can be started afresh', async ({ page }) => {
  await openStoppedAt(page, 'routing-ring', '12 s');
  await cutByScissors(page, 'R2–R3', 0.5);
  const before = await now(page);
  await page.getByRole('link', { name: /^Netsplit/ }).click();
  const recent = page.getByRole('region', { name: 'Recent' });
  // Its picture is of the run as it was left: five links, two of which are cut, in seven pieces.
  await expect(recent.locator('.thumb .net')).toHaveAttribute('d', /^(M[^M]+){7}$/);
  await recent.getByRole('link', { name: /Cut R2–R3/ }).click();
  await settle(page);
  expect(await now(page)).toEqual(before);
  await expect(link(page, 'R2–R3')).toHaveAccessibleName(/, cut/);

  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Reset scenario' }).click();
  await expect(link(page, 'R2–R3')).toHaveAccessibleName(/, up/);
  await page.getByRole('link', { name: /^Netsplit/ }).click();
  await recent.getByRole('button', { name: /^Remove / }).click();
  await expect(recent).toBeHidden();
});

test('a file that was opened is there again in the gallery, after a reload too', async ({ page }) => {
  await page.goto('#/');
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles(path.join(import.meta.dirname, 'fixtures/kite.graphml'));
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await expect(link(page, 'Ash–Birch')).toBeVisible();
  await page.getByRole('link', { name: /^Netsplit/ }).click();
  const kept = page.getByRole('region', { name: 'Recent' }).getByRole('link');
  await expect(kept).toBeVisible();
  await page.reload();
  await kept.click();
  await expect(link(page, 'Ash–Birch')).toBeVisible();
});

test('where the browser refuses to keep anything, that is said once, and a file is offered', async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, 'indexedDB', {
      get: () => {
        throw new DOMException('refused', 'SecurityError');
      },
    }),
  );
  await openStoppedAt(page, 'routing-ring', '12 s');
  const trouble = page.getByRole('alert').filter({ hasText: 'cannot store runs' });
  const download = page.waitForEvent('download');
  await trouble.getByRole('button', { name: 'Save as a file' }).click();
  expect((await download).suggestedFilename()).toBe('routing-ring.recording.json');
  await trouble.getByRole('button', { name: 'Close' }).click();
  await cutByScissors(page, 'R2–R3', 0.5);
  await expect(trouble).toBeHidden();
});

type Chosen = { readonly name: string; readonly mimeType: string; readonly buffer: Buffer };

/** On the disk: Playwright takes seconds to hand megabytes to a page as text. @returns its path */
function capture(name: string, packets: number, payload = 1_400): string {
  const file = test.info().outputPath(name);
  writeFileSync(file, udpCapture(packets, payload));
  return file;
}

/** Opens a file from the gallery. */
async function openFile(page: Page, file: Chosen | string): Promise<void> {
  await page.goto('#/');
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles(file);
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}

async function downloaded(page: Page, name: string): Promise<string> {
  const download = page.waitForEvent('download');
  await button(page, name).click();
  return (await download).path();
}

const title = (page: Page): Locator => page.getByRole('heading', { level: 1 });
const keptRuns = (page: Page): Locator => page.getByRole('region', { name: 'Recent' }).getByRole('link');

test('each file has an address of its own; a capture of 16 MB survives a reload, and what is saved of it opens', async ({
  page,
}) => {
  await openFile(page, capture('small.pcap', 2));
  await expect(title(page)).toHaveText('small.pcap');
  const small = page.url();
  await openFile(page, capture('big.pcap', 11_000));
  // Before its first picture, and after it.
  await page.reload();
  await expect(title(page)).toHaveText('big.pcap');
  await page.reload();
  await expect(title(page)).toHaveText('big.pcap');
  await button(page, 'Share').click();
  const saved = await downloaded(page, 'Save as a file');
  await page.keyboard.press('Escape');
  await page.goto(small);
  await expect(title(page)).toHaveText('small.pcap');
  await openFile(page, saved);
  await expect(title(page)).toHaveText('big.pcap');
});

test('a capture that is too large for JSON survives a reload, and opens from what is saved and exported', async ({
  page,
  browser,
  baseURL,
}) => {
  await openFile(page, capture('many.pcap', 100_001, 0));
  await expect(title(page)).toHaveText('many.pcap');
  await page.reload();
  await expect(title(page)).toHaveText('many.pcap');
  await button(page, 'Share').click();
  const saved = await downloaded(page, 'Save as a file');
  await page.keyboard.press('Escape');
  await page.goto('#/');
  const exported = await downloaded(page, 'Export all');
  await openFile(page, saved);
  await expect(title(page)).toHaveText('many.pcap');

  const other = await browser.newPage({ baseURL: baseURL!, serviceWorkers: 'block' });
  await openFile(other, exported);
  await keptRuns(other).click();
  await expect(title(other)).toHaveText('many.pcap');
  await other.close();
});

/** From now on the storage is full, also after a reload. */
async function fillStorage(page: Page): Promise<void> {
  const refuse = (): void => {
    const full = (): never => {
      throw new DOMException('full', 'QuotaExceededError');
    };
    IDBObjectStore.prototype.put = full;
    const store = localStorage.setItem.bind(localStorage);
    Storage.prototype.setItem = function (key, value) {
      return this === localStorage ? store(key, value) : full();
    };
  };
  await page.addInitScript(refuse);
  await page.evaluate(refuse);
}

test('what could not be stored is said, and no older state passes for it', async ({ page }) => {
  await openStoppedAt(page, 'routing-ring', '12 s');
  await cutByScissors(page, 'R2–R3', 0.5);
  await page.goto('#/');
  await keptRuns(page).click();
  await settle(page);
  await fillStorage(page);
  await cutByScissors(page, 'R4–R5', 0.5);
  await expect(alertSaying(page, 'cannot store runs')).toBeVisible();
  await page.reload();
  await expect(alertSaying(page, 'This is an earlier state of the run')).toBeVisible();
  await expect(link(page, 'R2–R3')).toHaveAccessibleName(/, cut/);

  await openFile(page, capture('lost.pcap', 400));
  await expect(alertSaying(page, 'cannot store runs')).toBeVisible();
  await page.reload();
  await expect(alertSaying(page, 'does not keep the file at this address')).toBeVisible();
});

test('runs are renamed, removed and brought back, and exported into another browser', async ({
  page,
  browser,
  baseURL,
}) => {
  await page.addInitScript(
    () => (navigator.storage.persist = async () => Boolean((document.documentElement.dataset['persisted'] = 'asked'))),
  );
  await openFile(page, capture('large.pcap', 400));
  await expect(page.locator('html')).toHaveAttribute('data-persisted', 'asked');
  await openStoppedAt(page, 'routing-ring', '12 s');
  await button(page, 'Share').click();
  await page.getByLabel('Comment', { exact: true }).fill('Watch R2.');
  await page.keyboard.press('Escape');
  await page.goto('#/');
  await button(page, 'Rename large.pcap').press('Enter');
  await expect(page.getByLabel('Name', { exact: true })).toBeFocused();
  await page.keyboard.insertText('Monday’s outage');
  await page.keyboard.press('Enter');
  await button(page, 'Remove Monday’s outage from the list').press('Enter');
  await expect(keptRuns(page)).toHaveCount(1);
  await expect(button(page, 'Undo')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(keptRuns(page)).toHaveCount(2);
  const exported = await downloaded(page, 'Export all');

  const other = await browser.newPage({ baseURL: baseURL!, serviceWorkers: 'block' });
  await openFile(other, exported);
  await expect(keptRuns(other)).toHaveCount(2);
  await keptRuns(other).filter({ hasText: 'Monday’s outage' }).click();
  await expect(title(other)).toHaveText('Monday’s outage');
  await other.goto('#/routing-ring');
  await expect(other.getByRole('note').filter({ hasText: 'Watch R2.' })).toBeVisible();
  await other.close();
});

test('a file that is gone on with after a reload stays one run, and outlasts any number of viewed runs', async ({
  page,
}) => {
  await openFile(page, path.join(import.meta.dirname, 'fixtures/kite.graphml'));
  await expect(link(page, 'Ash–Birch')).toBeVisible();
  await page.goto('#/');
  await keptRuns(page).click();
  await settle(page);
  await page.reload();
  await node(page, 'Birch').press('Enter');
  await page.goto('#/');
  await expect(keptRuns(page)).toHaveCount(1);

  // The export, with 31 later runs that were only viewed.
  const file = JSON.parse(readFileSync(await downloaded(page, 'Export all'), 'utf8').split('\n')[1]!);
  const viewed = Array.from({ length: 31 }, (_, at) => ({
    ...file,
    id: `v${at}`,
    hash: `#/v${at}`,
    at: file.at + 1 + at,
    viewed: true,
  }));
  const lines = [{ netsplitRuns: 1, count: viewed.length }, ...viewed].map((line) => JSON.stringify(line));
  await openFile(page, { name: 'runs.jsonl', mimeType: 'application/jsonl', buffer: Buffer.from(lines.join('\n')) });
  await expect(keptRuns(page)).toHaveCount(31);
  await expect(keptRuns(page).last()).toHaveAttribute('href', file.hash);
});

test('starting a file afresh adds a kept run only where something was done in the one before', async ({ page }) => {
  await openFile(page, path.join(import.meta.dirname, 'fixtures/kite.graphml'));
  await expect(link(page, 'Ash–Birch')).toBeVisible();
  await startAfresh(page);
  await pause(page);
  await cutByScissors(page, 'Ash–Birch', 0.5);
  await startAfresh(page);
  await startAfresh(page);
  await page.goto('#/');
  await expect(keptRuns(page)).toHaveText([/step \d|at the start/, /Cut Ash–Birch/]);
});

test('a drawing that has not run yet names no step in the gallery', async ({ page }) => {
  await page.goto('#/');
  await page.getByRole('link', { name: 'Draw your own' }).click();
  await settle(page);
  await page.mouse.dblclick(500, 400);
  await expect(page.locator('.sheetfield')).toBeFocused();
  await page.keyboard.press('Enter');
  await settle(page);
  await page.goto('#/');
  await expect(page.getByRole('link', { name: 'Continue the last run' })).toBeVisible();
  await expect(page.locator('main')).not.toContainText('step -1');
});
