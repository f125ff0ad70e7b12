// An opening screen has few controls and no small print. "Details" brings the rest.
import type { Page } from 'playwright/test';
import { button, caption, keySteps, openFile, openScenario, settle, showDetails } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use({ ...withoutMotion, viewport: { width: 1280, height: 720 } });

/** The controls in view, besides the picture's own and the rows of the key steps. */
const listControls = (page: Page): Promise<string[]> =>
  page
    .locator(':is(button, a, select, input, [role=slider]):not(.skip, .sheetview *, .stageview *, .keylist *)')
    .filter({ visible: true })
    .evaluateAll((all) => all.map((each) => each.ariaLabel ?? each.textContent));

/** Texts of four words or more outside the picture, in type below 14 px. */
const listSmallPrint = (page: Page): Promise<string[]> =>
  page
    .locator(':is(p, h1, h2, .keystep > button, figcaption, .viewtitle):not(.unseen, .sheetview *)')
    .filter({ visible: true, hasText: /(\S+ ){3}\S/ })
    .evaluateAll((all) =>
      all.filter((each) => Number.parseFloat(getComputedStyle(each).fontSize) < 14).map((each) => each.textContent),
    );

for (const scenario of ['routing-abilene', 'paxos-round', 'broker-work-queue', 'message-socket']) {
  test(`${scenario} opens with at most 25 controls, and no small print`, async ({ page }) => {
    await openScenario(page, scenario);
    const controls = await listControls(page);
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(25);
    expect(await listSmallPrint(page)).toEqual([]);
  });
}

test('a system opens without small print, its seed under "Details", and its links by their latency', async ({
  page,
}) => {
  await openFile(page, 'examples/two-zones.yaml');
  const field = (name: RegExp) => page.getByRole('textbox', { name });
  await expect(field(/^Latency, Links between/)).toBeVisible();
  await expect(field(/^(Seed|Loss|Jitter|Bandwidth)/)).toHaveCount(0);
  expect(await listSmallPrint(page)).toEqual([]);
  await showDetails(page);
  await expect(field(/^Seed/)).toBeVisible();
});

test('the seed, the layers, the step count, the checks and "Fork here" come and go with "Details"', async ({
  page,
}) => {
  await openScenario(page, 'broker-partitions');
  const details = [
    page.getByRole('banner').getByText(/^seed/),
    page.getByRole('group', { name: 'Step by' }),
    button(page, 'Go to'),
    page.locator('.chip.ok'),
    button(page, 'Fork here'),
  ];
  for (const each of details) await expect(each).toBeHidden();
  await showDetails(page);
  for (const each of details) await expect(each).toBeVisible();
  await button(page, 'Details').click();
  for (const each of details) await expect(each).toBeHidden();
});

test('either the caption tells of an event, or a key step does', async ({ page }) => {
  await openScenario(page, 'raft-election');
  const [step, sentence] = [keySteps(page).locator('[aria-current]'), caption(page).locator('.say')];
  await keySteps(page).getByRole('button', { name: 'Next' }).click();
  await settle(page);
  await expect(step).toHaveCount(1);
  await expect(sentence).toBeHidden();
  await button(page, 'Step forward').click();
  await expect(sentence).toBeVisible();
  await expect(step).toHaveCount(0);
});
