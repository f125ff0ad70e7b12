// Lessons: taken, made, handed in and graded.
import { execFileSync } from 'node:child_process';
import type { Locator, Page } from 'playwright/test';
import { button, goTo, link, node, now, openScenario, reload, settle, visit, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

const press = (within: Locator, name: string): Promise<void> =>
  within.getByRole('button', { name, exact: true }).click();

async function crash(page: Page, label: string): Promise<void> {
  await settle(page);
  await node(page, label).focus();
  await page.keyboard.press('k');
  await settle(page);
  await expect(node(page, label)).toHaveAccessibleName(/down|crashed/i);
}

test(
  'a story’s old address opens its lesson, whose task is checked and whose progress is kept',
  { tag: '@journey' },
  async ({ page }) => {
    await visit(page, '#/routing-two-ways?story=which-way');
    const lesson = page.getByRole('region', { name: 'Link-State: which way leads to B?' });
    await expect(lesson).toContainText('every router has its own map');
    await press(lesson, 'Go to step 4 of the lesson');
    await expect(lesson).toContainText('Cut one link');
    await settle(page);
    const cutAt = (await now(page)).time;
    await link(page, 'A–C').focus();
    await page.keyboard.press('x');
    await settle(page);
    await expect(lesson.getByRole('status')).toHaveText('Done.');
    // By then the stage shows the goal: routes have been computed again, which takes 50 ms.
    expect((await now(page)).time - cutAt).toBeGreaterThan(50_000_000);
    await reload(page);
    await expect(lesson.getByRole('status')).toHaveText('Done.');
    await press(lesson, 'Leave the lesson');
    await expect(lesson).toHaveCount(0);
  },
);

test('a lesson is made on the page, solved from its link on a phone, and graded', async ({ page, context }) => {
  await openScenario(page, 'raft-election', '100ms');
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Make a lesson' }).click();
  const editor = page.getByRole('region', { name: 'Lesson editor' });
  await editor.getByLabel('Title of the lesson').fill('Elections');
  await press(editor, 'Question');
  await editor.getByRole('textbox', { name: 'Question text' }).fill('Who <b>wins</b>?');
  await editor.getByRole('textbox', { name: 'Answer 1' }).fill('S1');
  await editor.getByRole('textbox', { name: 'Answer 2' }).fill('S4');
  const runDecides = editor.getByRole('checkbox').first();
  await runDecides.check();
  await press(editor, 'Link or file');
  await expect(page.getByRole('dialog')).toContainText('No choice of this question is right.');
  await page.keyboard.press('Escape');
  await runDecides.uncheck();
  await editor.getByRole('radio', { name: 'Answer 2 is correct' }).check();
  await editor.focus();
  await goTo(page, '500ms');
  await press(editor, 'Task');
  await editor.getByRole('textbox', { name: 'What the learner has to do' }).fill('Take S1 down.');
  await press(editor, 'Add a condition');
  await page.getByRole('menuitem', { name: 'A node is down, or up' }).click();
  await crash(page, 'S1');
  await expect(editor.getByRole('status')).toContainText('Your run solves this task.');
  await press(editor, 'Link or file');
  const shared = page.getByRole('dialog').getByRole('textbox').first();
  await expect(shared).toHaveValue(/\?r=/, WORK);
  const address = await shared.inputValue();

  await page.setViewportSize({ width: 390, height: 844 });
  await visit(page, address);
  const lesson = page.getByRole('region', { name: 'Elections' });
  await expect(lesson).toContainText('Who <b>wins</b>?');
  await lesson.getByRole('radio', { name: 'S4' }).check();
  await press(lesson, 'Next');
  await expect(lesson).toContainText('Right.');
  await press(lesson, 'Next');
  await expect(lesson).toContainText('Take S1 down.');
  await crash(page, 'S1');
  await expect(lesson).toContainText('Points: 2 of 2.');
  await press(lesson, 'Save result');
  const result = page.getByRole('dialog').getByRole('textbox', { name: 'Link' });
  await expect(result).toHaveValue(/\?r=/, WORK);
  const command = ['build/netsplit.js', 'grade', address, await result.inputValue(), '--json'];
  const out = execFileSync(process.execPath, command, { encoding: 'utf8' });
  expect(JSON.parse(out)).toMatchObject({ maximum: 2, results: [{ points: 2 }] });

  // The gallery lists a run once all its changes are stored.
  await visit(page, '#/');
  await expect(page.getByRole('region', { name: 'Recent' })).toBeVisible();
  const nextVisit = await context.newPage();
  await visit(nextVisit, address);
  const resumed = nextVisit.getByRole('region', { name: 'Elections' });
  await expect(resumed).toContainText('Points: 2 of 2.');
  await press(resumed, 'Save result');
  await button(nextVisit, 'Clear my answers').click();
  await button(nextVisit, 'Press again to clear them').click();
  await expect(resumed.getByRole('radio', { name: 'S4' })).toBeEnabled();
});

test('the card of a lesson that was skipped through shows its score, and the lesson does not', async ({ page }) => {
  await visit(page, '#/routing-two-ways?lesson=which-way');
  await page
    .getByRole('button', { name: /^Go to step/ })
    .last()
    .click();
  await expect(page.getByRole('link', { name: 'Next lesson' })).toBeVisible(WORK);
  await settle(page);
  await expect(page.getByText(/^Points:/)).toHaveCount(0);
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Course' }).click();
  await expect(page.getByRole('link', { name: /which way leads to B/ }).first()).toContainText('Points: 0 of');
});
