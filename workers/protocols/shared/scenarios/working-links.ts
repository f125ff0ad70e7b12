import { compareAddresses, type Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { LinkId, LinkSpec, NodeId } from '../../../core/model/topology.ts';

/** A warning may search all paths of each network, and a file may have thousands of events. */
const NETWORKS_MAX = 20;

type Network = {
  readonly links: readonly LinkSpec[];
  readonly cut: readonly LinkId[];
  readonly down: readonly NodeId[];
};

function withValues(link: LinkSpec, { from, set }: Extract<Intervention, { kind: 'set-link' }>): LinkSpec {
  const leaving = (end: 0 | 1) => ({
    ...link.directions[end],
    ...((from === undefined || from === link.ends[end]) && set),
  });
  return { ...link, directions: [leaving(0), leaving(1)] };
}

function changed(network: Network, action: Intervention): Network {
  const { links, cut, down } = network;
  switch (action.kind) {
    case 'set-link':
      return { ...network, links: links.map((link) => (link.id === action.link ? withValues(link, action) : link)) };
    case 'add-link':
      return { ...network, links: [...links, action.link] };
    case 'cut':
    case 'remove-link':
      return { ...network, cut: [...cut, action.link] };
    case 'partition':
      return { ...network, cut: [...cut, ...action.cuts.map(({ link }) => link)] };
    case 'restore':
      return { ...network, cut: cut.filter((link) => link !== action.link) };
    case 'heal':
      return { ...network, cut: cut.filter((link) => !action.links.includes(link)) };
    case 'crash':
    case 'stop':
    case 'remove-node':
      return { ...network, down: [...down, action.node] };
    case 'restart':
      return { ...network, down: down.filter((node) => node !== action.node) };
    case 'redraw':
      return action.changes.reduce(changed, network);
    default:
      return network;
  }
}

/** The links that work at the start, and after each of the first instants at which events change the network. */
export function workingLinks({ topology, interventions }: Scenario): readonly (readonly LinkSpec[])[] {
  let network: Network = { links: topology.links, cut: [], down: [] };
  const networks = new Set([network]);
  const sorted = interventions.toSorted((a, b) => compareAddresses(a.at, b.at));
  for (const [index, { at, do: action }] of sorted.entries()) {
    network = changed(network, action);
    if (sorted[index + 1]?.at.time !== at.time) networks.add(network);
    if (networks.size === NETWORKS_MAX) break;
  }
  return [...networks].map(({ links, cut, down }) =>
    links.filter(({ id, ends }) => !cut.includes(id) && !ends.some((end) => down.includes(end))),
  );
}
