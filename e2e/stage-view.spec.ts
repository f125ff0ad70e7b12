// The view that explains a run stands on the stage with its network.
import { readFile } from 'node:fs/promises';
import { isAccessible } from './support/accessible.ts';
import { button, cutOneByOne, goTo, link, node, openScenario, settle, visit, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

test('the logs frame the entry in question, also at the crashed leader, and go into a saved picture', async ({
  page,
}) => {
  await openScenario(page, 'raft-leader-crash', '3 s');
  const logs = page.getByRole('figure', { name: 'Aligned logs' });
  await expect(logs.getByText('x ← 7')).toHaveCount(5);
  await expect(logs.locator('.marked')).toHaveText(Array(5).fill('x ← 7'));
  await isAccessible(page, '.stageview');
  await button(page, 'More').click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Save as a picture (SVG)' }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toContain('x ← 6');
});

test('two searches side by side have one legend, which stands clear of their tables', async ({ page }) => {
  await openScenario(page, 'routing-textbook');
  await link(page, 'u–x').press('x');
  await button(page, 'See both side by side').click();
  const tables = page.locator('.two .stageview > div');
  await expect(tables).toHaveCount(2, WORK);
  const legend = page.locator('.searchkey:visible');
  await expect(legend).toHaveCount(1);
  const table = (await tables.last().boundingBox())!;
  expect((await legend.boundingBox())!.y).toBeGreaterThanOrEqual(table.y + table.height);
});

test('a settled node whose distance widens it keeps the colour of the others', async ({ page }) => {
  await openScenario(page, 'routing-textbook');
  await cutOneByOne(page, ['u–x', 'y–z']);
  await button(page, 'See both side by side').click();
  const usual = page.locator('.two .searched.settled .box').first();
  const fill = await usual.evaluate((box) => getComputedStyle(box).fill);
  await expect(page.locator('.face.settled .box')).toHaveCSS('fill', fill);
});

test('a lesson has its own view', async ({ page }) => {
  await visit(page, '#/raft-leader-crash?lesson=what-survives');
  await expect(page.getByRole('figure', { name: 'Two majorities' })).toContainText('Entry 2: at 1 of 5');
});

test('each run of a pair has its keys, with nothing selected', async ({ page }) => {
  await openScenario(page, 'balance-losing-a-server', '5 s');
  await expect(page.locator('.stageview .hashring')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.stageview .hashtable')).toBeInViewport({ ratio: 1 });
});

test('a sequence diagram names the handshake', async ({ page }) => {
  await openScenario(page, 'message-hello', '1 s');
  await expect(page.getByRole('figure', { name: 'Sequence diagram' })).toContainText(/SYN.*SYN-ACK/);
});

test('a suggested setting is shown beside the run without it, until it is undone', async ({ page }) => {
  await openScenario(page, 'message-eavesdropper');
  await button(page, 'Turn encryption off').click();
  await page.locator('.keylist li', { hasText: 'agreeing on keys' }).getByRole('button').first().press('Enter');
  await expect(page.locator('.contrast [data-side=without]')).toContainText('ClientHello');
  await expect(page.locator('.contrast [data-side=with]')).toContainText('GET request');
  await expect(page.locator('[data-figure=answer-pageCompleteMs]')).toContainText(/218 ms.*originally 269 ms/);
  await isAccessible(page, '.stageview');
  await page.keyboard.press('Control+z');
  await expect(page.locator('.stageview .sequence')).toHaveCount(1);
});

test('on a phone one of two runs shows its view at a key step', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openScenario(page, 'balance-losing-a-server');
  await button(page, 'Next').click();
  await expect(page.locator('.viewring')).toBeVisible();
});

test('the packets of a crashed leader that wait at a paused server share one row', async ({ page }) => {
  await openScenario(page, 'raft-election', '1 s');
  await node(page, 'S4').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Pause node' }).click();
  await goTo(page, '2 s');
  await node(page, 'S3').click({ button: 'right' });
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  await settle(page);
  await goTo(page, '2.1 s');
  const rows = page.getByRole('figure', { name: 'Sequence diagram' }).getByText(/^Append no-op, sent/);
  await expect(rows).toHaveText([/sent earlier ×\d+$/]);
});

test('a pause has a row, and the vote request that waits at the paused server does not seem new', async ({ page }) => {
  await openScenario(page, 'raft-election', '1 s');
  await node(page, 'S4').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Pause node' }).click();
  await settle(page);
  await goTo(page, '1.13 s');
  const diagram = page.getByRole('figure', { name: 'Sequence diagram' });
  await expect(diagram.getByText('paused', { exact: true })).toBeVisible();
  await expect(diagram.getByText(/^Vote request/).last()).toHaveText('Vote request, held');
});

test('in a saved picture, no label of the sequence reaches out of its frame', async ({ page }) => {
  await openScenario(page, 'raft-election', '0.5 s');
  await button(page, 'More').click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Save as a picture (SVG)' }).click();
  const picture = await readFile(await (await download).path(), 'utf8');
  await page.goto('about:blank');
  await page.setContent(picture);
  const starts = await page
    .locator('svg svg svg text', { hasText: / ms$/ })
    .evaluateAll((labels: SVGTextElement[]) => labels.map((label) => label.getBBox().x));
  expect(starts.length).toBeGreaterThan(0);
  expect(Math.min(...starts)).toBeGreaterThanOrEqual(0);
});
