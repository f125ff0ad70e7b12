import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import { SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { registryWith } from '../../../io/code/sources.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { catalog, registry } from '../../registry.ts';
import { family } from '../scenarios.ts';
import counter from './crdt-counter.ts';

// oxlint-disable-next-line typescript/no-explicit-any -- each example has fields of its own
type Fields = Record<string, any>;

function runOf(scenario: Scenario, protocols = registry) {
  const kernel = new Kernel({
    scenario,
    seed: scenario.seed,
    registry: protocols,
    interventions: scenario.interventions,
    folds: 'metrics',
  });
  const events: TapeEvent[] = [];
  for (let event = kernel.step(scenario.horizon); event; event = kernel.step(scenario.horizon)) events.push(event);
  expect(kernel.halt).toBeNull();
  const name = scenario.processes.at(-1)!.protocol;
  const messages = events.flatMap(({ input, process, node, time }) =>
    input.kind === 'receive' && process === name
      ? [{ from: input.from, to: node, time, message: input.message as Fields }]
      : [],
  );
  const notes = events.flatMap(({ effects }) =>
    effects.flatMap((effect): Fields[] => (effect.kind === 'note' && effect.key === 'own.note' ? [effect.args] : [])),
  );
  return {
    events,
    messages,
    notes,
    violations: kernel.world.violations,
    state: (node: string) => kernel.worldView.state(node, name) as Fields,
  };
}

const example = (name: string, settings = {}) =>
  runOf(
    applySettings(
      family.scenarios.find(({ id }) => id === `algorithm-${name}`)!,
      settings,
      registry,
    ),
  );
const seeds = [1, 2, 3, 4, 5, 6, 7, 8];

describe.each(registry.filter(({ code }) => code).map((entry) => [entry.protocol.name, entry] as const))(
  '%s',
  (name, { bugs, presenter }) => {
    test('keeps its invariants', () => {
      expect(seeds.flatMap((seed) => example(name, { seed }).violations)).toEqual([]);
    });

    test('breaks one with its bug, in the scenario as it opens', () => {
      expect(example(name, { bugs: [bugs[0]!.name] }).violations).not.toEqual([]);
    });

    test('draws its subject, and the same in the sandbox', async () => {
      const code = readFileSync(new URL(`${name}.ts`, import.meta.url), 'utf8').replace(
        '../own/interface.ts',
        'netsplit',
      );
      const sandboxed = (await registryWith(code, catalog)).at(-1)!;
      const { nodes } = family.scenarios.find(({ id }) => id === `algorithm-${name}`)!.topology;
      const run = example(name);
      const states = nodes.flatMap(({ id }) => run.state(id) ?? []);
      const views = states.map((state) => presenter.project(state));
      expect(views.some(({ table, arrows }) => table ?? arrows)).toBe(true);
      expect(states.map((state) => sandboxed.presenter.project(state))).toEqual(views);
    });

    test('runs alike as a text in the sandbox', async () => {
      const code = readFileSync(new URL(`${name}.ts`, import.meta.url), 'utf8').replace(
        '../own/interface.ts',
        'netsplit',
      );
      const protocols = await registryWith(code, catalog);
      const { messages, violations } = runOf(expandShort({ code }, protocols).scenario, protocols);
      expect([messages.length > 0, violations]).toEqual([true, []]);
    });
  },
);

test('the echo algorithm sends two messages over each link, and counts all nodes (Chang)', () => {
  const { messages, state } = example('echo');
  expect([messages.length, state('n1')['size']]).toEqual([2 * 12, 9]);
});

test('a ring in ascending order takes 2n − 1 messages to elect (Chang and Roberts, best case)', () => {
  expect(example('ring-election').messages.filter(({ message }) => message['kind'] === 'Elect')).toHaveLength(
    2 * 6 - 1,
  );
});

test('the highest node that is alive is the bully', () => {
  expect(['n1', 'n2', 'n3', 'n4'].map((node) => example('bully').state(node)['leader'])).toEqual([
    'n4',
    'n4',
    'n4',
    'n4',
  ]);
});

describe.each([
  ['ring-election', 'ring'],
  ['bully', 'mesh'],
])('in %s', (run, links) => {
  test.each([
    ['P31', ['P5', 'P19', 'P2', 'P31', 'P11', 'P7']],
    ['100', ['9', '100', '20']],
    ['a9', ['c3', 'a9', 'b4']],
    ['carol', ['bob', 'carol', 'alice']],
  ])('the highest id leads, wherever the file names it: %s', (highest, nodes) => {
    const { state } = runOf(expandShort({ nodes, links, run, until: '2s' }, registry).scenario);
    expect(nodes.map((node) => state(node)['leader'])).toEqual(nodes.map(() => highest));
  });
});

test('an entry takes 2(N − 1) messages (Ricart and Agrawala)', () => {
  expect(example('ricart-agrawala').messages).toHaveLength(3 * 2 * 2 * (3 - 1));
});

test('after a cost has risen from 4 to 60, the loop between y and z lasts 44 exchanges (Kurose and Ross)', () => {
  const told = (settings: object) =>
    example('bellman-ford', settings).messages.flatMap(({ from, to, time, message }) =>
      time > 200e6 && from !== 'x' && to !== 'x' ? [message['distance'].x] : [],
    );
  // y begins with 6; each exchange adds one, until z takes its own link at 50.
  expect([...new Set(told({}))].filter((distance) => distance > 6 && distance <= 50)).toHaveLength(44);
  expect(example('bellman-ford').state('y')['distance']).toEqual({ x: 51, y: 0, z: 1 });
  expect(told({ set: { poisonedReverse: true } }).length).toBeLessThan(5);
});

test('both sliding windows deliver everything, and selective repeat needs fewer messages', () => {
  const [back, selective] = ['go-back-n', 'selective-repeat'].map((name) =>
    seeds.map((seed) => example(name, { seed })),
  );
  expect([...back!, ...selective!].map(({ state }) => state('B')['delivered'].length)).toEqual(Array(16).fill(16));
  expect(selective!.flatMap(({ messages }) => messages).length).toBeLessThan(
    back!.flatMap(({ messages }) => messages).length,
  );
});

test('with R + W ≤ N a read can miss a write (Gifford)', () => {
  expect(example('quorums', { set: { R: 1, W: 1 } }).violations).not.toEqual([]);
});

test('N8 has the fingers of figure 4, and finds key 54 by N42 and N51 (Stoica and others, 2003)', () => {
  const { messages, state } = example('chord');
  expect(state('N8')['fingers']).toEqual([14, 14, 14, 21, 32, 42]);
  expect(messages.filter(({ message }) => message['key'] === 54).map(({ to }) => to)).toEqual(['N42', 'N51', 'N8']);
  expect(state('N8')['answers'][0].owner).toBe(56);
});

test('PBFT commits at all honest nodes if a backup lies, and at two if the primary does', () => {
  const committed = (liar: string) =>
    ['n1', 'n2', 'n3', 'n4'].filter((node) => example('pbft', { set: { liar } }).state(node)['committed']);
  expect([committed('n4'), committed('n1')]).toEqual([
    ['n1', 'n2', 'n3'],
    ['n3', 'n4'],
  ]);
});

test('a quorum of more replicas than there are breaks a check', () => {
  expect(JSON.stringify(example('quorums', { set: { W: 4 } }).violations)).toContain('R and W are at most N');
});

const scenarioNamed = (name: string): Scenario => family.scenarios.find(({ id }) => id === `algorithm-${name}`)!;

function withEvent(name: string, time: number, action: Intervention) {
  const scenario = scenarioNamed(name);
  return runOf({ ...scenario, interventions: [...scenario.interventions, happens('more', time, action)] });
}

test('the highest node halts the leader before it takes over again (Garcia-Molina)', () => {
  const { violations, state } = withEvent('bully', 2 * SECOND, { kind: 'restart', node: 'n5' });
  expect(violations).toEqual([]);
  expect(['n1', 'n4', 'n5'].map((node) => state(node)['leader'])).toEqual(['n5', 'n5', 'n5']);
});

test('two vectors are called concurrent only where each has a larger entry', () => {
  const { notes } = withEvent('vector-clocks', 0, { kind: 'set-link', link: 'n1-n2', set: { latency: 0.4 * SECOND } });
  const orders = notes.map(({ key, en }) => {
    const [theirs, own] = en.match(/\[.*?\]/g).map((vector: string) => JSON.parse(vector));
    const isLarger = (a: number[], b: number[]) => a.some((count, at) => count > b[at]!);
    return `${key} ${isLarger(own, theirs)} ${isLarger(theirs, own)}`;
  });
  expect(new Set(orders)).toEqual(new Set(['after false true', 'before true false', 'concurrent true true']));
});

test('milk stays in the set, although the last change to it is a removal on the other side', () => {
  const { notes, state } = runOf(scenarioNamed('crdt-set'));
  const changes = notes.filter(({ en }) => en.includes('milk')).map(({ node, key }) => `${node} ${key}`);
  expect([changes.findLast((change) => change.startsWith('n1')), changes.at(-1)]).toEqual(['n1 adds', 'n3 removes']);
  const { added, removed } = state('n3');
  expect(added.filter((tag: string) => tag.startsWith('milk') && !removed.includes(tag))).toEqual([
    expect.stringMatching(/^milk n1/),
  ]);
});

test('without the maximum, Lamport clocks are violated at each early receipt, and at no other event', () => {
  const correct = family.scenarios.find(({ id }) => id === 'algorithm-lamport-clocks')!;
  const scenario = applySettings(correct, { bugs: ['no-maximum'] }, registry);
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: [] });
  const early: number[] = [];
  for (let event = kernel.step(scenario.horizon); event; event = kernel.step(scenario.horizon)) {
    const { input, node } = event;
    const clockOf = (value: unknown): number => (value as Fields)['clock'];
    const isEarly =
      input.kind === 'receive' && clockOf(kernel.worldView.state(node!, 'lamport-clocks')) <= clockOf(input.message);
    if (isEarly) early.push(event.event);
  }
  expect(early).toHaveLength(7);
  expect(kernel.world.violations.map(({ event }) => event)).toEqual(early);
});

