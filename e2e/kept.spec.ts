// What a person has made is there again: after a reload, a closed tab, a second tab and a full store.
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { BrowserContext, Locator, Page } from 'playwright/test';
import { udpCapture } from './support/bundle.ts';
import {
  alertSaying,
  button,
  caption,
  cutByScissors,
  drag,
  link,
  node,
  now,
  offerFile,
  openScenario,
  pause,
  placeOfNode,
  relativePlace,
  settle,
  startAfresh,
  undoButton,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

test('after a reload the cut, the moved router and the step are there, and can be gone on with', async ({ page }) => {
  await openScenario(page, 'routing-two-ways', '12 s');
  await cutByScissors(page, 'A–C', 0.5);
  const from = await placeOfNode(node(page, 'D'));
  await drag(page, from, { x: from.x + 40, y: from.y - 50 });
  const [before, at] = [await now(page), await relativePlace(page, 'D', 'A', 'B')];
  await page.reload();
  await settle(page);
  expect(await now(page)).toEqual(before);
  await expect(link(page, 'A–C')).toHaveAccessibleName(/, cut/);
  await expect(caption(page)).toContainText('You cut A–C');
  const after = await relativePlace(page, 'D', 'A', 'B');
  expect(after).toEqual({ x: expect.closeTo(at.x, 2), y: expect.closeTo(at.y, 2) });
  await button(page, /^Undo: /).click();
  await settle(page);
  await expect(link(page, 'A–C')).toHaveAccessibleName(/, up/);
});

test('a run that was left is gone on with from the gallery, and can be started afresh', async ({ page }) => {
  await openScenario(page, 'routing-ring', '12 s');
  await cutByScissors(page, 'R2–R3', 0.5);
  const before = await now(page);
  await page.getByRole('link', { name: /^Netsplit/ }).click();
  const recent = page.getByRole('region', { name: 'Recent' });
  // Its picture is of the run as it was left: five links, two of which are cut, in seven pieces.
  await expect(recent.locator('.thumb .net:not(.route)')).toHaveAttribute('d', /^(M[^M]+){7}$/, WORK);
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

test('where the browser refuses to keep anything, that is said again with each change, and a file is offered', async ({
  page,
}) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, 'indexedDB', {
      get: () => {
        throw new DOMException('refused', 'SecurityError');
      },
    }),
  );
  await openScenario(page, 'routing-two-ways', '12 s');
  await cutByScissors(page, 'A–D', 0.5);
  const trouble = page.getByRole('alert').filter({ hasText: 'cannot store runs' });
  const download = page.waitForEvent('download');
  await trouble.getByRole('button', { name: 'Save as a file' }).click();
  expect((await download).suggestedFilename()).toBe('routing-two-ways.recording.json');
  await trouble.getByRole('button', { name: 'Close' }).click();
  await expect(trouble).toBeHidden();
  await cutByScissors(page, 'A–C', 0.5);
  await expect(trouble).toBeVisible();
});

/** On the disk: Playwright takes seconds to hand megabytes to a page as text. @returns its path */
function capture(name: string, packets: number, payload = 1_400): string {
  const file = test.info().outputPath(name);
  writeFileSync(file, udpCapture(packets, payload));
  return file;
}

async function openFromGallery(page: Page, file: string): Promise<void> {
  await page.goto('#/');
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles(file);
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.getByRole('dialog')).toBeHidden(WORK);
}

/** Returns as soon as the file is accepted, before its first picture. */
async function openAlone(page: Page, file: string): Promise<void> {
  await offerFile(page, file);
  await expect(page.getByRole('dialog')).toBeHidden(WORK);
}

/** Reading a large file takes as long as the machine needs. */
async function expectOpen(page: Page, name: string): Promise<void> {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(name, WORK);
}

async function downloaded(page: Page, name: string): Promise<string> {
  const download = page.waitForEvent('download');
  await button(page, name).click();
  return (await download).path();
}

const keptRuns = (page: Page): Locator => page.getByRole('region', { name: 'Recent' }).getByRole('link');

test('each file has an address of its own; a capture of 9 MB survives a reload, and what is saved of it opens', async ({
  page,
}) => {
  await openAlone(page, capture('small.pcap', 2));
  await expectOpen(page, 'small.pcap');
  const small = page.url();
  await openAlone(page, capture('big.pcap', 6_500));
  // Before its first picture, and after it.
  await page.reload();
  await expectOpen(page, 'big.pcap');
  await page.reload();
  await expectOpen(page, 'big.pcap');
  await button(page, 'Share').click();
  const saved = await downloaded(page, 'Save as a file');
  // Larger than any other file may be.
  expect(statSync(saved).size).toBeGreaterThan(20_000_000);
  await page.keyboard.press('Escape');
  await page.goto(small);
  await expectOpen(page, 'small.pcap');
  await openAlone(page, saved);
  await expectOpen(page, 'big.pcap');
});

