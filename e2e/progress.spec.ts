// Long work shows its progress and can be stopped. The work here would take hours on any machine, or is held by the
// test.
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import type { Recording } from '../workers/service/contract.ts';
import { RECORDING_VERSION } from '../workers/core/model/recording.ts';
import { SECOND } from '../workers/core/model/time.ts';
import { builtinScenarios, catalog, readLink, writeLink } from './support/bundle.ts';
import {
  alertSaying,
  answerCard,
  button,
  drawer,
  drawerView,
  network,
  now,
  offerFile,
  openScenario,
  untilIdle,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const DAY = 24 * 3600 * SECOND;
const election = builtinScenarios.find(({ id }) => id === 'raft-election')!;
const scenario = { ...election, horizon: DAY };
const late: Recording = {
  netsplit: RECORDING_VERSION,
  scenario,
  seed: scenario.seed,
  interventions: [],
  branches: [],
  branch: 0,
  playhead: 19_999_999,
  events: 20_000_000,
  behaviours: {},
};
const crash = {
  kind: 'add',
  id: 'i1',
  at: { time: 90 * DAY, done: 0, order: 0 },
  do: { kind: 'crash', node: 'S1' },
} as const;
const lateBranch: Recording = { ...late, branches: [{ parent: 0, edit: crash }], branch: 1 };

async function open(page: Page, recording: Recording): Promise<string> {
  const link = (await writeLink(recording, catalog))!;
  await page.goto(link);
  return link;
}

function notice(page: Page): Locator {
  return alertSaying(page, 'You stopped computing at step');
}

/** `drawer` would wait for the end of the run. */
async function branches(page: Page): Promise<Locator> {
  await button(page, 'Details').click();
  await drawerView(page, 'Branches').click();
  return page.getByRole('region', { name: 'Branches', exact: true });
}

/** Presses Stop when some progress has been shown. */
async function pressStop(page: Page): Promise<void> {
  await expect(page.getByText(/^Computing the run, now at step [1-9]/)).toBeVisible(WORK);
  await button(page, 'Stop').press('Enter');
  await untilIdle(page);
}

/** Stops on the way to a step that is hours away. @returns the step at which the run stands then */
async function stop(page: Page): Promise<number> {
  await pressStop(page);
  const { event } = await now(page);
  await expect(notice(page)).toContainText(`step ${event.toLocaleString('en')}.`);
  await expect(page.getByRole('progressbar')).toBeHidden();
  return event;
}

test('a link to a late step shows progress before its first picture, stops where it has got, and continues', async ({
  page,
}) => {
  const link = await open(page, late);
  const first = await stop(page);
  expect(first).toBeGreaterThan(0);
  await expect(network(page).getByRole('button', { name: /^S1, / })).toBeVisible();
  expect(page.url()).toContain(link);
  await notice(page).getByRole('button', { name: 'Continue' }).click();
  await expect(notice(page)).toBeHidden();
  expect(await stop(page)).toBeGreaterThan(first);
});

test('End goes to the end of a run that is still being computed, not to what is known of it', async ({ page }) => {
  await open(page, { ...late, playhead: 5, events: 6 });
  await untilIdle(page);
  await expect(page.locator('main')).toHaveAttribute('data-computing', 'true');
  await page.keyboard.press('End');
  expect(await stop(page)).toBeGreaterThan(5);
});

test('a branch that begins late is there after Stop', async ({ page }) => {
  await open(page, lateBranch);
  await stop(page);
  await expect(await branches(page)).toContainText(/crash/i);
});

test('one Stop ends the opening of two runs', async ({ page }) => {
  await open(page, { ...lateBranch, beside: lateBranch });
  await expect(page.getByText(/^Computing the run, now at step [1-9]/)).toBeVisible(WORK);
  await button(page, 'Stop').click();
  await untilIdle(page);
  await expect(notice(page)).toBeVisible();
  await expect(page.getByRole('group', { name: 'Run B' })).toBeVisible();
});

test('leaving a link that is being opened frees the worker for the next run', async ({ page }) => {
  await open(page, lateBranch);
  await expect(page.getByRole('progressbar')).toBeVisible(WORK);
  await openScenario(page, 'routing-two-ways', '12 s');
  // The digest is less urgent than the opening: it would never get its turn.
  await button(page, 'Share').click();
  await expect(page.getByText('The link is on the clipboard.')).toBeVisible(WORK);
});

/** From now on the worker's long work does not advance, until `stop` reaches the worker. Questions are answered. */
async function holdWork(page: Page): Promise<void> {
  await page.workers()[0]!.evaluate(() => {
    const clock = performance.now.bind(performance);
    let reading = clock();
    // Each slice of work seems to be over before it has begun.
    performance.now = () => (reading += 1_000);
    addEventListener('message', ({ data }: MessageEvent<{ path?: string[] }>) => {
      if (data.path?.[0] === 'stop') performance.now = clock;
    });
  });
}

test('Stop in Share gives a link without a digest, which opens at the same step', async ({ page, context }) => {
  await openScenario(page, 'raft-chaos', '5 s');
  const before = await now(page);
  await holdWork(page);
  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog', { name: 'Share this run' });
  await expect(dialog.getByRole('progressbar', { name: 'Computing the digest' })).toBeVisible();
  await dialog.getByRole('button', { name: 'Stop' }).click();
  await expect(dialog.getByRole('alert')).toContainText('You stopped the digest');
  await expect(dialog.getByText('The link is on the clipboard.')).toBeVisible(WORK);
  const other = await context.newPage();
  const link = await dialog.getByRole('textbox').first().inputValue();
  expect((await readLink(link, catalog)).digest).toBeUndefined();
  await visit(other, link);
  expect(await now(other)).toEqual(before);
});

test('Stop in Save gives a file without a digest, with the whole run', async ({ page }) => {
  await openScenario(page, 'raft-chaos', '5 s');
  const { event } = await now(page);
  // A digest that Share has computed would be there for Save at once.
  await holdWork(page);
  await button(page, 'Share').click();
  await button(page, 'Stop').click();
  await expect(page.getByText('The link is on the clipboard.')).toBeVisible(WORK);
  await holdWork(page);
  const download = page.waitForEvent('download');
  await button(page, 'Save as a file').click();
  await button(page, 'Stop').click();
  const saved: Recording = JSON.parse(await readFile(await (await download).path(), 'utf8'));
  expect([saved.playhead, saved.digest]).toEqual([event, undefined]);
});

async function openAsFile(page: Page, recording: Recording): Promise<void> {
  const buffer = Buffer.from(JSON.stringify(recording));
  await offerFile(page, { name: 'late.json', mimeType: 'application/json', buffer });
}

test('a file that is reloaded while it is computed, and again after Stop, keeps its late branch', async ({ page }) => {
  await openAsFile(page, lateBranch);
  await expect(page.getByText(/^Computing the run/)).toBeVisible(WORK);
  await page.reload();
  await stop(page);
  await page.reload();
  // The kept step is near: it may be reached before this Stop, and then there is no notice.
  await pressStop(page);
  await expect(await branches(page)).toContainText(/crash/i);
});

test('an export that is stopped gives no file', async ({ page }) => {
  await openScenario(page, 'routing-two-ways', '12 s');
  const packets = await drawer(page, 'Packets');
  const files: string[] = [];
  page.on('download', (file) => files.push(file.suggestedFilename()));
  const [shiviz, csv] = [packets.getByRole('button', { name: /ShiViz/ }), packets.getByRole('button', { name: 'CSV' })];
  await expect(shiviz).toBeEnabled();
  await holdWork(page);
  await shiviz.click();
  await expect(page.getByRole('progressbar', { name: 'Writing the file' })).toBeVisible();
  await button(page, 'Stop').click();
  await Promise.all([page.waitForEvent('download'), csv.click()]);
  expect(files).toEqual(['routing-two-ways.csv']);
});

test('the search for a request to follow shows its progress, and can be stopped', async ({ page }) => {
  await openScenario(page, 'system-connection-pool', '8 s');
  await page.locator('[data-figure]', { hasText: /^Delay p99/ }).click();
  await holdWork(page);
  await button(page, 'Follow the slowest').click();
  const bar = page.getByRole('progressbar', { name: 'Looking for it' });
  await expect(bar).toBeVisible();
  await button(page, 'Stop').click();
  await expect(page.locator('.progress')).toBeHidden(WORK);
  await expect(button(page, 'Stop following')).toBeHidden();
  await expect(page.getByRole('alert')).toBeHidden();
});

test('a long comparison shows its progress, and gives the answer so far on demand', async ({ page }) => {
  const text = `parts:
  users: { is: clients, rate: 100/s, calls: api }
  api: { is: service, count: 2, workers: 4, work: 10ms }
until: 1h`;
  await offerFile(page, { name: 'long.yaml', mimeType: 'text/yaml', buffer: Buffer.from(text) });
  await page.locator('[data-part=api]').click({ position: { x: 12, y: 12 }, ...WORK });
  await button(page, /^Crash/)
    .first()
    .click();
  await expect(page.getByRole('progressbar', { name: 'Comparing both runs' })).toBeVisible(WORK);
  await button(page, 'Answer now').press('Enter');
  await expect(answerCard(page)).toContainText('Result so far.', WORK);
  await expect(answerCard(page)).toBeFocused();
});

test('a network too large for its protocol says so, and runs', async ({ page }) => {
  const nodes = Array.from({ length: 101 }, (_item, at) => ({ id: `n${at}`, label: `n${at}` }));
  const processes = [{ protocol: 'raft', nodes: 'all', config: {} }] as const;
  const opening = { time: 0, speed: 1 };
  const large = {
    ...election,
    topology: { nodes, links: [] },
    processes,
    parameters: [],
    workload: [],
    interventions: [],
    opening,
  };
  await open(page, { ...late, scenario: large, playhead: 5, events: 6 });
  await expect(alertSaying(page, 'Raft runs well on up to 100 nodes, and here it runs on 101')).toBeVisible(WORK);
  await untilIdle(page);
});
