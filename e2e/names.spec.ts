// Names are only names: in the inspector, on every page of the drawer, and in the files that the page saves.
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import type { Scenario } from '../workers/core/model/scenario.ts';
import { builtinScenarios, registry, renamed } from './support/bundle.ts';
import { takesAllScenarios } from './support/kinds.ts';
import { button, caption, drawer, network, openFile, settle } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

const names = [
  'constructor',
  '__proto__',
  '=1+1',
  '@SUM(1,2)',
  'New York',
  'New_York',
  '<n>{node}]]>',
  '🙂 北京',
  '10.0.0.9',
];
const ring = {
  nodes: names.map((id) => ({ id })),
  links: names.map((source, at) => ({ source, target: names.at(at - 1) })),
};

async function saved(page: Page, control: Locator): Promise<string> {
  const download = page.waitForEvent('download');
  await control.click();
  return readFile(await (await download).path(), 'utf8');
}

test('a network with awkward names is shown and saved like any other', async ({ page }) => {
  await openFile(page, { name: 'ring.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(ring)) });
  await expect(page).toHaveURL(/#\/file/);
  await page.keyboard.press('End');
  await settle(page);

  const inspector = page.getByRole('region', { name: 'Inspector' });
  await network(page)
    .getByRole('button', { name: /^constructor/ })
    .press('Enter');
  for (const name of names.slice(1)) {
    await expect(inspector.getByRole('cell', { name, exact: true }).first()).toBeVisible();
  }
  await expect(caption(page)).not.toBeEmpty();
  for (const name of ['Space–time', 'Events', 'Checks', 'Metrics'] as const) await drawer(page, name);

  const packets = await drawer(page, 'Packets');
  const csv = await saved(page, packets.getByRole('button', { name: 'CSV' }));
  for (const cell of [`"'=1+1"`, `"'@SUM(1,2)"`, '"10.0.0.9","10.0.0.9"', '"__proto__"']) {
    expect(csv).toContain(`,${cell},`);
  }
  expect(csv).not.toMatch(/,"[=@]/);
  const log = await saved(page, packets.getByRole('button', { name: /ShiViz/ }));
  expect(new Set(log.match(/^\S+(?= \{)/gm)).size).toBe(names.length);

  await button(page, 'More').click();
  const svg = await saved(page, page.getByRole('menuitem', { name: 'Save as a picture (SVG)' }));
  const words = await page.evaluate(
    (text) => new DOMParser().parseFromString(text, 'image/svg+xml').documentElement.textContent,
    svg,
  );
  for (const name of names) expect(words).toContain(name);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

/** Without the characters that mean something in a topic or a path. */
const nodeNames = ['__proto__', 'constructor', 'New York', 'toString', '"{node}" <b>', '北京'];

const ofEachFamily = [...new Map(builtinScenarios.toReversed().map((one) => [one.family, one])).values()];
const overTcp = builtinScenarios.find(({ id }) => id === 'message-socket')!;

async function expectPlainText(page: Page): Promise<void> {
  await settle(page);
  await expect(page.locator('main')).not.toContainText(/native code|\[object /);
}

async function expectShownWithAwkwardNames(page: Page, scenario: Scenario): Promise<void> {
  const ids = scenario.topology.nodes.map(({ id }) => id);
  // The number in a node's name is its place on Chord's ring, which no two may share.
  const keepsNumber = scenario.processes.some(({ protocol }) => protocol === 'chord');
  const newNames = nodeNames.map((name, at) => (keepsNumber ? `${name} ${ids[at]}` : name));
  const awkward = renamed(scenario, registry, (name, named) =>
    named === 'node' ? (newNames[ids.indexOf(name)] ?? name) : name,
  );
  const buffer = Buffer.from(JSON.stringify(awkward));
  await openFile(page, { name: 'awkward.json', mimeType: 'application/json', buffer });
  await expect(page).toHaveURL(/#\/file/);
  await page.keyboard.press('End');
  await settle(page);
  for (const name of nodeNames.slice(0, 2)) {
    await network(page)
      .getByRole('button', { name: new RegExp(`^${name}`) })
      .first()
      .press('Enter');
    await expect(page.getByRole('region', { name: 'Inspector' })).toContainText(name);
  }
  await drawer(page, 'Events');
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    await expectPlainText(page);
    for (const view of await page.locator('.drawer .views [aria-pressed]').all()) {
      if ((await view.getAttribute('aria-pressed')) === 'true') continue;
      await view.click();
      await expectPlainText(page);
    }
  }
  await expect(page.getByRole('alert')).toHaveCount(0);
}

/** Loading the page and its drawer costs as much as looking through a scenario. */
const SCENARIOS_A_PAGE = 7;

const scenarios = takesAllScenarios ? builtinScenarios : [...new Set([...ofEachFamily, overTcp])];
for (let first = 0; first < scenarios.length; first += SCENARIOS_A_PAGE) {
  const batch = scenarios.slice(first, first + SCENARIOS_A_PAGE);
  test(`with awkward names, the inspector and every page of the drawer show: ${batch.map(({ id }) => id).join(', ')}`, async ({
    page,
  }) => {
    test.slow();
    for (const scenario of batch) await test.step(scenario.id, () => expectShownWithAwkwardNames(page, scenario));
  });
}
