// An own algorithm on the page: written, broken, mended and passed on. A stranger's code waits for the reader.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright/test';
import {
  alertSaying,
  button,
  node,
  openGallery,
  openScenario,
  reload,
  settle,
  undoButton,
  untilOpened,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

/** A node leads when no higher one has spoken in time; mended, only when a majority has voted for it. */
const election = (leads: string): string => `import { defineProtocol } from 'netsplit';

export default defineProtocol({
  name: 'election',
  start(self, config, disk) {
    for (const peer of self.peers) if (peer < self.id) self.send(peer, { kind: 'Higher' });
    self.setTimer('decide', '100ms');
    return { best: self.id, votes: [], leads: false, voted: disk ?? false };
  },
  receive(self, state, from, { kind }) {
    if (kind === 'Higher') return { ...state, best: from > state.best ? from : state.best };
    const votes = [...new Set([...state.votes, from])];
    return { ...state, votes, leads: ${leads} };
  },
  expire(self, state) {
    if (!state.voted) self.send(state.best, { kind: 'Vote' });
    self.persist(true);
    return { ...state, voted: true };
  },
  invariants: {
    'one leader': (states) => Object.values(states).filter((state) => state.leads).length <= 1,
  },
});
`;
const [broken, mended] = [election('votes.length > 0'), election('votes.length > self.peers.length / 2')];

const pane = (page: Page): Locator => page.getByRole('region', { name: 'Code', exact: true });
const editor = (page: Page): Locator => page.getByRole('textbox', { name: 'The code of the algorithm' });
const status = (page: Page): Locator => pane(page).getByRole('status');
const violated = (page: Page): Locator => pane(page).locator('[data-tone=violation]');
const consent = (page: Page): Locator => page.getByRole('region', { name: 'Run this code?' });

async function write(page: Page, code: string, then: string | RegExp = 'No errors'): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
  await page.keyboard.press('ControlOrMeta+s');
  await expect(status(page)).toContainText(then, WORK);
  await settle(page);
}

async function hunt(page: Page, seeds = 100): Promise<Locator> {
  await pane(page).getByRole('button', { name: 'Find a bug' }).click();
  const dialog = page.getByRole('dialog', { name: 'Find a bug' });
  await dialog.getByRole('textbox', { name: 'Seeds', exact: true }).fill(String(seeds));
  await dialog.getByRole('button', { name: 'Start' }).click();
  return dialog;
}

async function linkOf(page: Page): Promise<string> {
  await button(page, 'Share').click();
  const field = page.getByRole('dialog').getByRole('textbox').first();
  await expect(field).toHaveValue(/\?r=/, WORK);
  return field.inputValue();
}

test('an election is written, broken by a hunt, mended, and runs from a link once its reader agrees', async ({
  page,
  browser,
}) => {
  await openGallery(page);
  await page.getByRole('link', { name: 'Write an algorithm' }).click();
  await untilOpened(page);
  await expect(page.getByRole('note', { name: /legend/i })).toContainText('Ping');
  await write(page, broken);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('election');

  const dialog = await hunt(page);
  await expect(dialog.getByText(/^With seed \d+, a check fails at /)).toBeVisible(WORK);
  await expect(dialog.getByText('Reducing the faults …')).toBeHidden(WORK);
  await dialog.getByRole('button', { name: 'Open this run' }).click();
  await expect(page).toHaveURL(/\?r=/, WORK);
  await settle(page);
  await expect(violated(page)).toContainText('one leader');
  await expect(pane(page).locator('.shaded').first()).toContainText('receive(');
  const seed = await page.locator('.bar .sub').first().innerText();

  // Only the hunt's faults break the invariant, so they are still there after an edit.
  await write(page, `// A comment\n${broken}`);
  await expect(violated(page)).toContainText('one leader');
  await write(page, mended);
  await settle(page);
  await expect(violated(page)).toHaveCount(0);
  await expect(page.locator('.bar .sub').first()).toHaveText(seed);
  await undoButton(page).click();
  await settle(page);
  await expect(violated(page)).toContainText('one leader');
  await button(page, /^Redo/).click();
  await expect((await hunt(page, 10)).getByText(/^10 of 10 seeds/)).toBeVisible(WORK);
  await expect(page.getByText(/^With seed/)).toHaveCount(0);
  await page.keyboard.press('Escape');

  const other = await browser.newPage({ serviceWorkers: 'block' });
  const sandboxes: string[] = [];
  other.on('request', (request) => request.url().includes('sandboxed') && sandboxes.push(request.url()));
  await other.goto(await linkOf(page));
  await expect(consent(other).getByRole('textbox')).toHaveValue(mended, WORK);
  expect(sandboxes).toEqual([]);
  await button(other, 'Run the code').click();
  await expect(node(other, 'n5')).toBeVisible(WORK);
  expect(sandboxes).not.toEqual([]);
  await reload(other);
  await expect(editor(other)).toContainText('peers.length / 2');
  await other.close();
});

