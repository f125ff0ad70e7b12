// What released versions left in the browser opens whole. src/run/persistence/fixtures/README.md says how it was
// recorded.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright/test';
import { alertSaying, answerCard, cutLinks, node, now, settle, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

type Shown = {
  readonly hash: string;
  readonly title: string;
  readonly event: number;
  readonly time: number;
  readonly links: readonly string[];
};
type Snapshot = {
  readonly shown: readonly Shown[];
  readonly localStorage: { readonly [key: string]: string };
  readonly sessionStorage: { readonly [key: string]: string };
  readonly indexedDB: { readonly netsplit?: { readonly runs: readonly (readonly [key: string, value: unknown])[] } };
};

function snapshotsOf(release: string): readonly Snapshot[] {
  return JSON.parse(
    readFileSync(new URL(`../src/run/persistence/fixtures/storage-${release}.json`, import.meta.url), 'utf8'),
  );
}

/** Fills the storage from a file of the same origin that runs no script. */
async function install(page: Page, snapshot: Snapshot): Promise<void> {
  await page.goto('theme.js');
  await page.evaluate(async (stored) => {
    for (const [key, value] of Object.entries(stored.localStorage)) localStorage.setItem(key, value);
    for (const [key, value] of Object.entries(stored.sessionStorage)) sessionStorage.setItem(key, value);
    if (!stored.indexedDB.netsplit) return;
    const request = indexedDB.open('netsplit');
    request.addEventListener('upgradeneeded', () => {
      const store = request.result.createObjectStore('runs');
      for (const [key, value] of stored.indexedDB.netsplit?.runs ?? []) store.put(value, key);
    });
    await new Promise((resolve) => request.addEventListener('success', resolve));
  }, snapshot);
}

async function expectShown(page: Page, { event, links }: Shown): Promise<void> {
  await expect(page.locator('main')).toHaveAttribute('data-event', String(event), WORK);
  await settle(page);
  const cut = () =>
    cutLinks(page).evaluateAll((marks) => marks.map((mark) => mark.getAttribute('aria-label')?.split(',')[0]));
  await expect.poll(cut).toEqual(links);
}

// A script that is shown as text has no icon.
test.use({ expectedComplaint: /404/ });

async function expectAllKept(page: Page, snapshot: Snapshot): Promise<void> {
  await install(page, snapshot);
  const kept = page.getByRole('region', { name: 'Recent' }).getByRole('link');
  await page.goto('./#/');
  await expect(kept).toHaveCount(snapshot.shown.length, WORK);
  const addresses = [];
  for (const { title } of snapshot.shown) addresses.push(await kept.filter({ hasText: title }).getAttribute('href'));
  for (const [at, shown] of snapshot.shown.entries()) {
    await page.goto(`./${addresses[at]}`);
    await expect(page.getByRole('heading', { level: 1 })).toContainText(shown.title, WORK);
    await expectShown(page, shown);
    // After a correction of a protocol, the same event may have another time. Then the page must say so.
    if ((await now(page)).time !== shown.time) {
      await expect(alertSaying(page, 'These protocols have changed since the recording')).toBeVisible();
    }
    if (shown.hash.startsWith('#/sheet-')) {
      for (const name of ['Home', '咖啡馆', 'Lab']) {
        await expect(page.locator(`[data-node][aria-label^="${name}"]`)).toBeVisible();
      }
    }
  }
}

test('1.2.0: a crashed part and followed requests open as they were left', async ({ page }) => {
  await expectAllKept(page, snapshotsOf('1.2.0')[0]!);
  await expect(page.locator('[data-part=api]')).toContainText('2 crashed');
  await expect(answerCard(page)).toContainText('Failed after 3 ms', WORK);
});

test('1.1.0: dragged parts, a crash that was kept through an edit, and an added server open as they were left', async ({
  page,
}) => {
  await expectAllKept(page, snapshotsOf('1.1.0')[0]!);
  const [users, api] = [page.locator('[data-part=users]'), page.locator('[data-part=api]')];
  await expect(api).toContainText('2 crashed');
  const { y, height } = (await users.boundingBox())!;
  expect((await api.boundingBox())!.y).toBeGreaterThan(y + height);
  await page.goto('./#/');
  await page.getByRole('region', { name: 'Recent' }).getByRole('link').filter({ hasText: 'Raft' }).click();
  await expect(node(page, 'S4')).toBeVisible(WORK);
});

for (const release of ['82bbd4d8', 'ef13a826']) {
  test(`${release}: two runs and a system from a file are in the gallery, and open as they were left`, async ({
    page,
  }) => {
    await expectAllKept(page, snapshotsOf(release)[0]!);
  });
}

test('2c2a2b5d: a run of every family, a drawing and two files are in the gallery, and open as they were left', async ({
  page,
}) => {
  await expectAllKept(page, snapshotsOf('2c2a2b5d')[0]!);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('2c2a2b5d: the address that all files had leads to the newest, and a tab that is reloaded there keeps its run', async ({
  page,
}) => {
  const snapshot = snapshotsOf('2c2a2b5d')[0]!;
  const kite = snapshot.shown.at(-1)!;
  await install(page, snapshot);
  await page.goto('./#/file');
  await expectShown(page, kite);
  await expect(page).toHaveURL(/#\/file\/./);
  await page.addInitScript(
    (stored) => sessionStorage.setItem('netsplit.run', stored),
    snapshot.sessionStorage['netsplit.run'] ?? '',
  );
  await page.evaluate(() => history.replaceState(null, '', '#/file'));
  await page.reload();
  await expectShown(page, kite);
  await expect(node(page, 'Ash')).toBeVisible();
});

test('7513fe04: drafts of YAML and code become part of their runs, and a story’s progress is its lesson’s', async ({
  page,
}) => {
  const snapshot = snapshotsOf('7513fe04')[0]!;
  const system: string = JSON.parse(snapshot.sessionStorage['netsplit.run']!).hash;
  const yaml = page.getByRole('textbox', { name: 'The scenario as YAML' });
  await install(page, snapshot);
  await page.goto(`./${system}`);
  await expect(yaml).toHaveText('parts: { unfinished', WORK);
  await page.goto('./#/my-algorithm-1');
  await expect(page.getByRole('textbox', { name: 'The code of the algorithm' })).toHaveText(/unfinished\($/, WORK);
  await page.goto('./#/routing-two-ways?lesson=which-way');
  await expect(page.getByText('Done.', { exact: true })).toBeVisible(WORK);
  await page.goto(`./${system}`);
  await expect(yaml).toHaveText('parts: { unfinished', WORK);
});

for (const snapshot of snapshotsOf('63bca03')) {
  const shown = snapshot.shown[0]!;
  const isFile = shown.hash === '#/file';
  test(`63bca03: ${isFile ? 'the id of a file, which is all that was kept, does no harm' : `${shown.hash} goes on where it was left`}`, async ({
    page,
  }) => {
    await install(page, snapshot);
    await page.goto('./#/');
    await settle(page);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    const kept = page.getByRole('region', { name: 'Recent' }).getByRole('link');
    await expect(kept).toHaveCount(isFile ? 0 : 1);
    if (isFile) return;
    await kept.click();
    await expectShown(page, shown);
  });
}
