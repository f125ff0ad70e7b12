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
    // The builder would send axe's megabyte of source to the page twice for each analysis.
    const isLoaded = await page.evaluate(() => 'axe' in globalThis);
    const builder = new AxeBuilder({ page, ...(isLoaded && { axeSource: ';' }) });
    // Otherwise axe works out a selector for each element that passes.
    builder.options({ resultTypes: ['violations'] });
    // The page has no frames: their results need not be put together in a window of its own.
    const axe = builder.setLegacyMode();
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