test('a capture that is too large for JSON survives a reload, and opens from what is saved and exported', async ({
  page,
}) => {
  await openAlone(page, capture('many.pcap', 100_001, 0));
  await expectOpen(page, 'many.pcap');
  await page.reload();
  await expectOpen(page, 'many.pcap');
  await button(page, 'Share').click();
  const saved = await downloaded(page, 'Save as a file');
  await page.keyboard.press('Escape');
  await page.goto('#/');
  const exported = await downloaded(page, 'Export all');
  await button(page, /^Remove many.pcap/).click();
  await expect(keptRuns(page)).toHaveCount(0);
  await openFromGallery(page, exported);
  await keptRuns(page).click();
  await expectOpen(page, 'many.pcap');
  await openAlone(page, saved);
  await expectOpen(page, 'many.pcap');
});

/** From now on the storage is full, also after a reload. @returns makes room again, until the next reload */
async function fillStorage(page: Page): Promise<() => Promise<void>> {
  const refuse = (): void => {
    const full = (): never => {
      throw new DOMException('full', 'QuotaExceededError');
    };
    // oxlint-disable-next-line typescript/unbound-method -- put back on its prototype below
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = full;
    addEventListener('room', () => (IDBObjectStore.prototype.put = put));
    const store = localStorage.setItem.bind(localStorage);
    Storage.prototype.setItem = function (key, value) {
      return this === localStorage ? store(key, value) : full();
    };
  };
  await page.addInitScript(refuse);
  await page.evaluate(refuse);
  return () => page.evaluate(() => void dispatchEvent(new Event('room')));
}

test('what could not be stored is said, and no older state passes for it', async ({ page }) => {
  await openScenario(page, 'routing-two-ways', '12 s');
  await cutByScissors(page, 'A–C', 0.5);
  await page.goto('#/');
  await keptRuns(page).click();
  await settle(page);
  await fillStorage(page);
  await cutByScissors(page, 'A–D', 0.5);
  await expect(alertSaying(page, 'cannot store runs')).toBeVisible();
  await page.reload();
  await expect(alertSaying(page, 'This is an earlier state of the run')).toBeVisible(WORK);
  await expect(link(page, 'A–C')).toHaveAccessibleName(/, cut/);

  await openFromGallery(page, capture('lost.pcap', 400));
  await expect(alertSaying(page, 'cannot store runs')).toBeVisible(WORK);
  await page.reload();
  await expect(alertSaying(page, 'does not keep the file at this address')).toBeVisible(WORK);
});

test('runs are renamed, removed and brought back, and exported into another browser', async ({
  page,
  browser,
  baseURL,
}) => {
  await page.addInitScript(
    () => (navigator.storage.persist = async () => Boolean((document.documentElement.dataset['persisted'] = 'asked'))),
  );
  await openFromGallery(page, capture('large.pcap', 400));
  await expect(page.locator('html')).toHaveAttribute('data-persisted', 'asked', WORK);
  await expectOpen(page, 'large.pcap');
  await page.goto('#/routing-two-ways?paused');
  await expect(link(page, 'A–C')).toBeAttached(WORK);
  await button(page, 'Share').click();
  await page.getByLabel('Comment', { exact: true }).fill('Watch C.');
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
  await openFromGallery(other, exported);
  await expect(keptRuns(other)).toHaveCount(2, WORK);
  await keptRuns(other).filter({ hasText: 'Monday’s outage' }).click();
  await expectOpen(other, 'Monday’s outage');
  await other.goto('#/routing-two-ways');
  await expect(other.getByRole('note').filter({ hasText: 'Watch C.' })).toBeVisible(WORK);
  await other.close();
});

test('a file is there again from the gallery and after a reload, as one run that is never evicted', async ({
  page,
}) => {
  await openFromGallery(page, path.join(import.meta.dirname, 'fixtures/kite.graphml'));
  await settle(page);
  await page.goto('#/');
  await page.reload();
  await keptRuns(page).click();
  await settle(page);
  await expect(link(page, 'Ash–Birch')).toBeVisible();
  await page.reload();
  await node(page, 'Birch').press('Enter');
  await page.goto('#/');
  await expect(keptRuns(page)).toHaveCount(1, WORK);
  const [, line = ''] = readFileSync(await downloaded(page, 'Export all'), 'utf8').split('\n');
  expect(JSON.parse(line)).toMatchObject({ viewed: false });
});

