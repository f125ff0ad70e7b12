// One server more or fewer, by the buttons that a newcomer sees.
import type { Page } from 'playwright/test';
import { openDesign } from './support/design.ts';
import {
  alertSaying,
  answerCard,
  button,
  clickAt,
  goTo,
  keySteps,
  link,
  network,
  node,
  openScenario,
  placeOfNode,
  reload,
  settle,
  undoButton,
  visit,
  WORK,
} from './support/person.ts';
import { openShortened } from './support/shortened.ts';
import { expect, test } from './support/test.ts';

async function press(page: Page, name: string): Promise<void> {
  await button(page, name).click();
  await settle(page);
}

async function pressFor(page: Page, label: string, name: string): Promise<void> {
  await clickAt(page, await placeOfNode(node(page, label)));
  await press(page, name);
}

test('Raft grows from three to five, commits after two crashes, and opens so from its link', async ({
  page,
  browser,
}) => {
  await openScenario(page, 'raft-small', '500ms');
  await button(page, 'Add a server').dblclick();
  await expect(node(page, 'S5')).toBeInViewport(WORK);
  await expect(keySteps(page)).toContainText(/S5 (is|are) added and linked/, WORK);
  await expect(answerCard(page)).toContainText('S1, S2, S3, S4, S5', WORK);
  await goTo(page, '1s');
  await pressFor(page, 'S1', 'Crash');
  await pressFor(page, 'S2', 'Crash');
  await expect(answerCard(page)).toContainText('reaches a majority: 3 of 5 servers');
  await page.keyboard.press('Escape');
  await expect(keySteps(page)).toContainText(/commits entry \d+: it knows that 3 of 5 servers have it/);

  await button(page, 'Share').click();
  const address = page.getByRole('dialog').getByRole('textbox').first();
  await expect(address).toHaveValue(/\?r=/, WORK);
  const other = await (await browser.newContext({ serviceWorkers: 'block' })).newPage();
  await visit(other, await address.inputValue());
  await expect(answerCard(other)).toContainText('reaches a majority: 3 of 5 servers');
  await other.context().close();
});

test('a fourth server relieves an overloaded balancer, and one undo takes it back', async ({ page }) => {
  await openScenario(page, 'balance-round-robin', '1s');
  await clickAt(page, await placeOfNode(node(page, 'C1')));
  const rate = page.getByLabel(/^requests per second$/i);
  await rate.fill('145');
  await rate.press('Enter');
  await rate.blur();
  await settle(page);
  await goTo(page, '2s');
  await press(page, 'Add a server');
  await expect(node(page, 'S4')).toBeInViewport();
  await expect(answerCard(page)).toContainText('4 of 4 servers in rotation');
  await expect(answerCard(page)).toContainText(/ of [\d,]+ requests .*, instead of /);
  await undoButton(page).click();
  await expect(node(page, 'S4')).toHaveCount(0);
});

test('a server joins both of two runs side by side', async ({ page }) => {
  await openScenario(page, 'balance-plain-or-weighted', '1s');
  await press(page, 'Add a server');
  await expect(node(page, 'S4')).toHaveCount(2);
  await expect(answerCard(page).getByText('4 of 4 servers in rotation')).toHaveCount(2);
});

test('the leader is removed from the voters, and a node drawn by double-click is linked', async ({ page }) => {
  await openScenario(page, 'raft-election', '1s');
  await pressFor(page, 'S4', 'Remove');
  await expect(answerCard(page)).toContainText('the voters end as S1, S2, S3, S5 ');
  await goTo(page, '2s');
  await expect(node(page, 'S4')).toHaveCount(0);
  await network(page).dblclick({ position: { x: 40, y: 120 } });
  await expect(link(page, 'S1–n1')).toHaveCount(1);
  await expect(answerCard(page)).toContainText('the voters end as S1, S2, S3, S5, n1 ', WORK);
});

test('with fixed members the run begins again, says so, and keeps a crash through a reload', async ({ page }) => {
  await openScenario(page, 'paxos-round', '10ms');
  await pressFor(page, 'S3', 'Crash');
  const count = await page.locator('.sheetview [data-node]').count();
  await press(page, 'Add a server');
  await expect(alertSaying(page, 'begins again')).toBeVisible();
  await reload(page);
  await goTo(page, '20ms');
  await expect(page.locator('.sheetview [data-node]')).toHaveCount(count + 1);
  await expect(node(page, 'S3')).toHaveAccessibleName(/crashed|down/);

  await pressFor(page, 'S3', 'Remove');
  await expect(alertSaying(page, 'were left out: 1')).toBeVisible();
  await reload(page);
  await expect(page.locator('.sheetview [data-node]')).toHaveCount(count);
});

