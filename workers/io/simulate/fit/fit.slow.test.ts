import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../../cli/testing/terminal.ts';
import { registry } from '../../../protocols/registry.ts';
import { runOf } from '../../../protocols/systems/testing/system.ts';
import { applySettings } from '../../scenarios/settings.ts';
import { readTraces } from '../../traces/read.ts';
import { simulated } from '../simulate.ts';

/** A front end that calls a back end with a few workers for a third of its requests. It shares nothing with the simulator. */
function record(rate: number, requests: number, workers: number, seed = 1) {
  const uniform = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  const freeAt = Array.from({ length: workers }, () => 0);
  const [spans, delays]: [object[], number[]] = [[], []];
  let time = 0;
  for (let request = 1; request <= requests; request++) {
    time -= Math.log(uniform()) / rate;
    const span = (id: string, parentId: string, serviceName: string, name: string, from: number, to: number) =>
      spans.push({
        traceId: String(request),
        id,
        parentId,
        name,
        kind: 'SERVER',
        localEndpoint: { serviceName },
        timestamp: 1e15 + Math.round(from * 1e6),
        duration: Math.round((to - from) * 1e6),
      });
    const asked = time + 0.005;
    let end = asked;
    if (uniform() < 1 / 3) {
      const first = Math.min(...freeAt);
      end = freeAt[freeAt.indexOf(first)] = Math.max(asked, first) + 0.05 + 0.1 * uniform();
      span('b', 'a', 'back', 'pay', asked, end);
      delays.push(1000 * (end - time));
    }
    span('a', '', 'front', end > asked ? `buy/${request}` : 'browse', time, end);
  }
  delays.sort((a, b) => a - b);
  return {
    spans,
    buyRate: delays.length / time,
    p50: delays[Math.floor(delays.length / 2)]!,
    p99: delays[Math.floor(0.99 * delays.length)]!,
  };
}

const modelOf = ({ spans }: { spans: object[] }) =>
  simulated(readTraces(JSON.parse(JSON.stringify(spans)), 'Zipkin', 'trace'), registry);

test('a model made at 40% utilisation finds the workers, and predicts the delay at 80%', () => {
  const recording = record(36, 1500, 3);
  const model = modelOf(recording);
  expect(model.source!.document).toMatchObject({
    parts: { back: { workers: 3 }, front: { endpoints: { browse: [{}], 'buy/{id}': [{}, { call: 'back/pay' }] } } },
    recorded: { endpoints: expect.not.arrayContaining([expect.objectContaining({ misses: true })]) },
  });
  const { kernel } = runOf(applySettings(model, { set: { scale: 2, until: 300e9 } }, registry));
  const predicted = kernel.folds.report(kernel.world)!.groups.find(({ name }) => name === 'front/buy/{id}')!;
  const real = record(2 * 3 * recording.buyRate, 100_000, 3, 2);
  expect(Math.abs(predicted.delayP50Ms! / real.p50 - 1)).toBeLessThan(0.2);
  expect(Math.abs(predicted.delayP99Ms! / real.p99 - 1)).toBeLessThan(0.3);
});

test('of two requests that come together, the one that waits for a worker may end first', () => {
  const spans = Array.from({ length: 10 }, (_, round) =>
    // Two workers. The last request waits for the first one's, and ends before the one that came just ahead of it.
    [
      { from: 0, calls: 20, to: 300 },
      { from: 100, calls: 120, to: 400 },
      { from: 101, calls: 320, to: 390 },
    ].flatMap(({ from, calls, to }, at) => {
      const span = (id: string, parentId: string, serviceName: string, start: number) => ({
        traceId: `${round}-${at}`,
        id,
        parentId,
        name: 'get',
        kind: 'SERVER',
        localEndpoint: { serviceName },
        timestamp: 1e15 + 1e6 * round + 1000 * start,
        duration: 1000 * (to - start),
      });
      return [span('a', '', 'front', from), span('b', 'a', 'back', calls)];
    }),
  ).flat();
  expect(modelOf({ spans }).source!.document).toMatchObject({ parts: { front: { workers: 2, blocking: true } } });
});

test.each([1, 2])('where nothing waits, no limit is inferred (seed %i)', (seed) => {
  const { recorded } = modelOf(record(36, 600, 1000, seed)).source!.document;
  expect(recorded).toMatchObject({ workers: [{ atLeast: expect.any(Number) }, { atLeast: expect.any(Number) }] });
});

test('the limit of a model with assumed workers has a band, which closes when they are given', async () => {
  const trace = temporaryFile('trace.json', JSON.stringify(record(36, 600, 1000).spans));
  const model = temporaryFile('model.yaml', (await say(['show', trace, '--simulate', '--short'])).out);
  const search = ['sweep', model, '--limit', '--expect', 'delayP99Ms<1000', '--seeds', '1', '--until', '10s', '--json'];
  const { limit } = JSON.parse((await say([...search, '--set', 'front.workers=200'])).out);
  expect(limit.band.fewest.set).toEqual({ 'back.workers': expect.any(Number) });
  expect(limit.band.fewest.value).toBeLessThan(limit.value);
  expect(limit.band.twice.value).toBeGreaterThan(limit.value);
  const given = JSON.parse((await say([...search, '--set', 'front.workers=200', '--set', 'back.workers=3'])).out);
  expect(given.limit).not.toHaveProperty('band');
  // Three workers of 100 ms serve 30 requests a second, and the recording sends them 12.
  expect(given.limit).toMatchObject({ value: expect.closeTo(2.5, 0), beyond: { bottleneck: 'back' } });
});
