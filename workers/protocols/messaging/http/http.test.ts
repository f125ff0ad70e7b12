// Head-of-line blocking: what one lost segment holds up over HTTP/1.1, and what over HTTP/2.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { registry } from '../../registry.ts';
import { metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { pageLoad } from '../scenarios/web/page-load.ts';
import { sizeOf } from './size.ts';

function loaded(set: { readonly [parameter: string]: Json }, scenario: Scenario = pageLoad): Run {
  return run(applySettings(scenario, { set }, registry), scenario.horizon);
}

/**
 * Files of which nothing could be read for at least so many milliseconds after they had begun to come, and before they
 * were complete.
 */
function stalled(done: Run, milliseconds: number): readonly string[] {
  const arrivals = new Map<string, number[]>();
  for (const { time, args } of [...notes(done, 'http.read'), ...notes(done, 'http.done')].toSorted(
    (a, b) => a.time - b.time,
  )) {
    const path = String(args['path']);
    arrivals.set(path, [...(arrivals.get(path) ?? []), time]);
  }
  return [...arrivals].flatMap(([path, times]) =>
    times.some((time, at) => at > 0 && time - times[at - 1]! >= milliseconds * 1e6) ? [path] : [],
  );
}

describe('one segment is lost', () => {
  const [one, two] = ['1.1', '2'].map((version) => loaded({ version }));

  test('both pages are complete, in order and whole', () => {
    for (const done of [one!, two!]) {
      expect(violations(done)).toEqual([]);
      expect(notes(done, 'http.done')).toHaveLength(7);
      expect(done.kernel.world.drops).toEqual({ loss: 1 });
    }
  });

  test('over HTTP/2 more files wait for it than over HTTP/1.1', () => {
    expect(stalled(two!, 45).length).toBeGreaterThan(stalled(one!, 45).length);
    expect(metric(two!, 'pageCompleteMs')).toBeGreaterThan(metric(one!, 'pageCompleteMs')!);
  });
});

test('with one connection, HTTP/1.1 asks for the next file when the last one is complete', () => {
  const done = loaded({ version: '1.1', connections: 1 }, { ...pageLoad, interventions: [] });
  const asked = notes(done, 'http.get')
    .slice(1)
    .map(({ time }) => time);
  expect(asked).toEqual(
    notes(done, 'http.done')
      .slice(0, -1)
      .map(({ time }) => time),
  );
});

test('sizes are those of the encodings: a request takes 42 bytes in HTTP/1.1 and fewer in HTTP/2', () => {
  const request = { kind: 'GET', path: '/tea.jpg', connection: 0, stream: 9 } as const;
  expect(sizeOf({ ...request, version: '1.1' })).toBe('GET /tea.jpg HTTP/1.1\r\nHost: shop.test\r\n\r\n'.length);
  expect(sizeOf({ ...request, version: '2' })).toBeLessThan(35);
  expect(sizeOf({ ...request, kind: 'Data', version: '2', from: 1400, to: 2800, of: 9000 })).toBe(1409);
});
