/** Link-State in large networks: from cold until all routers agree, and after a cut. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { asGraph, openFile } from '../../io/file.ts';
import { scenarioOf } from '../../io/scenarios/graph-scenario.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { LinkSpec } from '../../core/model/topology.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { registry } from '../../protocols/registry.ts';
import { scenarioOf as scenarioWith } from '../../protocols/shared/scenarios/builder.ts';
import { link, nodesOf } from '../../protocols/shared/scenarios/topology.ts';
import { heapUsed } from './support/million.ts';
import { digits, table, type Cell } from './support/table.ts';

/** Ports of a switch: 5/4 of their square are the switches of a fat tree (Al-Fares, Loukissas and Vahdat 2008). */
const PORTS = 28;
/** The largest network of the Internet Topology Zoo, whose files are not in the repository. */
export const KDL = path.resolve(
  process.env['NETSPLIT_KDL'] ?? path.join(process.env['NETSPLIT_ZOO'] ?? '', 'Kdl.graphml'),
);
const CUT_AT = 60 * SECOND;
const MEGABYTE = 1_000_000;

function fatTree(ports: number): Scenario {
  const half = ports / 2;
  const count = (size: number): number[] => Array.from({ length: size }, (_item, at) => at);
  const links: LinkSpec[] = count(ports).flatMap((pod) =>
    count(half).flatMap((at) => [
      ...count(half).map((port) => link(`c${at * half + port}`, `a${pod}-${at}`)),
      ...count(half).map((edge) => link(`a${pod}-${at}`, `e${pod}-${edge}`)),
    ]),
  );
  const nodes = nodesOf([...new Set(links.flatMap(({ ends }) => ends))]);
  const blank = { title: '', watch: '', try: '' };
  const processes = [{ protocol: 'link-state', nodes: 'all', config: { floodPacing: 33 * MILLISECOND } }] as const;
  return scenarioWith({
    id: 'routing-bench',
    family: 'routing',
    text: { en: blank, zh: blank },
    topology: { nodes, links },
    processes,
  });
}

/** Runs until it is quiet. */
function phase(kernel: Kernel, until: number): { readonly events: number; readonly seconds: number } {
  const [first, began] = [kernel.world.event, performance.now()];
  while (kernel.step(until));
  return { events: kernel.world.event - first, seconds: (performance.now() - began) / 1000 };
}

function row(name: string, scenario: Scenario): Cell[] {
  const [first] = scenario.topology.links;
  const interventions = [
    { id: 'cut', at: { time: CUT_AT, done: 0, order: 0 }, do: { kind: 'cut', link: first!.id } as const },
  ];
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions });
  const cold = phase(kernel, CUT_AT - 1);
  const used = heapUsed();
  const cut = phase(kernel, CUT_AT + 30 * SECOND);
  return [
    `${name}, ${digits(scenario.topology.nodes.length)} routers`,
    cold.events,
    cold.seconds,
    cut.events,
    cut.seconds,
    used / MEGABYTE,
  ];
}

/** The table of large networks. Kdl stands in it where its file is at hand. */
export function benchRouting(): string {
  const kdl = existsSync(KDL)
    ? [
        row(
          'Kdl',
          scenarioOf(
            asGraph(openFile('Kdl.graphml', readFileSync(KDL), registry)),
            { protocol: 'link-state' },
            registry,
          ),
        ),
      ]
    : [];
  return table(
    ['network', 'from cold: events', 'seconds', 'after a cut: events', 'seconds', 'heap in use, MB'],
    [...kdl, row('fat tree', fatTree(PORTS))],
  );
}