test('starting a file afresh adds a kept run only where something was done in the one before', async ({ page }) => {
  await openAlone(page, path.join(import.meta.dirname, 'fixtures/kite.graphml'));
  await settle(page);
  await startAfresh(page);
  await pause(page);
  await cutByScissors(page, 'Ash–Birch', 0.5);
  await startAfresh(page);
  await startAfresh(page);
  await page.goto('#/');
  await expect(keptRuns(page)).toHaveText([/step \d|at the start/, /Cut Ash–Birch/], WORK);
});

test('a drawing that has not run yet names no step in the gallery', async ({ page }) => {
  await page.goto('#/sheet-1');
  await settle(page);
  await page.mouse.dblclick(500, 400);
  await expect(page.locator('.sheetfield')).toBeFocused();
  await page.keyboard.press('Enter');
  await settle(page);
  await page.goto('#/');
  await expect(keptRuns(page)).toHaveCount(1, WORK);
  await expect(page.locator('main')).not.toContainText('step -1');
});

const codeEditor = (page: Page): Locator => page.getByRole('textbox', { name: 'The code of the algorithm' });
const yamlEditor = (page: Page): Locator => page.getByRole('textbox', { name: 'The scenario as YAML' });
const lessonTitle = (page: Page): Locator => page.getByLabel('Title of the lesson');

async function choose(page: Page, item: string): Promise<void> {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: item }).click();
}

async function replaceText(editor: Locator, text: string): Promise<void> {
  await editor.press('ControlOrMeta+a');
  await editor.page().keyboard.insertText(text);
}

/** One kind of work. Each edit writes a word into it. */
type Work = {
  readonly address: string;
  readonly begin?: (page: Page) => Promise<void>;
  readonly write: (page: Page, word: string) => Promise<void>;
  readonly expectWord: (page: Page, word: string) => Promise<void>;
  /** The button that gives the work as a file. */
  readonly save: string;
};

const words = ['one', 'two', 'three', 'four', 'five', 'six', 'seven'];

const works: { readonly [name: string]: Work } = {
  'code with errors': {
    address: '#/my-algorithm-1?paused',
    write: (page, word) => replaceText(codeEditor(page), `export default ${word} 1`),
    expectWord: (page, word) => expect(codeEditor(page)).toContainText(`default ${word} 1`),
    save: 'Save the draft',
  },
  'YAML with errors': {
    address: '#/my-system-1',
    begin: (page) => button(page, 'Text').click(),
    write: (page, word) => replaceText(yamlEditor(page), `parts: { ${word}`),
    expectWord: (page, word) => expect(yamlEditor(page)).toContainText(`parts: { ${word}`),
    save: 'Save the draft',
  },
  'a lesson': {
    address: '#/sheet-1',
    begin: async (page) => {
      await drawNode(page, 'one');
      await choose(page, 'Make a lesson');
    },
    write: (page, word) => lessonTitle(page).fill(`Lesson ${word}`),
    expectWord: (page, word) => expect(lessonTitle(page)).toHaveValue(`Lesson ${word}`),
    save: 'Save as a file',
  },
  'a drawing': {
    address: '#/sheet-1',
    write: drawNode,
    expectWord: (page, word) => expect(drawnNode(page, word)).toBeVisible(),
    save: 'Save as a file',
  },
};

function drawnNode(page: Page, name: string): Locator {
  return page.locator(`[data-node][aria-label^="${name}"]`);
}

async function drawNode(page: Page, name: string): Promise<void> {
  await page.mouse.dblclick(200 + 110 * words.indexOf(name), 250 + 200 * (words.indexOf(name) % 2));
  await page.locator('.sheetfield').fill(name);
  await page.keyboard.press('Enter');
  await expect(drawnNode(page, name)).toBeVisible();
}

/** No write of this tab to IndexedDB ends any more, as none does in a tab that is closed at once. */
async function stallWrites(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const request = indexedDB.open('netsplit');
    await new Promise((resolve) => request.addEventListener('success', resolve));
    const store = request.result.transaction('runs', 'readwrite').objectStore('runs');
    const stayBusy = (): void => store.count().addEventListener('success', stayBusy);
    stayBusy();
  });
}

async function openTab(context: BrowserContext, address: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(address);
  await settle(page);
  return page;
}

