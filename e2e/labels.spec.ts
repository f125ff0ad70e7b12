// Nodes say what they hold, and the strip follows the answer.
import type { Page } from 'playwright/test';
import { keySteps, node, openScenario, settle, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

/** @param step counted from 0; −1 is the answer */
async function showStep(page: Page, id: string, step: number): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openScenario(page, id);
  await page.locator('button.suggestion').click();
  await expect(page.locator('.answerfigures')).toBeAttached(WORK);
  await expect(page.locator('.keyanswer > button')).toBeAttached(WORK);
  await keySteps(page).locator('li > button').nth(step).click();
  await settle(page);
}

test('at a key step, the servers of an agreement show what they hold', async ({ page }) => {
  await test.step('Raft’s servers show their term and the entry in question, and leave their logs to the view', async () => {
    await showStep(page, 'raft-leader-crash', 2);
    await expect(node(page, 'S1')).toContainText('down');
    await expect(node(page, 'S2')).toContainText(/term \d/);
    await expect(page.locator('.clients .entry').first()).toHaveText('x ← 7');
    await expect(page.locator('.roleblock .cell')).toHaveCount(0);
  });

  await test.step('an acceptor shows its promise and value, and a count says its period', async () => {
    await showStep(page, 'paxos-two-proposers', 1);
    await expect(node(page, 'S3')).toContainText(/promised ?\d+accepted ?\d+: tea/);
    await expect(page.getByRole('region', { name: 'Live metrics' })).toContainText(/Messages \d+ since/);
    await expect(page.locator('.answerfigures')).toContainText(/Whole run.*Ballots.*From .*s on.*Messages/);
  });

  await test.step('a participant still shows its vote after the outcome', async () => {
    await showStep(page, 'commit-blocked', -1);
    await expect(node(page, 'R1')).toContainText('Abortedvoted yes');
  });
});

test('at a key step, the stage names its cause and its messages', async ({ page }) => {
  await test.step('a step labels the cause at its node, and names a message that came inside TCP', async () => {
    await showStep(page, 'coordination-lock', 2);
    await expect(page.locator('.stepmessages text')).toHaveText(['woken by its watch', 'Watch fires']);
  });

  await test.step('a service shows its open breaker, and the error that has opened it', async () => {
    await showStep(page, 'system-retry-amplification', 2);
    await expect(page.locator('.stepmessages .refusal text')).toHaveText('Error');
    await expect(page.getByText('breaker open', { exact: true })).toBeVisible();
  });
});

test('at the answer, the strip has the figures of the answer', async ({ page }) => {
  await showStep(page, 'message-chunks', -1);
  const cells = await page.locator('.answerfigures td').allTextContents();
  await expect(page.locator('[data-figure^=answer] b:not(.runlabel)')).toHaveText(
    cells.map((cell) => cell.replace('→', '')),
  );
});
