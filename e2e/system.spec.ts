// Systems as a new user builds them: by mouse on the sheet of parts, and as text.
import type { Locator, Page } from 'playwright/test';
import {
  alertSaying,
  button,
  drawer,
  goTo,
  node,
  openGallery,
  reload,
  settle,
  undoButton,
  untilIdle,
  untilOpened,
  visit,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

const sheet = (page: Page): Locator => page.getByRole('region', { name: 'System', exact: true });
const part = (page: Page, name: string): Locator =>
  sheet(page).getByRole('button', { name: new RegExp(`^${name}\\b`) });
const editor = (page: Page): Locator => page.getByRole('textbox', { name: 'The scenario as YAML' });
const metrics = (page: Page): Locator => page.getByRole('region', { name: 'Live metrics' });

async function begin(page: Page): Promise<void> {
  await visit(page, '?paused#/my-system-1');
  await expect(button(page, 'Add: Clients')).toBeVisible();
}

/** Adds a part, which is then selected. Its run need not be computed to the end: the next edit replaces it. */
async function add(page: Page, kind: string, name: string): Promise<void> {
  await button(page, `Add: ${kind}`).click();
  await untilIdle(page);
  await expect(page.getByRole('textbox', { name: 'Name', exact: true })).toHaveValue(name);
}

/** Figures are read at a known time. In a field, G would be a letter. */
async function readAt(page: Page, time: string): Promise<void> {
  await button(page, 'Step forward').focus();
  await goTo(page, time);
}

async function set(page: Page, name: string, value: string): Promise<void> {
  const field = page.getByRole('textbox', { name, exact: true });
  await field.fill(value);
  await field.press('Enter');
  await untilIdle(page);
}

/** Each edit runs the system again to its end. The duration is a setting of the whole, shown with nothing selected. */
async function setDuration(page: Page, duration: string): Promise<void> {
  await part(page, 'clients').press('Escape');
  await set(page, 'Duration', duration);
  await part(page, 'clients').click();
}

test(
  'two clients, a balancer and three servers give their p99, and travel in a link',
  { tag: '@journey' },
  async ({ page, browser }) => {
    await openGallery(page);
    await page.getByRole('link', { name: 'Build a system' }).click();
    await untilOpened(page);
    await add(page, 'Clients', 'clients');
    await set(page, 'Instances', '2');
    await add(page, 'Load balancer', 'balancer');
    await expect(page.getByText('balancer has no servers')).toBeVisible();
    await add(page, 'Service', 'service');
    await set(page, 'Instances', '3');
    await set(page, 'Name', 'api');
    await readAt(page, '3 s');
    await expect(part(page, 'api ×3')).toContainText(/[1-9]\d?% busy/);
    await expect(metrics(page)).toContainText(/p99\s*\d.*requests\/s/s);

    const before = await part(page, 'balancer').boundingBox();
    await part(page, 'balancer').click();
    await expect(page.getByRole('combobox', { name: 'Policy' })).toBeVisible();
    expect(await part(page, 'balancer').boundingBox()).toEqual(before);

    await reload(page);
    await expect(part(page, 'api ×3')).toBeVisible();
    await undoButton(page).click();
    await expect(part(page, 'service ×3')).toBeVisible();
    await settle(page);
    await button(page, 'Share').click();
    const field = page.getByRole('dialog').getByRole('textbox').first();
    await expect(field).toHaveValue(/\?r=/, WORK);
    const other = await browser.newPage({ serviceWorkers: 'block' });
    await visit(other, await field.inputValue());
    await expect(part(other, 'clients ×2')).toBeVisible();
    await button(other, 'Nodes').click();
    await expect(node(other, 'service-3')).toBeVisible();
    await other.close();
  },
);

test('a system plays as soon as it has something to run', async ({ page }) => {
  await visit(page, '#/my-system-1');
  await add(page, 'Raft cluster', 'raft');
  await expect(button(page, 'Pause')).toBeVisible();
});

test('Kafka gets two topics and two groups by mouse, and the text follows', async ({ page }) => {
  await begin(page);
  await add(page, 'Clients', 'clients');
  await setDuration(page, '5s');
  await add(page, 'Kafka', 'kafka');
  await add(page, 'Service', 'service');
  await set(page, 'Consumes from: topic or queue 1', 'orders');
  // The warning takes room from the sheet, which must not move during the drag.
  await expect(alertSaying(page, 'consumes the topic orders')).toBeVisible();
  await button(page, 'Add: Service').dragTo(part(page, 'kafka'));
  await expect(page.getByRole('textbox', { name: 'Name', exact: true })).toHaveValue('service2');
  await set(page, 'Consumes from: topic or queue 1', 'clicks');
  await part(page, 'clients').click();
  await set(page, 'Publishes to: topic or queue 1', 'orders');
  await button(page, 'Publishes to: add kafka').click();
  await set(page, 'Publishes to: topic or queue 2', 'clicks');
  await button(page, 'Text').click();
  await settle(page);
  await expect(editor(page)).toContainText('clients: { is: clients, publishes: [kafka/orders, kafka/clicks] }');
  await expect(editor(page)).toContainText('service2: { is: service, consumes: kafka/clicks }');
  await readAt(page, '4.5 s');
  for (const group of ['service', 'service2']) await expect(part(page, group)).toContainText(/[1-9]\d?% busy/);
});

test('seven Raft servers are spread over three regions by mouse, in one branch', async ({ page }) => {
  await begin(page);
  for (const name of ['region', 'region2', 'region3']) await add(page, 'Region', name);
  await add(page, 'Raft cluster', 'raft');
  await set(page, 'Instances', '7');
  for (const name of ['region', 'region2']) {
    const inRegion = page.getByRole('checkbox', { name, exact: true });
    await inRegion.click();
    await expect(inRegion).toBeChecked();
  }
  await expect(part(page, 'raft')).toContainText('×7');
  await expect(sheet(page).getByRole('button', { name: /^Region / })).toHaveCount(3);
  await readAt(page, '3 s');
  await button(page, 'Nodes').click();
  await expect(page.getByRole('button', { name: /^raft-\d.*, leader/ })).toBeVisible();
  await expect((await drawer(page, 'Branches')).getByRole('listitem')).toHaveCount(1);
});

test('text with errors names each at its line and outlasts a reload; mended, it becomes the sheet', async ({
  page,
}) => {
  const text = `parts:
  users: { is: clients, count: 2, rate: 20/s, calls: lb } # the shop's
  lb: { is: balancer, calls: api }
  api: { is: service, count: 3, work: 10ms }
`;
  await begin(page);
  await button(page, 'Text').click();
  await settle(page);
  await editor(page).fill(text.replace('rate', 'rat').replace('10ms', '10'));
  await reload(page);
  await expect(page.getByRole('region', { name: 'Text' }).getByRole('listitem')).toHaveText([
    /^Line 2, column 35: Write “rate: 20\/s”/,
    /^Line 4, column 33: Write “work: 10ms”/,
  ]);
  await editor(page).fill(text);
  await part(page, 'api ×3').click();
  await readAt(page, '3 s');
  await expect(metrics(page)).toContainText(/p99\s*\d/);
  await set(page, 'Work time, mean', '20');
  await expect(editor(page)).toContainText(/# the shop's.*work: 20ms/s);

  await editor(page).fill('regions: { eu: 3, us: 2, ap: 2 }\nlinks: { between: { latency: 20ms } }\nrun: raft\n');
  await expect(node(page, 'ap2')).toBeVisible(WORK);
});

test('clicks give a balancer three backends and two groups of clients, and Compare names its settings', async ({
  page,
}) => {
  await begin(page);
  await add(page, 'Clients', 'clients');
  await setDuration(page, '2s');
  await add(page, 'Load balancer', 'balancer');
  for (const name of ['service', 'service2', 'service3']) await add(page, 'Service', name);
  await add(page, 'Clients', 'clients2');
  await button(page, 'Text').click();
  await settle(page);
  await expect(editor(page)).toContainText('calls: [service, service2, service3]');
  await expect(editor(page)).toContainText('clients2: { is: clients, calls: balancer }');
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: /^Compare/ }).click();
  await page.getByRole('menuitem', { name: 'Policy of balancer: Earliest deadline first (Envoy)' }).click();
  await expect(page.getByRole('group', { name: 'Run B' })).toContainText('Earliest deadline first', WORK);
});

