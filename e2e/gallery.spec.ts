// The gallery: every scenario by its title, and the way there and back.
import type { Locator, Page } from 'playwright/test';
import { builtinScenarios } from './support/bundle.ts';
import { button, network, node, openScenario, settle, untilIdle, untilOpened, visit, WORK } from './support/person.ts';
import { kinds } from './support/kinds.ts';
import { expect, test } from './support/test.ts';

const findTitle = (scenario: string): string => builtinScenarios.find(({ id }) => id === scenario)!.text.en.title;

test('the brand leads from a scenario to the gallery, and a card from there to its scenario', async ({ page }) => {
  await openScenario(page, 'routing-textbook');
  await page.getByRole('link', { name: /^Netsplit/ }).click();
  await expect(page).toHaveURL(/#\/$/);
  await page.getByRole('link', { name: findTitle('routing-abilene'), exact: true }).click();
  await expect(page).toHaveURL(/#\/routing-abilene$/);
  await untilOpened(page);
  await expect(page).toHaveTitle(`${findTitle('routing-abilene')} · Netsplit`);
});

/** The cards, and the variants under them. */
const titles = (page: Page): Locator => page.locator('.cards').getByRole('link');

for (const { name, scenarios } of kinds) {
  test(`each kind of scenario of ${name.en} opens from its address`, async ({ page }) => {
    for (const scenario of scenarios) {
      await page.goto(`#/${scenario.id}?paused`);
      await expect(page).toHaveTitle(`${scenario.text.en.title} · Netsplit`, WORK);
      await untilIdle(page);
      // A link that lies straight has no area: it does not count as seen.
      await expect(
        network(page)
          .getByRole('button', { name: /^Link / })
          // A view that draws the nodes itself takes the network's place.
          .or(page.locator('.stageview.mainview'))
          .first(),
      ).toBeAttached();
      await expect(button(page, 'Play')).toBeVisible();
    }
  });
}

test('a topic shows its scenarios when it is chosen, with their pictures; so do words', async ({ page }) => {
  await visit(page, '#/');
  await page.getByRole('navigation', { name: 'Topics' }).getByRole('button', { name: 'Raft' }).click();
  const cards = page.locator('.cards').getByRole('link');
  await expect(cards).toHaveCount(builtinScenarios.filter(({ family }) => family === 'raft').length);
  // Where a run has leaders and candidates, its card shows them, as soon as the run was asked.
  await expect(
    page.getByRole('link', { name: findTitle('raft-wrong-side'), exact: true }).locator('.role-solid text'),
  ).toHaveText(['S1', 'S4'], WORK);
  await page.getByRole('searchbox').fill('wrong side');
  await expect(cards.first()).toHaveAccessibleName(findTitle('raft-wrong-side'));
  await expect(page.getByRole('navigation', { name: 'Topics' })).toBeHidden();
});

test('the gallery shows the course and featured scenarios, and its topics lead to all others', async ({ page }) => {
  await visit(page, '#/');

  await test.step('the topics are in view at once, and a card asks its scenario’s question', async () => {
    await expect(page.getByRole('navigation', { name: 'Topics' })).toBeInViewport({ ratio: 1 });
    const { title, try: question } = builtinScenarios.find(({ id }) => id === 'routing-abilene')!.text.en;
    await expect(page.getByRole('link', { name: title, exact: true })).toContainText(question);
  });

  await test.step('about twenty scenarios follow the course', async () => {
    await expect(page.getByRole('region', { name: 'Featured scenarios' }).getByRole('link')).toHaveCount(20);
  });

  await test.step('a card gets its picture when it is scrolled into view', async () => {
    await expect(page.locator('.course .thumb svg').first()).toBeVisible(WORK);
    const last = page.locator('.cards .thumb').last();
    await expect(last.locator('svg')).toHaveCount(0);
    await last.scrollIntoViewIfNeeded();
    await expect(last.locator('svg')).toBeVisible(WORK);
  });

  await test.step('the topics lead to every scenario, each one link that is named by its title', async () => {
    const found = [];
    for (const { name } of kinds) {
      await page
        .getByRole('navigation', { name: 'Topics' })
        .getByRole('button', { name: name.en, exact: true })
        .click();
      await expect(page.getByRole('heading', { level: 2 })).toContainText(name.en);
      const links = await titles(page).evaluateAll((list) =>
        list.map((link) => [link.getAttribute('href') ?? '', link.ariaLabel ?? link.textContent ?? '']),
      );
      found.push(...links);
    }
    const expected = builtinScenarios.map(({ id, text }) => [`#/${id}`, text.en.title]);
    expect(found.map(String).toSorted()).toEqual(expected.map(String).toSorted());
  });
});

test('the gallery offers to go on where the last run was left', async ({ page }) => {
  await openScenario(page, 'routing-two-ways');
  await node(page, 'A').click();
  await page.getByRole('link', { name: /^Netsplit/ }).click();
  await page.getByRole('region', { name: 'Recent' }).getByRole('link').click();
  await expect(page).toHaveURL(/#\/routing-two-ways$/);
  await settle(page);
});

test('an address of nothing says so, and the way to the gallery is there', async ({ page }) => {
  await page.goto('#/routing-nowhere');
  await expect(page.getByRole('alert')).toContainText('routing-nowhere', WORK);
  await page.getByRole('link', { name: 'All scenarios' }).click();
  await expect(page).toHaveURL(/#\/$/);
});

test('the gallery finds a subject by another name', async ({ page }) => {
  await visit(page, '#/');
  await page.keyboard.press('/');
  await page.keyboard.type('pubsub');
  await expect(page.getByRole('status')).toContainText('Publish/subscribe');
  await expect(
    page
      .getByRole('region', { name: /^Course/ })
      .getByRole('link')
      .first(),
  ).toContainText(/publish/i);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/message-slow-subscriber/);
});

test('the palette finds scenarios by their protocol, and commands by ordinary words', async ({ page }) => {
  await openScenario(page, 'routing-textbook');
  await page.keyboard.press('Control+k');
  const palette = page.getByRole('dialog');
  await palette.getByRole('textbox').fill('kafka');
  const running = builtinScenarios.filter(({ processes }) => processes.some(({ protocol }) => protocol === 'kafka'));
  for (const { text } of running) await expect(palette.getByRole('button', { name: text.en.title })).toBeAttached();
  await palette.getByRole('textbox').fill('latency');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Metrics', exact: true })).toBeVisible();
});