for (const [name, { address, begin, write, expectWord, save }] of Object.entries(works)) {
  test(`${name} outlasts a reload, a closed tab, a second tab and a full store`, async ({ page, context }) => {
    await test.step('a reload', async () => {
      await page.goto(address);
      await settle(page);
      await begin?.(page);
      await write(page, 'one');
      await page.reload();
      await settle(page);
      await expectWord(page, 'one');
    });

    const first = await test.step('a tab that is closed at once', async () => {
      await stallWrites(page);
      await write(page, 'two');
      await page.close();
      const next = await openTab(context, address);
      await expectWord(next, 'two');
      return next;
    });

    const second = await openTab(context, address);
    await test.step('a second tab', async () => {
      await write(first, 'three');
      await write(second, 'four');
      await first.close();
      await second.goto('#/');
      await expect(keptRuns(second)).toHaveCount(2, WORK);
      await keptRuns(second).last().click();
      await settle(second);
      await expectWord(second, 'three');
      await second.goto('#/');
      await keptRuns(second).first().click();
      await settle(second);
      await expectWord(second, 'four');
    });

    await test.step('a full store', async () => {
      const warning = alertSaying(second, 'cannot store runs');
      const freeStorage = await fillStorage(second);
      await write(second, 'five');
      await expect(warning).toBeVisible();
      await write(second, 'six');
      await settle(second);
      expect(readFileSync(await downloaded(second, save), 'utf8')).toContain('six');
      await freeStorage();
      await write(second, 'seven');
      await expect(warning).toBeHidden();
    });
  });
}

test('Undo brings back YAML with errors after a part was added, also after a reload', async ({ page }) => {
  await page.goto('#/my-system-1');
  await button(page, 'Text').click();
  await replaceText(yamlEditor(page), 'parts: { unfinished');
  await button(page, 'Add: Clients').click();
  await expect(alertSaying(page, 'Undo brings your draft back')).toBeVisible();
  await expect(yamlEditor(page)).toContainText('is: clients');
  await page.reload();
  await settle(page);
  await undoButton(page).click();
  await expect(yamlEditor(page)).toHaveText('parts: { unfinished');
  await expect(page.getByRole('region', { name: 'Text' })).toContainText('Line 1');
  await button(page, /^Redo/).click();
  await expect(yamlEditor(page)).toContainText('is: clients');
});

test('code with errors stays when its run starts afresh, and goes when it is mended', async ({ page }) => {
  const status = page.getByRole('region', { name: 'Code', exact: true }).getByRole('status');
  await page.goto('#/my-algorithm-1?paused');
  await settle(page);
  await codeEditor(page).press('ControlOrMeta+Home');
  await page.keyboard.insertText('/ A comment\n');
  await startAfresh(page);
  await expect(status).toContainText('Line 1');
  await codeEditor(page).press('ControlOrMeta+Home');
  await page.keyboard.insertText('/');
  await page.keyboard.press('ControlOrMeta+s');
  await expect(status).toContainText('No errors', WORK);
  await settle(page);
  await page.goto('#/');
  await expect(keptRuns(page)).toHaveCount(1, WORK);
  await expect(keptRuns(page)).not.toContainText('draft');
});

test('a task that was solved at a story’s address in a tab closed at once is solved at the lesson’s', async ({
  page,
  context,
}) => {
  await page.goto('#/routing-two-ways?story=which-way');
  await button(page, 'Go to step 4 of the lesson').click();
  await expect(page.getByText('Cut one link').first()).toBeVisible();
  await settle(page);
  await stallWrites(page);
  await link(page, 'A–C').press('x');
  await expect(page.getByText('Done.', { exact: true })).toBeVisible();
  await page.close();
  const next = await openTab(context, '#/routing-two-ways?lesson=which-way');
  await expect(next.getByText('Done.', { exact: true })).toBeVisible();
});

test('the results of an experiment outlast a reload, and say when they cannot be stored', async ({ page }) => {
  const dialog = page.getByRole('dialog', { name: /^Experiment/ });
  await openScenario(page, 'routing-two-ways', '0');
  await choose(page, 'Experiment…');
  await dialog.getByLabel('Seeds').fill('1');
  await dialog.getByLabel('Length of a run').fill('100ms');
  await button(page, 'Start').click();
  await expect(dialog.getByText(/^(\d+) of \1 runs$/)).toBeVisible(WORK);
  const results = await dialog.getByRole('table').innerText();
  await page.reload();
  await settle(page);
  await choose(page, 'Experiment…');
  await expect(dialog.getByRole('table')).toHaveText(results, { useInnerText: true });
  await expect(dialog.getByLabel('Length of a run')).toHaveValue('100ms');

  await fillStorage(page);
  await button(page, 'Start').click();
  await expect(dialog).toContainText('cannot store the results', WORK);
});
