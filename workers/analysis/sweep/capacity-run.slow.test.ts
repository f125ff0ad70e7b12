import { expect, test } from 'vitest';
import { readShort } from '../../io/scenarios/short/yaml.ts';
import { registry } from '../../protocols/registry.ts';
import { measure } from './measure.ts';
import { LOAD_MAX } from './report/limit/solve.ts';

test('a rarely called part is seen to be overloaded, although chance sends it little at first', () => {
  // 213 × 0.5% requests a second take 1 s each: 107% of the one worker.
  const text = `
parts:
  users: { is: clients, rate: 213/s, calls: { api/browse: 99.5%, api/export: 0.5% } }
  api: { is: service, count: 2, endpoints: { browse: [{ work: 25ms }], export: [{ work: 25ms }, reports] } }
  reports: { is: service, workers: 1, work: 1s, distribution: constant }`;
  const method = { until: null, warmUp: { share: 0.1 }, isOfCapacity: true, start: 'warm' } as const;
  const { capacity } = measure(readShort(text, registry).scenario, registry, method);
  expect(capacity).toMatchObject({ busiest: 'reports', load: expect.toSatisfy((load: number) => load > LOAD_MAX) });
});
