// Settings before a run: by their names, from what is set now, and back to what the scenario has.
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import { answerCard, button, goTo, node, openScenario, reload, settle, undoButton, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

async function settings(page: Page): Promise<Locator> {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Settings' }).click();
  const dialog = page.getByRole('dialog', { name: /^Settings/ });
  await settle(page);
  await expect(dialog).toBeVisible();
  return dialog;
}

async function runAnew(page: Page, dialog: Locator): Promise<void> {
  await dialog.getByRole('button', { name: 'Apply and restart' }).click();
  await expect(dialog).toBeHidden(WORK);
  await settle(page);
}

async function choosePolicy(page: Page, within: Locator, name: RegExp): Promise<void> {
  await within
    .getByRole('button', { name: /^policy: / })
    .first()
    .click();
  await page.getByRole('menuitemradio', { name }).click();
  await settle(page);
}

test('a policy that was chosen while it ran is kept when it runs anew with weights, and can go back', async ({
  page,
}) => {
  await openScenario(page, 'balance');
  await choosePolicy(page, page.locator('.runhead'), /^Smooth weighted/);
  const dialog = await settings(page);
  await expect(dialog.getByLabel('policy', { exact: true })).toHaveValue('smooth-wrr');
  await expect(dialog.getByRole('button', { name: 'Reset to Round-robin' })).toBeVisible();
  await dialog.getByLabel('weights', { exact: true }).fill('5,1,1');
  await runAnew(page, dialog);
  await expect(page.locator('.runhead').getByRole('button', { name: /^policy: / })).toHaveAccessibleName(
    'policy: Smooth weighted round-robin (nginx)',
  );

  const again = await settings(page);
  await expect(again.getByLabel('weights', { exact: true })).toHaveValue('5, 1, 1');
  await again.getByRole('button', { name: 'Reset to 1, 1, 1' }).click();
  await expect(again.getByLabel('weights', { exact: true })).toHaveValue('1, 1, 1');
  await again.getByRole('button', { name: 'Reset to Round-robin' }).click();
  await expect(again.getByRole('button', { name: /^Reset to/ })).toHaveCount(0);
});

test('what is rarely needed is folded away; what does not fit is said by its name and shown', async ({ page }) => {
  await openScenario(page, 'balance');
  const dialog = await settings(page);
  const attempts = dialog.getByLabel('maximum attempts');
  await expect(attempts).toBeHidden();
  await dialog.getByText('Retries', { exact: true }).click();
  await attempts.fill('0');
  await dialog.getByText('Retries', { exact: true }).click();
  await expect(attempts).toBeHidden();
  await dialog.getByRole('button', { name: 'Apply and restart' }).click();
  await expect(dialog.getByRole('alert')).toHaveText('Maximum attempts is 0; at least 1 is expected.');
  await expect(attempts).toBeFocused();
});

test('of two runs, each keeps the policy that was chosen in it', async ({ page }) => {
  await openScenario(page, 'balance-plain-or-weighted');
  const run = (letter: 'A' | 'B'): Locator => page.getByRole('group', { name: `Run ${letter}`, exact: true });
  await expect(run('B').getByRole('group', { name: 'Network' })).toBeVisible();
  await choosePolicy(page, run('B'), /^Maglev/);
  await choosePolicy(page, run('A'), /^Random/);
  const dialog = await settings(page);
  await expect(dialog).toHaveAccessibleName('Settings of run A');
  await expect(dialog.getByLabel('policy', { exact: true })).toHaveValue('random');
  await dialog.getByLabel(/^requests per second/).fill('60');
  await runAnew(page, dialog);
  await expect(run('A').getByRole('button', { name: /^policy: / })).toHaveAccessibleName('policy: Random');
  await expect(run('B').getByRole('button', { name: /^policy: / })).toHaveAccessibleName('policy: Maglev');
});

test('a setting of one of two runs is an action of that run, and keeps the earlier ones', async ({ page }) => {
  await openScenario(page, 'paxos-beside-raft', '3 s');
  const run = page.getByRole('group', { name: 'Run A', exact: true });
  await run.getByRole('button', { name: /^S5/ }).press('k');
  await settle(page);
  const dialog = await settings(page);
  await dialog.getByLabel(/^longest election timeout/i).fill('900ms');
  await runAnew(page, dialog);
  const card = answerCard(page);
  await expect(card.getByRole('group', { name: 'Earlier actions' })).toHaveText('1. Crash S5', WORK);
  await expect(card.locator('.change')).toContainText('900 ms');
  await undoButton(page).click();
  await expect(card.locator('.change')).toContainText('Crash S5', WORK);
});

test('a group of choices has its heading, also where the parameter is known by its identifier', async ({ page }) => {
  await openScenario(page, 'routing-bad-news');
  const dialog = await settings(page);
  await expect(dialog.locator('optgroup')).toHaveAttribute('label', /^Of a route that leads through a neighbour/);
});

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
]) {
  test(`the button that runs it anew needs no scrolling at ${viewport.width} × ${viewport.height}, and nothing is wider than the dialog`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await openScenario(page, 'balance');
    const dialog = await settings(page);
    const anew = dialog.getByRole('button', { name: 'Apply and restart' });
    await expect(anew).toBeInViewport({ ratio: 1 });
    for (const summary of await dialog.locator('summary').all()) await summary.click();
    await expect(anew).toBeInViewport({ ratio: 1 });
    expect(await dialog.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
    await isAccessible(page, 'dialog');
  });
}

