import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page } from 'playwright/test';
import { settle } from './person.ts';

/**
 * axe finds nothing on the page, or in a part of it: every rule in the light theme, and contrast in the dark one too.
 */
export async function isAccessible(page: Page, part?: string): Promise<void> {
  await settle(page);
  if (part !== undefined) await expect(page.locator(part).first()).toBeAttached();
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    // The page has no frames: their results need not be put together in a window of its own.
    const axe = new AxeBuilder({ page }).setLegacyMode();
    if (part !== undefined) axe.include(part);
    if (colorScheme === 'dark') axe.withRules('color-contrast');
    const { violations } = await axe.analyze();
    expect(
      violations.map(({ id, nodes }) => ({
        id,
        nodes: nodes.map(({ target, failureSummary }) => `${target.join(' ')}: ${failureSummary ?? ''}`),
      })),
      colorScheme,
    ).toEqual([]);
  }
}