test('a service gets two endpoints by mouse, each with its figures, and one button finds its limit', async ({
  page,
}) => {
  await begin(page);
  await add(page, 'Clients', 'clients');
  await setDuration(page, '3s');
  await add(page, 'Service', 'service');
  await add(page, 'Database', 'database');
  await part(page, 'service').click();
  await button(page, 'Edit as steps').click();
  await button(page, 'Add an endpoint').click();
  await expect(page.getByRole('heading', { name: 'Steps of endpoint' })).toBeVisible();
  await set(page, 'Name of the endpoint', 'slow');
  await page.getByRole('combobox', { name: 'Time given as, step 1' }).selectOption('percentiles');
  await set(page, 'p99, step 1', '200');
  await part(page, 'clients').click();
  await set(page, 'Share of service/slow', '25');
  await button(page, 'Text').click();
  await settle(page);
  await expect(editor(page)).toContainText(/service\/main: 75%.*service\/slow: 25%/s);
  await expect(editor(page)).toContainText(/p50: 10ms.*p99: 200ms/s);
  await readAt(page, '2.5 s');
  await expect(part(page, 'service')).toContainText(/main p99 \d.*slow p99 \d/s);

  await part(page, 'clients').press('Escape');
  await button(page, 'How much can it take?').click();
  await expect(page.getByText(/It handles about [\d,.]+ requests a second; service is the limit\./)).toBeVisible(WORK);
});

test('a service gets an outbox, and a call its undo, by mouse', async ({ page }) => {
  await visit(page, '?paused#/system-dual-write');
  await untilOpened(page);
  await button(page, 'Parts').click();
  await part(page, 'orders').click();
  for (const more of await page.locator('summary', { hasText: /more/ }).all()) await more.click();
  await page.getByRole('combobox', { name: 'Undo with, step 1' }).selectOption('db');
  await untilIdle(page);
  await page.getByLabel(/^Outbox/).click();
  await button(page, 'Text').click();
  await settle(page);
  await expect(editor(page)).toContainText('{ call: db, undo: db }');
  await expect(editor(page)).toContainText('outbox: true');
});
