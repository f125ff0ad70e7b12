// From the capture of a running system back to its parts.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Scenario } from '../../core/model/scenario.ts';
import { isObject, type JsonObject } from '../../core/util/json.ts';
import { registry } from '../../protocols/registry.ts';
import { runOf } from '../../protocols/systems/testing/system.ts';
import { asScenario } from '../file.ts';
import { expandShort } from '../scenarios/short/expand.ts';
import { warningsOf } from '../scenarios/warnings.ts';
import { loaded } from '../testing/load.ts';
import { readCapture } from '../captures/read.ts';
import { asPcap, captured, packetsIn } from '../captures/testing/files.ts';
import { distinct, every } from './messages.ts';
import { simulated } from './simulate.ts';

type Parts = { readonly [name: string]: JsonObject };

const partsOf = ({ source }: Scenario): Parts => source!.document['parts'] as Parts;
const ofFile = async (name: string) => simulated(asScenario(await loaded(`recorded/${name}`)), registry);

test('one client asks two servers, five times each', async () => {
  const scenario = await ofFile('three-hosts.pcap');
  const calls = runOf(scenario, ['service.call'])
    .notes('service.call')
    .map(({ node, to }) => [node, to].join(' '));
  expect(scenario.topology.nodes).toHaveLength(3);
  expect(calls.toSorted()).toEqual(['10.1.0.3', '10.1.0.4'].flatMap((to) => Array<string>(5).fill(`10.1.0.2 ${to}`)));
});

test('an answer that the capture missed does not delay the others', async () => {
  const flow = warningsOf(await ofFile('gap.pcap'), registry).find(({ key }) => key === 'warning.compared');
  expect(flow!.args['latency']).toBe('4ms');
});

test('a broker whose consumer subscribed earlier gets its queue and its messages', async () => {
  const scenario = await ofFile('running-broker.pcap');
  expect(Object.values(partsOf(scenario))).toMatchObject([
    { is: 'clients' },
    { is: 'service' },
    { is: 'rabbitmq', queues: [{ name: 'jobs' }] },
  ]);
  expect(runOf(scenario).headline.done).toBe(5);
});

test.each([
  ['kafka-packed.pcap', { messageKeys: ['red', 'green'], messageBytes: 600 }],
  ['kafka-4.pcap', { messages: 3 }],
  ['kafka-plain-control.pcap', { messageKeys: ['red', 'green'], messageBytes: 600 }],
])('%s becomes Kafka', async (name, config) => {
  expect((await ofFile(name)).processes.find(({ protocol }) => protocol === 'kafka')?.config).toMatchObject(config);
});

/** Simulates, exports, cuts off the first third, and reads back. Hosts are 10.0.0.1, … in the order of the parts. */
function readBack(parts: Parts): Scenario {
  const packets = packetsIn(captured(expandShort({ parts, transport: 'tcp' }, registry).scenario, 9000));
  return simulated(readCapture('late.pcap', asPcap(packets.slice(packets.length / 3), true, 1))!, registry);
}

/** The kind of each part and the ends of its arrows, with each part called by its place. */
function shapeOf(parts: Parts, placeOf: (name: string) => number): readonly string[] {
  const ends = (arrow: unknown) =>
    [arrow ?? []]
      .flat()
      .map((end) => (end as string).replace(/^[^/]+/, (name) => String(placeOf(name))))
      .toSorted();
  return Object.entries(parts)
    .map(([name, { is, calls, publishes, consumes, endpoints = {} }]) => {
      // How often a part is called shows in the rates.
      const named = isObject(calls) ? Object.keys(calls) : [calls ?? every(endpoints, 'call')].flat();
      const called = distinct(named.map((end) => (end as string).split('/')[0]));
      const published = publishes ?? distinct(every(endpoints, 'publish'));
      return JSON.stringify([placeOf(name), is, ends(called), ends(published), ends(consumes).length]);
    })
    .toSorted();
}

const service = { is: 'service', work: '4ms' };
const withBroker = (bus: JsonObject): Parts => ({
  api: { ...service, publishes: 'bus/orders' },
  bus,
  billing: { ...service, consumes: 'bus/orders', calls: 'db' },
  db: { is: 'database', work: '2ms' },
});

const systems: readonly (readonly [string, Parts])[] = [
  [
    'a backend behind a service',
    { api: { ...service, calls: ['stock', 'db', 'db'] }, stock: service, db: { is: 'database' } },
  ],
  ['a balancer', { api: { is: 'balancer', policy: 'round-robin', calls: ['a', 'b'] }, a: service, b: service }],
  ['a call that half of the requests make', { api: { ...service, calls: 'stock', callShares: 0.5 }, stock: service }],
  ['RabbitMQ', withBroker({ is: 'rabbitmq' })],
  ['MQTT', withBroker({ is: 'mqtt', qos: 1 })],
  ['Kafka', withBroker({ is: 'kafka', brokers: 1 })],
];

test.each(systems)('%s: a capture that begins late gives the same parts, and rates within a tenth', (_name, system) => {
  const holds = (rate: number): void => {
    const parts = { users: { is: 'clients', rate, arrivals: 'constant', calls: 'api' }, ...system };
    const scenario = readBack(parts);
    const placeOf = (name: string): number => Object.keys(parts).indexOf(name) + 1 || Number(name.split('.').at(-1));
    expect(shapeOf(partsOf(scenario), placeOf)).toEqual(shapeOf(parts, placeOf));
    const flows = warningsOf(scenario, registry).filter(({ key }) => key === 'warning.compared');
    const pairs = [
      [rate, flows.find(({ args }) => args['from'] === '10.0.0.1')!.args['simulatedRate']],
      ...flows.map(({ args }) => [args['rate'], args['simulatedRate']]),
    ];
    expect(flows.length).toBeGreaterThan(1);
    for (const pair of pairs) {
      const [recorded, again] = pair.map((value) => Number.parseFloat(value as string));
      expect(Math.abs(again! / recorded! - 1)).toBeLessThan(0.1);
    }
  };
  fc.assert(fc.property(fc.integer({ min: 30, max: 120 }), holds), { numRuns: 1, seed: 1, endOnFailure: true });
});
