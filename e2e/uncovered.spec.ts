// Whatever the stage shows, every control that looks enabled takes a click.
import type { Page } from 'playwright/test';
import { openScenario, pause, settle } from './support/person.ts';
import { expect, test, withoutMotion } from './support/test.ts';

test.use({ ...withoutMotion, viewport: { width: 1280, height: 720 } });

/** The enabled controls in view whose middle is under another element. */
function listCovered(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const isInView = (control: Element, x: number, y: number): boolean => {
      for (let outer = control.parentElement; outer; outer = outer.parentElement) {
        const { left, right, top, bottom } = outer.getBoundingClientRect();
        const clips = getComputedStyle(outer).overflow !== 'visible';
        if (clips && (x < left || x > right || y < top || y > bottom)) return false;
      }
      return control.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    };
    // A list scrolls under its sticky end.
    const isSticky = (element: Element | null): boolean =>
      element !== null && (getComputedStyle(element).position === 'sticky' || isSticky(element.parentElement));
    const controls = document.querySelectorAll(':is(button, input, select):enabled, a[href], summary');
    return [...controls].flatMap((control) => {
      const { x, y, width, height } = control.getBoundingClientRect();
      const middle = [x + width / 2, y + height / 2] as const;
      const hit = document.elementFromPoint(...middle);
      if (width < 4 || !hit || control.contains(hit) || isSticky(hit) || !isInView(control, ...middle)) return [];
      const name = control.getAttribute('aria-label') ?? control.textContent;
      return `“${name}” is under ${hit.localName}.${hit.getAttribute('class')}`;
    });
  });
}

const views = [
  ['a network', 'routing-two-ways'],
  ['a sequence', 'paxos-round'],
  ['logs', 'raft-wrong-side'],
  ['a table of steps', 'routing-textbook'],
  ['lanes', 'balance-unequal'],
  ['two runs', 'balance-losing-a-server'],
  ['a broker', 'broker-work-queue'],
  ['a system', 'system-checkout'],
] as const;

for (const [view, scenario] of views) {
  test(`with ${view}, no control is covered after the scenario’s action or a request`, async ({ page }) => {
    await openScenario(page, scenario);
    const actions = [
      ...(await page.locator('.suggestion:visible').all()),
      ...(await page.locator('.sendrequest:enabled:visible').all()),
    ];
    expect(actions.length).toBeGreaterThan(0);
    expect(await listCovered(page)).toEqual([]);
    for (const action of actions) {
      await action.click();
      await pause(page);
      await settle(page);
      await expect.poll(() => listCovered(page)).toEqual([]);
    }
  });
}