test('a node that floods a second time still points to the neighbour that it first heard from', () => {
  const { messages, state } = example('flooding', { bugs: ['forgets'] });
  const firsts = messages.filter(({ to }, at) => to !== 'n1' && messages.findIndex((each) => each.to === to) === at);
  expect(firsts.map(({ to }) => state(to!)['from'])).toEqual(firsts.map(({ from }) => from));
});

test('a receiver without a buffer does not say that it buffers', () => {
  const saysSo = (bugs: readonly string[]) =>
    JSON.stringify(example('selective-repeat', { bugs }).notes).includes('buffers');
  expect([saysSo([]), saysSo(['no-buffer'])]).toEqual([true, false]);
});

test('a snapshot stays right when a bank crashes after it', () => {
  const scenario = family.scenarios.find(({ id }) => id === 'algorithm-chandy-lamport')!;
  const interventions = [happens('crash', 2 * SECOND, { kind: 'crash', node: 'n2' })];
  expect(runOf({ ...scenario, interventions }).violations).toEqual([]);
});

test('replicas that count the changes of a node that is down count right', () => {
  const { state } = example('crdt-counter');
  const holds = counter.eventually!['all replicas count every change']!;
  expect(holds({ n1: state('n1'), n3: state('n3') } as Fields, {})).toBe(true);
});

test('a node whose rule is turned off does not give that rule as its reason', () => {
  const keysOf = (name: string, bug: string) => example(name, { bugs: [bug] }).notes.map(({ key }) => key);
  expect(keysOf('bully', 'ignores-answers')).not.toContain('halts');
  expect(keysOf('ring-election', 'forwards-all')).not.toContain('won');
});

test('a caption tells who gets what, where a step sends different kinds to different nodes', () => {
  const steps = example('echo', { bugs: ['impatient'] }).events.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'note' && effect.key === 'own.step' ? [effect.args['to']] : [])),
  );
  expect(steps).toContainEqual(['n2', 'n4']);
  expect(steps).toContainEqual(['n5 (Explore)', 'n7 (Explore)', 'n1 (Echo)']);
});
