import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { parseXml } from '../../../io/text/xml.ts';
import { catalog } from '../../../protocols/registry.ts';
import { netsplit } from '../../command.ts';
import { say, temporaryFile, temporaryFolder } from '../../testing/terminal.ts';

const small = ['balance-two-choices', '--until', '500ms', '--seeds', '1..2'];
const curves = [...small, '--vary', 'load=50%,90%', '--vary', 'policy=random,least-connections'];
const json = async (...args: string[]) => JSON.parse((await say([...args, '--json'])).out);

test('without a warm-up, a point has the figures of its run', async () => {
  const { points } = await json('sweep', 'balance', '--vary', 'links.latency=7ms', '--seeds', '3', '--warm-up', '0');
  const { headline } = await json('run', 'balance', '--set', 'links.latency=7ms', '--seed', '3');
  expect(points[0].settings).toEqual({ 'links.latency': 7_000_000 });
  for (const name of ['delayMeanMs', 'delayP50Ms', 'delayP99Ms', 'throughputPerS', 'reliability']) {
    const value = headline[name];
    expect(points[0].metrics[name]).toEqual({ mean: value, median: value, min: value, max: value });
  }
});

test('merged shards are the whole sweep, and a missing one is named', async () => {
  const shards = await Promise.all(
    [1, 2, 3].map(async (index) =>
      temporaryFile('shard.json', (await say(['sweep', ...curves, '--shard', `${index}/3`, '--json'])).out),
    ),
  );
  const [whole, merged] = [await json('sweep', ...curves), await json('sweep', '--merge', ...shards)];
  expect([merged.points, merged.runs, merged.warnings]).toEqual([whole.points, whole.runs, whole.warnings]);
  expect((await say(['sweep', '--merge', shards[0]!])).error).toContain('Only 1 of 3 shares');
  const other = temporaryFile('other.json', (await say(['sweep', ...small, '--vary', 'load=1%', '--json'])).out);
  expect((await say(['sweep', '--merge', shards[0]!, other])).error).toContain('what is varied is not the same');
});

test('writes a table, a row for each run, and a curve for each compared value', async () => {
  const [csv, svg] = ['runs.csv', 'p99.svg'].map((name) => path.join(temporaryFolder(), name));
  const { out, status } = await say(['sweep', ...curves, '--metric', 'utilisation', '--csv', csv!, '--svg', svg!]);
  expect(status).toBe(0);
  expect(out).toMatch(/^90% +least-connections +0\.\d+ \(0\.\d+–0\.\d+\) +2/m);
  const rows = readFileSync(csv!, 'utf8').trim().split('\r\n');
  expect(rows).toHaveLength(1 + 8);
  expect(rows[1]).toMatch(/^0\.5,"random",1,0\.\d+,/);
  const drawing = readFileSync(svg!, 'utf8');
  expect(parseXml(drawing).tag).toBe('svg');
  expect(drawing.match(/<polyline/g)).toHaveLength(2);
});

async function interruptAfter(runs: number, ...options: string[]) {
  const controller = new AbortController();
  let out = '';
  const terminal = {
    write: (text: string) => void (out += text),
    fail: () => undefined,
    progress: (text: string) => (text.startsWith(`${runs} of`) ? controller.abort(130) : undefined),
    catchInterrupt: () => controller.signal,
  };
  expect(await netsplit(['sweep', ...curves, ...options], terminal, catalog)).toBe(130);
  return out;
}

test('Ctrl+C keeps the runs that are done', async () => {
  expect(JSON.parse(await interruptAfter(3, '--json'))).toMatchObject({ interrupted: true, runs: { length: 3 } });
});

test('a curve that Ctrl+C has come before has missed nothing', async () => {
  expect(await interruptAfter(1, '--expect', 'delayP99Ms<100000')).toContain('policy=least-connections: not run');
});

test('without --vary, the seeds alone make one point, also in shards', async () => {
  const { points } = await json('sweep', ...small);
  expect(points).toMatchObject([{ settings: {}, runs: 2 }]);
  const shard = async (part: string) =>
    temporaryFile('shard.json', (await say(['sweep', ...small, '--shard', part, '--json'])).out);
  expect((await json('sweep', '--merge', await shard('1/2'), await shard('2/2'))).points).toEqual(points);
});

test.each([
  [['--vary', 'load'], 'NAME=a,b,c'],
  [['--vary', 'policy=random,rondom'], 'one of these is expected'],
  [['--vary', 'load=50%', '--vary', 'load=60%'], 'two different ones'],
  [['--vary', 'load=50%', '--set', 'load=60%'], 'both --set and --vary'],
  [['--vary', 'load=50%', '--metric', 'delayP99'], 'did you mean delayP99Ms'],
])('%j is refused', async (args, said) => {
  expect(await say(['sweep', 'balance', ...args])).toMatchObject({ status: 2, error: expect.stringContaining(said) });
});
