// Every protocol states the size that it runs well. Beyond it a run is warned of; what cannot fit into memory is
// refused.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { grown } from '../../../io/scenarios/grown.ts';
import { place } from '../../../io/scenarios/placement.ts';
import { checkMemory } from '../../../io/scenarios/size.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { scenarioForDrawing } from '../../../core/model/sheet.ts';
import { SECOND } from '../../../core/model/time.ts';
import { builtinScenarios, registry } from '../../../protocols/registry.ts';
import { link, nodesOf } from '../../../protocols/shared/scenarios/topology.ts';
import { createSimulator } from '../../../service/simulator.ts';
import { say, temporaryFile } from '../../testing/terminal.ts';
import { catalogOf } from '../../../dev/testing/catalog.ts';

type Parent = (node: number) => number;
const star: Parent = () => 0;
const line: Parent = (node) => node - 1;

function tree(what: string, size: number, parent: Parent): Scenario {
  const ids = Array.from({ length: size }, (_item, at) => `n${at}`);
  const links = ids.slice(1).map((id, at) => link(`n${parent(at + 1)}`, id));
  const sheet = scenarioForDrawing('tree', { en: 'Tree', zh: '树' }, { nodes: nodesOf(ids), links }, { what });
  return place(sheet, sheet, registry);
}

const fileOf = (scenario: Scenario): string => temporaryFile('large.json', JSON.stringify(scenario));
const page = readFileSync(new URL('../../../../docs/limits.md', import.meta.url), 'utf8').split('\n');

test.each(registry.map((entry) => [entry.protocol.name, entry] as const))(
  '%s has a limit, which docs/limits.md lists',
  (name, { limit }) => {
    expect(limit?.nodes).toBeGreaterThan(0);
    expect(page.find((row) => row.startsWith(`| ${limit?.nodes.toLocaleString('en')} | `))).toContain(`\`${name}\``);
  },
);

test('no built-in scenario has a warning', () => {
  expect(builtinScenarios.flatMap((scenario) => warningsOf(scenario, registry))).toEqual([]);
});

describe('beyond its limit', () => {
  const text = 'Raft runs well on up to 100 nodes, and here it runs on 101: the run may take minutes and much memory.';

  test('run says so on standard error and in its JSON, with status 0; at the limit it does not', async () => {
    const beyond = await say(['run', fileOf(tree('raft', 101, star)), '--events', '5', '--json']);
    expect(beyond).toMatchObject({ status: 0, error: `netsplit: ${text}\n` });
    expect(JSON.parse(beyond.out)).toMatchObject({ events: 5, warnings: [{ code: 'many-nodes', text }] });
    const within = await say(['run', fileOf(tree('raft', 100, star)), '--events', '5', '--json']);
    expect(JSON.parse(within.out)).toMatchObject({ warnings: [] });
  });

  test('show says so on standard error', async () => {
    expect(await say(['show', fileOf(tree('raft', 101, star))])).toMatchObject({
      status: 0,
      error: `netsplit: ${text}\n`,
    });
  });

  test('routes has it in its JSON', async () => {
    const nodes = Array.from({ length: 201 }, (_item, id) => ({ id }));
    const graph = temporaryFile('apart.json', JSON.stringify({ nodes, links: [{ source: 0, target: 1 }] }));
    const { out } = await say(['routes', graph, '--protocol', 'path-vector', '--json']);
    expect(JSON.parse(out)).toMatchObject({ warnings: [{ code: 'many-nodes' }] });
  });

  test('a few routers with very many links are warned of', () => {
    const sparse = tree('path-vector', 100, star);
    const { nodes } = sparse.topology;
    const links = nodes.flatMap((a, at) => nodes.slice(0, at).map((b) => link(a.id, b.id)));
    expect(warningsOf({ ...sparse, topology: { nodes, links } }, registry)).toMatchObject([
      { key: 'warning.many-links', args: { maximum: 800 } },
    ]);
  });

  test('a drawing gets the warning with the node that is too many', async () => {
    const simulator = createSimulator(catalogOf(registry));
    const opened = await simulator.open({ scenario: JSON.parse(JSON.stringify(tree('raft', 100, star))) });
    if (!opened.ok) throw new Error(opened.problem.key);
    const { run, warnings } = opened.value;
    const drawn = await simulator.branch(run, 0, {
      kind: 'draw',
      do: { kind: 'add-node', node: { id: 'more', label: 'more' } },
    });
    await simulator.close(run);
    expect(warnings).toEqual([]);
    expect(drawn).toMatchObject({ value: { facts: { warnings: [{ key: 'warning.many-nodes' }] } } });
  });
});

describe('memory', () => {
  const huge = tree('path-vector', 5_000, star);

  test.each(['path-vector', 'distance-vector'])(
    '%s on a star of 5,000 is refused, and on a line, where most routes never come, it is not',
    (what) => {
      expect(() => checkMemory(tree(what, 5_000, star), registry, 300 * SECOND)).toThrow('needs more than the 4 GB');
      expect(() => checkMemory(tree(what, 5_000, line), registry, 300 * SECOND)).not.toThrow();
    },
  );

  test('a run that ends before the routes have spread is not refused', () => {
    expect(() => checkMemory(huge, registry, SECOND)).not.toThrow();
  });

  test('the command line refuses the whole run, and runs a few events', { timeout: 60_000 }, async () => {
    const file = fileOf(huge);
    expect(await say(['run', file])).toMatchObject({
      status: 2,
      error: expect.stringContaining('5000 nodes needs more than'),
    });
    expect(await say(['run', file, '--events', '3'])).toMatchObject({ status: 0 });
  });

  test('a setting that would link 10,000 nodes with each other is refused', () => {
    const cluster = builtinScenarios.find(({ id }) => id === 'raft-snapshot')!;
    expect(() => grown(cluster, { protocol: 'raft', config: 'voters' }, 10_000)).toThrow('does not fit into memory');
  });
});
