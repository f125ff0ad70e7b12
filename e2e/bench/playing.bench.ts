/** The main thread's time for a frame while each built-in scenario plays. Writes build/bench-playing.md. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { test, type Page } from 'playwright/test';
import { median } from '../../workers/dev/bench/support/measure.ts';
import { goal, table, type Cell } from '../../workers/dev/bench/support/table.ts';
import { builtinScenarios } from '../../workers/protocols/registry.ts';
import { visit } from '../support/person.ts';
import { sampleWhile, type Sample } from './frames.ts';
import { inFreshPage, openPeer } from './pages.ts';

const PEER_NODES = 100;
const RATIO = 1.5;
/** What is loaded and compiled at first is not what a frame costs (ms). */
const WARM_UP = 1_000;
const WINDOW = 1_500;
/** So many of the slowest scenarios are listed. */
const LISTED = 12;

/** `NETSPLIT_BENCH_SCENARIOS=raft-,broker-lag` takes those whose ids begin so. */
const prefixes = (process.env['NETSPLIT_BENCH_SCENARIOS'] ?? '').split(',');
const scenarios = builtinScenarios.filter(
  ({ id, opening }) => !opening.paused && prefixes.some((prefix) => id.startsWith(prefix)),
);

async function watch(page: Page): Promise<Sample> {
  await delay(WARM_UP);
  return sampleWhile(page, () => delay(WINDOW));
}

test('each scenario plays, beside force-graph', async ({ browser, baseURL }) => {
  const peer = await inFreshPage(browser, baseURL ?? '', async (page) => {
    await openPeer(page, 'force-graph', PEER_NODES);
    return [await watch(page), await watch(page), await watch(page)];
  });
  const ours = await inFreshPage(browser, baseURL ?? '', async (page) => {
    const samples: (Sample & { readonly id: string })[] = [];
    for (const { id } of scenarios) {
      await visit(page, `#/${id}`);
      samples.push({ id, ...(await watch(page)) });
    }
    return samples.toSorted((a, b) => b.main - a.main);
  });
  const middleOf = (samples: readonly Sample[]): Sample => ({
    main: median(samples.map(({ main }) => main)),
    rate: median(samples.map(({ rate }) => rate)),
  });
  const theirs = middleOf(peer);
  const isMet = ({ main }: Sample): boolean => main <= RATIO * theirs.main;
  const rowOf = (name: string, sample: Sample): Cell[] => [
    name,
    sample.main,
    sample.rate,
    sample.main / theirs.main,
    goal(`≤ ${RATIO}`, isMet(sample)),
  ];
  const rows = [
    [`force-graph, ${PEER_NODES} nodes`, theirs.main, theirs.rate],
    rowOf(`median of ${ours.length} scenarios`, middleOf(ours)),
    ...ours.slice(0, LISTED).map((sample) => rowOf(sample.id, sample)),
  ];
  const frames = table(['playing', 'main thread, ms a frame', 'frames a second', 'to force-graph', 'goal'], rows);
  const met = `${ours.filter(isMet).length} of ${ours.length} scenarios meet the goal.`;
  mkdirSync('build', { recursive: true });
  writeFileSync('build/bench-playing.md', `## Playing\n\n${frames}\n\n${met}\n`);
});
