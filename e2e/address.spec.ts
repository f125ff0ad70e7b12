// An address says where its run is paused.
import { alertSaying, button, cutByScissors, goTo, link, now, reload, settle, visit, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

const SECOND = 1e9;

test('a run plays by itself, unless its address pauses it', async ({ page }) => {
  await visit(page, '#/routing-two-ways');
  await expect(button(page, 'Pause')).toBeVisible();
  await visit(page, '#/routing-two-ways?at=12.5s');
  expect((await now(page)).time).toBe(12.5 * SECOND);
  await expect(button(page, 'Play')).toBeVisible();
});

for (const address of [
  '?at=4.5s#/raft-election',
  '#/balance-plain-or-weighted?paused&at=4500ms',
  '#/routing-textbook?lesson=shortest-paths&at=4.5s',
  '?embed&at=4.5s#/raft-election',
]) {
  test(`${address} opens paused at its time`, async ({ page }) => {
    await visit(page, address);
    expect((await now(page)).time).toBe(4.5 * SECOND);
    await expect(button(page, 'Pause')).toBeHidden();
  });
}

test('a reload and a link go on where the reader was, and a link takes a time of its own', async ({ page }) => {
  await visit(page, '?at=12s#/routing-two-ways');
  await cutByScissors(page, 'A–C', 0.5);
  await goTo(page, '14 s');
  await reload(page);
  expect((await now(page)).time).toBe(14 * SECOND);
  await button(page, 'Share').click();
  const field = page.getByRole('dialog').getByRole('textbox', { name: /link/i }).first();
  await expect(field).toHaveValue(/\/#\/routing-two-ways\?r=[\w-]+$/, WORK);
  await visit(page, `${await field.inputValue()}&at=13s`);
  expect((await now(page)).time).toBe(13 * SECOND);
  await expect(link(page, 'A–C')).toHaveAccessibleName(/, cut/);
});

test('a time that cannot be read is named, and the run waits', async ({ page }) => {
  await visit(page, '#/routing-two-ways?at=soon');
  await expect(alertSaying(page, 'at=soon')).toBeVisible();
  await expect(button(page, 'Play')).toBeVisible();
});

test('the page is not idle while a panel is being loaded', async ({ page }) => {
  await visit(page, '#/routing-two-ways?paused');
  const asked = new Promise<() => Promise<void>>((resolve) => {
    void page.route('**/ShareDialog*.js', (route) => resolve(() => route.continue()));
  });
  await button(page, 'Share').click();
  const answer = await asked;
  await expect(page.locator('main')).toHaveAttribute('data-idle', 'false');
  await answer();
  await settle(page);
  expect(await page.getByRole('dialog').getByRole('textbox', { name: /link/i }).first().inputValue()).toContain('?r=');
});
