import { expect, test } from 'vitest';
import type { SingleFault } from '../../core/model/fault.ts';
import { readShort } from '../../io/scenarios/short/yaml.ts';
import { registry } from '../../protocols/registry.ts';
import { planWeakSpots } from './plan.ts';

const design = ({ work = '5ms', between = '1ms', count = 2, timeout = '500ms', rate = 40 }) => `parts:
  users: { is: clients, region: edge, rate: ${rate}/s, calls: api }
  api: { is: service, count: ${count}, region: [a, b], workers: 1, work: ${work}, calls: db, timeout: ${timeout} }
  db: { is: database, region: a, work: 1ms }
links: { within: { latency: 250us }, between: { latency: ${between} } }
`;

/** The targets that each trial of a part represents. */
function listGroups(file: string, fault: SingleFault, parts: string): string[][] {
  const { scenario } = readShort(file, registry);
  const { trials } = planWeakSpots({ scenario, registry }, { faults: [fault], duration: 5e9 });
  return trials.flatMap(({ failure }) => (String(failure.parts) === parts ? [[failure.target, ...failure.alike]] : []));
}

test('like instances and links of two zones share a trial', () => {
  expect(listGroups(design({}), 'crash', 'api')).toEqual([['api-1', 'api-2']]);
  expect(listGroups(design({}), 'cut', 'api,db')).toEqual([['api-1-db', 'api-2-db']]);
});

test.each([
  ['one is far from its database', { between: '20ms' }],
  ['the way between the zones matters beside a timeout', { timeout: '15ms', work: '1ms' }],
  ['they are busy', { work: '30ms' }],
  ['too few requests have come to compare them', { rate: 4 }],
  ['one zone has more of them', { count: 3 }],
])('instances of two zones are tried apart where %s', (_title, changes) => {
  expect(listGroups(design(changes), 'crash', 'api')).toHaveLength(2);
});

test.each([
  ['kafka, brokers: 2', 'publishes', 'job: { is: service, consumes: store }'],
  ['database, shards: 2, count: 1', 'calls', ''],
  ['cache, count: 2', 'calls', ''],
])('{ is: %s } in two zones is tried in each, since its data differ', (store, arrow, others) => {
  const file = `parts:
  users: { is: clients, rate: 60/s, keys: 1000, ${arrow}: store }
  store: { is: ${store}, region: [a, b] }
  ${others}
links: { between: { latency: 1ms } }`;
  expect(listGroups(file, 'crash', 'store')).toHaveLength(2);
});

test('an idle instance does not represent one that is rarely called', () => {
  const file = `parts:
  users: { is: clients, rate: 2/s, calls: api }
  api: { is: service, calls: pay }
  pay: { is: service, count: 2, perConnection: true }`;
  expect(listGroups(file, 'crash', 'pay')).toHaveLength(2);
});
