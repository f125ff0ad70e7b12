// The first scenario of each family, with a real mouse and keyboard.
import { families } from '../../workers/protocols/registry.ts';
import type { Browser } from './browser.ts';
import { clickButton, cutLinks, freeLink, load, nodes, playhead, settle, share, standsAt } from './person.ts';
import { expect, test } from './test.ts';

/** Does something that moves the playhead forward. */
async function advance(tab: Browser, act: () => Promise<void>): Promise<void> {
  const before = await playhead(tab);
  await act();
  await expect.poll(async () => playhead(tab)).toBeGreaterThan(before);
  await settle(tab);
}

/** A step may pass several events, where a layer is hidden, and a run may open between two steps. */
async function step(tab: Browser): Promise<void> {
  await advance(tab, async () => tab.press('ArrowRight'));
  const first = await playhead(tab);
  await advance(tab, async () => tab.press('ArrowRight'));
  await tab.press('ArrowLeft');
  await standsAt(tab, first);
}

async function drag(tab: Browser): Promise<void> {
  await expect.poll(async () => (await nodes(tab)).some(({ isFree }) => isFree)).toBe(true);
  const before = await nodes(tab);
  const index = before.findIndex(({ isFree }) => isFree);
  const from = before[index]!;
  const way = [1, 2, 3, 4].map((part) => ({ x: from.x + 10 * part, y: from.y + 8 * part }));
  await tab.pointer(from, ...way);
  await expect
    .poll(async () => (await nodes(tab))[index])
    .toMatchObject({ x: near(from.x + 40), y: near(from.y + 32) });
}

/** Within 5 px: a pointer stands on whole pixels. */
const near = (value: number): unknown => expect.closeTo(value, -1);

async function cut(tab: Browser): Promise<void> {
  const before = await cutLinks(tab);
  await tab.press('c');
  await tab.pointer((await freeLink(tab)).place);
  await expect.poll(async () => (await cutLinks(tab)).length).toBeGreaterThan(before.length);
  await settle(tab);
  await tab.press('v');
}

/** What must be there again. Places are shares of the drawing's extent: a page that loads fits the drawing anew. */
async function scene(tab: Browser) {
  const places = await nodes(tab);
  const shares = (['x', 'y'] as const).flatMap((axis) => {
    const values = places.map((place) => place[axis]);
    const [least, most] = [Math.min(...values), Math.max(...values)];
    return values.map((value) => (value - least) / Math.max(1, most - least));
  });
  return { event: await playhead(tab), cut: await cutLinks(tab), shares };
}

for (const { name, scenarios } of families) {
  test(`${name.en}: step, drag, cut, share, reload and play`, async ({ tab, site }) => {
    // A short run that plays could end before the first click.
    await load(tab, `${site}#/${scenarios[0]!.id}?paused`);
    await test.step('step', async () => step(tab));
    await test.step('drag', async () => drag(tab));
    await test.step('cut', async () => cut(tab));
    const made = await scene(tab);
    const same = { ...made, shares: made.shares.map((part) => expect.closeTo(part, 1)) };
    const link = await test.step('share', async () => share(tab));

    await tab.reload();
    await settle(tab);
    await expect.poll(async () => scene(tab), 'after a reload').toEqual(same);

    // Another origin has other storage: only the link can bring the run there.
    await load(tab, link.replace('127.0.0.1', 'localhost'));
    await expect.poll(async () => scene(tab), 'from the link').toEqual(same);
    await advance(tab, async () => clickButton(tab, 'Play'));
  });
}

test('a scenario plays as it opens', async ({ tab, site }) => {
  await load(tab, `${site}#/raft-election?paused`);
  const opening = await playhead(tab);
  await load(tab, `${site}#/raft-election`);
  await expect.poll(async () => playhead(tab)).toBeGreaterThan(opening);
});
