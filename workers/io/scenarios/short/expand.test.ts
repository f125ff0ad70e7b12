import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../../protocols/registry.ts';
import { InputError } from '../../text/input-error.ts';
import { interventionSchema } from '../scenario-schema.ts';
import { applySettings } from '../settings.ts';
import { readSetting } from '../read-setting.ts';
import { warningsOf } from '../warnings.ts';
import { shortened } from './shorten.ts';
import { readShort, writeShort } from './yaml.ts';
import { declaring } from './source.ts';

const read = (text: string): Scenario => readShort(text, registry).scenario;
const idsOf = ({ topology }: Scenario): string => topology.nodes.map(({ id }) => id).join(' ');
const linksOf = ({ topology }: Scenario): string => topology.links.map(({ id }) => id).join(' ');
const layersOf = ({ processes }: Scenario): string => processes.map(({ protocol }) => protocol).join(' ');
const latencyOf = ({ topology }: Scenario, link: string) =>
  topology.links.find(({ id }) => id === link)?.directions.map(({ latency }) => latency / MILLISECOND);

function errorsOf(text: string): readonly string[] {
  try {
    read(text);
    return [];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return error.message.replace(/^\d+ errors\. /, '').split(/ (?=Line \d)/);
  }
}

const regions = `title: Raft in three regions
regions: { eu: [s1, s2, s3], us: [s4, s5], ap: [s6, s7] }
links: { within: { latency: 1ms }, between: { latency: 80ms } } # one way
run: { raft: { electionTimeoutMin: 600ms, electionTimeoutMax: 1200ms } }
events: [{ at: 5s, crash: s1 }]
until: 30s
`;

test('a scenario that was saved before nodes had a region still follows its source', () => {
  const scenario = read(regions);
  const nodes = scenario.topology.nodes.map(({ region: _region, ...node }) => ({ ...node, drawn: { x: 0, y: 0 } }));
  const saved = { ...scenario, topology: { ...scenario.topology, nodes } };
  expect(writeShort(shortened(saved, registry))).toBe(regions);
  expect(scenario.topology.nodes.map(({ region }) => region).join(' ')).toBe('eu eu eu us us ap ap');
});

test('seven servers in three regions take six lines', () => {
  const scenario = read(regions);
  expect(scenario.topology.links).toHaveLength(21);
  expect([latencyOf(scenario, 's1-s2'), latencyOf(scenario, 's3-s4')]).toEqual([
    [1, 1],
    [80, 80],
  ]);
  expect(scenario).toMatchObject({
    family: 'raft',
    horizon: 30 * SECOND,
    text: { zh: { title: 'Raft in three regions' } },
    processes: [{ protocol: 'raft', config: { electionTimeoutMin: 600 * MILLISECOND } }],
    interventions: [{ at: { time: 5 * SECOND }, do: { kind: 'crash', node: 's1' } }],
  });
});

describe('nodes and links', () => {
  test.each([
    ['run: raft', 'n1 n2 n3 n4 n5'],
    ['nodes: 2', 'n1 n2'],
    ['nodes:\r\u00a0\u00a0s:\u00a02\r', 's1 s2'],
    ['nodes: { s: 2, c: 1 }', 's1 s2 c1'],
    ['nodes: [a, 7, { id: b, label: Berlin }]', 'a 7 b'],
    ['regions: { eu: 2, us-east-1: 1 }', 'eu1 eu2 us-east-1-1'],
    ['links: [[a, b], [b, c]]', 'a b c'],
    ['run: { mqtt: { broker: hub, producers: [p], consumers: c } }', 'hub p c'],
  ])('%s has the nodes %s', (text, ids) => {
    expect(idsOf(read(text))).toBe(ids);
  });

  test.each([
    ['mesh', 'a-b a-c a-d b-c b-d c-d'],
    ['ring', 'a-b b-c c-d a-d'],
    ['line', 'a-b b-c c-d'],
    ['star', 'a-b a-c a-d'],
    ['tree', 'a-b a-c b-d'],
    ['grid', 'a-b a-c c-d b-d'],
  ])('a %s has the links %s', (shape, ids) => {
    expect(linksOf(read(`{ nodes: [a, b, c, d], links: ${shape} }`))).toBe(ids);
  });

  test('a pair of regions has values of its own, in each direction', () => {
    const scenario = read(`regions: { eu: 1, us: 1, ap: 1 }
links: { latency: 80ms, pairs: [{ ends: [ap, eu], latency: 120ms, back: { latency: 130ms } }] }`);
    expect([latencyOf(scenario, 'eu1-us1'), latencyOf(scenario, 'eu1-ap1')]).toEqual([
      [80, 80],
      [130, 120],
    ]);
  });

  test('values have units', () => {
    const { topology, processes } = read(`links: { loss: 7%, bandwidth: 10Mbit/s, queue: 64KiB, jitter: 1.5ms }
run: { kafka: { brokers: b, producers: p, publishRate: 120/min, linger.ms: 1s, acks: 1, messageBytes: 2kB } }`);
    expect(topology.links[0]?.directions[1]).toMatchObject({
      loss: 0.07,
      bandwidth: 1e7,
      queue: 65_536,
      jitter: 1.5e6,
    });
    expect(processes.at(-1)?.config).toMatchObject({
      publishRate: 2,
      'linger.ms': 1000,
      acks: '1',
      messageBytes: 2000,
    });
  });
});

