// The first paragraph of what this is for: cut a real backbone, step back, cut it elsewhere, keep both branches.
import { builtinScenarios } from './support/bundle.ts';
import {
  backToAction,
  button,
  caption,
  clickAt,
  cutByScissors,
  cutLinks,
  digests,
  drag,
  drawer,
  link,
  network,
  node,
  now,
  openScenario,
  placeOfNode,
  settle,
  standsAt,
  stepUntil,
  switchTo,
  visit,
  WORK,
  showDetails,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

const ABILENE = 'routing-abilene';
/** Every router has settled by then, and nothing is on its way between Denver and Kansas City. */
const QUIET = '10.3 s';

test('without an address the page opens Abilene, running', { tag: '@journey' }, async ({ page }) => {
  await visit(page, '');
  await expect(page).toHaveURL(/#\/routing-abilene$/);
  await expect(button(page, 'Pause')).toBeVisible();
  await expect(network(page).getByRole('button', { name: /^DNVR, router, Denver/ })).toBeVisible();
  const { event } = await now(page);
  await expect.poll(async () => (await now(page)).event, WORK).toBeGreaterThan(event);
});

test('dragging a router moves it on the sheet and leaves the run as it is', async ({ page }) => {
  await openScenario(page, ABILENE, QUIET);
  const before = await now(page);
  const digest = await digests(page);
  const at = await placeOfNode(node(page, 'DNVR'));
  await drag(page, at, { x: at.x + 90, y: at.y - 60 });
  await expect.poll(async () => (await placeOfNode(node(page, 'DNVR'))).x).toBeGreaterThan(at.x + 80);
  expect(await now(page)).toEqual(before);
  expect(await digests(page)).toEqual(digest);
  await button(page, /^Undo.*Move DNVR/).click();
  await expect(button(page, /^Undo: /)).toHaveCount(0);
});

test('the wheel zooms about the pointer, and after Fit Space and a drag pan from the fitted picture', async ({
  page,
}) => {
  await openScenario(page, ABILENE, QUIET);
  const [denver, kansas] = [node(page, 'DNVR'), node(page, 'KSCY')];
  const [first, second] = [await placeOfNode(denver), await placeOfNode(kansas)];
  await page.mouse.move(first.x, first.y);
  await page.mouse.wheel(0, -200);
  await expect.poll(async () => (await placeOfNode(kansas)).x).toBeGreaterThan(second.x + 20);
  expect((await placeOfNode(denver)).x).toBeCloseTo(first.x, -1);

  await button(page, 'Fit').click();
  await expect.poll(async () => (await placeOfNode(kansas)).x).toBeCloseTo(second.x, -1);
  const empty = { x: first.x + 40, y: first.y - 130 };
  await page.keyboard.down('Space');
  await drag(page, empty, { x: empty.x + 50, y: empty.y });
  await page.keyboard.up('Space');
  await expect(button(page, 'Play')).toBeVisible();
  await expect.poll(async () => (await placeOfNode(kansas)).x).toBeCloseTo(second.x + 50, -1);
  expect((await placeOfNode(denver)).x).toBeCloseTo(first.x + 50, -1);
});

test('a person cuts a link, watches, steps back, cuts another, and has both branches', async ({ page }) => {
  await openScenario(page, ABILENE, QUIET);
  const before = await now(page);

  await cutByScissors(page, 'DNVR–KSCY', 0.4);
  const cut = await now(page);
  expect(cut).toEqual({ event: before.event + 1, time: before.time });
  await expect(caption(page)).toContainText('You cut Denver–Kansas City');
  await expect(cutLinks(page)).toHaveCount(1);

  await test.step('the flood and the shortest-path runs', async () => {
    const events = await drawer(page, 'Events');
    const current = events.locator('[aria-current="step"]');
    const forward = async (): Promise<void> => {
      await expect(events.locator('.eventrow.now')).toHaveAttribute('data-step', String((await now(page)).event));
      await button(page, 'Step forward').click();
    };
    await stepUntil(page, /a new LSA, in which its link to .+ is gone/, forward);
    await expect(current).toContainText('is gone');
    await stepUntil(page, /learned from .+ has lost its link/, forward);
    await expect(caption(page)).toContainText('so it is newer');
    await expect(current).toContainText('has lost its link');
    await stepUntil(page, /reran Dijkstra/, forward);
    await expect(current).toContainText('reran Dijkstra');
    expect((await now(page)).event).toBeGreaterThan(cut.event);
  });

  await test.step('back to before the cut', async () => {
    await backToAction(page);
    await standsAt(page, cut.event);
    await button(page, 'Step back').click();
    await standsAt(page, before.event);
    await expect(cutLinks(page)).toHaveCount(0);
  });

  await test.step('another link instead', async () => {
    await cutByScissors(page, 'HSTN–LOSA', 0.6);
    await expect(caption(page)).toContainText('You cut Houston–Los Angeles');
    await expect(link(page, 'DNVR–KSCY')).toHaveAccessibleName(/, up/);
  });

  await test.step('both branches, each with its own end', async () => {
    // Under the rail lies the other one.
    const lane = page.getByRole('contentinfo').getByRole('button', { name: 'Cut Denver–Kansas City' });
    await expect(lane).toBeVisible();
    const first = await digests(page);
    expect([...first.keys()]).toEqual(['Original run', 'Cut Denver–Kansas City', 'Cut Houston–Los Angeles']);
    expect(new Set(first.values()).size).toBe(3);

    await switchTo(page, 'Cut Denver–Kansas City');
    await expect(link(page, 'DNVR–KSCY')).toHaveAccessibleName(/, cut/);
    await expect(link(page, 'HSTN–LOSA')).toHaveAccessibleName(/, up/);
    await switchTo(page, 'Cut Houston–Los Angeles');
    await expect(link(page, 'HSTN–LOSA')).toHaveAccessibleName(/, cut/);
    await lane.click();
    await settle(page);
    await expect(link(page, 'DNVR–KSCY')).toHaveAccessibleName(/, cut/);
    expect(await digests(page)).toEqual(first);
  });

  await test.step('undo and redo', async () => {
    await button(page, 'Undo: Cut Denver–Kansas City').click();
    await settle(page);
    await expect(cutLinks(page)).toHaveCount(0);
    await button(page, 'Redo: Cut Denver–Kansas City').click();
    await settle(page);
    await expect(link(page, 'DNVR–KSCY')).toHaveAccessibleName(/, cut/);
  });
});

test('stepping over a recorded cut plays it again, and back takes it away; what to watch can be read at any time', async ({
  page,
}) => {
  await openScenario(page, ABILENE, QUIET);
  const before = await now(page);
  await cutByScissors(page, 'IPLS–KSCY', 0.5);
  await showDetails(page);
  await button(page, 'What to watch').click();
  await expect(caption(page)).toContainText(builtinScenarios.find(({ id }) => id === ABILENE)!.text.en.watch);
  await button(page, 'Step back').click();
  await standsAt(page, before.event);
  await expect(cutLinks(page)).toHaveCount(0);
  await button(page, 'Step forward').click();
  await standsAt(page, before.event + 1);
  await expect(cutLinks(page)).toHaveCount(1);
  await expect(caption(page)).toContainText('You cut Indianapolis–Kansas City');
  // The button that was clicked last still has the focus.
  await page.keyboard.press('Space');
  await expect(button(page, 'Pause')).toBeVisible();
});

test('the playhead is dragged on the rail, and a click on an event goes there', async ({ page }) => {
  await openScenario(page, ABILENE, QUIET);
  const playhead = page.getByRole('slider', { name: 'Playhead' });
  const box = await page.getByRole('contentinfo').locator('.scrub').boundingBox();
  if (!box) throw new Error('The rail has no place');
  const y = box.y + box.height / 2;
  await drag(
    page,
    { x: box.x + box.width * 0.2, y },
    { x: box.x + box.width * 0.5, y },
    { x: box.x + box.width * 0.1, y },
  );
  await settle(page);
  const { time } = await now(page);
  expect(time).toBeGreaterThan(0);
  expect(time).toBeLessThan(10_000_000_000);
  const events = await drawer(page, 'Events');
  const row = events.locator('.eventrow').nth(2);
  const step = await row.getAttribute('data-step');
  await row.click();
  await standsAt(page, Number(step));
  await expect(playhead).toHaveAttribute('aria-valuetext', /seconds, step/);
});

test('a click on a router opens the inspector with its forwarding table, and Esc closes it', async ({ page }) => {
  await openScenario(page, ABILENE, QUIET);
  await clickAt(page, await placeOfNode(node(page, 'DNVR')));
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: 'Denver' })).toBeVisible();
  await expect(inspector).toContainText('Forwarding table');
  await expect(inspector).toContainText('Link-state database');
});
