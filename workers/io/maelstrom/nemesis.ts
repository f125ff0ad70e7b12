/**
 * The faults of a test. As in Maelstrom, the first begins at once, and repairs and faults alternate at intervals that
 * are uniform in [0, 2 × interval). Clients and services are never cut off.
 */
import { drawBelow, nameWords, seedKey } from '../../core/kernel/draws.ts';
import type { AddressedIntervention, Cut, Intervention } from '../../core/model/intervention.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import type { LinkSpec, NodeId, Topology } from '../../core/model/topology.ts';
import { MAELSTROM, type Config } from '../../protocols/maelstrom/maelstrom/settings.ts';
import { programNetwork } from '../../protocols/maelstrom/maelstrom/state.ts';
import type { Random } from '../../protocols/maelstrom/workloads/workload.ts';

/** A fault and its repair. */
type Fault = readonly [Intervention, Intervention];

/** The nodes are in a random order. */
type Network = { readonly nodes: readonly NodeId[]; readonly links: readonly LinkSpec[] };

/** Whether the node at one index of that order cannot receive from the node at another. */
type Deafness = (receiver: number, sender: number) => boolean;

/** The id of the intervention that heals all links before the final reads. */
export const FINAL_HEAL = 'final-heal';

const LOSS = 0.3;
const DUPLICATION = 0.5;

function shuffled(nodes: readonly NodeId[], random: Random): readonly NodeId[] {
  const left = [...nodes];
  return nodes.map(() => left.splice(random(left.length), 1)[0]!);
}

function partition({ nodes, links }: Network, isDeaf: Deafness): Fault | null {
  const cuts = links.flatMap(({ id: link, ends }): readonly Cut[] => {
    const [first, second] = [nodes.indexOf(ends[0]), nodes.indexOf(ends[1])];
    const [forward, backward] = [isDeaf(second, first), isDeaf(first, second)];
    if (forward === backward) return forward ? [{ link }] : [];
    return [{ link, from: ends[forward ? 0 : 1] }];
  });
  if (cuts.length === 0) return null;
  return [
    { kind: 'partition', cuts },
    { kind: 'heal', links: cuts.map(({ link }) => link) },
  ];
}

function apart(count: number): Deafness {
  return (receiver, sender) => receiver < count !== sender < count;
}

/** Each node is connected to a majority of its neighbours on a ring, and all these majorities differ. */
function majoritiesRing(count: number): Deafness {
  const majority = Math.floor(count / 2) + 1;
  return (receiver, sender) => (sender - receiver + Math.floor(majority / 2) + count) % count >= majority;
}

/** Maelstrom's four: one node alone, less than a third apart, a majority against a minority, and the ring. */
function partitionsOf(count: number): readonly Deafness[] {
  return [apart(1), apart(Math.floor((count - 1) / 3)), apart(Math.floor(count / 2)), majoritiesRing(count)];
}

function changed({ links }: Network, parameter: 'loss' | 'duplication', value: number): Fault | null {
  const setAll = (valueOf: (link: LinkSpec) => number): Intervention => ({
    kind: 'redraw',
    changes: links.map((link) => ({ kind: 'set-link', link: link.id, set: { [parameter]: valueOf(link) } })),
  });
  return links.length === 0 ? null : [setAll(() => value), setAll(({ directions }) => directions[0][parameter])];
}

/** @returns null where the network is too small for the fault */
function faultOf(kind: Config['nemesis'][number], network: Network, random: Random): Fault | null {
  const { length } = network.nodes;
  const node = network.nodes[0]!;
  const asked = (request: string): Intervention => ({
    kind: 'request',
    node,
    process: MAELSTROM,
    request: { kind: request },
  });
  switch (kind) {
    case 'partition':
      return partition(network, partitionsOf(length)[random(4)]!);
    case 'one-way': {
      const deaf = 1 + random(Math.max(1, length - 1));
      return partition(network, (receiver, sender) => receiver < deaf && sender >= deaf);
    }
    case 'loss':
      return changed(network, 'loss', LOSS);
    case 'duplicate':
      return changed(network, 'duplication', DUPLICATION);
    case 'pause':
      return [asked('pause'), asked('resume')];
    case 'crash':
      return [
        { kind: 'crash', node },
        { kind: 'restart', node },
      ];
  }
}

/** Each fault with its repair, which comes at the time limit at the latest. */
export function nemesisOf(config: Config, topology: Topology, seed: number): (readonly AddressedIntervention[])[] {
  const { nemesis, nemesisInterval, timeLimit } = config;
  const { nodes, links } = programNetwork(topology, config);
  if (nemesis.length === 0 || nodes.length === 0) return [];
  const [key, whose] = [seedKey(seed), nameWords('nemesis')];
  let draws = 0;
  const random: Random = (below) => drawBelow(key, whose, draws++, 0, below);
  const distance = (): number => MILLISECOND * (1 + random(Math.ceil((2 * nemesisInterval) / MILLISECOND)));
  const ids = nodes.map(({ id }) => id);
  const faults: (readonly AddressedIntervention[])[] = [];
  // The `init` and `topology` messages are done within the first millisecond.
  for (let time = MILLISECOND; time < timeLimit; time += distance()) {
    const fault = faultOf(nemesis[random(nemesis.length)]!, { nodes: shuffled(ids, random), links }, random);
    const [id, begin] = [`nemesis-${faults.length + 1}`, time];
    time = Math.min(timeLimit, time + distance());
    if (!fault) continue;
    faults.push([
      { id, at: { time: begin, done: 0, order: 0 }, do: fault[0] },
      { id: `${id}.1`, at: { time, done: 0, order: 0 }, do: fault[1] },
    ]);
  }
  return faults;
}
