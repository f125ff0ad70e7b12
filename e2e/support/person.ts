// What a person does at the page: looks where something is, and uses mouse, keyboard and fingers. No script acts here.
import { expect, type Locator, type Page } from 'playwright/test';

/** A place in the window (px). */
export type WindowPoint = { readonly x: number; readonly y: number };

/** Where the playhead is, as the page says it. */
export type Now = { readonly event: number; readonly time: number };

/** Loading and computing take as long as the machine needs. What follows from them is expected sooner. */
export const WORK = { timeout: 120_000 };

/** Waits for an element. Playwright's own waiting looks only twice a second, once some time has passed. */
async function waitForElement(page: Page, selector: string): Promise<void> {
  await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector, { ...WORK, polling: 20 });
}

/** Waits until no picture, module or answer of the worker is pending. The run may still be computed ahead. */
export async function untilIdle(page: Page): Promise<void> {
  await waitForElement(page, 'main[data-idle="true"]');
}

/** Like `untilIdle`, and waits until the run is known to its end: then nothing changes by itself any more. */
export async function settle(page: Page): Promise<void> {
  await waitForElement(page, 'main[data-idle="true"]:not([data-computing="true"])');
}

/** Like `settle`, on the way from the gallery, which is idle too, to a run. */
export async function untilOpened(page: Page): Promise<void> {
  await waitForElement(page, 'main[data-idle="true"][data-computing="false"]');
}

/** Goes to an address, and waits for its run or the gallery. */
export async function visit(page: Page, address: string): Promise<void> {
  await page.goto(address);
  // Where only the hash has changed, the page hears of it in a task of its own.
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve)));
  await settle(page);
}

export async function reload(page: Page): Promise<void> {
  await page.reload();
  await settle(page);
}

/** Opens a built-in scenario by its address, paused: at a step or a time, or else at its opening. */
export async function openScenario(page: Page, scenario: string, at?: string): Promise<void> {
  await visit(page, `#/${scenario}?${at === undefined ? 'paused' : `at=${encodeURIComponent(at)}`}`);
}

/** Opens the gallery. The runs that are opened from there are paused. */
export async function openGallery(page: Page): Promise<void> {
  await visit(page, '?paused#/');
}

export type Files = Parameters<Locator['setInputFiles']>[0];

/** Opens files, paused, from a page that shows no run: the gallery would first simulate its pictures. */
export async function offerFile(page: Page, files: Files): Promise<void> {
  await page.goto('?paused#/file/none');
  await page.locator('input[type=file]').setInputFiles(files);
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
}

/** Like `offerFile`, and waits for the run. */
export async function openFile(page: Page, files: Files): Promise<void> {
  await offerFile(page, files);
  await untilOpened(page);
}

/** Leaves what was done to a run behind. */
export async function startAfresh(page: Page): Promise<void> {
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Reset scenario' }).click();
  await settle(page);
}

export async function now(page: Page): Promise<Now> {
  const main = page.locator('main');
  return { event: Number(await main.getAttribute('data-event')), time: Number(await main.getAttribute('data-time')) };
}

/** Waits until the playhead stands on an event. */
export async function standsAt(page: Page, event: number): Promise<void> {
  await settle(page);
  await expect(page.locator('main')).toHaveAttribute('data-event', String(event));
}

export function network(page: Page): Locator {
  return page.getByRole('group', { name: 'Network' });
}

export function node(page: Page, label: string): Locator {
  return network(page).getByRole('button', { name: new RegExp(`^${label}, `) });
}

/** A link by its ends: `DNVR–KSCY`. */
export function link(page: Page, ends: string): Locator {
  return network(page).getByRole('button', { name: new RegExp(`^Link ${ends}, `) });
}

/** Links that are named as cut, both ways or one. */
export function cutLinks(page: Page): Locator {
  return network(page).getByRole('button', { name: /^Link .*, cut/ });
}

export function caption(page: Page): Locator {
  return page.locator('.caption');
}

/** The card with the scenario's question, or with what the last action changed. */
export function answerCard(page: Page): Locator {
  return page.getByRole('region', { name: /^(Answer|答案)$/ });
}

export function keySteps(page: Page): Locator {
  return page.getByRole('region', { name: /^(Key steps|关键步骤)$/ });
}

