// What the browser keeps, also where a page that was left stays frozen in the back-forward cache.
import { clickButton, load, settle } from './person.ts';
import { expect, test } from './test.ts';

test('storage: a page that was left while it kept its run does not block the next', async ({ tab, site }) => {
  await load(tab, `${site}#/routing-ring`);
  await clickButton(tab, 'Pause');
  await settle(tab);

  // This address opens only after a look into IndexedDB.
  await load(tab, `${site}#/my-algorithm-1`);
  await expect.poll(async () => tab.evaluate(() => document.body.innerText)).toContain('No errors');
});