test.each([
  ['run: { kafka: { brokers: [a, b, c], producers: p } }', 'tcp raft kafka'],
  ['run: { rabbitmq: { brokers: a, producers: p }, tcp: { nagle: true } }', 'tcp rabbitmq'],
  ['run: { consul: { servers: [n1, n2, n3] } }', 'gossip raft consul'],
  ['run: { kv: { servers: [n1, n2, n3], log: multi-paxos } }', 'multi-paxos kv'],
  ['run: { http: { browser: c, server: s }, tls: { encrypts: http } }', 'tcp tls http'],
  ['run: { http: { browser: c, server: s }, quic: { carries: http } }', 'quic http'],
  ['{ links: ring, run: raft }', 'dijkstra raft'],
  ['{ links: ring, run: [raft, link-state] }', 'link-state raft'],
  ['{ links: ring, run: [{ raft: {} }] }', 'raft'],
])('%s runs %s', (text, layers) => {
  expect(layersOf(read(text))).toBe(layers);
});

test.each(registry.map(({ protocol }) => protocol.name))('%s alone is set up, or says what it lacks', (name) => {
  const { scenario, warnings } = readShort(`run: ${name}`, registry);
  expect(scenario.processes.at(-1)?.protocol).toBe(name);
  expect(warnings.filter(({ key }) => key !== 'warning.no-roles')).toEqual([]);
});

describe('events', () => {
  const actionsOf = (events: string) =>
    read(`regions: { eu: [a, b], us: [c] }\nrun: raft\nevents: ${events}`).interventions.map((each) => each.do);

  test('every kind of intervention can be written', () => {
    const actions = actionsOf(`
  - { at: 1s, cut: a-b, from: a, position: 20% }
  - { at: 1s, restore: [b, a] }
  - { at: 1s, partition: us }
  - { at: 1s, heal: all }
  - { at: 1s, set-link: a-c, loss: 1% }
  - { at: 1s, crash: a, disk: lost }
  - { at: 1s, stop: b }
  - { at: 1s, restart: a }
  - { at: 1s, set-clock: a, offset: -2s, drift: 200ppm }
  - { at: 1s, drop: a.1 }
  - { at: 1s, delay: a.1, by: 5ms }
  - { at: 1s, hold: a.1 }
  - { at: 1s, release: a.1 }
  - { at: 1s, duplicate: a.1 }
  - { at: 1s, change: a.1, message: { term: 9 } }
  - { at: 1s, damage: a.1, offset: 3, bytes: ff }
  - { at: 1s, drop-next: RequestVote, from: a }
  - { at: 1s, set-breakpoint: raft }
  - { at: 1s, clear-breakpoint: raft }
  - { at: 1s, add-node: d }
  - { at: 1s, add-link: [d, a], latency: 3ms }
  - { at: 1s, remove-link: d-a }
  - { at: 1s, remove-node: d }
  - { at: 1s, request: campaign, on: a }
  - { at: 1s, configure: raft, set: { heartbeatInterval: 20ms } }
  - { at: 1s, pause: a, for: 2s }
  - { at: 1s, resume: a }
  - { at: 1s, redraw: [{ kind: remove-link, link: a-b }] }`);
    const kinds = interventionSchema.options.map(({ entries }) => entries.kind.literal);
    expect(actions.map(({ kind }) => kind).toSorted()).toEqual(kinds.toSorted());
    expect(actions).toContainEqual({ kind: 'partition', cuts: [{ link: 'a-c' }, { link: 'b-c' }] });
    expect(actions).toContainEqual({ kind: 'pause', node: 'a', for: 2_000_000_000 });
    expect(actions).toContainEqual({ kind: 'set-clock', node: 'a', offset: -2 * SECOND, drift: 200 });
  });

  test('a region stands for each of its nodes', () => {
    expect(actionsOf('[{ at: 1s, crash: eu }, { at: 2s, cut: [eu, us], from: us }]')).toEqual([
      { kind: 'crash', node: 'a' },
      { kind: 'crash', node: 'b' },
      { kind: 'cut', link: 'a-c', from: 'c' },
      { kind: 'cut', link: 'b-c', from: 'c' },
    ]);
  });

  test('the run lasts beyond its last event, or says that it does not', () => {
    const late = 'run: raft\nevents: [{ at: 1min, crash: n1 }]';
    expect(read(late).horizon).toBe(65 * SECOND);
    expect(warningsOf(read(`${late}\nuntil: 9s`), registry).map(({ key }) => key)).toEqual(['warning.late-events']);
  });
});

