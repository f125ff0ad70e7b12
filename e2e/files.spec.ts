// A file of one's own: by the dialog, by drop, broken, and with every choice that it offers.
import path from 'node:path';
import type { Locator, Page } from 'playwright/test';
import {
  button,
  caption,
  drawer,
  drawerView,
  link,
  network,
  node,
  now,
  openGallery,
  openScenario,
  settle,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

function fixture(name: string): string {
  return path.join(import.meta.dirname, 'fixtures', name);
}

/** Chooses a file as a person does in the dialog of the operating system. */
async function chooseFile(page: Page, name: string, opener: Locator): Promise<Locator> {
  const chooser = page.waitForEvent('filechooser');
  await opener.click();
  await (await chooser).setFiles(fixture(name));
  return page.getByRole('dialog', { name });
}

/** Drags a file from the desktop over the window and lets it go. */
async function dropFile(page: Page, name: string): Promise<Locator> {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [fixture(name)], dragOperationsMask: 1 };
  const at = { x: 500, y: 400 };
  await session.send('Input.dispatchDragEvent', { type: 'dragEnter', ...at, data });
  // While a file is dragged, the system says where it is several times a second.
  await expect
    .poll(async () => {
      await session.send('Input.dispatchDragEvent', { type: 'dragOver', ...at, data });
      return page.getByText('Drop the file to open it').isVisible();
    })
    .toBe(true);
  await session.send('Input.dispatchDragEvent', { type: 'drop', ...at, data });
  await expect(page.getByText('Drop the file to open it')).toBeHidden();
  return page.getByRole('dialog', { name });
}

async function openedFromFile(page: Page): Promise<void> {
  await expect(page).toHaveURL(/#\/file/, WORK);
  await settle(page);
  await expect(
    network(page)
      .getByRole('button', { name: /^Link / })
      .first(),
  ).toBeVisible();
}

test('a GraphML file is chosen in the gallery, and Link-State runs on it by the cost of its own', async ({ page }) => {
  await visit(page, '#/');
  const dialog = await chooseFile(page, 'kite.graphml', button(page, 'Open a file'));
  await expect(dialog).toContainText('A graph of 4 nodes and 4 links.', WORK);
  await expect(dialog.getByRole('radio', { name: /^Link-State/ })).toBeChecked();
  await dialog.getByLabel('Cost of a link').selectOption('length');
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await openedFromFile(page);
  await expect(link(page, 'Ash–Birch')).toHaveAccessibleName(/cost 4/);
  await expect(network(page).getByRole('button', { name: /^Link / })).toHaveCount(4);
  const { event } = await now(page);
  await expect.poll(async () => (await now(page)).event, WORK).toBeGreaterThan(event);
});

test(
  'a GraphML file is dropped, and Dijkstra runs on it from a chosen source',
  { tag: '@journey' },
  async ({ page }) => {
    await openScenario(page, 'routing-abilene');
    const dialog = await dropFile(page, 'kite.graphml');
    await dialog.getByRole('radio', { name: /^Dijkstra/ }).check();
    await dialog.getByRole('combobox', { name: /^Shortest paths from/ }).selectOption('Dogwood');
    await dialog.getByLabel('Cost of a link').selectOption('length');
    await dialog.getByRole('button', { name: 'Open', exact: true }).click();
    await openedFromFile(page);
    await page.keyboard.press('End');
    await settle(page);
    // Ash over Birch: 2 + 3 + 4, not 2 + 9.
    await expect(network(page).getByRole('button', { name: /^Ash, .*distance 9/ })).toBeVisible();
  },
);

test('node-link JSON is read too', async ({ page }) => {
  await openGallery(page);
  const dialog = await dropFile(page, 'path.json');
  await expect(dialog).toContainText('A graph of 3 nodes and 2 links.', WORK);
  await dialog.getByLabel('Cost of a link').selectOption('weight');
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await openedFromFile(page);
  await expect(link(page, 'second–third')).toHaveAccessibleName(/cost 6/);
});

test('a directed drawing is read in one sentence, its costs are made whole, and its nodes stand where the file has them', async ({
  page,
}) => {
  await openGallery(page);
  const dialog = await dropFile(page, 'office.gml');
  await expect(dialog).toContainText(
    'A graph of 3 nodes and 3 links. Costs are taken from “weight”, node positions from the file.',
    WORK,
  );
  await expect(dialog.getByRole('radio', { name: /Link-State/ })).toBeDisabled();
  await dialog.getByLabel('Direction of the edges').selectOption('false');
  await dialog.getByRole('radio', { name: /Link-State/ }).check();
  await expect(dialog).toContainText('2 edges are one-way in the file; they are used in both directions.');
  await expect(dialog.getByLabel('Divide the costs by')).toHaveValue('0.1');
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await openedFromFile(page);
  await expect(link(page, 'Top–Left')).toHaveAccessibleName(/cost 5/);
  const [top, left, right] = await Promise.all(
    ['Top', 'Left', 'Right'].map(async (label) => await node(page, label).boundingBox()),
  );
  expect(top && left && right && left.x < top.x && top.x < right.x && top.y < left.y).toBe(true);
});

test('a graph is pasted as text, and a word opens nothing', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await visit(page, '#/');
  const paste = async (text: string): Promise<void> => {
    await page.evaluate(async (words) => navigator.clipboard.writeText(words), text);
    await page.keyboard.press('ControlOrMeta+V');
  };
  await paste('a word');
  await paste('{"nodes": ["a", "b"], "edges": [["a", "b", 5]]}');
  await expect(page.getByRole('dialog', { name: 'Pasted text' })).toContainText(
    'A graph of 2 nodes and 1 link. Costs are taken from “weight”, and the file has no node positions.',
    WORK,
  );
});

