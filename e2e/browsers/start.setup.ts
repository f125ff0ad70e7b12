import { expect, takeErrors, test } from './test.ts';

test('the browser starts, and an error of the page would be heard', async ({ tab, site }) => {
  await tab.goto(`${site}#/`);
  // oxlint-disable-next-line no-console -- the page's console, not the test's
  await tab.evaluate(() => console.error('on purpose'));
  expect(await takeErrors(tab)).toBe('on purpose\n');
});
