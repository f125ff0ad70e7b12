import { describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { catalog, registry } from '../../protocols/registry.ts';
import { measure } from './measure.ts';
import { readAxes, readWarmUp, variablesOf } from './plan.ts';
import { scaleOf } from './report/scale.ts';
import { isSteady } from './steady-state.ts';

const balance = (await catalog.scenario('balance'))!;
const labels = (name: string, values: string): string =>
  readAxes(balance, [{ name, values }], 1, registry)[0]!
    .values.map(({ label }) => label)
    .join(' ');

describe('values', () => {
  test.each([
    ['load', '50%..95%:15%', '50% 65% 80% 95%'],
    ['load', '50..95%', '50% 55% 60% 65% 70% 75% 80% 85% 90% 95%'],
    ['load', '0.1..0.3:0.1, 98%', '10% 20% 30% 98%'],
    ['rate', '200/s,60/min,200', '1/s 200/s'],
    ['links.latency', '10..30ms:10', '10ms 20ms 30ms'],
    ['links.loss', '0,0.1%,7%', '0% 0.1% 7%'],
    ['links.bandwidth', '500kbit/s,10Mbit/s', '0.5Mbit/s 10Mbit/s'],
    ['workers', '1..4', '1 2 3 4'],
    ['weights', '1,1;5,1', '1,1 5,1'],
    ['policy', 'random, maglev', 'random maglev'],
  ])('%s=%s', (name, values, expected) => expect(labels(name, values)).toBe(expected));

  test.each([
    ['load', '95%..50%', 'a rising range'],
    ['load', '50%..95%:0', 'a rising range'],
    ['rate', '1ms..9ms', 'a rising range'],
    ['rate', '1..1e9:1', 'from 1 to 100'],
    ['links.latency', '0,10,20ms', 'is "10"; a duration'],
    ['rate', '', 'has 0 values'],
    ['links.latncy', '1ms', 'did you mean links.latency'],
  ])('%s=%s is refused', (name, values, said) => expect(() => labels(name, values)).toThrow(said));

  test('every suggestion can be read', () => {
    const suggested = variablesOf(balance, registry).filter((variable) => variable.suggested.length > 1);
    expect(suggested[0]?.parameter.name).toBe('load');
    for (const { parameter, suggested: values } of suggested) expect(labels(parameter.name, values)).not.toBe('');
  });

  test('a warm-up has a unit', () => {
    expect(['10%', '2s', '0'].map(readWarmUp)).toEqual([{ share: 0.1 }, { time: 2 * SECOND }, { share: 0 }]);
    expect(() => readWarmUp('200')).toThrow('a share such as 10%');
  });
});

describe('the settings of every scenario', () => {
  test('the load is a share of what the servers can do after all other settings', () => {
    const set = { load: 0.8, weights: [1, 1], speeds: [1, 3], workers: 2 };
    const { processes, parameters } = applySettings(balance, { set }, registry);
    expect(processes[0]?.config['rate']).toBe((0.8 * 4 * 2) / 0.02);
    expect(parameters.find(({ name }) => name === 'rate')?.default).toBe(320);
  });

  test('links that a setting adds are set too', () => {
    const { topology } = applySettings(balance, { set: { 'links.loss': 0.01, weights: [1, 1, 1, 1] } }, registry);
    expect(new Set(topology.links.flatMap(({ directions }) => directions.map(({ loss }) => loss)))).toEqual(
      new Set([0.01]),
    );
  });

  test.each([
    [{ load: 0.5, rate: 10 }, 'load sets rate too'],
    [{ load: 0.5, loop: 'closed' }, '"load" needs'],
  ])('%j is refused', (set, said) => expect(() => applySettings(balance, { set }, registry)).toThrow(said));
});

describe('a system of parts', () => {
  const parts = {
    users: { is: 'clients', rate: '10/s', calls: 'lb' },
    lb: { is: 'balancer', calls: 'api' },
    api: { is: 'service', count: 2, workers: 4, work: '10ms', calls: 'db' },
    // With the round trip, a connection is held for 20 ms.
    db: { is: 'database', connections: 2, work: '18ms' },
  };
  const system = expandShort({ parts }, registry).scenario;

  test.each([
    [{}, '50/s'],
    [{ 'db.connections': 100 }, '400/s'],
  ])('with %j is half loaded at %s', (more, rate) => {
    const { source } = applySettings(system, { set: { load: 0.5, ...more } }, registry);
    expect(source?.document).toMatchObject({ parts: { users: { rate } } });
  });

  test('offers the load and all settings of its parts, but no load behind a cache', () => {
    const namesOf = (scenario: typeof system) => variablesOf(scenario, registry).map(({ parameter }) => parameter.name);
    expect(namesOf(system)).toEqual(expect.arrayContaining(['load', 'users.rate', 'api.retries']));
    const cached = { ...parts, api: { ...parts.api, calls: 'cache' }, cache: { is: 'cache', calls: 'db' } };
    expect(namesOf(expandShort({ parts: cached }, registry).scenario)).not.toContain('load');
  });
});

describe('one server with Poisson arrivals and exponential work of 20 ms', () => {
  const queue = (more: JsonObject, seconds: number, warmUp = '10%') => {
    const wires = { 'links.latency': 0, 'links.bandwidth': 0 };
    const set = { weights: [1], arrivals: 'poisson', service: 'exponential', requests: 0, ...wires, ...more };
    return measure(applySettings(balance, { set }, registry), registry, {
      until: seconds * SECOND,
      warmUp: readWarmUp(warmUp),
    });
  };

  test.each([0.25, 0.5])('at load %d has the delays of M/M/1', (load) => {
    const { metrics, steady } = queue({ load }, 200 / load);
    const mean = 20 / (1 - load);
    expect(metrics['delayMeanMs']! / mean).toBeCloseTo(1, 1);
    expect(Math.abs(metrics['delayP99Ms']! / (Math.log(100) * mean) - 1)).toBeLessThan(0.15);
    expect(metrics['throughputPerS']! / (50 * load)).toBeCloseTo(1, 1);
    expect(steady).toBe(true);
  });

  test('computes only the metrics that are asked for or expected, with the same values', () => {
    const scenario = { ...balance, expect: ['utilisation < 1'] };
    const method = { until: 2 * SECOND, warmUp: readWarmUp('10%') };
    const all = measure(scenario, registry, method);
    const few = measure(scenario, registry, { ...method, metrics: ['requestsDone'] });
    expect(all).toMatchObject(few);
    expect(Object.keys(few.metrics)).toEqual(expect.arrayContaining(['requestsDone', 'utilisation', 'delayP99Ms']));
    expect(few.metrics).not.toHaveProperty('requestsWaiting');
  });

  test('reaches no steady state when overloaded, also behind long links', () => {
    expect(queue({ load: 1.3 }, 20).steady).toBe(false);
    expect(queue({ load: 1.3, 'links.latency': 2000 * MILLISECOND }, 30).steady).toBe(false);
  });

  test('leaves out the warm-up, in which the queue was still short', () => {
    const [whole, half, late] = ['0', '50%', '15s'].map(
      (warmUp) => queue({ load: 2 }, 20, warmUp).metrics['delayMeanMs']!,
    );
    expect(Math.min(half!, late!) / whole!).toBeGreaterThan(1.1);
  });
});

test('too few deliveries tell nothing about a steady state', () => {
  expect(isSteady([0, 40, 80].map((count) => ({ count, sum: count })))).toBeNull();
});

test.each([
  [
    [3, 97],
    [0, 20, 40, 60, 80, 100],
  ],
  [[0], [0, 0.2, 0.4, 0.6, 0.8, 1]],
])('the linear axis of %j', (values, ticks) => expect(scaleOf(values, false).ticks).toEqual(ticks));