test('errors stand at their line, and code with errors survives a reload', { tag: '@journey' }, async ({ page }) => {
  await openScenario(page, 'my-algorithm-1');
  await write(
    page,
    broken.replace('self.persist(true)', "self.send('nobody', {})"),
    'Line 17: there is no node "nobody"',
  );
  await expect(pane(page).locator('.cm-lintRange-error')).toHaveText("self.send('nobody', {});");
  await write(page, broken.replace('expire(self, state)', 'expire(self state)'), 'Line 15: ');
  await reload(page);
  await expect(status(page)).toContainText('Line 15: ');
  await expect(editor(page)).toContainText('expire(self state)');
  await button(page, 'Share').click();
  await expect(page.getByRole('dialog')).toContainText('The text in the editor does not run.');
  await page.keyboard.press('Escape');

  await editor(page).press('ControlOrMeta+End');
  await page.keyboard.type('self.setT');
  await expect(page.getByRole('option', { name: /^setTimer/ })).toBeVisible();
});

test('the code of a built-in example can be edited', async ({ page }) => {
  await openScenario(page, 'algorithm-bully');
  await button(page, 'Edit the code').click();
  await settle(page);
  await expect(editor(page)).toContainText("from 'netsplit'");
  await expect(status(page)).toContainText('No errors');
});

test('a file with code is shown before it is even checked', async ({ page }) => {
  await openGallery(page);
  const buffer = Buffer.from("throw new Error('it has run');");
  await page.locator('input[type=file]').setInputFiles({ name: 'theirs.js', mimeType: 'text/javascript', buffer });
  await expect(consent(page).getByRole('textbox')).toHaveValue(buffer.toString(), WORK);
  await button(page, 'Run the code').click();
  await expect(alertSaying(page, 'Error: it has run')).toBeVisible(WORK);
});

test('netsplit serve FILE runs the file again when it is saved, and keeps a crash', async ({ page }, info) => {
  const file = info.outputPath('election.js');
  writeFileSync(file, broken);
  const server = spawn(process.execPath, ['build/netsplit.js', 'serve', file, '--no-open', '--port', '0']);
  try {
    const [said] = await once(server.stdout, 'data');
    await visit(page, `${/http\S+/.exec(String(said))![0]}?paused`);
    await expect(status(page)).toContainText('Edit election.js in your own editor');
    await node(page, 'n2').click();
    await button(page, /^Crash/).click();
    await settle(page);
    await expect(button(page, /^Restart/).first()).toBeVisible();
    writeFileSync(file, mended.replace("'election'", "'vote'"));
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('vote', WORK);
    await page.getByRole('slider').first().press('End');
    await settle(page);
    await expect(node(page, 'n2')).toHaveAccessibleName(/^n2, down/);
    writeFileSync(file, 'export default {');
    await expect(status(page)).toContainText('Line 1: ', WORK);
    await page.goto('about:blank');
  } finally {
    server.kill();
  }
});

test('code that is pasted over all of the editor opens no dialog', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openScenario(page, 'my-algorithm-1');
  await page.evaluate((code) => navigator.clipboard.writeText(code), mended);
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+v');
  await page.keyboard.press('ControlOrMeta+s');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('election', WORK);
  await settle(page);
  await expect(page.getByRole('dialog')).toHaveCount(0);
});
