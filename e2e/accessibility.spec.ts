// axe finds nothing on either screen, in either theme and language, with what can be open open.
import type { Page } from 'playwright/test';
import { isAccessible } from './support/accessible.ts';
import { openGallery, openScenario, settle, WORK } from './support/person.ts';
import { openShortened } from './support/shortened.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use(withoutMotion);

const words = {
  en: { network: 'Network', drawer: 'Details' },
  zh: { network: '网络', drawer: '详细信息' },
} as const;

async function speakChinese(page: Page): Promise<void> {
  await page.getByRole('button', { name: '中文', exact: true }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans', WORK);
}

test('the gallery', async ({ page }) => {
  await openGallery(page);
  await isAccessible(page);
  await speakChinese(page);
  await isAccessible(page);
});

for (const language of ['en', 'zh'] as const) {
  test(`a scenario, with inspector, drawer and menu open, ${language}`, async ({ page }) => {
    const { network, drawer } = words[language];
    await openShortened(page, 'routing-abilene', '10.305 s', { seconds: 12 });
    if (language === 'zh') await speakChinese(page);
    await page.getByRole('button', { name: drawer, exact: true }).click();
    await settle(page);
    for (const tab of await page.getByRole('tab').all()) {
      await tab.click();
      await isAccessible(page, '.drawer');
      for (const view of await page.locator('.drawer .views [aria-pressed]').all()) {
        // The tab has opened at this one.
        if ((await view.getAttribute('aria-pressed')) === 'true') continue;
        await view.click();
        await isAccessible(page, '.drawer');
      }
    }
    const link = page.getByRole('group', { name: network }).getByRole('button', { name: /DNVR–KSCY/ });
    await link.focus();
    await page.keyboard.press('Enter');
    await page.keyboard.press('x');
    await settle(page);
    await isAccessible(page);
    await page.keyboard.press('Shift+F10');
    await expect(page.getByRole('menu')).toBeVisible();
    await isAccessible(page, '.menu');
    await page.keyboard.press('Escape');
    await page.keyboard.press('t');
    await isAccessible(page);
  });
}

test('a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openScenario(page, 'routing-abilene', '10.305 s');
  await isAccessible(page);
});

test('dialogs', async ({ page }) => {
  await openScenario(page, 'routing-abilene', '10.3 s');
  await page.getByRole('button', { name: 'Partition', exact: true }).click();
  await isAccessible(page, 'dialog');
  await page.keyboard.press('Escape');
  await page.keyboard.press('g');
  await expect(page.getByRole('dialog', { name: 'Go to' })).toBeVisible();
  await isAccessible(page);
  await page.keyboard.press('Escape');
});
