// A design of one's own, and its list of weak spots.
import type { Locator, Page } from 'playwright/test';
import { button, openFile, WORK } from './person.ts';
import { expect } from './test.ts';

export const weakSpots = (page: Page): Locator => page.getByRole('region', { name: 'Weak spots' });

export async function openDesign(page: Page, text: string): Promise<void> {
  await openFile(page, { name: 'shop.yaml', mimeType: 'text/yaml', buffer: Buffer.from(text) });
}

/** Expands the first row of a part, once all failures are ranked, and waits for its fixes. */
export async function expandRow(page: Page, part: string): Promise<void> {
  await expect(weakSpots(page).locator('.verdict')).not.toBeEmpty(WORK);
  const name = new RegExp(`^(link \\S+–|the load from )?${part}\\b`);
  await weakSpots(page).getByRole('button', { name }).first().click();
  await expect(weakSpots(page).getByRole('progressbar')).toBeHidden(WORK);
}

export async function watchFailure(page: Page, part: string, fault: string): Promise<void> {
  await expandRow(page, part);
  await weakSpots(page)
    .getByText(/other failures?$/)
    .click();
  const failure = button(page, new RegExp(`^${part} ${fault}`));
  if ((await failure.getAttribute('aria-expanded')) === 'false') await failure.click();
  await button(page, 'Watch this run').press('Enter');
}
