// Every test of the page also hears what the browser complains about: errors, refused styles, refused scripts.
import { expect, test as base, type Page } from 'playwright/test';

interface Fixtures {
  /** What the browser has complained about so far. */
  readonly complaints: readonly string[];
}

interface Options {
  /** Complaints that a test causes on purpose. */
  expectedComplaint: RegExp | null;
}

interface OfWorker {
  /** A page that stays open from test to test. */
  readonly openPage: Page;
}

/** What somebody has stored who has been here before and has chosen nothing. */
const usual = {
  name: 'netsplit.preferences',
  value: JSON.stringify({
    version: 1,
    state: {
      theme: 'system',
      language: 'en',
      singleKeys: true,
      large: false,
      greeted: true,
      columns: null,
      drawers: {},
      pseudocode: null,
    },
  }),
};

/** Puts the preferences back, as another tab would. */
function restore({ name, value }: typeof usual): void {
  localStorage.setItem(name, value);
  dispatchEvent(new StorageEvent('storage', { key: name }));
}

/** A test with a page of its own. */
export const test = base.extend<Fixtures & Options>({
  expectedComplaint: [null, { option: true }],
  complaints: [
    async ({ page, expectedComplaint }, use) => {
      const complaints: string[] = [];
      // A violation of the Content-Security-Policy is an error of the console as well.
      const onConsole = (message: { type(): string; text(): string }): void => {
        if (message.type() === 'error') complaints.push(message.text());
      };
      const onError = (error: Error): void => void complaints.push(error.message);
      page.on('console', onConsole);
      page.on('pageerror', onError);
      await use(complaints);
      page.off('console', onConsole);
      page.off('pageerror', onError);
      expect(complaints.filter((complaint) => !expectedComplaint?.test(complaint))).toEqual([]);
    },
    { auto: true },
  ],
});

/**
 * A test that goes on in the page of the one before, where `openScenario` begins afresh: loading the page takes longer
 * than most of what is done in it. Which test that was depends on the machine's speed, so the preferences are put back
 * first. After a test that failed there is a new page.
 */
export const testInOpenPage = test.extend<object, OfWorker>({
  // A fixture of these tests alone gives them workers of their own, so the page never plays beside another test's.
  openPage: [
    async ({ browser }, use, { project }) => {
      const { baseURL = '', viewport = null, serviceWorkers = 'block' } = project.use;
      const page = await browser.newPage({
        baseURL,
        viewport,
        serviceWorkers,
        storageState: { cookies: [], origins: [{ origin: new URL(baseURL).origin, localStorage: [usual] }] },
      });
      await use(page);
      await page.close();
    },
    { scope: 'worker' },
  ],
  page: async ({ openPage }, use, { project }) => {
    const { viewport } = project.use;
    await openPage.emulateMedia({ colorScheme: null, reducedMotion: null });
    if (viewport && openPage.viewportSize()?.width !== viewport.width) await openPage.setViewportSize(viewport);
    if (await openPage.locator('dialog:modal').isVisible()) await openPage.keyboard.press('Escape');
    if (openPage.url().startsWith('http')) await openPage.evaluate(restore, usual);
    await use(openPage);
  },
});

export { expect };
