// "Find a bug": a rule is switched off, seeds are tried, and the tape of the first that fails is opened.
import type { Locator, Page } from 'playwright/test';
import { button, now, openScenario, settle, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

async function findABug(page: Page): Promise<Locator> {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Find a bug…' }).click();
  return page.getByRole('dialog', { name: 'Find a bug' });
}

test('with a majority of half, a hunt finds a run that breaks a check, makes it small and opens its tape at the violation', async ({
  page,
}) => {
  await openScenario(page, 'raft-chaos');
  const dialog = await findABug(page);
  await dialog.getByRole('switch', { name: 'A majority is more than half' }).click();
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(dialog.getByText(/^With seed \d+, a check fails at /)).toBeVisible(WORK);
  await expect(dialog.getByText('Reducing the faults …')).toBeHidden(WORK);
  const story = dialog.getByRole('list', { name: 'Faults and steps that lead to it' });
  await expect(story).toContainText('becomes leader');
  await dialog.getByRole('button', { name: 'Open this run' }).click();
  await expect(page).toHaveURL(/#\/raft-chaos\?r=/, WORK);
  await settle(page);
  await expect(page.getByText('1 rule off')).toBeVisible();
  await expect(page.locator('.chip.bad')).toHaveCount(1);
  // One step before, the check still held: the tape stands right at the violation.
  const { event } = await now(page);
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('main')).toHaveAttribute('data-event', String(event - 1));
  await expect(page.locator('.chip.bad')).toHaveCount(0);
});

test('a hunt says how far it is, and can be stopped', async ({ page }) => {
  await openScenario(page, 'raft-chaos');
  const dialog = await findABug(page);
  await dialog.getByRole('textbox', { name: 'Seeds', exact: true }).fill('5000');
  await dialog.getByRole('checkbox', { name: 'Clocks are skewed' }).click();
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(dialog.getByText(/^\d+ of 5,000 seeds, [\d.]+ a second\./)).toBeVisible(WORK);
  await expect(dialog.getByRole('progressbar', { name: 'Seeds done' })).toBeVisible();
  await expect(dialog.getByText(/^[1-9]\d* of 5,000 seeds/)).toBeVisible(WORK);
  await dialog.getByRole('button', { name: 'Stop' }).click();
  await expect(dialog.getByRole('button', { name: 'Start' })).toBeEnabled(WORK);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test(
  'every order of events of a small cluster is tried, and the shortest violation opens as a run',
  { tag: '@journey' },
  async ({ page }) => {
    await openScenario(page, 'paxos-count');
    await button(page, 'More').click();
    await page.getByRole('menuitem', { name: 'Try every order…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Try every order' });
    await dialog.getByRole('switch', { name: 'A promise tells what was accepted' }).click();
    await dialog.getByRole('button', { name: 'Start' }).click();
    await expect(dialog.locator('.huntfound')).toContainText(
      /^A check fails after 10 steps.*Two values were chosen/,
      WORK,
    );
    await expect(dialog.getByRole('button', { name: 'Open this run' })).toBeFocused();
    await dialog.getByRole('button', { name: 'Open this run' }).click();
    await expect(page).toHaveURL(/#\/paxos-count\?r=/, WORK);
    await settle(page);
    await expect(page.locator('.caption')).toContainText('Broken rule: “Nobody learns of two chosen values');
  },
);
