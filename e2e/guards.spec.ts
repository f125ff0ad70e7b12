// Runaway code is stopped and can be mended, and a capture says what it holds before it is shared.
import type { Locator, Page } from 'playwright/test';
import { button, offerFile, openScenario, WORK } from './support/person.ts';
import { expect, test } from './support/test.ts';

const ENDLESS = "const text = 'a'.repeat(2e7); for (let i = 0; i < 9e5; i++) text.indexOf('b');";
const STOPPED = 'The code was stopped';

const algorithm = (name: string, { top = '', start = '', expire = '' } = {}): string => `${top}
export default {
  name: '${name}',
  start(self) { ${start} self.setTimer('tick', '10ms'); return 0; },
  receive: (self, ticks) => ticks,
  expire(self, ticks) { ${expire} if (ticks < 60) self.setTimer('tick', '10ms'); return ticks + 1; },
};`;

const editor = (page: Page): Locator => page.getByRole('textbox', { name: 'The code of the algorithm' });
const status = (page: Page): Locator => page.getByRole('region', { name: 'Code', exact: true }).getByRole('status');

async function write(page: Page, code: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
  await page.keyboard.press('ControlOrMeta+s');
}

async function mend(page: Page): Promise<void> {
  await expect(status(page)).toContainText(STOPPED, WORK);
  await expect(editor(page)).toContainText('indexOf');
  await write(page, algorithm('mended'));
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('mended', WORK);
  await expect(status(page)).toContainText('No errors', WORK);
  await expect(page.getByRole('alert').filter({ hasText: /stopped/ })).toHaveCount(0);
}

test('Stop ends a step that never ends, and mended code runs', async ({ page }) => {
  await openScenario(page, 'my-algorithm-1');
  await expect(status(page)).toContainText('No errors', WORK);
  // With a clock that jumps back and forth the watchdog counts no time, so only Stop can end the step.
  for (const worker of page.workers()) {
    await worker.evaluate(() => {
      const now = performance.now.bind(performance);
      let readings = 0;
      performance.now = () => now() - (readings++ % 7 === 0 ? 1000 : 0);
    });
  }
  await write(page, algorithm('slow', { start: ENDLESS }));
  await button(page, 'Stop').click();
  await mend(page);
});

test('the watchdog stops code at the top level and late in the run, and mended code runs', async ({ page }) => {
  await openScenario(page, 'my-algorithm-1');
  await write(page, algorithm('slow', { top: ENDLESS }));
  await mend(page);
  await write(page, algorithm('slow', { expire: `if (ticks === 55) { ${ENDLESS} }` }));
  await mend(page);
});

test('sharing a HAR file says what the link holds', async ({ page }) => {
  const entry = {
    startedDateTime: '2024-01-01T00:00:00Z',
    time: 30,
    request: { method: 'GET', url: 'https://shop.example/cart?token=CANARY' },
    response: { status: 200, bodySize: 10 },
  };
  const buffer = Buffer.from(JSON.stringify({ log: { entries: [entry] } }));
  await offerFile(page, { name: 'shop.har', mimeType: 'application/json', buffer });
  await button(page, 'Share').click();
  await expect(page.getByRole('dialog')).toContainText('hold its addresses, names and paths', WORK);
});