/** Goes back through all key steps, and then one event forward: to the action, which is the first of them. */
export async function backToAction(page: Page, back = () => button(page, 'Back').click()): Promise<void> {
  await settle(page);
  while (
    await keySteps(page)
      .getByRole('button', { name: /^(Back|上一步)$/ })
      .isEnabled()
  ) {
    await back();
    await settle(page);
  }
  await page.keyboard.press('ArrowRight');
  await settle(page);
}

/** The button of the bar. The answer has an Undo of its own. */
export function undoButton(page: Page): Locator {
  return page.getByRole('banner').getByRole('button', { name: /^Undo/ });
}

export function button(page: Page, name: string | RegExp): Locator {
  return page.getByRole('button', { name, exact: typeof name === 'string' });
}

/** Where the run stands then depends on the machine: a test goes to a known place next, or reads nothing of it. */
export async function pause(page: Page): Promise<void> {
  await settle(page);
  if (await button(page, 'Pause').isVisible()) await button(page, 'Pause').click();
  await expect(button(page, 'Play')).toBeVisible();
  await settle(page);
}

/** Goes to a step or a time by the field that key G opens. */
export async function goTo(page: Page, where: string): Promise<void> {
  await page.keyboard.press('g');
  const dialog = page.getByRole('dialog', { name: 'Go to' });
  await dialog.getByLabel('Step or time').pressSequentially(where);
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  await settle(page);
}

/** Where a node is drawn. */
export async function placeOfNode(mark: Locator): Promise<WindowPoint> {
  return mark.evaluate((element: SVGGElement) => {
    const matrix = element.getScreenCTM();
    const dot = element.querySelector<SVGCircleElement>(':scope > circle');
    const { x, y } = new DOMPoint(dot?.cx.baseVal.value, dot?.cy.baseVal.value).matrixTransform(matrix ?? undefined);
    return { x, y };
  });
}

/** A place on a link's line, at a fraction of its way. */
export async function placeOnLink(mark: Locator, fraction: number): Promise<WindowPoint> {
  return placeOnPath(mark.locator('.hit'), fraction);
}

export async function placeOnPath(line: Locator, fraction: number): Promise<WindowPoint> {
  return line.evaluate((path: SVGGeometryElement, at) => {
    const { x, y } = path.getPointAtLength(path.getTotalLength() * at);
    const matrix = path.getScreenCTM();
    return matrix ? { x: x * matrix.a + matrix.e, y: y * matrix.d + matrix.f } : { x: 0, y: 0 };
  }, fraction);
}

export async function clickAt(
  page: Page,
  { x, y }: WindowPoint,
  options: { readonly button?: 'right' } = {},
): Promise<void> {
  await page.mouse.click(x, y, options);
}

/** Presses at one place, moves to the others, and lets go at the last. */
export async function drag(page: Page, from: WindowPoint, ...way: readonly WindowPoint[]): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  for (const { x, y } of way) await page.mouse.move(x, y, { steps: 6 });
  await page.mouse.up();
}

/** Opens the drawer, and with it the controls that the page otherwise leaves out. */
export async function showDetails(page: Page): Promise<void> {
  const details = button(page, /^(Details|详细信息)$/);
  if ((await details.getAttribute('aria-expanded')) === 'false') await details.click();
  await settle(page);
}

/** Takes a tool of the stage by its button. */
export async function takeTool(page: Page, name: 'Select and move' | 'Cut' | 'Add node'): Promise<void> {
  const tool = page.getByRole('toolbar', { name: 'Stage tools' }).getByRole('button', { name, exact: true });
  if (name !== 'Cut' && !(await tool.isVisible())) await showDetails(page);
  await tool.click();
  await expect(tool).toHaveAttribute('aria-pressed', 'true');
}

/** Cuts a link with the scissors at a fraction of its way, and puts them down again. */
export async function cutByScissors(page: Page, ends: string, fraction: number): Promise<void> {
  await takeTool(page, 'Cut');
  await clickAt(page, await placeOnLink(link(page, ends), fraction));
  await settle(page);
  await expect(link(page, ends)).toHaveAccessibleName(/, cut/);
  await page.getByRole('toolbar', { name: 'Stage tools' }).getByRole('button', { name: 'Cut', exact: true }).click();
}

