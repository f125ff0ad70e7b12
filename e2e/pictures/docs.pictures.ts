// Each picture is set up in English, and then taken in both languages.
import { writeFile } from 'node:fs/promises';
import type { Page } from 'playwright/test';
import { weakSpots } from '../support/design.ts';
import {
  button,
  cutByScissors,
  drawer,
  goTo,
  link,
  node,
  openFile,
  openGallery,
  openScenario,
  placeOnLink,
  settle,
  untilOpened,
  visit,
  WORK,
} from '../support/person.ts';
import { expect, test, withoutMotion } from '../support/test.ts';
import { Film } from './film.ts';

/** The language is changed in the stored preferences. */
const preferences = {
  version: 1,
  state: {
    theme: 'system',
    language: 'en',
    singleKeys: true,
    columns: null,
    drawers: {},
    pseudocode: null,
  },
};

test.use({
  storageState: async ({ baseURL }, use) => {
    const localStorage = [{ name: 'netsplit.preferences', value: JSON.stringify(preferences) }];
    await use({ cookies: [], origins: [{ origin: new URL(baseURL!).origin, localStorage }] });
  },
});

async function switchToChinese(page: Page): Promise<void> {
  await page.evaluate(() => {
    const key = 'netsplit.preferences';
    localStorage.setItem(key, localStorage.getItem(key)!.replace('"language":"en"', '"language":"zh"'));
    dispatchEvent(new StorageEvent('storage', { key }));
  });
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
}

async function inEachLanguage(page: Page, take: (suffix: string) => Promise<void>): Promise<void> {
  await take('');
  await switchToChinese(page);
  await take('.zh-CN');
}

async function screenshot(page: Page, name: string): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await page.mouse.move(0, 0);
  await inEachLanguage(page, async (suffix) => {
    await settle(page);
    await page.screenshot({ animations: 'disabled' });
    // Playwright writes no WebP, which has a third of a PNG's size.
    const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 80 });
    await writeFile(`docs/pictures/${name}${suffix}.webp`, data, 'base64');
  });
}

async function choose(page: Page, item: string): Promise<void> {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: item }).click();
}

async function partition(page: Page, ...side: readonly string[]): Promise<void> {
  await button(page, 'Partition').click();
  for (const label of side) await page.getByRole('checkbox', { name: label }).check();
  await page.getByRole('dialog').getByRole('button', { name: /^Cut / }).click();
  await settle(page);
}

for (const suffix of ['', '.zh-CN']) {
  test.describe(() => {
    test.use({ ...withoutMotion, viewport: { width: 960, height: 540 } });

    test(`README${suffix}: a slider is dragged, a link is cut, and a step is taken`, async ({ page }) => {
      await visit(page, '#/routing-textbook?lesson=shortest-paths');
      await button(page, 'Go to step 5 of the lesson').click();
      await settle(page);
      const onLink = await placeOnLink(link(page, 'x–y'), 0.3);
      if (suffix) await switchToChinese(page);
      const next = button(page, /^(Next|下一步)$/);
      const slider = (await page.getByRole('slider').first().boundingBox())!;
      const onSlider = (share: number) => ({ x: slider.x + share * slider.width, y: slider.y + slider.height / 2 });

      const film = new Film(page, { x: 520, y: 380 });
      await film.hold(1.5);
      await film.drag(onSlider(0.5), [0.39, 0.28, 0.17, 0.06].map(onSlider));
      await film.hold(2);
      await film.click(next);
      await film.hold(2);
      await film.click(onLink);
      await film.click(
        page
          .locator('.lessontask')
          .getByRole('button', { name: /^(Cut|切断)/ })
          .first(),
      );
      await expect(page.locator('.lessontask').getByRole('status')).toHaveText(/Done|做到了/, WORK);
      await film.hold(2);
      await film.click(next);
      await film.hold(3);
      await writeFile(`docs/pictures/course${suffix}.gif`, await film.toGif());
    });
  });
}

test('start', async ({ page }) => {
  await visit(page, '?paused');
  await expect(page.locator('[data-link][data-route="used"]')).toHaveCount(5);
  await screenshot(page, 'start');
});

test('watch', async ({ page }) => {
  await openScenario(page, 'raft-wrong-side', '2.66 s');
  await node(page, 'S1').press('Enter');
  await screenshot(page, 'watch');
});

test('break', async ({ page }) => {
  await openScenario(page, 'routing-abilene', '10.3 s');
  await cutByScissors(page, 'DNVR–KSCY', 0.4);
  await goTo(page, '10.322 s');
  await screenshot(page, 'break');
});

test('go back', async ({ page }) => {
  await openScenario(page, 'raft-wrong-side', '2.6 s');
  await partition(page, 'S1', 'S2');
  await goTo(page, '2.5 s');
  await node(page, 'S1').focus();
  await page.keyboard.press('k');
  await settle(page);
  await goTo(page, '3.1 s');
  await drawer(page, 'Branches');
  await screenshot(page, 'branches');
});

test('compare', async ({ page }) => {
  await openScenario(page, 'balance-unequal', '4 s');
  await drawer(page, 'Compare');
  await screenshot(page, 'compare');
});

test('build a system', async ({ page }) => {
  await openScenario(page, 'system-checkout', '10 s');
  await button(page, 'Parts').click();
  await button(page, /^api /).click();
  await screenshot(page, 'system');
});

test('find weak spots', async ({ page }) => {
  await openFile(page, 'examples/before.yaml');
  await button(page, 'Find weak spots').click();
  await expect(weakSpots(page)).toContainText('ads hangs', WORK);
  await expect(page.getByRole('progressbar')).toBeHidden(WORK);
  await screenshot(page, 'weak-spots');
});

test('sweep', async ({ page }) => {
  await openScenario(page, 'balance-two-choices', '1 s');
  await choose(page, 'Experiment…');
  await page.getByLabel('Seeds').fill('3');
  await page.getByLabel('Length of a run').fill('20s');
  await button(page, 'Start').click();
  await expect(page.getByText(/^(\d+) of \1 runs/)).toBeVisible({ timeout: 0 });
  await screenshot(page, 'sweep');
});

test('open a capture', async ({ page }) => {
  await openGallery(page);
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles('workers/io/fixtures/recorded/running-other-port.pcap');
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await untilOpened(page);
  await expect(page.getByRole('dialog')).toBeHidden();
  await goTo(page, '8');
  await expect(await drawer(page, 'Packets')).toContainText('Kafka');
  await screenshot(page, 'capture');
});

test('write an algorithm', async ({ page }) => {
  await openGallery(page);
  await page.getByRole('link', { name: 'Write an algorithm' }).click();
  await untilOpened(page);
  await expect(page.getByRole('region', { name: 'Code', exact: true })).toContainText('No errors');
  await goTo(page, '8');
  await screenshot(page, 'algorithm');
});

test('teach', async ({ page }) => {
  await visit(page, '?present#/balance-turns');
  await button(page, /^Go to step/)
    .last()
    .click();
  await screenshot(page, 'present');
});

test('take the course', async ({ page }) => {
  await visit(page, '#/raft-election?lesson=who-leads');
  await button(page, 'Go to step 3 of the lesson').click();
  await expect(page.getByRole('radio').first()).toBeVisible();
  await screenshot(page, 'lesson');
});
