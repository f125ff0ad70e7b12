// A fault plays through to its consequence, at the speed "Auto".
import type { Page } from 'playwright/test';
import {
  answerCard,
  backToAction,
  button,
  clickAt,
  drag,
  keySteps,
  link,
  node,
  now,
  openScenario,
  placeOfNode,
  placeOnLink,
  settle,
  undoButton,
  WORK,
} from './support/person.ts';
import { expect, test } from './support/test.ts';

const REROUTED = /The route from .+ to .+ ends up going through/;

async function cut(page: Page, ends: string): Promise<void> {
  await clickAt(page, await placeOnLink(link(page, ends), 0.4));
  await page.keyboard.press('x');
  await settle(page);
}

async function drawRing(page: Page): Promise<void> {
  await openScenario(page, 'sheet-consequence');
  await button(page, 'Start from a shape').click();
  await page.getByLabel('Paste a list').fill('a b\nb c\nc d\nd e\ne a');
  await page.keyboard.press('Escape');
  await settle(page);
}

test('after a cut under Dijkstra one button measures the loss, and Recent shows the network', async ({ page }) => {
  await drawRing(page);
  await cut(page, 'a–b');
  await button(page, 'Measure the loss with Link-State').click();
  await expect(answerCard(page)).toContainText(REROUTED, WORK);
  await expect(link(page, 'a–b')).toHaveAccessibleName(/cut/);
  await expect(link(page, 'a–b')).toHaveAttribute('data-rerouting', 'old', WORK);
  await expect(page.locator('.track .lane')).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Live metrics' })).toContainText('Convergence time');
  await page.getByRole('link', { name: 'Scenarios', exact: true }).click();
  await expect(page.locator('.recent .thumb .net').first()).toBeVisible(WORK);
});

test('a changed cost ends the route that an earlier repair has drawn', async ({ page }) => {
  await drawRing(page);
  await cut(page, 'a–b');
  await button(page, 'Measure the loss with Link-State').click();
  await expect(answerCard(page)).toContainText(REROUTED, WORK);
  await button(page, 'Go to the result').click(WORK);
  await expect(link(page, 'a–b')).toHaveAttribute('data-rerouting', 'old', WORK);
  await link(page, 'a–b').press('h');
  await settle(page);
  await button(page, 'Go to the result').click(WORK);
  await expect(link(page, 'a–b')).toHaveAttribute('data-rerouting', 'taken', WORK);
  await link(page, 'a–b').press('Enter');
  await page.getByText('Cost, latency and loss').click();
  await page.getByRole('textbox', { name: /^Cost/ }).first().fill('9');
  await page.keyboard.press('Enter');
  await expect(answerCard(page)).toContainText('The cost of a → b is now 9.', WORK);
  await settle(page);
  await button(page, 'Go to the result').click();
  await expect(link(page, 'a–b')).toHaveAttribute('data-rerouting', 'old', WORK);
});

test('under Link-State a drawn ring shows a route at once; a cut before the first event waits for the routes', async ({
  page,
}) => {
  await drawRing(page);
  await page.getByRole('button', { name: /^Runs/ }).click();
  await page.getByRole('button', { name: /^Link-State/ }).click();
  await page.keyboard.press('Escape');
  await expect(page.locator('.ln[data-route]')).toHaveCount(2, WORK);
  await expect(page.getByRole('region', { name: 'Live metrics' })).toContainText('Healthy');
  await page.getByRole('slider', { name: 'Playhead' }).press('Home');
  await settle(page);
  await cut(page, 'a–b');
  const fault = await now(page);
  await expect(page.locator('main')).toHaveAttribute('data-time', String(30e9));
  await expect(page.getByText('a and b have not noticed the cut yet')).toBeVisible();
  await expect(page.getByText(/routers have every update/)).toBeHidden();

  await button(page, 'Play').click();
  await expect(answerCard(page)).toContainText(REROUTED, WORK);

  await button(page, 'Back').click();
  await backToAction(page);
  expect(await now(page)).toEqual(fault);
  await page.keyboard.press(']');
  await expect(keySteps(page).locator('li').nth(1)).toHaveAttribute('aria-current');
});

test('a network stays if a protocol is chosen before its picture has come', async ({ page }) => {
  await openScenario(page, 'sheet-consequence');
  const release = await page.evaluateHandle(() => {
    const post = Reflect.get(Worker.prototype, 'postMessage');
    const held: (() => void)[] = [];
    Worker.prototype.postMessage = function (message: { path?: string[] }, transfer: unknown) {
      const send = (): void => void Reflect.apply(post, this, [message, transfer]);
      if (message.path?.[0] === 'chunk') held.push(send);
      else send();
    };
    return () => {
      Worker.prototype.postMessage = post;
      for (const send of held) send();
    };
  });
  await button(page, 'Start from a shape').click();
  await page.getByLabel('Paste a list').fill('a b');
  await page.keyboard.press('Escape');
  await expect(undoButton(page)).toHaveAccessibleName(/^Undo: /, WORK);
  await button(page, /^Runs/).click();
  await button(page, /^Link-State/).click();
  await release.evaluate((sendHeld) => sendHeld());
  await expect(button(page, /^Runs.*Link-State/)).toBeVisible(WORK);
  await settle(page);
  await expect(link(page, 'a–b')).toBeAttached();
});

test('undo takes back a drag before the cut that came earlier, and redo brings it again', async ({ page }) => {
  await openScenario(page, 'routing-abilene');
  await cut(page, 'DNVR–KSCY');
  const home = await placeOfNode(node(page, 'HSTN'));
  await drag(page, home, { x: home.x + 20, y: home.y - 30 }, { x: home.x + 40, y: home.y - 60 });
  const height = async (): Promise<number> => (await placeOfNode(node(page, 'HSTN'))).y;
  await page.keyboard.press('Control+z');
  await expect.poll(height).toBeCloseTo(home.y, 0);
  await expect(link(page, 'DNVR–KSCY')).toHaveAccessibleName(/cut/);
  await page.keyboard.press('Control+Shift+z');
  await expect.poll(height).toBeCloseTo(home.y - 60, 0);
});
