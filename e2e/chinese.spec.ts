// The Chinese page: every region works and speaks Chinese.
import {
  button,
  drawer,
  network,
  now,
  openGallery,
  openScenario,
  reload,
  settle,
  standsAt,
  WORK,
} from './support/person.ts';
import { openShortened } from './support/shortened.ts';
import { expect, test } from './support/test.ts';

/** Two English words one after the other. Names of messages, nodes and fields stay Latin, so one alone is none. */
const ENGLISH = /\b[a-z]{2,} [a-z]{2,} [a-z]{2,}\b/;

test('a scenario speaks Chinese: every region, the caption at every step, the inspector, a cut and its undo', async ({
  page,
}) => {
  await openShortened(page, 'routing-abilene', '10.3 s', { seconds: 12 });
  await button(page, '中文').click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans', WORK);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const link = page.getByRole('group', { name: '网络' }).getByRole('button', { name: /^链路 DNVR–KSCY，畅通/ });
  await expect(link).toBeVisible();
  await expect(button(page, '播放')).toBeVisible();
  await expect(page.getByRole('slider', { name: '播放头' })).toBeVisible();

  const said = page.locator('.caption');
  for (let steps = 0; steps < 12; steps++) {
    const { event } = await now(page);
    await page.keyboard.press('ArrowRight');
    await standsAt(page, event + 1);
    await expect(said).toContainText(/[\u4e00-\u9fff]/);
    expect(await said.innerText()).not.toMatch(ENGLISH);
  }

  await link.focus();
  await page.keyboard.press('x');
  await settle(page);
  await expect(said).toContainText('你');
  await expect(button(page, /^撤销：/)).toBeEnabled();
  await page.locator('[data-node="IPLS"]').press('Enter');
  const inspector = page.locator('.inspector').first();
  await expect(inspector).toContainText(/[\u4e00-\u9fff]/);
  expect(await inspector.innerText()).not.toMatch(ENGLISH);

  await button(page, '详细信息').click();
  for (const name of ['时空图', '分叉', '数据包', '检查', '指标', '事件']) {
    const named = { name: new RegExp(`^${name}`) };
    await page
      .getByRole('tab', named)
      .or(page.getByRole('group', { name: '视图' }).getByRole('button', named))
      .click();
    const region = page.getByRole('region', { name, exact: true });
    await settle(page);
    await expect(region).toBeVisible();
    expect(await region.innerText()).not.toMatch(ENGLISH);
  }
});

test('the gallery speaks Chinese and turns dark; both choices are kept', { tag: '@journey' }, async ({ page }) => {
  await openGallery(page);
  const html = page.locator('html');
  await button(page, 'Dark theme').click();
  await expect(html).toHaveAttribute('data-theme', 'dark');
  await button(page, '中文').click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/[\u4e00-\u9fff]/);
  await reload(page);
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/[\u4e00-\u9fff]/);
  await expect(html).toHaveAttribute('lang', 'zh-Hans');
  await expect(html).toHaveAttribute('data-theme', 'dark');
  await expect(page.locator('a[href="#/routing-abilene"]').first()).toHaveAccessibleName(/[\u4e00-\u9fff]/);
  await button(page, 'English').click();
  await expect(html).toHaveAttribute('lang', 'en');
  await button(page, 'Light theme').click();
  await expect(html).toHaveAttribute('data-theme', 'light');
});

for (const [scenario, at, view] of [
  ['application-two-primaries', '12', 'Events'],
  ['routing-textbook', '6', 'Events'],
  ['raft-wrong-side', '3 s', 'Checks'],
] as const) {
  test(`${scenario} reads the same after a switch while paused as when it opens in Chinese`, async ({ page }) => {
    const lines = async (): Promise<readonly string[]> => (await page.locator('body').innerText()).split('\n');
    await openScenario(page, scenario, at);
    await drawer(page, view);
    await network(page)
      .getByRole('button', { name: /^(?!Link )[^,]+, / })
      .first()
      .click();
    await settle(page);
    // A run that the browser has kept offers other buttons than a new one.
    await reload(page);
    await button(page, '中文').click();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans', WORK);
    await settle(page);
    const switched = await lines();
    await reload(page);
    await expect.poll(lines).toEqual(switched);
  });
}
