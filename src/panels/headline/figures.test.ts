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