test('the description says which settings differ from those that it was written for', async ({ page }) => {
  await openScenario(page, 'balance');
  const dialog = await settings(page);
  await dialog.getByLabel(/^requests per second/).fill('61');
  await runAnew(page, dialog);
  await expect(page.locator('.caption')).toContainText('requests per second: 61');
});

test('a changed setting keeps the earlier faults, and can be undone', async ({ page }) => {
  await openScenario(page, 'raft-election', '1 s');
  await node(page, 'S4').press('k');
  await settle(page);
  const dialog = await settings(page);
  await dialog.getByLabel(/^heartbeat interval/).fill('50ms');
  await runAnew(page, dialog);
  await expect(answerCard(page)).toContainText('4 of 5 servers', WORK);
  await goTo(page, '2 s');
  await expect(node(page, 'S4')).toHaveAccessibleName(/down/);
  await expect(undoButton(page)).toHaveAccessibleName(/heartbeat/);
});

test('other settings repeat a fault and a live change at their times, unless they replace that change', async ({
  page,
}) => {
  await openScenario(page, 'balance', '0.2 s');
  await node(page, 'S2').press('k');
  await settle(page);
  await goTo(page, '0.4 s');
  await choosePolicy(page, page.locator('.runhead'), /^Random/);
  const expectPolicy = async (time: string, name: string) => {
    await goTo(page, time);
    await expect(node(page, 'S2')).toHaveAccessibleName(/down/);
    await expect(page.locator('.runhead').getByRole('button', { name: `policy: ${name}` })).toBeVisible();
  };
  let dialog = await settings(page);
  await dialog.getByLabel(/^requests per second/).fill('61');
  await runAnew(page, dialog);
  await expect(undoButton(page)).not.toHaveAccessibleName(/policy/);
  await expectPolicy('0.3 s', 'Round-robin');
  await expectPolicy('0.5 s', 'Random');

  dialog = await settings(page);
  await dialog.getByRole('button', { name: 'Reset to Round-robin' }).click();
  await runAnew(page, dialog);
  await expectPolicy('0.5 s', 'Round-robin');
  await expect(page.getByText('were left out')).toBeHidden();
  await undoButton(page).click();
  await expectPolicy('0.5 s', 'Random');
});

test('side by side, a changed setting keeps the faults of both runs, and gets its own steps and answer', async ({
  page,
}) => {
  await openScenario(page, 'message-slow-subscriber', '0.5 s');
  await node(page, 'mail').first().press('k');
  await settle(page);
  const dialog = await settings(page);
  await dialog.getByLabel(/^queue length at a receiver/).fill('20');
  await runAnew(page, dialog);
  await expect(answerCard(page)).toContainText('queue length at a receiver 8 → 20', WORK);
  await expect(answerCard(page)).toContainText('The run starts again, with this change.', WORK);
  await expect(answerCard(page)).toContainText(/54 of 101 deliveries to print\D+66/, WORK);
  await goTo(page, '1 s');
  await expect(page.getByRole('button', { name: /^mail, .*down/ })).toHaveCount(2);
  await reload(page);
  await undoButton(page).click();
  await expect(undoButton(page)).toHaveAccessibleName(/Crash mail/);
});
