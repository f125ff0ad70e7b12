/**
 * A monkey at the page: seeded clicks, keys, drags, touches and turns of the wheel on one scenario after the other.
 * Nothing may go wrong, no frame may take long, and what a run took is given back when it is closed. Writes a table to
 * build/bench-monkey.md. NETSPLIT_MONKEY_SEED and NETSPLIT_MONKEY_MINUTES choose another walk.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, test, type CDPSession, type Page } from 'playwright/test';
import { goal, table, type Cell } from '../../workers/dev/bench/support/table.ts';
import { builtinScenarios } from '../../workers/protocols/registry.ts';
import { drawsFrom } from '../../src/run/testing/tapes.ts';
import { heapOf, type Heap } from './heap.ts';
import { tasksWhile } from './tasks.ts';

const SEED = Number(process.env['NETSPLIT_MONKEY_SEED'] ?? 1);
const MINUTES = Number(process.env['NETSPLIT_MONKEY_MINUTES'] ?? 10);
/** Actions on one scenario. */
const ACTIONS = 60;
/** A frame may keep the main thread for so long (ms). */
const FRAME = 100;

const keys = [
  'Space',
  'ArrowLeft',
  'ArrowRight',
  'Shift+ArrowRight',
  '[',
  ']',
  ',',
  '.',
  '-',
  '=',
  'Home',
  'End',
  'Tab',
  'Shift+Tab',
  'ArrowUp',
  'ArrowDown',
  'Enter',
  'Escape',
  'v',
  'c',
  'n',
  'x',
  'h',
  'k',
  'p',
  'm',
  's',
  't',
  'f',
  '0',
  'z',
  'Shift+Z',
  'd',
  'Shift+D',
  'Shift+C',
  'Backspace',
  '?',
  'Control+k',
  'Control+z',
  'Control+Shift+z',
  '1',
  '2',
  '3',
];
/** What leaves the page, or opens windows of the system. */
const elsewhere = /file|save|download|share|picture|文件/i;

type Walk = { readonly page: Page; readonly draw: (below: number) => number; readonly touch: CDPSession };

/** One thing that a hand can do. @returns what it was */
async function action({ page, draw, touch }: Walk): Promise<string> {
  const { width, height } = page.viewportSize()!;
  const point = (): readonly [number, number] => [draw(width), 48 + draw(height - 48)];
  const [x, y] = point();
  switch (draw(8)) {
    case 0:
    case 1: {
      const key = keys[draw(keys.length)]!;
      await page.keyboard.press(key);
      return `key ${key}`;
    }
    case 2:
    case 3: {
      const buttons = page.locator(
        'button:visible, [role=tab]:visible, [role=menuitem]:visible, [role=option]:visible',
      );
      // Pressed where it stands: Playwright's own click keeps a hold on an element that goes meanwhile, and with it on
      // the whole run.
      const list = await buttons.evaluateAll((found) =>
        found.map((each) => {
          const { x: left, y: top, width: across, height: down } = each.getBoundingClientRect();
          return { name: each.getAttribute('aria-label') ?? each.textContent, x: left + across / 2, y: top + down / 2 };
        }),
      );
      const button = list[draw(Math.max(1, list.length))];
      if (!button || elsewhere.test(button.name)) return 'nothing';
      await page.mouse.click(button.x, button.y);
      return `button ${button.name}`;
    }
    case 4: {
      const [toX, toY] = point();
      await page.mouse.move(x, y);
      await page.mouse.down();
      await page.mouse.move((x + toX) / 2, (y + toY) / 2, { steps: 4 });
      await page.mouse.move(toX, toY, { steps: 4 });
      await page.mouse.up();
      return `drag ${x},${y} to ${toX},${toY}`;
    }
    case 5: {
      const [toX, toY] = point();
      await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
      await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: toX, y: toY }] });
      await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      return `touch ${x},${y} to ${toX},${toY}`;
    }
    case 6:
      await page.mouse.move(x, y);
      await page.mouse.wheel(0, draw(600) - 300);
      return `wheel at ${x},${y}`;
    default:
      await page.mouse.click(x, y, { button: draw(5) === 0 ? 'right' : 'left', clickCount: draw(4) === 0 ? 2 : 1 });
      return `click at ${x},${y}`;
  }
}

/**
 * Opens a scenario of each family: what it loads of their words and looks stays in the page, however many runs follow.
 */
async function seeFamilies(page: Page): Promise<void> {
  for (const { id } of new Map(builtinScenarios.map((scenario) => [scenario.family, scenario])).values()) {
    await page.goto(`#/${id}`);
    await expect(page.locator('[data-node]').first()).toBeAttached();
  }
}

