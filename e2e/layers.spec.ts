// A step is the next event of the layers that are shown, and at first only the subject's layer is shown.
import type { Page } from 'playwright/test';
import { button, openScenario, reload, settle, stepUntil, showDetails } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

async function step(page: Page): Promise<number> {
  await button(page, 'Step forward').click();
  await settle(page);
  return Number(await page.getByRole('main').getAttribute('data-event'));
}

test('steps through Kafka follow a key from its hash to its consumer, and with all layers a step is one event', async ({
  page,
}) => {
  await openScenario(page, 'broker-partitions', '0.39 s');
  const caption = page.locator('.caption');
  for (const said of [
    /like every message with the key .?eve.*mod 3 = 2/,
    /has finished handling message 4/,
    /sends a batch for .?orders-2/,
    /appends message 5 .* to the end of .?orders-2/,
    /confirmation of message 5/,
    /starts handling message 5 .*keep the order of the log/,
    /has finished handling message 5/,
  ]) {
    await step(page);
    await expect(caption).toContainText(said);
  }
  await showDetails(page);
  await expect(button(page, 'Go to')).toContainText(/Kafka.? step \d+/);
  await expect(button(page, 'Break it')).toHaveCount(0);

  const stepBy = page.getByRole('group', { name: 'Step by' });
  await stepBy.getByRole('button', { name: 'Kafka' }).click();
  await expect(stepBy.getByRole('button', { pressed: true })).toHaveText(['Kafka']);
  await stepBy.getByRole('button', { name: 'Raft' }).click();
  await stepBy.getByRole('button', { name: 'TCP' }).click();
  await expect(button(page, 'Break it')).toBeVisible();
  const first = await step(page);
  expect([await step(page), await step(page)]).toEqual([first + 1, first + 2]);

  // What is kept for a reload is a recording, as a link is.
  await reload(page);
  await expect(stepBy.getByRole('button', { pressed: true })).toHaveText(['Kafka', 'Raft', 'TCP']);
});

test('a legend names what has no label on the stage, and the rest when it is asked for', async ({ page }) => {
  await openScenario(page, 'raft-lease');
  const legend = page.getByRole('note', { name: 'Legend' });
  const entries = legend.locator('> span').filter({ visible: true });
  await expect(entries).toHaveText(['timer running out']);
  await stepUntil(page, /sent its periodic heartbeat/, () => button(page, 'Step forward').click());
  await expect(entries.filter({ hasText: 'Heartbeat' })).toBeHidden();
  await expect(entries.filter({ hasText: 'Vote request' })).toBeHidden();
  await legend.getByRole('button', { name: 'all symbols' }).click();
  await expect(entries.filter({ hasText: 'Vote request' })).toBeVisible();
});

test('compared runs are named by what differs', async ({ page }) => {
  await openScenario(page, 'broker-dead-leader');
  await expect(page.getByRole('region', { name: 'Live metrics' })).toContainText(/acks=1.*acks=all/);
  await step(page);
  await step(page);
  await expect(button(page, /^Next acks=1/)).toBeVisible();
});

test('the legend lists only what is drawn: no message inside a segment, and none of an earlier run', async ({
  page,
}) => {
  await openScenario(page, 'message-eavesdropper');
  // Above an open drawer, the network has the stage and its legend.
  await showDetails(page);
  const legend = page.getByRole('note', { name: 'Legend' });
  await expect(legend).toContainText('ClientHello');
  await page.locator('button.suggestion').click();
  await expect(legend).not.toContainText('ClientHello');
  await expect(legend).toContainText('Data');
  await expect(legend).not.toContainText('GET');
});

test('the clock shows a total of steps only for a run that has an end', async ({ page }) => {
  const steps = button(page, 'Go to').locator('.only-desk');
  await openScenario(page, 'raft-election', '4');
  await showDetails(page);
  await expect(steps).toHaveText('step 4');
  await openScenario(page, 'algorithm-flooding', '4');
  await showDetails(page);
  await expect(steps).toHaveText(/step \d+ of \d+$/);
});
