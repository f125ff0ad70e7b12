// A run as a link: on the clipboard, opened where its maker stood, damaged, and as a file.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright/test';
import {
  button,
  clickAt,
  cutLinks,
  drag,
  goTo,
  link,
  node,
  now,
  openGallery,
  openScenario,
  placeOfNode,
  relativePlace,
  settle,
  untilOpened,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

/** Cuts a link at the step that is in view, from the keyboard. */
async function cut(page: Page, ends: string): Promise<void> {
  await link(page, ends).focus();
  await page.keyboard.press('x');
  await expect(link(page, ends)).toHaveAccessibleName(/cut/);
  await settle(page);
}

async function share(page: Page): Promise<Locator> {
  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog', { name: 'Share this run' });
  await expect(dialog.getByText('The link is on the clipboard.')).toBeVisible(WORK);
  return dialog;
}

test(
  'Share puts a link on the clipboard and shows it; opened, all is as its maker had it, with what he says of it',
  { tag: '@journey' },
  async ({ page, context }) => {
    await openScenario(page, 'routing-ring', '12 s');
    await cut(page, 'R2–R3');
    await goTo(page, '12.03 s');
    const at = await placeOfNode(node(page, 'R5'));
    await drag(page, at, { x: at.x + 40, y: at.y - 50 });
    await clickAt(page, { x: at.x + 40, y: at.y - 50 });
    await settle(page);
    const before = await now(page);
    const dialog = await share(page);
    const alone = await dialog.getByRole('textbox').first().inputValue();
    await dialog.getByLabel('Comment', { exact: true }).fill('R5 has <b>not</b> heard of it yet.');
    await expect(dialog.getByRole('textbox').first()).not.toHaveValue(alone);
    await settle(page);
    const shown = await dialog.getByRole('textbox').first().inputValue();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(shown);
    expect(shown).toMatch(/#\/routing-ring\?r=[\w-]+$/);
    expect(shown.length).toBeLessThan(700);

    const other = await context.newPage();
    await visit(other, shown);
    expect(await now(other)).toEqual(before);
    await expect(other.getByRole('note').filter({ hasText: 'From whoever shared this run' })).toContainText(
      '“R5 has <b>not</b> heard of it yet.”',
    );
    await expect(other.getByRole('region', { name: 'Inspector' }).getByRole('heading', { name: 'R5' })).toBeVisible();
    const [theirs, ours] = [await relativePlace(other, 'R5', 'R1', 'R3'), await relativePlace(page, 'R5', 'R1', 'R3')];
    expect(theirs).toEqual({ x: expect.closeTo(ours.x, 2), y: expect.closeTo(ours.y, 2) });
    await expect(link(other, 'R2–R3')).toHaveAccessibleName(/cut/);
    await expect(button(other, 'Play')).toBeVisible();
    // Its branches are there too: undo goes back to the run without the cut.
    await button(other, /^Undo: /).click();
    await settle(other);
    await expect(cutLinks(other).filter({ hasText: 'R2–R3' })).toHaveCount(0);
  },
);

test('a damaged link opens the scenario and says what cannot be read', async ({ page }) => {
  await visit(page, '#/routing-ring?r=eJxVzUtuxCAQhOG71JpI5mXjvkqURRuaGGWER0AsRSPfPXJ2Wdbi');
  await expect(page.getByRole('alert')).toContainText('incomplete');
  await expect(link(page, 'R2–R3')).toBeVisible();
  await visit(page, '#/routing-ring?r=abc%25d');
  await expect(page.getByRole('alert')).toContainText('character 4 is "%"');
});

test('a damaged link of nothing that there is says so', async ({ page }) => {
  await page.goto('#/nowhere?r=eJxV');
  await expect(page.getByRole('alert')).toContainText('incomplete', WORK);
});

test('the run as a file comes back with its branches and its step', async ({ page }) => {
  await openScenario(page, 'routing-two-ways', '12 s');
  await cut(page, 'A–C');
  const before = await now(page);
  const dialog = await share(page);
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save as a file' }).click();
  const file = await (await download).path();
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ netsplit: 4, branch: 1, playhead: before.event });
  await page.keyboard.press('Escape');

  await openGallery(page);
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a file').click();
  await (await chooser).setFiles({ name: 'shared.json', mimeType: 'application/json', buffer: readFileSync(file) });
  await page.getByRole('dialog', { name: 'shared.json' }).getByRole('button', { name: 'Open', exact: true }).click();
  await untilOpened(page);
  await expect(page).toHaveURL(/#\/file/);
  expect(await now(page)).toEqual(before);
  await expect(link(page, 'A–C')).toHaveAccessibleName(/cut/);
});

test('a link of an earlier release says what has changed since, and what has become of its violations', async ({
  page,
}) => {
  const old = readFileSync('workers/io/fixtures/release-0.1/old-retry-storm.link', 'utf8').trim();
  await visit(page, old.slice(old.indexOf('#')));
  const said = page
    .getByRole('alert')
    .filter({ hasText: 'These protocols have changed since the recording: balance.' });
  await expect(said).toContainText('This run violates no invariant', WORK);
  await expect(said).toContainText('The built-in scenario balance-retry-storm has changed since');
});
