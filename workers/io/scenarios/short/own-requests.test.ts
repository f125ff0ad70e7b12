import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { registry } from '../../../protocols/registry.ts';
import { happens } from '../../../protocols/shared/scenarios/builder.ts';
import { expandShort } from './expand.ts';
import { shortened } from './shorten.ts';
import { readShort } from './yaml.ts';

const read = (text: string) => readShort(text, registry).scenario;

test.each([
  ['paxos', '{ kind: propose, value: crimson }'],
  ['commit', 'begin'],
])('%s has a default workload only in a file without requests of its own', (protocol, request) => {
  const file = `nodes: 3\nrun: ${protocol}\n`;
  expect(read(`${file}events: [{ at: 5ms, crash: n3 }]`).workload).toHaveLength(1);
  expect(read(`${file}events: [{ at: 10ms, request: ${request}, on: n1 }]`).workload).toEqual([]);
});

test("the workload that an algorithm's own scenario declares is such a default", () => {
  const asked = { at: '1s', request: 'go', on: 'n1' };
  const own = registry.find(({ protocol }) => protocol.name === 'flooding')!;
  const declaring = { ...own, takesAnyRequest: true as const, code: { keys: {}, scenario: { workload: [asked] } } };
  const workloadOf = (more: object) =>
    expandShort({ code: '', ...more }, [...registry.filter((entry) => entry !== own), declaring]).scenario.workload;
  expect([workloadOf({}).length, workloadOf({ events: [asked] }).length]).toEqual([1, 0]);
});

test("a broker's first election is no default workload", () => {
  const file = 'parts: { users: { is: clients, publishes: log }, log: { is: kafka, brokers: 3 } }\n';
  expect(read(`${file}events: [{ at: 1s, request: ask, on: users }]`).workload).toEqual(read(file).workload);
});

test('a run that got a request while it played is saved with its default workload', () => {
  const scenario = read('nodes: 3\nrun: paxos');
  const request = { kind: 'propose', value: 'crimson' };
  const interventions = [happens('a', SECOND, { kind: 'request', node: 'n2', process: 'paxos', request })];
  const { document } = shortened({ ...scenario, interventions }, registry);
  expect(expandShort(document, registry).scenario).toMatchObject({ interventions, workload: scenario.workload });
});
