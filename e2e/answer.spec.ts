// A scenario's question gets its answer, and so does every other action: the same run, without and with.
import type { Locator, Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import { builtinScenarios } from './support/bundle.ts';
import {
  answerCard,
  backToAction,
  button,
  cutOneByOne,
  caption,
  clickAt,
  cutByScissors,
  cutLinks,
  goTo,
  keySteps,
  link,
  node,
  now,
  openFile,
  openScenario,
  pause,
  placeOnLink,
  reload,
  settle,
  visit,
  WORK,
} from './support/person.ts';
import { openDesign } from './support/design.ts';
import { openShortened } from './support/shortened.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

const PHONE = { width: 390, height: 844 };
const QUESTION = /What if a link on it breaks\?$/;
const CUT = 'Cut Denver–Kansas City';
const REROUTED =
  /^Final result\. Traffic goes through Houston instead\. \d+ probes are lost, and the trip takes [\d.]+\sms instead/;

const heading = (page: Page): Locator => answerCard(page).getByRole('heading');
const sentence = (page: Page): Locator => answerCard(page).locator('.answer');
const inCard = (page: Page, name: string): Locator => answerCard(page).getByRole('button', { name, exact: true });
const run = (page: Page, letter: 'A' | 'B'): Locator => page.getByRole('group', { name: `Run ${letter}`, exact: true });

/** Presses the scenario's button, and pauses the run that it starts. */
async function ask(page: Page, name: string): Promise<void> {
  await inCard(page, name).click();
  await expect(sentence(page)).toBeVisible(WORK);
  await pause(page);
}

test('the question stays while the run plays, and the caption tells a single event only while it is paused', async ({
  page,
}) => {
  await visit(page, '#/routing-abilene');
  const { event } = await now(page);
  await expect.poll(async () => (await now(page)).event, WORK).toBeGreaterThan(event);
  await expect(heading(page)).toHaveText(QUESTION);
  await expect(caption(page)).toContainText('The Abilene backbone of 2004');
  await pause(page);
  await button(page, 'Step forward').click();
  await expect(caption(page)).not.toContainText('The Abilene backbone of 2004');
  await expect(heading(page)).toHaveText(QUESTION);
});

test(
  'the button gives the written answer with its figures, a reload keeps it, and Undo brings the button back',
  { tag: '@journey' },
  async ({ page }) => {
    await openScenario(page, 'routing-abilene');
    await isAccessible(page, '.answercard');
    await ask(page, CUT);
    await expect(heading(page)).toHaveText(QUESTION);
    await expect(sentence(page)).toHaveText(REROUTED);
    await expect(answerCard(page).getByRole('columnheader')).toContainText(['Without', 'With']);
    await expect(answerCard(page).getByRole('cell').first()).toHaveText(/\d/);
    await expect(inCard(page, CUT)).toBeHidden();
    await isAccessible(page, '.answercard');

    const said = await sentence(page).innerText();
    await reload(page);
    await expect(sentence(page)).toHaveText(said);

    await inCard(page, 'Undo').click();
    await expect(link(page, 'DNVR–KSCY')).toHaveAccessibleName(/, up/);
    await expect(inCard(page, CUT)).toBeVisible();
    await expect(sentence(page)).toBeHidden();
  },
);

test('a second cut on the first screen plays on, and leaves no path until the link is restored', async ({ page }) => {
  await visit(page, '?paused');
  await inCard(page, CUT).click();
  await expect(link(page, 'HSTN–LOSA')).toHaveAttribute('data-route', 'used', WORK);
  await button(page, 'Cut any link').click();
  await clickAt(page, await placeOnLink(link(page, 'HSTN–LOSA'), 0.4));
  await expect(cutLinks(page)).toHaveCount(2, WORK);
  await button(page, 'Pause').click();
  await expect(sentence(page)).toContainText(/There is no working route from .?Seattle.? to .?New York/, WORK);
  await expect(heading(page)).toHaveText('What changed?');
  await inCard(page, 'Restore the link').click();
  await expect(sentence(page)).toContainText(/Seattle.? can reach .?New York/, WORK);
});

test('a cut after the last message changes nothing, and the answer says so', async ({ page }) => {
  await openScenario(page, 'algorithm-flooding');
  await page.keyboard.press('End');
  await settle(page);
  await link(page, 'n2–n5').press('x');
  await expect(sentence(page)).toHaveText('Every running node shows the same at the end as before.', WORK);
});

test('a scenario with two runs answers by comparing them', async ({ page }) => {
  await openScenario(page, 'balance-unequal');
  await ask(page, 'Show the answer');
  await expect(sentence(page)).toHaveText(
    /^Final result\. Two choices: [\d.]+\sms on average instead of [\d.]+\sm?s\./,
  );
  await expect(answerCard(page).getByRole('columnheader')).toContainText([/Round-robin/, /Power of two/]);
});

test('a setting that is changed in the dialog gets an answer, and the earlier run beside it', async ({ page }) => {
  await openScenario(page, 'balance-round-robin');
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Settings' }).click();
  await page.getByLabel(/^requests per second/).fill('200');
  await button(page, 'Apply and restart').click();
  await expect(sentence(page)).toContainText(/\d/, WORK);
  await expect(answerCard(page)).toContainText(/requests per second.* 100 → 200/);
  await inCard(page, 'See both side by side').click();
  await expect(answerCard(page).getByRole('columnheader')).toContainText([/ 100$/, / 200$/], WORK);
  await expect(run(page, 'B')).toBeVisible();
  await expect(run(page, 'B')).not.toContainText('the same requests');
});

test('a setting that is changed in the inspector of a system gets an answer', async ({ page }) => {
  await openScenario(page, 'system-checkout');
  await button(page, 'Parts').click();
  await button(page, /^api /).click();
  const instances = page.getByRole('textbox', { name: 'Instances', exact: true });
  await instances.fill('1');
  await instances.press('Enter');
  await expect(heading(page)).toHaveText('What changed?', WORK);
  await expect(answerCard(page).getByRole('table')).toBeVisible(WORK);
  await expect(instances).toBeFocused();
});

test('both runs are seen side by side, and then the changed one alone again', async ({ page }) => {
  await openScenario(page, 'routing-abilene');
  await ask(page, CUT);
  await answerCard(page)
    .getByRole('button', { name: /The link .* is cut/ })
    .click();
  await settle(page);
  await inCard(page, 'See both side by side').click();
  await expect(run(page, 'B').getByRole('button', { name: /^Link DNVR–KSCY, cut/ })).toBeAttached(WORK);
  await expect(run(page, 'A').getByRole('button', { name: /^Link DNVR–KSCY, up/ })).toBeAttached();
  await expect(sentence(page)).toHaveText(REROUTED, WORK);
  await inCard(page, 'See one run').click();
  await expect(run(page, 'B')).toBeHidden();
  await expect(cutLinks(page)).toHaveCount(1);
  await expect(sentence(page)).toHaveText(REROUTED, WORK);
});

test('side by side, the steps of a second cut leave out the first, which was made at the same instant', async ({
  page,
}) => {
  await openScenario(page, 'routing-textbook');
  for (const ends of ['u–x', 'y–z']) {
    await cutByScissors(page, ends, 0.5);
    await keySteps(page).locator('li > button').last().click();
    await settle(page);
  }
  await inCard(page, 'See both side by side').click();
  await expect(run(page, 'B')).toBeVisible(WORK);
  await expect(keySteps(page).locator('li').first()).toContainText(/B .*The link y–z is cut/, WORK);
  await expect(keySteps(page)).not.toContainText('u–x is cut');
});

test('side by side, an earlier action is listed, and a click shows the runs without and with it', async ({ page }) => {
  await openScenario(page, 'routing-textbook');
  await cutOneByOne(page, ['u–x', 'y–z']);
  await inCard(page, 'See both side by side').click();
  await expect(run(page, 'A')).toContainText('Without “Cut y–z”', WORK);
  await expect(answerCard(page).locator('.chip')).toHaveText('Cut y–z');

  await page.getByRole('group', { name: 'Earlier actions' }).getByRole('button', { name: '1. Cut u–x' }).press('Enter');
  await expect(keySteps(page)).toContainText('The link u–x is cut', WORK);
  await expect(sentence(page)).toContainText('z is now 7 away from u instead of 4', WORK);
  await expect(run(page, 'A')).toContainText('Without “Cut u–x”');
  await expect(run(page, 'A').getByRole('button', { name: /^Link u–x, up/ })).toBeAttached();
  await expect(run(page, 'B').getByRole('button', { name: /^Link y–z, up/ })).toBeAttached();

  await page.getByRole('group', { name: 'Later actions' }).getByRole('button', { name: '2. Cut y–z' }).click();
  await expect(sentence(page)).toContainText('z is now 10 away from u instead of 7', WORK);
  await expect(run(page, 'A')).toContainText('Without “Cut y–z”');
});

test('side by side, Undo leads to the steps and answer of the action before', async ({ page }) => {
  await openScenario(page, 'routing-textbook');
  await cutOneByOne(page, ['u–x', 'y–z', 'u–v']);
  await inCard(page, 'See both side by side').click();
  await expect(run(page, 'A')).toContainText('Without “Cut u–v”', WORK);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(answerCard(page).locator('.chip')).toHaveText('Cut y–z', WORK);
  await expect(keySteps(page)).toContainText('The link y–z is cut', WORK);
  await expect(keySteps(page)).not.toContainText('The link u–x is cut');
  await expect(answerCard(page)).toContainText('z is now 10 away from u instead of 7', WORK);
});

test('the timeline does not call the run beside another branch', async ({ page }) => {
  await openScenario(page, 'balance-turns', '1 s');
  await node(page, 'S3').press('k');
  await inCard(page, 'See both side by side').click();
  await expect(run(page, 'B')).toContainText('Crash S3', WORK);
  await settle(page);
  await expect(button(page, /^Other branch/)).toBeHidden();
});

test('the button beside another branch shows that branch beside this one', async ({ page }) => {
  await openShortened(page, 'routing-abilene', '10.3 s', { seconds: 12 });
  await cutByScissors(page, 'DNVR–KSCY', 0.4);
  await button(page, 'Step back').click();
  await cutByScissors(page, 'HSTN–LOSA', 0.6);
  await page.getByRole('contentinfo').getByRole('button', { name: 'Show both side by side' }).click();
  await expect(run(page, 'B').getByRole('button', { name: /^Link DNVR–KSCY, cut/ })).toBeAttached(WORK);
  await expect(run(page, 'A').getByRole('button', { name: /^Link HSTN–LOSA, cut/ })).toBeAttached();
  await expect(sentence(page)).toContainText('Houston', WORK);
});

test('a finite job shows its outcome and figures of its own, and no state', async ({ page }) => {
  await openScenario(page, 'commit-two-phase');
  const tiles = page.getByRole('region', { name: 'Live metrics' }).locator('[data-figure]');
  await expect(tiles.first()).toHaveText(/^Outcome\s*not agreed/);
  await goTo(page, '1 s');
  await expect(tiles).toHaveText([/^Outcome\s*commit/i, /\d\s*ms/, /messages.*\d/is]);
});

test('by keyboard alone: the question is asked, stepped through from its action, and taken back', async ({ page }) => {
  const tabTo = async (target: Locator): Promise<void> => {
    const focused = target.and(page.locator(':focus'));
    for (let stops = 0; stops < 5 && (await focused.count()) === 0; stops++) await page.keyboard.press('Tab');
    await expect(target).toBeFocused();
  };
  await visit(page, '?paused');
  await expect(inCard(page, CUT)).toBeVisible();
  for (const key of ['Tab', 'Enter', 'Enter']) await page.keyboard.press(key);
  await expect(sentence(page)).toHaveText(REROUTED, WORK);
  await expect(answerCard(page).getByRole('table')).toBeVisible(WORK);
  await expect(keySteps(page).locator('[aria-current]')).toBeVisible(WORK);
  await tabTo(inCard(page, 'Back'));
  await backToAction(page, () => page.keyboard.press('Enter'));
  await expect(caption(page)).toContainText('You cut Denver–Kansas City');
  await page.keyboard.press('Shift+Tab');
  await expect(inCard(page, 'Undo')).toBeFocused();
  await page.keyboard.press('Enter');
  await tabTo(inCard(page, CUT));
});

test('a button turns a rule off, and the badge names what has happened', async ({ page }) => {
  await openScenario(page, 'algorithm-pbft');
  await inCard(page, 'Use a quorum of two').click();
  await expect(sentence(page)).toContainText('honest nodes commit 2 different values', WORK);
  await page.keyboard.press('End');
  await expect(page.locator('.chip.bad')).toHaveText('Honest nodes committed different values', WORK);
});

test('a result that is far away is answered before it is reached, and the button is not offered again', async ({
  page,
}) => {
  await openScenario(page, 'algorithm-crdt-set');
  await inCard(page, 'Do not pass removals on').click();
  await expect(sentence(page)).toContainText('there are 2 different lists at the end', WORK);
  await page.keyboard.press('End');
  await expect(page.locator('.chip.bad')).toBeVisible(WORK);
  await expect(inCard(page, 'Do not pass removals on')).toBeHidden();
});

async function openOwn(page: Page, own: object): Promise<void> {
  const buffer = Buffer.from(JSON.stringify(own));
  await openFile(page, { name: 'own.json', mimeType: 'application/json', buffer });
}

test('of two runs a button changes only the one that it names', async ({ page }) => {
  const encodings = builtinScenarios.find(({ id }) => id === 'message-encodings')!;
  const own = { ...encodings, id: 'own', suggestion: { set: { encoding: 'messagepack' }, in: 'B' } };
  await openOwn(page, own);
  await button(page, /MessagePack in B$/).click();
  await expect(run(page, 'B').getByRole('button', { name: /: MessagePack$/ })).toBeVisible(WORK);
  await expect(run(page, 'A').getByRole('button', { name: /: JSON$/ })).toBeVisible();
});

test('on a phone the page that a button opens takes the place of the inspector', async ({ page }) => {
  await page.setViewportSize(PHONE);
  const figure = builtinScenarios.find(({ id }) => id === 'raft-figure-7')!;
  await openOwn(page, { ...figure, id: 'own', suggestion: { ...figure.suggestion, open: 'logs' } });
  await inCard(page, 'Go back entry by entry').click();
  await expect(page.locator('.logs table')).toBeVisible();
});

test.describe('in Chinese on a phone', () => {
  test.use({ viewport: PHONE, locale: 'zh-CN', hasTouch: true, isMobile: true });

  test('the question and its answer are in view, with the network', async ({ page }) => {
    await visit(page, '?paused');
    await expect(heading(page)).toHaveText(/如果途中有一条链路断了呢？$/);
    await inCard(page, '切断 Denver–Kansas City').tap();
    await expect(sentence(page)).toHaveText(/^最终结果。流量改走 Houston。丢了 \d+ 个探测包/, WORK);
    for (const part of [heading(page), sentence(page), page.locator('.stage')]) {
      await expect(part).toBeInViewport({ ratio: 1 });
    }
    await inCard(page, '上一步').tap();
    await backToAction(page, () => inCard(page, '上一步').tap());
    await expect(caption(page)).toContainText('你切断了');
    await isAccessible(page, '.answercard');
  });
});

test('a weight under round-robin is named, and said to be ignored', async ({ page }) => {
  await openScenario(page, 'balance-turns', '1 s');
  await node(page, 'S3').press('Enter');
  await button(page, /^More: weight/i).click();
  await expect(keySteps(page)).toContainText('S3’s weight is now 2.', WORK);
  await expect(answerCard(page)).toContainText('It takes effect with “Smooth weighted round-robin (nginx)”.', WORK);
});

test('an ignored weight offers the policy that heeds it, and the stage shows each server’s share', async ({ page }) => {
  await openScenario(page, 'balance-turns', '1 s');
  await node(page, 'S3').press('Enter');
  await page.getByRole('textbox', { name: /^Weight/i }).fill('5');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toContainText('ignored', WORK);
  await button(page, 'Go to the result').click();
  await expect(page.locator('.stageview')).toContainText(/Share of requests.*S3\D*3\d%/, WORK);
  // The policy joins the weight, also while the playhead stands before it.
  await goTo(page, '0.5 s');
  await inCard(page, 'Set policy to Smooth weighted round-robin (nginx)').press('Enter');
  await expect(page.getByRole('group', { name: 'Earlier actions' })).toContainText('weight of S3 to 5', WORK);
  await goTo(page, '20 s');
  await expect(page.locator('.stageview')).toContainText(/S3\D*[67]\d%/, WORK);
});

test('under the answer to a later action, the repair of an earlier fault names its node', async ({ page }) => {
  await openScenario(page, 'balance-turns', '2 s');
  await node(page, 'S2').press('Shift+F10');
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  await expect(inCard(page, 'Restart the node')).toBeVisible(WORK);
  await goTo(page, '3 s');
  await node(page, 'S3').press('Enter');
  await button(page, /^More: weight/i).click();
  await expect(inCard(page, 'Restart S2')).toBeVisible(WORK);
});

test('the crash of a zone lists what each part does alone, and offers a failed request to follow', async ({ page }) => {
  await openDesign(
    page,
    `parts:
  users: { is: clients, rate: 10/s, calls: lb }
  lb: { is: balancer, calls: orders }
  orders: { is: service, count: 2, region: [a, b], publishes: mq/o }
  mq: { is: rabbitmq, brokers: 3, region: [a, b], default_queue_type: quorum }
  mailer: { is: service, count: 2, region: [a, b], consumes: mq/o }
suggestion: { at: 3s, do: { crash: a } }
until: 10s`,
  );
  await answerCard(page).locator('.suggestion').click();
  await expect(sentence(page)).toContainText('mq: 1 of 3 brokers is up, and 2 are needed', WORK);
  const rows = page.getByRole('table', { name: 'Each part alone' }).getByRole('row');
  await expect(rows).toHaveText([/^mq1 of 3 brokers.*\d+ messages$/, /^orders.*\d+ requests$/, 'mailer0'], WORK);
  await isAccessible(page, '.answercard');
  await inCard(page, 'Follow a failed request').click();
  await expect(sentence(page)).toContainText('Failed after', WORK);
});
