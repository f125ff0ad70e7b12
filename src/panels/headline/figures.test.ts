import { expect, test } from 'vitest';
import { SECOND } from '../../../workers/core/model/time.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { computeTape, readStrip } from './testing/strip.ts';

const text = `parts:
  users: { is: clients, rate: 50/s, calls: api, timeout: 1s }
  api: { is: service, work: 10ms }
events: [{ at: 1s, crash: api, for: 1s }]
until: 5s`;
const tape = computeTape(readShort(text, registry).scenario, 3 * SECOND);

const tapeOf = (system: string) => computeTape(readShort(system, registry).scenario, 5 * SECOND);

test('the window stays the same, and every figure has a value, at the edges of an outage', () => {
  const { from, to } = tape.reportAtEnd(3 * SECOND)!.outages[0]!;
  for (const time of [from, from + 1, to!, to! + SECOND / 20]) {
    const strip = readStrip(tape, time);
    expect(strip.period).toBe('last 1 s');
    expect([strip.delay, strip.throughput, strip.reliability]).not.toContain('–');
  }
});

test('where the window holds fewer than 20 units, delay and reliability reach back to the last 20', () => {
  const sparse = tapeOf(`parts:
  users: { is: clients, rate: 10/s, arrivals: constant, calls: api }
  api: { is: service, work: 10ms, distribution: constant }
events: [{ at: 2.05s, crash: api, for: 0.5s }]
until: 5s`);
  expect(readStrip(sparse, 3.85 * SECOND)).toMatchObject({ throughput: '10', reliability: '75%', look: 'healthy' });
  expect(readStrip(sparse, 3.85 * SECOND).sample).toContain('20');
  expect(readStrip(tape, 0.9 * SECOND).sample).toBe('');
});

test('the p99 is only a lower bound while the slowest requests still wait', () => {
  const halfFrozen = tapeOf(`parts:
  users: { is: clients, rate: 50/s, calls: api }
  api: { is: service, count: 2 }
events: [{ at: 1s, pause: api-1 }]
until: 5s`);
  expect(readStrip(halfFrozen, 0.9 * SECOND).delay).toMatch(/^\d/);
  expect(readStrip(halfFrozen, 4 * SECOND).delay).toMatch(/^≥/);
});