const checkout = `parts:
  users: { is: clients, rate: 5/s, calls: lb }
  lb: { is: balancer, policy: least-connections, calls: api }
  api: { is: service, count: 3, calls: cache, publishes: orders }
  cache: { is: cache, calls: db }
  db: { is: database }
  orders: { is: kafka, brokers: 1, partitions: 2 }
  billing: { is: service, count: 2, consumes: orders }
until: 8s
`;

test('in a system, instances join and leave at the playhead, and stay so when a cache begins the run again', async ({
  page,
}) => {
  await openDesign(page, checkout);
  await press(page, 'Nodes');
  await goTo(page, '1s');
  await pressFor(page, 'billing-1', 'Add a server');
  await expect(node(page, 'billing-3')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(keySteps(page)).toContainText('A new member joins billing, and a rebalance begins.', WORK);
  await expect(page.getByText('Capacity and weak spots ignore servers')).toBeVisible();
  await goTo(page, '2s');
  await pressFor(page, 'api-2', 'Remove');
  await pressFor(page, 'cache', 'Add a server');
  await expect(alertSaying(page, 'begins again')).toBeVisible(WORK);
  await reload(page);
  await press(page, 'Nodes');
  await goTo(page, '500ms');
  await expect(node(page, 'api-2')).toBeVisible();
  await expect(node(page, 'billing-3')).toHaveCount(0);
  await goTo(page, '3s');
  await expect(node(page, 'api-2')).toHaveCount(0);
  await expect(node(page, 'billing-3')).toBeVisible();
});

test('beside the run without a join, only the new instance is removed, and the next joins both runs', async ({
  page,
}) => {
  await openShortened(page, 'system-connection-pool', '1s', { seconds: 6 });
  await press(page, 'Add a server');
  await press(page, 'See both side by side');
  await goTo(page, '2s');
  await pressFor(page, 'api-3', 'Remove');
  await expect(alertSaying(page, 'Left out of run A: Remove api-3.')).toBeVisible();
  await goTo(page, '3s');
  await expect(node(page, 'api-3')).toHaveCount(0);
  await press(page, 'Add a server');
  await expect(node(page, 'api-4')).toHaveCount(2);
  await expect(page.getByRole('region', { name: 'Live metrics' })).toContainText('Throughput');
});

test('a consumer stands with the others, and takes its share of the messages', async ({ page }) => {
  await openScenario(page, 'broker-partitions', '1s');
  await press(page, 'Add a server');
  await expect(answerCard(page)).toContainText(/c3 handles [1-9]\d* messages/);
  expect((await placeOfNode(node(page, 'c3'))).x).toBeCloseTo((await placeOfNode(node(page, 'c2'))).x, -1);
});

test('a router meets the neighbours of the selected one', async ({ page }) => {
  await openScenario(page, 'routing-abilene', '10s');
  await pressFor(page, 'DNVR', 'Add a server');
  await expect(answerCard(page)).toContainText('DNVR2 ends with routes to 11 nodes.');
});

test('a drawn Raft cluster takes a server before it runs, and another while it runs', async ({ page }) => {
  await visit(page, '#/sheet-members');
  await press(page, 'Start from a shape');
  await press(page, 'Full mesh');
  await button(page, /Dijkstra/)
    .first()
    .click();
  await button(page, /^Raft/).click();
  await settle(page);
  await press(page, 'Add a server');
  await goTo(page, '1s');
  await press(page, 'Add a server');
  await expect(answerCard(page)).toContainText(/the voters end as .*n7, n8 instead of .*n7\./);
});

test('a node of an algorithm is duplicated with its links', async ({ page }) => {
  await openScenario(page, 'algorithm-flooding', '4');
  const nodes = page.locator('.sheetview [data-node]');
  const count = await nodes.count();
  await clickAt(page, await placeOfNode(node(page, 'n5')), { button: 'right' });
  await page.getByRole('menuitem', { name: 'Duplicate' }).click();
  await expect(nodes).toHaveCount(count + 1, WORK);
  await expect(link(page, `n2–n${count + 1}`)).toBeAttached();
});
