// Protocols are loaded when they are needed, and only then.
import { expect, test } from 'vitest';
import { registryFor, ownRegistryFor } from '../io/scenarios/needs.ts';
import { readScenario } from '../io/scenarios/scenario.ts';
import { expansionOf } from '../io/scenarios/short/source.ts';
import { createSimulator } from '../service/simulator.ts';
import { createCatalog } from './catalog.ts';
import { familyLoaders } from './families.ts';
import { builtinScenarios, catalog, families, registry } from './registry.ts';

/** A simulator, and the names of the protocols that it has loaded. */
function watchedSimulator() {
  const loaded = new Set<string>();
  const loaders = familyLoaders.map((loader) => {
    const watched = Object.entries(loader.protocols).map(
      ([name, load]) => [name, () => (loaded.add(name), load())] as const,
    );
    return { ...loader, protocols: Object.fromEntries(watched) };
  });
  return { loaded, simulator: createSimulator(createCatalog(loaders)) };
}

test('the list of families has their ids and protocols, in the order of the gallery', () => {
  const defined = families
    .toSorted((a, b) => a.order - b.order)
    .map(({ id, protocols }) => ({ id, protocols: protocols.map(({ protocol }) => protocol.name) }));
  expect(familyLoaders.map(({ id, protocols }) => ({ id, protocols: Object.keys(protocols) }))).toEqual(defined);
});

test('every built-in scenario is found by its id', async () => {
  for (const scenario of builtinScenarios) expect(await catalog.scenario(scenario.id)).toBe(scenario);
});

test.each([
  ['raft-election', ['raft']],
  ['broker-lag', ['kafka', 'raft', 'tcp']],
  ['system-metastable', ['service']],
  ['algorithm-flooding', ['dijkstra', 'flooding']],
])('%s loads only %j', async (scenario, expected) => {
  const { loaded, simulator } = watchedSimulator();
  const opened = await simulator.open({ scenario });
  if (opened.ok) await simulator.close(opened.value.run);
  expect([opened.ok, [...loaded].toSorted()]).toEqual([true, expected]);
});

test('every built-in scenario is valid with the protocols that are loaded for it, and those are not all', async () => {
  // A short form may come to need any protocol.
  for (const scenario of builtinScenarios.filter(({ source }) => !source)) {
    const loaded = await ownRegistryFor(scenario, catalog);
    expect(readScenario(scenario, loaded).id).toBe(scenario.id);
    expect(loaded.length).toBeLessThan(registry.length);
  }
});

test('the source of a built-in scenario expands to the same with its own protocols as with all', async () => {
  for (const scenario of builtinScenarios.filter(({ source }) => source)) {
    const own = expansionOf(scenario, await ownRegistryFor(scenario, catalog, { isBuiltin: true }));
    expect(own).toEqual(expansionOf(scenario, registry)!);
    expect(own).not.toBeNull();
  }
});

test('a system with a broker is read with the protocols of its parts alone', async () => {
  const { simulator, loaded } = watchedSimulator();
  const text = 'parts: { users: { is: clients, calls: api }, api: { is: service, publishes: mq }, mq: mqtt }';
  expect((await simulator.readShort(text)).ok).toBe(true);
  expect([...loaded].toSorted()).toEqual(['mqtt', 'service', 'tcp']);
});

test.each([
  [{ set: { transport: 'tcp' } }],
  [{ bugs: [registry.find(({ protocol }) => protocol.name === 'tcp')!.bugs[0]!.name] }],
])('a system that is opened with %j gets the protocol that this adds', async (change) => {
  const { simulator } = watchedSimulator();
  const opened = await simulator.open({ scenario: (await catalog.scenario('system-metastable'))!, ...change });
  if (!opened.ok) throw new Error(opened.problem.key);
  await simulator.close(opened.value.run);
  expect(opened.value.scenario.processes.map(({ protocol }) => protocol)).toContain('tcp');
});

test('a protocol of another family can be placed on a run later', async () => {
  const { simulator } = watchedSimulator();
  const opened = await simulator.open({ scenario: 'routing-ring' });
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run } = opened.value;
  const placed = await simulator.branch(run, 0, {
    kind: 'draw',
    do: { kind: 'run', runs: { what: 'raft' }, changes: [] },
  });
  expect(placed).toMatchObject({ value: { facts: { scenario: { family: 'raft' } } } });
  const recording = await simulator.export(run, 1, 0);
  await simulator.close(run);
  expect(await registryFor(recording, catalog)).toEqual(registry);
});

test('a protocol that a setting may exchange for the running one is loaded with the scenario', async () => {
  const scenario = { processes: [{ protocol: 'raft' }], parameters: [{ exchanges: true, choices: ['multi-paxos'] }] };
  expect((await registryFor(scenario, catalog)).map(({ protocol }) => protocol.name)).toContain('multi-paxos');
});

test('an unknown protocol loads all, so that the error can list them', async () => {
  expect(await registryFor({ processes: [{ protocol: 'rfat' }] }, catalog)).toEqual(registry);
});
