// What somebody draws before anything has happened is what a run begins with.
import { describe, expect, test } from 'vitest';
import type { Drawing } from '../../core/model/placement.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { DEFAULT_DETECTION, defaultDirection } from '../../core/model/topology.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { drawn } from './drawn.ts';
import { offersOf } from './offers.ts';
import { readScenario } from './scenario.ts';

const blank = readScenario(
  {
    version: 1,
    id: 'sheet-1',
    family: 'routing',
    text: { en: { title: 'My network', watch: '', try: '' }, zh: { title: '我的网络', watch: '', try: '' } },
    seed: 1,
    topology: { nodes: [], links: [] },
    processes: [],
    runs: {},
    parameters: [],
    workload: [],
    interventions: [],
    bugs: [],
    ttl: 64,
    horizon: 1e9,
    opening: { time: 0, speed: 'even' },
  },
  registry,
);
const node = (id: string, label = id): Drawing => ({ kind: 'add-node', node: { id, label } });
const link = (a: string, b: string, cost: number): Drawing => {
  const direction = { ...defaultDirection, cost };
  return {
    kind: 'add-link',
    link: { id: `${a}-${b}`, ends: [a, b], directions: [direction, direction], detection: DEFAULT_DETECTION },
  };
};
const after = (scenario: Scenario, ...drawings: readonly Drawing[]): Scenario =>
  drawings.reduce((before, drawing) => drawn(before, drawing, registry), scenario);
const nodes = ['a', 'b', 'c', 'd'].map((id) => node(id));
const square = after(blank, ...nodes, link('a', 'b', 1), link('b', 'c', 2), link('c', 'd', 3), link('d', 'a', 4));

/** Runs it to its horizon. @returns how many events there were */
function events(scenario: Scenario): number {
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: scenario.interventions });
  while (kernel.step(scenario.horizon));
  expect(kernel.halt).toBeNull();
  expect(kernel.world.violations).toEqual([]);
  return kernel.world.event;
}

describe('a drawn network', () => {
  test('is a scenario like any other: its file is read again as it is', () => {
    expect(readScenario(JSON.parse(JSON.stringify(square)), registry)).toEqual(square);
    expect(events(square)).toBeGreaterThan(5);
  });

  test('loses with a node all that was said of it', () => {
    const chosen = after(square, { kind: 'run', runs: { what: square.runs!.what!, first: 'c' }, changes: [] });
    expect(chosen.text.en.watch).toContain('from c');
    const without = after(chosen, { kind: 'remove-node', node: 'c' });
    expect(without.topology.links.map(({ id }) => id)).toEqual(['a-b', 'd-a']);
    expect(JSON.stringify(without.processes)).not.toContain('"c"');
  });

  test('says what is wrong with a change that cannot be', () => {
    expect(() => after(square, node('a'))).toThrow(/already taken/);
    expect(() => after(square, link('a', 'nobody', 1))).toThrow(/nobody/);
    expect(() => after(square, { kind: 'run', runs: { what: 'dijkstro' }, changes: [] })).toThrow(/dijkstra/);
  });
});

describe.each(offersOf(registry))('$what', ({ what, least, roles }) => {
  test('runs on a network that is no full mesh, on more nodes and on fewer', () => {
    const running = after(square, { kind: 'run', runs: { what }, changes: [] });
    expect(running.runs).toEqual({ what });
    expect(events(running)).toBeGreaterThan(3);
    expect(events(after(running, node('e'), link('e', 'a', 1)))).toBeGreaterThan(3);
    const few = after(
      running,
      { kind: 'remove-node', node: 'a' },
      { kind: 'remove-node', node: 'b' },
      { kind: 'remove-node', node: 'c' },
    );
    expect(few.processes.length > 0).toBe(least <= 1);
  });

  test('says which part the nodes take, in both languages', () => {
    for (const text of Object.values(roles)) expect(text).toMatch(/\{(first|second|count|others)\}/);
  });
});

test.each(['link-state', 'distance-vector', 'path-vector'])('under %s, probes cross a drawn network', (what) => {
  const scenario = after(square, { kind: 'run', runs: { what, traffic: true }, changes: [] });
  const start = Number(scenario.processes.find(({ protocol }) => protocol === 'probe')!.config['start']);
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [] });
  while (kernel.step(start + 1e9));
  const { done, failed } = kernel.folds.headline(kernel.world)!;
  expect([done > 0, failed]).toEqual([true, 0]);
});

test('a system loses an instance only by the count of its part', () => {
  const system = builtinScenarios.find(({ id }) => id === 'system-raft-regions')!;
  expect(() => drawn(system, { kind: 'remove-node', node: 'store-1' }, registry)).toThrow(
    /lower the count of that part/,
  );
});

test.each(
  builtinScenarios.filter(({ family }) => family !== 'system').map((scenario) => [scenario.id, scenario] as const),
)('%s can be copied and lose any node', (_id, scenario) => {
  for (const { id } of scenario.topology.nodes.slice(0, 3)) {
    expect(() => drawn(scenario, { kind: 'remove-node', node: id }, registry)).not.toThrow();
  }
});

test('a node that is drawn into a built-in cluster becomes a voter of it', () => {
  const election = builtinScenarios.find(({ id }) => id === 'raft-election')!;
  const servers = [...election.topology.nodes.map(({ id }) => id), 'new'];
  expect(after(election, node('new')).processes).toMatchObject([
    { protocol: 'raft', nodes: servers, config: { voters: servers } },
  ]);
});

test('every small built-in scenario runs with a node more', () => {
  for (const scenario of builtinScenarios.filter(({ topology }) => topology.links.length <= 20)) {
    const larger = after(scenario, node('new'));
    const kernel = new Kernel({ scenario: larger, seed: 1, registry, interventions: [], folds: 'none' });
    while (kernel.world.event < 100 && kernel.step());
    expect([scenario.id, kernel.halt]).toEqual([scenario.id, null]);
  }
});

test('a node has the role that was chosen for it, and a new node is a server', () => {
  const roles = Object.entries({ a: 'client', b: 'client', c: 'balancer' }).map(([id, role]) => ({ node: id, role }));
  const chosen = after(square, { kind: 'run', runs: { what: 'balance', roles }, changes: [] });
  expect(chosen.text.en.watch).toBe('a sends requests, and c chooses a server for each.');
  expect(after(chosen, node('e')).processes.at(-1)?.config).toMatchObject({ balancers: ['c'], servers: ['d', 'e'] });
  expect(after(chosen, { kind: 'remove-node', node: 'c' }).processes).toEqual([]);
});
