// A graph from a file as a scenario: costs, latencies and names.
import { describe, expect, test } from 'vitest';
import { registry } from '../../protocols/registry.ts';
import { divisorFor } from '../graphs/costs.ts';
import { drawn } from './drawn.ts';
import { findNode, latencyBetween, scenarioOf } from './graph-scenario.ts';
import { applySettings } from './settings.ts';
import { bytesOf, complaint, fixture, openGraph } from '../testing/read.ts';

const costs = openGraph('costs.graphml', fixture('costs.graphml'), []);
const labels = openGraph(
  'l.json',
  bytesOf(
    '{"nodes":[{"id":"1","label":"Paris"},{"id":"2","label":"Paris"},{"id":"3","label":"Rome"},{"id":"Rome","label":"x"},{"id":"5","label":"Lyon"}],"links":[]}',
  ),
  [],
);

describe('latency along the great circle', () => {
  test('a quarter of the equator: π/2 · 6371.009 km at 200,000 km/s is 50,037,788 ns', () => {
    expect(latencyBetween({ longitude: 0, latitude: 0 }, { longitude: 90, latitude: 0 })).toBe(
      Math.round((Math.PI / 2) * 6_371_009 * 5),
    );
  });

  test('from pole to pole, whatever the longitude', () => {
    expect(latencyBetween({ longitude: 10, latitude: 90 }, { longitude: -77, latitude: -90 })).toBe(
      Math.round(Math.PI * 6_371_009 * 5),
    );
  });

  test('one city is a kilometre of fibre', () => {
    expect(latencyBetween({ longitude: 8, latitude: 47 }, { longitude: 8, latitude: 47 })).toBe(5_000);
  });

  test('is stored in both directions where both ends have a place; otherwise it is 1 ms', () => {
    const scenario = scenarioOf(openGraph('t.json', fixture('topohub.json'), []), { protocol: 'link-state' }, registry);
    const [known, unknown] = scenario.topology.links;
    expect(known?.directions[0].latency).toBe(
      latencyBetween({ longitude: 8.54, latitude: 47.37 }, { longitude: 6.14, latitude: 46.2 }),
    );
    expect(known?.directions[0]).toEqual(known?.directions[1]);
    expect(unknown?.directions.map((direction) => direction.latency)).toEqual([1_000_000, 1_000_000]);
  });
});

describe('costs', () => {
  const of = (choice: Parameters<typeof scenarioOf>[1]) =>
    scenarioOf(costs, choice, registry).topology.links.map((link) => link.directions[0].cost);

  test('are 1 a hop where no attribute is named', () => {
    expect(of({ protocol: 'link-state' })).toEqual([1, 1]);
  });

  test('are the attribute that is named, also one that is declared as text', () => {
    expect(of({ protocol: 'dijkstra', cost: 'metric' })).toEqual([10, 70_000]);
    expect(of({ protocol: 'dijkstra', cost: 'speed' })).toEqual([2.5, 1_000]);
  });

  test('are divided and rounded, to at least 1', () => {
    expect(of({ protocol: 'link-state', cost: 'metric', costDivide: 100 })).toEqual([1, 700]);
  });

  test.each([
    [
      { protocol: 'link-state', cost: 'metric' },
      'Line 12, column 5: the edge "b–c" has metric = 70000; this protocol carries costs up to 65535, --cost-divide N makes them smaller.',
    ],
    [
      { protocol: 'link-state', cost: 'speed' },
      'Line 11, column 5: the edge "a–b" has speed = 2.5; this protocol carries whole numbers from 1 to 65535, --cost-divide N divides and rounds.',
    ],
    [
      { protocol: 'dijkstra', cost: 'kind' },
      'Line 11, column 5: the edge "a–b" has kind = "fibre"; a cost is a number, zero or more.',
    ],
    [
      { protocol: 'dijkstra', cost: 'partial' },
      'Line 12, column 5: the edge "b–c" has no partial; to be the cost, every edge must have it.',
    ],
    [{ protocol: 'dijkstra', cost: 'metrik' }, 'No edge has the attribute "metrik" (did you mean metric?).'],
    [
      { protocol: 'dijkstra', cost: 'bandwidth' },
      'No edge has the attribute "bandwidth"; these can be the cost: metric, speed.',
    ],
    [{ protocol: 'dijkstra', costDivide: 0 }, 'The divisor is 0; a number above zero is expected.'],
  ] as const)('%j', (choice, sentence) => {
    expect(complaint(() => scenarioOf(costs, choice, registry))).toBe(sentence);
  });
});

describe('the divisor that makes costs whole for Link-State', () => {
  test.each([
    [[1, 65_535], null],
    [[0.1, 0.2, 0.3], 0.1],
    [[2.5, 1_000], 0.1],
    [[10, 70_000], 10],
    [[161.55, 345.4], 0.01],
    [[1 / 3, 1_234.5678], 0.1],
    [[0, 5], 1],
    [[0, 0], 1e-300],
    [[5e9, 1], 100_000],
  ])('of %j is %j', (list, divisor) => {
    const graph = openGraph(
      'd.json',
      bytesOf(JSON.stringify({ nodes: ['a', 'b'], links: list.map((cost) => ['a', 'b', cost]) })),
      [],
    );
    expect(divisorFor(graph.links, 'weight')).toBe(divisor);
  });
});

