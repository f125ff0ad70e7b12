// The questions about a whole design: its weak spots, its capacity, and the report.
import { readFileSync } from 'node:fs';
import { isAccessible } from './support/accessible.ts';
import { expandRow, openDesign, watchFailure, weakSpots } from './support/design.ts';
import {
  answerCard,
  backToAction,
  button,
  goTo,
  now,
  openScenario,
  reload,
  settle,
  untilOpened,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

const design = `title: Shop
parts:
  users: { is: clients, rate: 20/s, calls: api, timeout: 1s }
  api: { is: service, workers: 1, work: 10ms }
  spare: { is: service }
events: [{ at: 1s, crash: spare }]
`;

test('an engineer finds the weak spots of a file, watches the worst, asks for the capacity and saves a report', async ({
  page,
}) => {
  test.slow();
  await openScenario(page, 'paxos-count');
  await expect(answerCard(page)).toBeVisible();
  await expect(button(page, 'Find weak spots')).toBeHidden();
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: /^Open a file/ }).click();
  await (await chooser).setFiles({ name: 'shop.yaml', mimeType: 'text/yaml', buffer: Buffer.from(design) });
  await button(page, 'Open').click();
  await untilOpened(page);

  await button(page, 'Find weak spots').click();
  const list = weakSpots(page);
  await expect(list).toContainText(
    /When api (crashes|hangs), \d+% of requests (fail|wait over 1 s|fail or wait over 1 s)\./,
    WORK,
  );
  await expect(list).toContainText('5 not tested');
  await expect(list).toContainText('own events after 0 s are left out');
  await expect(button(page, /^api\b.*Service/i)).toHaveAttribute('data-severity', '3');
  await expect(button(page, /^spare\b.*Service/i)).toHaveAttribute('data-severity', '0');
  await isAccessible(page, '.designcard');

  await watchFailure(page, 'api', 'crashes');
  await expect(answerCard(page)).toContainText(/\d+ of \d+ requests fail/, WORK);
  await button(page, 'Next').click();
  await backToAction(page);
  expect((await now(page)).time).toBe(3e9);

  await button(page, 'How much can it take?').click();
  const capacity = /It handles about [89]\d(\.\d)? requests a second; api is the limit\./;
  await expect(page.getByText(capacity)).toBeVisible(WORK);
  const download = page.waitForEvent('download');
  await button(page, 'Save report').click();
  const report = readFileSync(await (await download).path(), 'utf8');
  expect(report).toContain('--faults all --fixes');
  const reader = await page.context().newPage();
  await reader.setContent(report);
  await expect(reader.getByRole('heading', { level: 1 })).toContainText(capacity);
  await expect(reader.getByRole('row', { name: /^api (crashes|hangs)/ }).first()).toBeVisible();
});

const firstDesign = `parts:
  users: { is: clients, rate: 50/s, calls: lb, timeout: 1s }
  lb: { is: balancer, like: nginx, calls: api } # managed
  api: { is: service, count: 3, steps: [{ work: 10ms }, db, { call: ads, optional: true }] }
  db: { is: database, connections: 10, work: 20ms }
  ads: { is: service, work: 5ms }
expect: [reliability >= 99%]
`;