/** What the page holds in the gallery, with no run open. */
async function memory(page: Page, session: CDPSession): Promise<Heap> {
  await page.goto('#/');
  await expect(page.getByRole('main')).toHaveAttribute('data-idle', 'true');
  return heapOf(session);
}

/**
 * The same for the page as it was at the start, but with all the modules that it has now, and with the runs that its
 * gallery now offers to go on with. A browser never unloads a module, nor the texts and scenarios in it.
 */
async function memoryAfresh(page: Page, session: CDPSession): Promise<Heap> {
  const modules = await page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .flatMap((entry) =>
        entry instanceof PerformanceResourceTiming && entry.initiatorType === 'script' ? [entry.name] : [],
      ),
  );
  await page.reload();
  await seeFamilies(page);
  await page.evaluate(async (addresses) => {
    await Promise.all(addresses.map((address) => import(address)));
  }, modules);
  return memory(page, session);
}

type Memories = Readonly<Record<'before' | 'halfway' | 'after' | 'afresh', Heap>>;

function memoryRows({ before, halfway, after, afresh }: Memories): Cell[][] {
  return [
    ['heap afterwards ÷ before', after.used / before.used, ''],
    ['heap afterwards ÷ halfway', after.used / halfway.used, ''],
    ['data afterwards ÷ loaded afresh with the same modules', after.data / afresh.data, ''],
  ];
}

function memoryTable({ before, halfway, after, afresh }: Memories): string {
  const rows = Object.entries({
    before,
    halfway,
    afterwards: after,
    'loaded afresh with the same modules': afresh,
  }).map(([when, { used, code, data }]) => [when, used / 1e6, code / 1e6, data / 1e6]);
  return table(['in the gallery', 'heap, MB', 'compiled code, MB', 'data with elements, MB'], rows);
}

/** What was done, and when it began (µs of the clock of tasks). */
type Done = { readonly what: string; readonly began: number };

const now = (): number => Number(process.hrtime.bigint() / 1000n);

test('a monkey', async ({ browser, page }) => {
  test.setTimeout((MINUTES + 5) * 60_000);
  const wrong: string[] = [];
  const slow: { readonly frame: number; readonly after: string }[] = [];
  const done: Done[] = [];
  const lately = (time = Infinity): string =>
    done
      .filter(({ began }) => began <= time)
      .slice(-3)
      .map(({ what }) => what)
      .join('; ');
  page.on('pageerror', (error) => wrong.push(`${error.message} after ${lately()}`));
  page.on('console', (message) => message.type() === 'error' && wrong.push(`${message.text()} after ${lately()}`));
  page.on('dialog', (dialog) => void dialog.dismiss());
  const session = await page.context().newCDPSession(page);
  const draw = drawsFrom(SEED);
  await page.addInitScript(() => performance.setResourceTimingBufferSize(10_000));
  await seeFamilies(page);
  const before = await memory(page, session);
  const end = performance.now() + MINUTES * 60_000;
  let most = 0;
  // The script and words that were loaded and compiled on first use stay. What still grows in the second half is more
  // likely a leak.
  let halfway: Heap | undefined;
  while (performance.now() < end) {
    const { id } = builtinScenarios[draw(builtinScenarios.length)]!;
    const tasks = await tasksWhile(browser, page, async () => {
      done.push({ began: now(), what: 'opening' });
      await page.goto(`#/${id}`);
      await expect(page.locator('main')).toHaveAttribute('data-idle', /true|false/);
      for (let times = 0; times < ACTIONS && performance.now() < end; times++) {
        done.push({ began: now(), what: await action({ page, draw, touch: session }) });
      }
    });
    for (const { began, took } of tasks) {
      most = Math.max(most, took);
      if (took > FRAME) slow.push({ frame: took, after: `${lately(began)} (${id})` });
    }
    if (end - performance.now() < MINUTES * 30_000) halfway ??= await memory(page, session);
  }
  const memories = {
    before,
    halfway: halfway ?? before,
    after: await memory(page, session),
    afresh: await memoryAfresh(page, session),
  };
  mkdirSync('build', { recursive: true });
  const rows = [
    ['errors', wrong.length, goal('none', wrong.length === 0)],
    ['frames over 100 ms', slow.length, goal('none', slow.length === 0)],
    ['longest frame, ms', most, ''],
    ...memoryRows(memories),
  ];
  const told = [
    ...wrong,
    ...slow
      .toSorted((a, b) => b.frame - a.frame)
      .slice(0, 20)
      .map((each) => `${each.frame.toFixed(0)} ms after ${each.after}`),
  ];
  writeFileSync(
    'build/bench-monkey.md',
    `## A monkey (seed ${SEED}, ${done.length} actions)\n\n${table(['what', 'measured', 'goal'], rows)}\n\n${memoryTable(memories)}\n${told.map((line) => `\n- ${line}`).join('')}\n`,
  );
});
