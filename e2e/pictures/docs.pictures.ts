// Each picture is set up in English, and then taken in both languages.
import { writeFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import {
  button,
  cutByScissors,
  drawer,
  goTo,
  node,
  openGallery,
  openScenario,
  settle,
  untilOpened,
  visit,
  WORK,
} from '../support/person.ts';
import { expect, test, withoutMotion } from '../support/test.ts';
import { encodeGif, takeSlide, type Slide } from './slides.ts';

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

async function animation(
  page: Page,
  name: string,
  [from, to, seconds]: readonly [string, string, string],
): Promise<void> {
  await choose(page, 'Export animation');
  await page.getByLabel(/^From /).fill(from);
  await page.getByLabel(/^To /).fill(to);
  await page.getByLabel('Length').fill(seconds);
  await inEachLanguage(page, async (suffix) => {
    await expect(page.getByRole('progressbar')).toBeHidden();
    const download = page.waitForEvent('download', { timeout: 0 });
    await page.getByRole('dialog').locator('[type=submit]').click();
    await (await download).saveAs(`docs/pictures/${name}${suffix}.gif`);
  });
}

/** A window in which the stage has the size of a picture in the README. */
async function openAlone(page: Page, scenario: string, where: string): Promise<void> {
  await page.setViewportSize({ width: 900, height: 890 });
  await openScenario(page, scenario, where);
  await page.keyboard.press('Escape');
}

async function partition(page: Page, ...side: readonly string[]): Promise<void> {
  await button(page, 'Partition').click();
  for (const label of side) await page.getByRole('checkbox', { name: label }).check();
  await page.getByRole('dialog').getByRole('button', { name: /^Cut / }).click();
  await settle(page);
}

/** A slide of the focused button, one of each key step that follows from it, and one of the answer. */
async function filmAction(page: Page, action: Locator, answer: string, stepSeconds: number): Promise<Slide[]> {
  await action.focus();
  await settle(page);
  const slides = [await takeSlide(page, 2)];
  await action.dispatchEvent('click');
  await expect(page.locator('.keyanswer')).toContainText(answer, WORK);
  await settle(page);
  const steps = await page.locator('.keylist li > button').all();
  for (const step of steps) {
    await step.dispatchEvent('click');
    await settle(page);
    slides.push(await takeSlide(page, step === steps.at(-1) ? 3 : stepSeconds));
  }
  return slides;
}

test.describe(() => {
  test.use(withoutMotion);

  for (const suffix of ['', '.zh-CN']) {
    test(`README${suffix}: a link is cut, and a ping is followed around it`, async ({ page }) => {
      await openScenario(page, 'routing-abilene');
      if (suffix) await switchToChinese(page);
      const cut = await filmAction(page, page.locator('button.suggestion'), '38.7', 1.5);
      const ping = await filmAction(page, page.locator('button.sendrequest'), '77.2', 0.6);
      await writeFile(`docs/pictures/key-steps${suffix}.gif`, await encodeGif(page, [...cut, ...ping]));
    });
  }
});

test('README: load balancing', async ({ page }) => {
  await openAlone(page, 'balance-unequal', '3 s');
  await animation(page, 'balancing', ['3 s', '3.2 s', '4']);
});

test('README: Kafka', async ({ page }) => {
  await openAlone(page, 'broker-partitions', '1 s');
  await animation(page, 'kafka', ['1 s', '1.4 s', '4']);
});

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
  await visit(page, '#/raft-election?lesson=who-leads');
  await button(page, 'Go to step 3 of the lesson').click();
  await expect(page.getByRole('radio').first()).toBeVisible();
  await screenshot(page, 'lesson');
});
