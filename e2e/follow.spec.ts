// Sending one request, and following it.
import { isAccessible } from './support/accessible.ts';
import { answerCard, button, keySteps, link, node, openScenario, settle, WORK } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

test('a ping is sent from a node’s menu, and is lost at a link that is cut ahead of it', async ({ page }) => {
  await openScenario(page, 'routing-two-ways', '12 s');
  await expect(button(page, 'Ping')).toBeEnabled(WORK);
  await node(page, 'A').press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Ping B' }).click();
  await expect(answerCard(page)).toContainText(/Done after 80/, WORK);
  await keySteps(page).getByRole('button', { name: 'Next' }).click();
  await settle(page);
  await keySteps(page)
    .getByRole('button', { name: /C forwards it to B/ })
    .click();
  await expect(keySteps(page).locator('[aria-current]')).toContainText('C forwards it to B', WORK);
  await settle(page);
  await link(page, 'C–B').press('x');
  await expect(answerCard(page)).toContainText(/Failed after.*lost at the cut link C–B/, WORK);
  await button(page, 'Stop following').click();
  await expect(answerCard(page)).toContainText(/ends up going through/, WORK);
});

test('a followed request stays the current action, and a click on a later one shows its own answer', async ({
  page,
}) => {
  await openScenario(page, 'routing-two-ways', '12 s');
  await button(page, 'Ping').click(WORK);
  await expect(answerCard(page)).toContainText(/Done after/, WORK);
  await keySteps(page)
    .getByRole('button', { name: /C forwards it to B/ })
    .click();
  await settle(page);
  await link(page, 'C–B').press('x');
  await expect(answerCard(page)).toContainText(/Failed after/, WORK);
  await expect(answerCard(page).locator('.change')).toContainText('ping');
  await page.getByRole('group', { name: 'Later actions' }).getByRole('button').click();
  await expect(answerCard(page)).toContainText(/ends up going through/, WORK);
  await expect(answerCard(page).locator('.change')).toContainText('C–B');
  await page.getByRole('group', { name: 'Earlier actions' }).getByRole('button').click();
  await expect(answerCard(page)).toContainText(/Done after/, WORK);
});

test('the delay leads to its slowest request, and to the queue in which that has waited', async ({ page }) => {
  await openScenario(page, 'system-connection-pool', '8 s');
  await page.locator('[data-figure]', { hasText: /^Delay p99/ }).click();
  await button(page, 'Follow the slowest').click();
  await expect(answerCard(page)).toContainText(/in the queue at db/, WORK);
  await expect(answerCard(page)).toContainText(/What happens to the slowest one of .+ to .+\?/);
  await expect(page.getByRole('row', { name: /^queue at db/ })).toBeVisible();
  await settle(page);
  await isAccessible(page, '.stageview');
  await keySteps(page)
    .getByRole('button', { name: /It waits at db/ })
    .click();
  await expect(page.getByText(/^\d+ ahead on arrival$/)).toBeVisible(WORK);
});

test('the reliability leads to a confirmed write that was lost', async ({ page }) => {
  await openScenario(page, 'application-lost-write', '4 s');
  await page.locator('[data-figure]', { hasText: /^Reliability/ }).click();
  await button(page, 'Follow a lost write').click();
  await expect(answerCard(page)).toContainText('Lost, although it was confirmed', WORK);
});

test('what is published is marked where the broker holds it', async ({ page }) => {
  await test.step('a published message is marked in the broker’s queue and at its consumer', async () => {
    await openScenario(page, 'broker-work-queue', '1.9 s');
    await button(page, 'Publish').click(WORK);
    // The scenario's own steps have the same sentence.
    await expect(answerCard(page)).toContainText('Done after', WORK);
    await keySteps(page)
      .getByRole('button', { name: /has reached w1/ })
      .click(WORK);
    await expect(page.locator('.cell.followed')).toHaveCount(2, WORK);
  });

  await test.step('a published record is marked in its partition’s log', async () => {
    await openScenario(page, 'broker-partitions', '2 s');
    await button(page, 'Publish').click(WORK);
    await expect(answerCard(page)).toContainText('Done after', WORK);
    await keySteps(page)
      .getByRole('button', { name: /appends/ })
      .click(WORK);
    await expect(page.locator('.record.followed rect')).toHaveCSS('stroke-width', '3.5px', WORK);
  });
});

test('a message to both runs is answered when the slower one has handled it too', async ({ page }) => {
  await openScenario(page, 'broker-prefetch', '30 s');
  await button(page, 'Publish').click(WORK);
  await expect(answerCard(page)).toContainText('Done after', WORK);
  await keySteps(page)
    .getByRole('button', { name: /has finished handling/ })
    .click(WORK);
  await settle(page);
  await keySteps(page).getByRole('button', { name: 'Next' }).click();
  await settle(page);
  await expect(page.getByRole('region', { name: 'Live metrics' })).toContainText(/Healthy.*Healthy/s);
});

test('another node is pinged by the keyboard, through a submenu', async ({ page }) => {
  await openScenario(page, 'routing-two-ways', '12 s');
  await expect(button(page, 'Ping')).toBeEnabled(WORK);
  await node(page, 'A').press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Ping another node' }).press('ArrowRight');
  await page.getByRole('menuitem', { name: 'C', exact: true }).press('Enter');
  await expect(answerCard(page)).toContainText(/ping C.*Done after 40/, WORK);
  await expect(node(page, 'A')).toBeFocused();
});

test('the way of a request is drawn in its own run, also if the other run answers later', async ({ page }) => {
  await openScenario(page, 'message-slow-subscriber', '0.3 s');
  await page
    .locator('.runstage')
    .last()
    .getByRole('button', { name: /^shop,/ })
    .press('Shift+F10');
  await page
    .getByRole('menuitem', { name: /^Publish/ })
    .first()
    .click();
  await expect(answerCard(page)).toContainText(/Asynchronous.*Synchronous Done after/, WORK);
  await page.locator('.keyanswer > button').click();
  await settle(page);
  const ways = (run: number) => page.locator('.runstage').nth(run).locator('.stepmessages > *');
  await expect(ways(1)).not.toHaveCount(0);
  await expect(ways(0)).toHaveCount(0);
});
