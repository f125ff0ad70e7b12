import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { registry } from '../../registry.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { balance } from '../scenarios/balance.ts';
import { metricsOf, runSystem, systemOf, violationsOf } from './testing/system.ts';

test('like nginx, a crash resets the requests at that server, and other servers answer them', () => {
  const scenario = systemOf({ servers: 3 }, { like: 'nginx', requests: 60, rate: 50, serviceMean: SECOND / 10 });
  const kernel = runSystem(scenario, undefined, [happens('crash', SECOND / 2, { kind: 'crash', node: 'S1' })]);
  expect(metricsOf(kernel)).toMatchObject({ requestsDone: 60, requestsDropped: 0 });
  expect(kernel.world.time).toBeLessThan(20 * SECOND);
  expect(violationsOf(kernel)).toEqual([]);
});

test('parameters show the defaults that `like` brings, and one that is set wins', () => {
  const { parameters } = applySettings(balance, { set: { attempts: 2, like: 'nginx' } }, registry);
  const values = Object.fromEntries(parameters.map(({ name, default: value }) => [name, value]));
  expect(values).toMatchObject({ like: 'nginx', attempts: 2, retryAt: 'untried', panicThreshold: 0 });
});
