/**
 * What the page does with as many nodes as a network may have: the longest task of its main thread, by what a person
 * does. Writes a table to build/bench-large.md.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, test, type Page } from 'playwright/test';
import { preferentialAttachment } from '../../workers/dev/bench/support/graphs.ts';
import { median } from '../../workers/dev/bench/support/measure.ts';
import { goal, table } from '../../workers/dev/bench/support/table.ts';
import { drag, placeOfNode, placeOnLink, settle } from '../support/person.ts';
import { longestTask, memoryOfPage } from './tasks.ts';

const SIZE = 5_000;
const ROUNDS = 3;
/** A task may keep the main thread for so long (ms). */
const TASK = 100;
/** The page may take so much memory (MB). */
const MEMORY = 1_000;

function graphFile(): { readonly name: string; readonly mimeType: string; readonly buffer: Buffer } {
  const { size, edges } = preferentialAttachment(SIZE, 2, 1);
  const graph = {
    nodes: Array.from({ length: size }, (_, at) => ({
      id: `R${at}`,
      x: 100 * (at % 100),
      y: 100 * Math.floor(at / 100),
    })),
    links: edges.map(([source, target, cost]) => ({ source: `R${source}`, target: `R${target}`, cost })),
  };
  return { name: 'large.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(graph)) };
}

type Action = readonly [name: string, work: () => Promise<void>];

/**
 * What a person does to a network that is open. To look for something by its role among thousands would be a long task
 * of its own.
 */
async function actionsOn(page: Page): Promise<readonly Action[]> {
  const node = await placeOfNode(page.locator('[data-node="R0"]'));
  const link = await placeOnLink(page.locator('[data-link]').last(), 0.5);
  const theme = page.locator('button[aria-label="Dark theme"]');
  const { x, y } = (await theme.boundingBox())!;
  const wheel = async (by: number): Promise<void> => {
    await page.mouse.move(600, 300);
    await page.mouse.wheel(0, by);
  };
  return [
    ['a step', async () => page.keyboard.press('ArrowRight')],
    ['a node is selected', async () => page.mouse.click(node.x, node.y)],
    ['a node is dragged', async () => drag(page, node, { x: node.x + 60, y: node.y + 30 }, node)],
    ['a link is selected', async () => page.mouse.click(link.x, link.y)],
    ['it is cut', async () => page.keyboard.press('x')],
    ['it is healed', async () => page.keyboard.press('h')],
    ['zoomed in', async () => wheel(-240)],
    [
      'moved',
      async () => {
        await page.keyboard.down('Space');
        await drag(page, { x: 20, y: 700 }, { x: 200, y: 600 });
        await page.keyboard.up('Space');
      },
    ],
    ['zoomed out', async () => wheel(240)],
    ['fitted', async () => page.keyboard.press('0')],
    ['another theme', async () => page.mouse.click(x + 4, y + 4)],
  ];
}

test('a network of 5,000 nodes', async ({ browser, page }) => {
  const tasks = new Map<string, number[]>();
  const measure = async ([name, work]: Action): Promise<void> => {
    const longest = await longestTask(browser, page, work);
    tasks.set(name, [...(tasks.get(name) ?? []), longest]);
  };
  await page.goto('');
  await settle(page);
  await page.locator('input[type=file]').first().setInputFiles(graphFile());
  await page.getByRole('radio', { name: /^Dijkstra/ }).check();
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.locator('[data-node]')).toHaveCount(SIZE, { timeout: 300_000 });
  await page.keyboard.press('Space');
  const actions = await actionsOn(page);
  for (let round = 0; round < ROUNDS; round++) for (const action of actions) await measure(action);
  const memory = await memoryOfPage(browser);
  const rows = [...tasks].map(([name, longest]) => [
    name,
    Math.min(...longest),
    median(longest),
    goal(`≤ ${TASK}`, median(longest) <= TASK),
  ]);
  const held = table(
    ['memory of the page', 'MB', 'goal'],
    [['after all this', memory, goal(`≤ ${MEMORY}`, memory <= MEMORY)]],
  );
  mkdirSync('build', { recursive: true });
  writeFileSync(
    'build/bench-large.md',
    `## A network of 5,000 nodes\n\n${table(['longest task when', 'best, ms', 'median, ms', 'goal'], rows)}\n\n${held}\n`,
  );
});
