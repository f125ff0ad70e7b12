/** Checks a scenario's size against the limits of its protocols. */
import type { ProtocolEntry, Registry } from '../../core/model/protocol.ts';
import type { ProcessSpec, Scenario } from '../../core/model/scenario.ts';
import { defaultsOf } from '../../core/model/setting.ts';
import type { RouteMemory } from '../../core/model/size-limit.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { LinkSpec, NodeId, Topology } from '../../core/model/topology.ts';
import { InputError } from '../text/input-error.ts';
import type { Warning } from './warnings.ts';

/** The heap of a Web Worker, and of Node on a machine with much memory (bytes). */
const HEAP_MAX = 4096 * 1024 * 1024;

const GIGABYTE = 1024 * 1024 * 1024;

/** A warning for each protocol that runs on more nodes or links than it runs well. */
export function sizeWarnings(scenario: Scenario, registry: Registry): Warning[] {
  return registry.flatMap((entry): Warning[] => {
    if (!entry.limit) return [];
    const { nodes: most, links: mostLinks = Infinity } = entry.limit;
    const specs = scenario.processes.filter(({ protocol }) => protocol === entry.protocol.name);
    if (specs.length === 0) return [];
    const { nodes, links } = networkOf(specs, scenario.topology);
    const what = nameOf(entry);
    if (nodes.length > most) return [{ key: 'warning.many-nodes', args: { what, count: nodes.length, maximum: most } }];
    const maximum = Math.floor((most * mostLinks) / nodes.length);
    if (links.length <= maximum) return [];
    return [{ key: 'warning.many-links', args: { what, nodes: nodes.length, count: links.length, maximum } }];
  });
}

/**
 * @param until the end time of the run
 * @param heap the available heap in bytes
 * @throws InputError where the routes that the nodes are sure to have by then do not fit
 */
export function checkMemory(scenario: Scenario, registry: Registry, until: Nanoseconds, heap = HEAP_MAX): void {
  // A fault may keep the nodes from learning more.
  const time = scenario.interventions.reduce((earliest, { at }) => Math.min(earliest, at.time), until);
  for (const spec of scenario.processes) {
    const entry = registry.find(({ protocol }) => protocol.name === spec.protocol);
    const memory = entry?.limit?.memory;
    if (!entry || !memory) continue;
    const { nodes, links } = networkOf([spec], scenario.topology);
    // Everything fits, even if every node has a route to every node.
    if (nodes.length * (nodes.length * memory.bytes + 2 * links.length * memory.bytesPerLink) <= heap) continue;
    const reliable = links.filter(({ directions }) => directions.every(({ loss }) => loss === 0));
    const hops = memory.hops({ ...defaultsOf(entry.settings), ...spec.config }, time, worstOf(reliable));
    if (!exceeds(neighboursOf(nodes, reliable), hops, memory, heap)) continue;
    throw new InputError('size.memory', {
      what: nameOf(entry),
      count: nodes.length,
      gigabytes: Math.round(heap / GIGABYTE),
    });
  }
}

function nameOf({ protocol, presenter, placements = [] }: ProtocolEntry): string {
  return presenter.spelling ?? placements.find(({ name }) => name === protocol.name)?.title.en ?? protocol.name;
}

type Network = { readonly nodes: readonly NodeId[]; readonly links: readonly LinkSpec[] };

/** The nodes on which these processes run, and the links among them. */
function networkOf(specs: readonly ProcessSpec[], topology: Topology): Network {
  const nodes = new Set(
    specs.flatMap((spec) => (spec.nodes === 'all' ? topology.nodes.map(({ id }) => id) : spec.nodes)),
  );
  return { nodes: [...nodes], links: topology.links.filter(({ ends }) => ends.every((end) => nodes.has(end))) };
}

function worstOf(links: readonly LinkSpec[]): { readonly cost: number; readonly latency: Nanoseconds } {
  const directions = links.flatMap((link) => link.directions);
  return {
    cost: directions.reduce((most, { cost }) => Math.max(most, cost), 1),
    latency: directions.reduce((most, { latency, jitter }) => Math.max(most, latency + jitter), 0),
  };
}

function neighboursOf(nodes: readonly NodeId[], links: readonly LinkSpec[]): readonly (readonly number[])[] {
  const numbers = new Map(nodes.map((id, at) => [id, at]));
  const neighbours = nodes.map((): number[] => []);
  for (const { ends } of links) {
    const [a, b] = [numbers.get(ends[0])!, numbers.get(ends[1])!];
    neighbours[a]!.push(b);
    neighbours[b]!.push(a);
  }
  return neighbours;
}

/** Whether the routes to all nodes within `hops` hops exceed the heap. */
function exceeds(neighbours: readonly (readonly number[])[], hops: number, memory: RouteMemory, heap: number): boolean {
  let bytes = 0;
  for (const [node, own] of neighbours.entries()) {
    bytes += nodesWithin(neighbours, node, hops) * (memory.bytes + own.length * memory.bytesPerLink);
    if (bytes > heap) return true;
  }
  return false;
}

/** Breadth-first search. */
function nodesWithin(neighbours: readonly (readonly number[])[], source: number, hops: number): number {
  const distances = new Int32Array(neighbours.length).fill(-1);
  distances[source] = 0;
  const queue = [source];
  for (const node of queue) {
    if (distances[node]! >= hops) break;
    for (const next of neighbours[node]!) {
      if (distances[next] !== -1) continue;
      distances[next] = distances[node]! + 1;
      queue.push(next);
    }
  }
  return queue.length;
}