test('by mouse alone, the first design of the README becomes one that passes its check', async ({ page }) => {
  test.slow();
  const list = weakSpots(page);
  await openDesign(page, firstDesign);
  await button(page, 'Find weak spots').click();
  await expandRow(page, 'ads');
  await expect(list).toContainText('The check fails: reliability >= 99%');
  await expect(list).toContainText('Calls from api wait for ads without a timeout');
  const path = [/users.*\d+% fail/, /lb/, /api.*\d{3} wait for ads/, /ads.*hangs/];
  await expect(page.locator('.partcard.onpath')).toHaveText(path, WORK);
  await expect(page.locator('.arrow[data-to=ads]')).toHaveText('no timeout');
  await expect(page.getByRole('region', { name: 'Live metrics' })).toContainText(/While ads hangs.*(failed|waiting)/);
  await expect(list).toContainText(/Timeout of \d+ ms on api → ads.*\d+% → 0%/);
  await isAccessible(page, '.designcard');
  await button(page, 'Apply').first().click();
  await expect(list).not.toContainText('Simulated fixes', WORK);

  for (const part of ['lb', 'db', 'api']) {
    await expandRow(page, part);
    await button(page, 'Accept this risk').click();
    await expect(button(page, 'Accept this risk')).toBeHidden(WORK);
  }
  await expect(list).toContainText('The check passes', WORK);

  await expect(page.getByText('risk accepted')).toHaveCount(3);
  await expect(list).not.toContainText('own events');

  await list.getByText(/^\d+ accepted$/).click();
  await button(page, /^db crashes/).click();
  await button(page, 'Stop accepting').click();
  await expect(list).toContainText('The check fails', WORK);
  await button(page, /^Undo/).click();
  await expect(list).toContainText('The check passes', WORK);
  await button(page, 'Text').click();
  await expect(page.locator('.textpane')).toContainText(/# managed.*timeout: \d+ms.*accept:.*lb.*api-db/);
});

const lightDesign = `parts:
  users: { is: clients, rate: 8/s, calls: api, timeout: 1s }
  api: { is: service, workers: 1, work: 10ms }
`;

test('the failure of an open row is gone after Undo, an edit and a reload, and a deploy is named', async ({ page }) => {
  const strip = page.getByRole('region', { name: 'Live metrics' });
  const showFailure = async (): Promise<void> => {
    await expandRow(page, 'api');
    await expect(strip).toContainText('While', WORK);
  };
  const expectHealthy = async (): Promise<void> => {
    await expect(strip).not.toContainText('While', WORK);
    await settle(page);
    await button(page, 'Step forward').focus();
    await goTo(page, '7 s');
    await expect(strip).toContainText(/State.*Healthy/, WORK);
  };
  await openDesign(page, lightDesign.replace('work: 10ms', 'deregisterAfter: 5s'));
  await button(page, 'Find weak spots').click();
  await showFailure();
  await button(page, /^Undo/).click();
  await expectHealthy();
  await showFailure();
  await button(page, /^api\b.*Service/i).click();
  await page.getByRole('textbox', { name: 'Workers per instance' }).fill('2');
  await page.keyboard.press('Enter');
  await expectHealthy();
  await showFailure();
  await reload(page);
  await expectHealthy();

  await button(page, 'Find weak spots').click();
  await showFailure();
  for (const summary of await weakSpots(page).locator('summary').all()) await summary.click();
  await button(page, /^api is deployed/).click();
  await expect(strip).toContainText('While api is deployed', WORK);
  await button(page, 'Share').click();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a file').click()]);
  expect(readFileSync(await file.path(), 'utf8')).not.toMatch(/rolling-update|"kind": ?"add"/);
  await page.keyboard.press('Escape');
  await button(page, 'Text').click();
  await expect(page.locator('.textpane')).toContainText('deregisterAfter', WORK);
  await expect(page.locator('.textpane')).not.toContainText('rolling-update');
  await button(page, 'Text').click();
  await button(page, 'Watch this run').click();
  await expect(button(page, 'Undo: Deploy a new version')).toBeAttached(WORK);
});

test('with a row open, a saved scenario, a new server and a crash belong to the design', async ({ page }) => {
  const strip = page.getByRole('region', { name: 'Live metrics' });
  const showFailure = async (): Promise<void> => {
    await expandRow(page, 'api');
    await expect(strip).toContainText('While', WORK);
  };
  const save = async () => {
    await settle(page);
    await button(page, 'Share').click();
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the scenario').click()]);
    await page.keyboard.press('Escape');
    return JSON.parse(readFileSync(await file.path(), 'utf8'));
  };
  await openDesign(page, lightDesign);
  await button(page, 'Find weak spots').click();
  await showFailure();
  await page.keyboard.press('f');
  await page.getByRole('menu').getByText('Original run').click();
  await expect(strip).not.toContainText('While', WORK);
  await page.keyboard.press('f');
  await expect(page.getByRole('menu').locator('[aria-checked]')).toHaveText([/Original run/]);
  await page.keyboard.press('Escape');
  await showFailure();
  await button(page, 'Add a server').click();
  await expect(strip).not.toContainText('While', WORK);
  await expect(page.locator('[data-part=api]')).toContainText('×2', WORK);
  await showFailure();
  expect(await save()).toMatchObject({ interventions: [], source: { document: { parts: { api: { count: 2 } } } } });
  await page.locator('[data-part=users]').press('k');
  await expect(strip).not.toContainText('While', WORK);
  await expect(page.locator('[data-part=users]')).toHaveClass(/crashed/, WORK);
  expect(await save()).toMatchObject({ interventions: [{ do: { kind: 'crash' } }] });
});
