import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { metricsOf, runSystem, systemOf } from '../testing/system.ts';

const LOSS = 0.05;

test.each([
  { requestsMax: 5 },
  { connectionsMax: 10 },
  { requestsMax: 5, like: 'nginx' },
  { requestsMax: 5, like: 'haproxy', healthInterval: 0 },
])('with %j, a lost request gives its place back, so only lost requests fail', (limit) => {
  const load = { rate: 50, requests: 400, serviceMean: 5 * MILLISECOND, timeout: SECOND / 4 };
  const kernel = runSystem(systemOf({ servers: 2, direction: { loss: LOSS } }, { ...load, ...limit }));
  // A request and its answer cross four links.
  expect(metricsOf(kernel)['requestsDone']! / load.requests).toBeCloseTo((1 - LOSS) ** 4, 1);
  expect(kernel.world.violations).toEqual([]);
});
