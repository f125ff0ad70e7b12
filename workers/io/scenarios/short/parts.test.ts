import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../../cli/testing/terminal.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { catalog, registry } from '../../../protocols/registry.ts';
import { createSimulator } from '../../../service/simulator.ts';
import { recordedScenario } from '../../recordings/recording.ts';
import { readLink } from '../../recordings/share.ts';
import { applySettings } from '../settings.ts';
import { expandShort } from './expand.ts';
import { shortened } from './shorten.ts';
import { expansionOf } from './source.ts';
import { readShort, writeShort } from './yaml.ts';

const checkout = `title: Checkout
parts:
  users: { is: clients, rate: 200/s, calls: lb }
  lb: { is: balancer, policy: least-connections, calls: api }
  api: { is: service, count: 3, workers: 4, work: 10ms, calls: cache, publishes: orders }
  cache: { is: cache, ttl: 30s, calls: db }
  db: { is: database, connections: 10, work: 20ms }
  orders: { is: kafka, brokers: 3, partitions: 6 }
  billing: { is: service, count: 2, consumes: orders }
until: 20s
`;

const small = 'parts:\n  users: { is: clients, calls: api }\n  api: { is: service, count: 2 }\n';

const read = (text: string) => readShort(text, registry).scenario;

test('settings that were added after a release are read like any other', () => {
  const parts = { staff: { is: 'clients', users: 5, think: '2s', calls: 'api' }, api: { is: 'service', warmUp: '3s' } };
  const { processes } = expandShort({ parts }, registry).scenario;
  expect(processes.map(({ config }) => config)).toMatchObject([{ users: 5, think: 2e9 }, { warmUp: 3e9 }]);
});

test('a checkout runs from its file, and is shown as it was written', async () => {
  const file = temporaryFile('checkout.yaml', checkout);
  const { status, out } = await say(['run', file, '--until', '1s', '--set', 'api.count=5', '--json']);
  const { headline, warnings } = JSON.parse(out);
  expect([status, warnings, headline.reliability]).toEqual([0, [], 1]);
  expect(headline.delayP99Ms).toBeGreaterThan(headline.delayP50Ms);
  expect((await say(['show', file, '--short'])).out).toBe(checkout);
});

test('one part publishes to two topics, and each group gets its own', async () => {
  const file = temporaryFile(
    'topics.yaml',
    `parts:
  shop: { is: clients, requests: 20, publishes: [bus/orders, bus/clicks] }
  bus: { is: kafka, brokers: 1 }
  billing: { is: service, consumes: bus/orders }
  statistics: { is: service, consumes: bus/clicks }`,
  );
  const { metrics, warnings } = JSON.parse((await say(['run', file, '--until', '3s', '--json'])).out);
  expect([metrics.messagesPublished, metrics.messagesHandled, warnings]).toEqual([40, 40, []]);
});

test('a sweep varies any setting of a part', async () => {
  const file = temporaryFile('small.json', '{ "parts": { "c": { "is": "clients", "calls": "s" }, "s": "service" } }');
  const { out } = await say([
    'sweep',
    file,
    '--vary',
    's.errors=0..100%:100',
    '--seeds',
    '1',
    '--until',
    '1s',
    '--metric',
    'reliability',
    '--json',
  ]);
  const points: readonly { metrics: { reliability: { mean: number } } }[] = JSON.parse(out).points;
  expect(points.map(({ metrics }) => metrics.reliability.mean)).toEqual([1, 0]);
});

test('a count that is set makes nodes, and stands in the text', () => {
  const scenario = applySettings(read(checkout), { set: { 'api.count': 5, 'db.work': 30 * MILLISECOND } }, registry);
  expect(scenario.topology.nodes.filter(({ id }) => id.startsWith('api-'))).toHaveLength(5);
  expect(writeShort(shortened(scenario, registry))).toBe(
    checkout.replace('count: 3', 'count: 5').replace('20ms', '30ms'),
  );
});

test('instances are spread over regions', () => {
  const { instances, scenario } = readShort(
    'parts: { etcd: { is: raft, count: 4, region: [eu, us, ap] } }\nlinks: { between: { latency: 80ms } }',
    registry,
  );
  expect(instances.map(({ region }) => region)).toEqual(['eu', 'us', 'ap', 'eu']);
  const near = scenario.topology.links.filter(({ directions }) => directions[0].latency === MILLISECOND);
  expect(near.map(({ id }) => id)).toEqual(['etcd-1-etcd-4']);
});

test('a system with a Raft store that was saved without columns still follows its source', () => {
  const scenario = read(small.replace('count: 2', 'calls: store') + '  store: raft');
  const nodes = scenario.topology.nodes.map(({ id, label }) => ({ id, label }));
  const saved = { ...scenario, topology: { ...scenario.topology, nodes } };
  expect(expansionOf(saved, registry)?.scenario).toEqual(scenario);
});