describe('what runs', () => {
  test('Dijkstra’s algorithm, in steps, at its source, which may be chosen again', () => {
    const { processes, runs, opening, text } = scenarioOf(costs, { protocol: 'dijkstra', source: 'b' }, registry);
    expect(processes).toEqual([{ protocol: 'dijkstra', nodes: ['b'], config: { source: 'b', stepped: true } }]);
    expect(runs).toEqual({ what: 'dijkstra', first: 'b' });
    expect(text.en.watch).toBe('Dijkstra finds the shortest paths from b.');
    expect(opening).toEqual({ time: 0, speed: 'even', select: 'b' });
  });

  test('Link-State on every router; from 200 of them on with paced flooding', () => {
    const ring = (size: number) =>
      openGraph(
        'r.json',
        bytesOf(JSON.stringify({ nodes: Array.from({ length: size }, (_, id) => ({ id })), links: [] })),
        [],
      );
    expect(scenarioOf(ring(199), { protocol: 'link-state' }, registry).processes).toEqual([
      { protocol: 'link-state', nodes: 'all', config: {} },
    ]);
    expect(scenarioOf(ring(200), { protocol: 'link-state' }, registry).processes).toEqual([
      { protocol: 'link-state', nodes: 'all', config: { floodPacing: 33_000_000 } },
    ]);
  });

  test('nothing that is too large for it', () => {
    const large = openGraph(
      'l.json',
      bytesOf(JSON.stringify({ nodes: Array.from({ length: 2_001 }, (_, id) => ({ id })), links: [] })),
      [],
    );
    expect(complaint(() => scenarioOf(large, { protocol: 'link-state' }, registry))).toBe(
      'Link-State runs on at most 2000 nodes, and the network has 2001; Dijkstra computes the same routes.',
    );
    const opened = scenarioOf(large, { protocol: 'dijkstra' }, registry);
    expect(
      complaint(() => drawn(opened, { kind: 'run', runs: { what: 'link-state' }, changes: [] }, registry)),
    ).toContain('at most 2000 nodes');
  });

  test('under an id that begins with its family, whatever the alphabet of its name', () => {
    const named = (name: string) =>
      scenarioOf(
        openGraph('f.json', bytesOf(JSON.stringify({ graph: { name }, nodes: [{ id: 1 }], links: [] })), []),
        { protocol: 'dijkstra' },
        registry,
      ).id;
    expect([named('Réseau Été 2011'), named('网络')]).toEqual(['routing-reseau-ete-2011', 'routing-graph']);
  });
});

describe('a node is named', () => {
  test.each([
    ['3', '3'],
    ['Lyon', '5'],
    ['Rome', 'Rome'],
  ])('%s', (name, id) => {
    expect(findNode(labels, name)).toBe(id);
  });

  test.each([
    ['Paris', 'Several nodes are labelled "Paris": 1, 2. Name the one you mean by its id.'],
    ['Lion', 'There is no node "Lion" (did you mean "Lyon"?).'],
    ['Constantinople', 'There is no node "Constantinople".'],
  ])('%s', (name, sentence) => {
    expect(complaint(() => findNode(labels, name))).toBe(sentence);
  });
});

describe('what runs', () => {
  const nodes = Array.from({ length: 2_001 }, (_node, id) => ({ id }));
  const large = openGraph(
    'large.json',
    bytesOf(JSON.stringify({ nodes, links: nodes.slice(1).map(({ id }) => ({ source: id - 1, target: id })) })),
    [],
  );

  test('where nobody has chosen is the first protocol that can carry the network', () => {
    expect(scenarioOf(labels, {}, registry).processes[0]?.protocol).toBe('link-state');
    expect(scenarioOf(large, {}, registry).processes[0]?.protocol).not.toBe('link-state');
  });

  test('is refused where it cannot', () => {
    expect(complaint(() => scenarioOf(large, { protocol: 'link-state' }, registry))).toMatch(/2,?000/);
  });

  test('can begin at another node, by the setting that says from where', () => {
    const scenario = applySettings(
      scenarioOf(costs, { protocol: 'dijkstra' }, registry),
      { set: { source: costs.nodes[1]!.id } },
      registry,
    );
    expect(scenario.processes[0]).toMatchObject({
      nodes: [costs.nodes[1]!.id],
      config: { source: costs.nodes[1]!.id },
    });
    const redrawn = drawn(scenario, { kind: 'rename', node: costs.nodes[0]!.id, label: 'Z' }, registry);
    expect(redrawn.processes[0]?.nodes).toEqual([costs.nodes[1]!.id]);
    const begun = drawn(
      scenario,
      { kind: 'run', runs: { what: 'dijkstra', first: costs.nodes[2]!.id }, changes: [] },
      registry,
    );
    expect(begun.processes[0]?.nodes).toEqual([costs.nodes[2]!.id]);
  });
});