describe('errors', () => {
  test('are all reported, each with its place and the nearest word', () => {
    expect(
      errorsOf(`titel: Typos
nodes: [s1, s2, s3]
links: { latency: 80, loss: 1ms }
run:
  raft: { electionTimeoutMn: 1s }
events:
  - { at: 5s, crash: s4 }
  - { at: 6s, restrat: s1 }
`),
    ).toEqual([
      'Line 1, column 1: "titel" is not known here (did you mean "title"?).',
      'Line 3, column 19: links.latency is 80, without a unit; write 80ms or 80s.',
      'Line 3, column 29: links.loss is "1ms"; a share such as 1% or 0.01 is expected.',
      'Line 5, column 11: "run.raft.electionTimeoutMn" is not known here (did you mean "electionTimeoutMin"?).',
      'Line 7, column 22: events[0].crash is "s4", and the scenario has no such thing (did you mean "s1"?).',
      'Line 8, column 15: "events[1].restrat" is not known here (did you mean "restart"?).',
    ]);
  });

  test.each([
    ['run: { raft: 1', 'Line 1, column 15: This is no valid YAML'],
    ['run: raft\nrun: paxos', 'Line 2, column 1: This is no valid YAML (Map keys must be unique)'],
    ['run: *raft', 'Line 1, column 6: This is no valid YAML'],
    ['run: rafd', 'run is "rafd" (did you mean "raft"?)'],
    ['nodes: 1000', 'links makes 499500 links'],
    ['nodes: 1e9', 'a number of nodes from 1 to 5000'],
    ['regions: { eu: [a], us: [a] }', 'a is already in the region eu'],
    ['{ nodes: 2, run: balance }', 'needs at least 3 nodes'],
    ['nodes: &a [*a]', 'would contain itself'],
    ['run: raft\n---\nrun: paxos', 'Line 2, column 1: A second YAML document'],
    ['# run: raft', 'The file is empty'],
    ['run: raft\nview: lgs', 'Line 2, column 7: kind is "lgs" (did you mean "logs"?)'],
    ['run: raft\nview: { kind: logs, nodes: [Z] }', 'Line 2, column 29: view.nodes[0]'],
    ['run: raft\nopening: { speed: fast }', 'Line 2, column 19: opening.speed'],
    ['- run', 'keys with values are expected'],
  ])('%j is refused', (text, sentence) => {
    expect(errorsOf(text).join()).toContain(sentence);
  });
});

describe('settings', () => {
  const set = (scenario: Scenario, name: string, text: string): Scenario =>
    applySettings(
      scenario,
      { set: { [name]: readSetting(declaring(scenario, [name], registry), name, text) } },
      registry,
    );

  test('change the source, whose comments stay', () => {
    const changed = set(set(read(regions), 'links.between.latency', '40ms'), 'raft.electionTimeoutMin', '700ms');
    expect(latencyOf(changed, 's3-s4')).toEqual([40, 40]);
    expect(writeShort(shortened(changed, registry))).toBe(regions.replace('80ms', '40ms').replace('600ms', '700ms'));
  });

  test('a value for all links replaces those of regions', () => {
    expect(latencyOf(set(read(regions), 'links.latency', '3ms'), 's3-s4')).toEqual([3, 3]);
  });

  test('may change the network, and keep the seed', () => {
    const changed = set({ ...read('run: raft'), seed: 7 }, 'nodes', '3');
    expect([idsOf(changed), changed.seed]).toEqual(['n1 n2 n3', 7]);
  });

  test('do not undo an edit of the full form', () => {
    const scenario = read(regions);
    const edited = { ...scenario, topology: { ...scenario.topology, links: scenario.topology.links.slice(1) } };
    expect(set(edited, 'raft.preVote', 'true').topology.links).toHaveLength(20);
  });

  test('a duration needs its unit', () => {
    expect(() => set(read(regions), 'raft.heartbeatInterval', '50')).toThrow('write 50ms or 50s');
  });

  test('an unknown name gets the nearest one', () => {
    expect(() => set(read(regions), 'raft.preVot', 'true')).toThrow('did you mean raft.preVote?');
  });
});