/** The button of a page in a tab that has several. */
export function drawerView(page: Page, name: string): Locator {
  return page.getByRole('group', { name: 'View', exact: true }).getByRole('button', { name: new RegExp(`^${name}`) });
}

const drawerPlaces: { readonly [Name in DrawerPage]?: readonly [tab: string, view?: string] } = {
  Metrics: ['Metrics', 'Overview'],
  Charts: ['Metrics', 'Charts'],
  Compare: ['Metrics', 'Compare'],
  'On one clock': ['Timeline', 'Activity'],
  'Both ends': ['Timeline', 'Byte streams'],
  'Space–time': ['Timeline', 'Space–time'],
  Operations: ['Timeline', 'Operations'],
  Branches: ['Timeline', 'Branches'],
};

export type DrawerPage =
  | 'On one clock'
  | 'Both ends'
  | 'Charts'
  | 'Compare'
  | 'Space–time'
  | 'Operations'
  | 'Events'
  | 'Packets'
  | 'Branches'
  | 'Checks'
  | 'Metrics';

/** Turns the drawer to a page, opening it if it is closed. @returns the page's region. */
export async function drawer(page: Page, name: DrawerPage): Promise<Locator> {
  const [tabName, view] = drawerPlaces[name] ?? [name];
  const tab = page.getByRole('tab', { name: new RegExp(`^${tabName}`) });
  await settle(page);
  if (!(await tab.isVisible())) await showDetails(page);
  await tab.click();
  if (view) await drawerView(page, view).click();
  const region = page.getByRole('region', { name: name.replace('–', '-'), exact: true });
  await settle(page);
  await expect(region).toBeVisible();
  return region;
}

/**
 * Steps forward, event by event, until the caption says something. Nobody watches what moves meanwhile. Fails after 80
 * events without it.
 */
export async function stepUntil(page: Page, sentence: RegExp, forward: () => Promise<void>): Promise<void> {
  const wasStill = await page.evaluate(() => matchMedia('(prefers-reduced-motion: reduce)').matches);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (let steps = 0; ; steps++) {
    if (steps === 80) throw new Error(`${steps} events, and none of them says ${String(sentence)}`);
    const { event } = await now(page);
    await forward();
    await standsAt(page, event + 1);
    if (sentence.test(await caption(page).innerText())) break;
  }
  if (!wasStill) await page.emulateMedia({ reducedMotion: 'no-preference' });
}

/** The digests of all branches to their ends, by the branch's name, computed by the button that is there for it. */
export async function digests(page: Page): Promise<ReadonlyMap<string, string>> {
  const branches = await drawer(page, 'Branches');
  await branches.getByRole('button', { name: 'Compare outcomes' }).click();
  const rows = branches.locator('.branchrow');
  await expect(branches.locator('.digest')).toHaveCount(await rows.count(), WORK);
  const found = await rows.evaluateAll((list) =>
    list.map(
      (row) =>
        [row.querySelector('.name')?.textContent ?? '', row.querySelector('.digest')?.textContent ?? ''] as const,
    ),
  );
  return new Map(found);
}

/** Goes on in a branch by its row in the drawer. */
export async function switchTo(page: Page, branch: string): Promise<void> {
  const branches = await drawer(page, 'Branches');
  const row = branches.getByRole('button', { name: new RegExp(`^${branch}`) });
  await row.click();
  await settle(page);
  await expect(row).toHaveAttribute('aria-current', 'true');
}

/** One alert of the several that a page may show, in an order that nobody promises. */
export function alertSaying(page: Page, text: string): Locator {
  return page.getByRole('alert').filter({ hasText: text });
}

/** Where a node stands, in lengths of the way from one node to another: the same however the network is fitted. */
export async function relativePlace(page: Page, label: string, from: string, to: string): Promise<WindowPoint> {
  const at = await placeOfNode(node(page, label));
  const origin = await placeOfNode(node(page, from));
  const end = await placeOfNode(node(page, to));
  const unit = Math.hypot(end.x - origin.x, end.y - origin.y);
  return { x: (at.x - origin.x) / unit, y: (at.y - origin.y) / unit };
}

/** Cuts these links, and goes to the result of each cut before the next. */
export async function cutOneByOne(page: Page, links: readonly string[]): Promise<void> {
  for (const ends of links) {
    await link(page, ends).press('x');
    await settle(page);
    await button(page, 'Go to the result').click();
    await settle(page);
  }
}
