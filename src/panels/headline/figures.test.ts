import { expect, test } from 'vitest';
import { SECOND } from '../../../workers/core/model/time.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { translate } from '../../base/i18n/text.ts';
import { figuresOf } from './figures.ts';
import { computeTape, readStrip } from './testing/strip.ts';

const text = `parts:
  users: { is: clients, rate: 50/s, calls: api, timeout: 1s }
  api: { is: service, work: 10ms }
events: [{ at: 1s, crash: api, for: 1s }]
until: 5s`;
const tape = computeTape(readShort(text, registry).scenario, 3 * SECOND);

test('reliability names its work and its period', () => {
  const { folds, world } = tape.head;
  const figures = figuresOf(folds.subject, [folds.headline(world)!], translate);
  expect(figures.find(({ id }) => id === 'reliability')?.detail).toMatch(/^requests, last 1\ss$/);
});

test('a period that is too short for a throughput has no p99 either', () => {
  const { to } = tape.reportAtEnd(3 * SECOND)!.outages[0]!;
  expect(readStrip(tape, to! + SECOND / 20)).toMatchObject({ throughput: '–', delay: '–', reliability: '100%' });
});

const tapeOf = (system: string) => computeTape(readShort(system, registry).scenario, 5 * SECOND);

test('reliability is not 100% while the requests of a stalled group still wait', () => {
  const halfStalled = tapeOf(`parts:
  web: { is: clients, rate: 20/s, calls: shop }
  app: { is: clients, rate: 20/s, calls: api }
  shop: service
  api: service
events: [{ at: 1s, pause: api }]
until: 5s`);
  expect(readStrip(halfStalled, 1.8 * SECOND)).toMatchObject({ state: 'app is stalled', reliability: '–' });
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

test('the period of a stall does not begin anew at an election within it', () => {
  const store = tapeOf(`parts:
  users: { is: clients, rate: 30/s, calls: api, timeout: 2s }
  api: { is: service, count: 2, work: 5ms, calls: kv }
  kv: { is: raft, count: 3 }
events: [{ at: 2s, crash: kv-1 }]
until: 5s`);
  expect(readStrip(store, 2.6 * SECOND)).toMatchObject({
    state: 'Stalled',
    detail: 'outage since 2 s',
    period: expect.stringMatching(/^last (59\d|600) ms$/),
  });
});