test('a pasted list is read as directed, and the table of Dijkstra’s steps follows its arrows', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await visit(page, '#/');
  await page.evaluate(async () => navigator.clipboard.writeText('P Q 5\nQ R 1\nR P 1'));
  await page.keyboard.press('ControlOrMeta+V');
  const dialog = page.getByRole('dialog', { name: 'Pasted text' });
  await dialog.getByLabel('Direction of the edges').selectOption('true', WORK);
  await expect(dialog.getByRole('list', { name: 'The first links' })).toContainText(/R.? → .?P.?: 1/);
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await openedFromFile(page);
  await expect(page.locator('.ln > .arrowhead')).toHaveCount(3);
  await button(page, 'Step forward').click();
  await page.keyboard.press('End');
  await expect(page.getByRole('cell', { name: 'PQR' })).toBeVisible(WORK);
  await page.getByRole('button', { name: 'Copy as Markdown' }).click();
  await expect(page.getByText('Copied as Markdown')).toBeVisible();
  expect(await page.evaluate(async () => navigator.clipboard.readText())).toContain('| 1 | PQ |  | 6, Q |');
});

test('the table of a pasted exercise follows the playhead, and is copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await visit(page, '#/');
  const exercise = 'nodes: [P, Q]\nrun: { lamport-clocks: { diagram: { P: [a, b -> c], Q: [c] } } }';
  await page.evaluate(async (text) => navigator.clipboard.writeText(text), exercise);
  await page.keyboard.press('ControlOrMeta+V');
  await page.getByRole('dialog', { name: 'Pasted text' }).getByRole('button', { name: 'Open', exact: true }).click();
  await openedFromFile(page);
  await page.keyboard.press('End');
  await drawer(page, 'Events');
  await drawerView(page, 'Steps').click();
  const steps = page.getByRole('region', { name: 'Steps', exact: true });
  await expect(steps.getByRole('row')).toHaveCount(4, WORK);
  await steps.getByRole('button', { name: 'Copy as Markdown' }).click();
  await expect(steps.getByText('Copied as Markdown')).toBeVisible();
  expect(await page.evaluate(async () => navigator.clipboard.readText())).toContain('| c | Q | receive from b | 3 |');
  await button(page, 'Restart').click();
  await expect(steps).toContainText('No steps so far');
});

test('a broken file is refused in one sentence that says where, and what was open still is', async ({ page }) => {
  await openScenario(page, 'routing-abilene', '10.3 s');
  const before = await now(page);
  const dialog = await dropFile(page, 'broken.graphml');
  const problem = dialog.getByRole('alert');
  await expect(problem).toContainText('nobody', WORK);
  await expect(problem).toContainText('5');
  expect((await problem.innerText()).match(/[.!?](\s|$)/g)).toHaveLength(1);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  expect(await now(page)).toEqual(before);
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('main')).toHaveAttribute('data-event', String(before.event + 1));
});

test('what a person has done can be left for a file and is not lost on the way to a refusal', async ({ page }) => {
  await openScenario(page, 'routing-ring', '1 s');
  await button(page, 'Make your own').click();
  await page.getByRole('menu').waitFor();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('menuitem', { name: /Open a file/ }).click();
  await (await chooser).setFiles(fixture('broken.graphml'));
  await expect(page.getByRole('dialog').getByRole('alert')).toBeVisible(WORK);
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(/#\/routing-ring\?at=/);
  await expect(caption(page)).toBeVisible();
});
