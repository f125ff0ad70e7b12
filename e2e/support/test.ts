// Every test of the page also hears what the browser complains about: errors, refused styles, refused scripts.
import { expect, test as base } from 'playwright/test';

interface Fixtures {
  /** What the browser has complained about so far. */
  readonly complaints: readonly string[];
}

interface Options {
  /** Complaints that a test causes on purpose. */
  expectedComplaint: RegExp | null;
}

/** Each test has a page of its own, in a browser that has kept nothing. */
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

/** For tests that take many steps and look only at where they end: drawing the motion costs more than the steps. */
export const withoutMotion = { contextOptions: { reducedMotion: 'reduce' } } as const;

export { expect };
