/** Placements: how a protocol is set up on a network that a user has drawn or opened. */
import type { JsonObject } from '../util/json.ts';
import type { InEachLanguage } from './presentation/language.ts';
import type { NetworkChange } from './intervention.ts';
import type { ParameterDraft } from './parameter.ts';
import type { NodeRole, Runs, Scenario, Source } from './scenario.ts';
import type { Nanoseconds } from './time.ts';
import type { NodeId, Topology } from './topology.ts';

/**
 * The texts of a placement. Slots: `{first}` is the node with the first role, `{second}` the next node, `{count}` the
 * number of nodes, and `{others}` the number without the first.
 */
export type PlacementText = {
  readonly title: InEachLanguage;
  /** The roles of the nodes, in a few words. */
  readonly roles: InEachLanguage;
  /** What to watch for while the protocol runs. */
  readonly watch: InEachLanguage;
  /** A first thing to try. */
  readonly try?: InEachLanguage;
};

/**
 * Decides which processes run on which nodes, and with which parameters. `placement.ts` in a protocol's folder exports
 * this.
 */
export type Placement = PlacementText & {
  /** The placement's name in a scenario's `runs`. */
  readonly name: string;
  /** The default placement, which is also offered first. */
  readonly usual?: true;
  /** The minimum number of nodes. On a smaller network no process runs. */
  readonly least: number;
  /** The maximum number of nodes. A larger network is refused, because the run would not fit into memory. */
  readonly most?: number;
  /**
   * The protocol computes routes between all nodes, so the file dialog and `netsplit routes` offer this placement.
   * `whole` restricts link costs to integers from 1 to 65,535. With `directed`, the protocol follows one-way links.
   */
  readonly routes?: { readonly costs: 'any' | 'whole'; readonly directed?: true };
  /** A time by which the routers have converged. A fault that a user makes before the run begins happens then. */
  readonly convergedBy?: Nanoseconds;
  /** The roles that the user can give a node. The last role is the default for all other nodes (`assignRoles`). */
  readonly nodeRoles?: readonly RoleChoice[];
  /**
   * Sets the protocol up on a network.
   * @param first the node chosen for the first role; by default the network's first node
   * @param having the nodes of one of `nodeRoles`
   */
  place(network: Topology, first: NodeId, having: (role: string) => readonly NodeId[]): Placed;
};

export type RoleChoice = { readonly name: string; readonly title: InEachLanguage };

/**
 * The role of each node. Until the user chooses, the node `first` has the first role, and the other nodes have the
 * further roles in their order.
 */
export function assignRoles(choices: readonly RoleChoice[], { nodes }: Topology, runs: Runs): readonly NodeRole[] {
  const names = choices.map(({ name }) => name);
  const ids = nodes.map(({ id }) => id);
  const first = ids.filter((id) => id === runs.first);
  const byOrder = [...new Set([...first, ...ids])]
    .slice(0, names.length)
    .map((node, at) => ({ node, role: names[at]! }));
  const chosen = new Map((runs.roles ?? byOrder).map(({ node, role }) => [node, role]));
  return names.length === 0
    ? []
    : ids.map((node) => ({ node, role: names.find((name) => name === chosen.get(node)) ?? names.at(-1)! }));
}

/** Sets a placement up on a network that has nodes. @returns null where no node has one of the roles that it needs */
export function placedOn(placement: Placement, network: Topology, runs: Runs): Placed | null {
  const { nodeRoles = [] } = placement;
  const roles = assignRoles(nodeRoles, network, runs);
  const having = (name: string): readonly NodeId[] => roles.flatMap(({ node, role }) => (role === name ? [node] : []));
  if (nodeRoles.slice(0, placement.least).some(({ name }) => having(name).length === 0)) return null;
  const first = network.nodes.find(({ id }) => id === runs.first) ?? network.nodes[0]!;
  return placement.place(network, first.id, having);
}

/** The parts of a scenario that a placement produces. */
export type Placed = Pick<Scenario, 'processes' | 'horizon'> &
  Partial<Pick<Scenario, 'workload'>> & {
    readonly parameters?: readonly ParameterDraft[];
    /** The initial playback speed. */
    readonly speed: Scenario['opening']['speed'];
  };

/** An edit of the scenario itself. Unlike an intervention, such an edit starts the run again from time 0. */
export type Drawing =
  | NetworkChange
  | { readonly kind: 'redraw'; readonly changes: readonly NetworkChange[] }
  /** Changes a node's label. Labels do not affect events, so all interventions stay valid. */
  | { readonly kind: 'rename'; readonly node: NodeId; readonly label: string }
  /**
   * Replaces the scenario by a short form, and all interventions by that form's own. With `rerun`, the seed and the
   * interventions that were added stay; no recording holds such an edit (`recordedBranches`).
   */
  | { readonly kind: 'source'; readonly source: Source; readonly rerun?: true }
  /** Changes settings, as `--set`, `--bug` and `--seed` do. */
  | { readonly kind: 'settings'; readonly set: JsonObject; readonly bugs?: readonly string[]; readonly seed?: number }
  /** Applies `changes` to the network, and places another protocol on the network. */
  | { readonly kind: 'run'; readonly runs: Runs; readonly changes: readonly NetworkChange[] };