test('a call to a distant Raft cluster takes one round trip, and is not sent again meanwhile', async () => {
  const file = temporaryFile(
    'far.yaml',
    `parts:
  users: { is: clients, rate: 10/s, requests: 30, start: 1s, calls: store, region: eu }
  store: { is: raft, count: 1, region: us }
links: { between: { latency: 200ms } }
until: 8s`,
  );
  const { headline, metrics } = JSON.parse((await say(['run', file, '--json'])).out);
  expect([metrics.requestsDone, metrics.operationRetries]).toEqual([30, 0]);
  // The first calls also wait for the session.
  expect(headline.delayP50Ms / 400).toBeCloseTo(1, 1);
});

test('Kafka under `run` loses nothing of its first seconds', async () => {
  const file = temporaryFile('kafka.yaml', 'run: { kafka: { brokers: [a, b, c], producers: p, consumers: r } }');
  const { headline } = JSON.parse((await say(['run', file, '--until', '5s', '--json'])).out);
  expect(headline.reliability).toBe(1);
});

test('a balancer passes the whole response on', async () => {
  const file = temporaryFile(
    'large.yaml',
    `parts:
  users: { is: clients, requests: 1, calls: lb }
  lb: { is: balancer, calls: api }
  api: { is: service, work: 0, responseBytes: 100kB }
links: { pairs: [{ ends: [users, lb], bandwidth: 10Mbit/s }] }`,
  );
  const { headline } = JSON.parse((await say(['run', file, '--json'])).out);
  expect(headline.delayMeanMs).toBeGreaterThan(80);
});

test('a system runs until the requests that hang after its last event have timed out', () => {
  const cut = `${small}events: [{ at: 3s, partition: api }]`;
  expect([small, cut].map((text) => read(text).horizon / SECOND)).toEqual([10, 3 + 10 + 5]);
});

test('a Pareto distribution without a mean is refused', () => {
  expect(() => read(small.replace('count: 2', 'distribution: pareto, shape: 0.5'))).toThrow(/at least 1.01/);
});

test('an event sets a part, and a later one sets it back, in whichever order they are listed', () => {
  const { interventions } = read(`${small}events:
  - { at: 2s, configure: api, set: { work: 10ms } }
  - { at: 1s, configure: api, set: { work: 50ms } }`);
  expect(interventions.map((each) => each.do)).toMatchObject(
    [10, 50].flatMap((work) => ['api-1', 'api-2'].map((node) => ({ node, set: { work: work * MILLISECOND } }))),
  );
});

test.each([
  [
    small.replace('calls: api', 'calls: apl'),
    'Line 2, column 32: parts.users.calls is "apl", and the scenario has no such thing (did you mean "api"?).',
  ],
  [small.replace('service', 'servce'), 'Line 3, column 10: Write “is: service” instead of “is: servce”.'],
  [`${small}  lb: balancer`, 'Line 4, column 7: lb has no servers'],
  [`${small}events: [{ at: 1s, configure: api, set: { count: 3 } }]`, 'api.count cannot be changed while a run plays'],
  [
    `${small.replace('count', 'cuont')}events: [{ at: 1s, crash: api-2 }]`,
    /^Line 3, column 23: [^.]*\.api\.cuont" is not known here \(did you mean "count"\?\)\.$/,
  ],
])('an error in a part has its place (%#)', (text, sentence) => {
  expect(() => read(text)).toThrow(sentence);
});

test('an unfinished system is kept, and a link holds the last edit without the drafts', async () => {
  const simulator = createSimulator(catalog);
  const opened = await simulator.open({ scenario: read('title: Secret\nparts: {}') });
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run } = opened.value;
  const unfinished = { document: { parts: { lb: 'balancer' } } };
  await simulator.branch(run, 0, { kind: 'draw', do: { kind: 'source', source: unfinished } });
  expect(await simulator.shortForm(run, 1)).toMatchObject({ ...unfinished, problems: [{ key: 'parts.no-servers' }] });

  const { source } = read(`${small}seed: 9\nevents: [{ at: 1s, crash: api-1 }]`);
  await simulator.branch(run, 1, { kind: 'draw', do: { kind: 'source', source: source! } });
  const at = { time: 0, done: 9, order: 0 };
  await simulator.branch(run, 2, { kind: 'add', at, do: { kind: 'crash', node: 'api-2' } });
  const recording = await readLink((await simulator.share(run, 3, 5))!, catalog);
  await simulator.close(run);
  expect(JSON.stringify(recording)).not.toContain('Secret');
  expect(recording).toMatchObject({ seed: 9, branch: 1, branches: [{ parent: 0 }], scenario: { source } });
  expect(recordedScenario(recording, registry).interventions).toHaveLength(2);
});
