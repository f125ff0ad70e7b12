/** A placement is a recipe for setting a protocol up on any network that a user has drawn or imported. */
import type { Renumbered } from './retarget.ts';
import type { JsonObject } from '../util/json.ts';
import type { InEachLanguage } from './presentation/language.ts';
import type { NetworkChange } from './intervention.ts';
import type { ParameterDraft } from './parameter.ts';
import type { NodeRole, Runs, Scenario, Source } from './scenario.ts';
import type { Nanoseconds } from './time.ts';
import type { NodeId, Topology } from './topology.ts';

/**
 * The texts that describe a `Placement` to the user. They may contain these placeholders: `{first}` (the node with the
 * first role), `{second}` (the next node), `{count}` (the number of nodes) and `{others}` (`{count}` minus one).
 */
export type PlacementText = {
  readonly title: InEachLanguage;
  /** A few words for the user on which node does what. */
  readonly roles: InEachLanguage;
  /** What to watch for while the protocol runs. */
  readonly watch: InEachLanguage;
  /** A suggestion of what the user could try first. */
  readonly try?: InEachLanguage;
};

/**
 * Decides which processes run on which nodes, and with which parameters. `placement.ts` in a protocol's folder exports
 * this.
 */
export type Placement = PlacementText & {
  /** The name by which a scenario selects this set-up, in `runs.what`. */
  readonly name: string;
  /** This is the default set-up for a drawn network, and comes first in the list of choices. */
  readonly usual?: true;
  /** The minimum number of nodes that the protocol needs. On a smaller network no process is started. */
  readonly least: number;
  /** The maximum number of nodes. A larger network is refused, because the run would not fit into memory. */
  readonly most?: number;
  /**
   * The protocol computes routes between all nodes, so the file dialog and `netsplit routes` offer it for imported
   * graphs. `costs: 'whole'` restricts link costs to integers from 1 to 65,535. With `directed`, the protocol respects
   * one-way links.
   */
  readonly routes?: { readonly costs: 'any' | 'whole'; readonly directed?: true };
  /**
   * A time by which the routers have converged. A fault that the user adds before the run has begun is scheduled for
   * this time.
   */
  readonly convergedBy?: Nanoseconds;
  /** Processes that send data over the routes, for a protocol that sends none of its own. */
  traffic?(network: Topology, first: NodeId, sender?: NodeId): Scenario['processes'];
  /** The roles that the user can give a node. The last role is the default for all other nodes (`assignRoles`). */
  readonly nodeRoles?: readonly RoleChoice[];
  /**
   * Sets the protocol up on a network.
   * @param first the node chosen for the first role; by default the network's first node
   * @param having returns the nodes that have a given role from `nodeRoles`
   */
  place(network: Topology, first: NodeId, having: (role: string) => readonly NodeId[]): Placed;
};

export type RoleChoice = { readonly name: string; readonly title: InEachLanguage };

/**
 * The role of each node. Unless the user has chosen roles, `runs.first` gets the first role, the next nodes get the
 * following roles in order, and all remaining nodes get the last role.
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

/**
 * Sets a protocol up on a network, which must have at least one node.
 * @returns null if a role that the protocol requires is given to no node
 */
export function placedOn(placement: Placement, network: Topology, runs: Runs): Placed | null {
  const { nodeRoles = [] } = placement;
  const roles = assignRoles(nodeRoles, network, runs);
  const having = (name: string): readonly NodeId[] => roles.flatMap(({ node, role }) => (role === name ? [node] : []));
  if (nodeRoles.slice(0, placement.least).some(({ name }) => having(name).length === 0)) return null;
  const first = network.nodes.find(({ id }) => id === runs.first) ?? network.nodes[0]!;
  const placed = placement.place(network, first.id, having);
  const traffic = (runs.traffic && placement.traffic?.(network, first.id, runs.sender)) ?? [];
  return { ...placed, processes: [...placed.processes, ...traffic] };
}

/** The fields of a scenario that result from setting a protocol up on a network. */
export type Placed = Pick<Scenario, 'processes' | 'horizon'> &
  Partial<Pick<Scenario, 'workload'>> & {
    readonly parameters?: readonly ParameterDraft[];
    /** The initial playback speed. */
    readonly speed: Scenario['opening']['speed'];
  };

/** What a run goes on with after an edit of its source. */
export type Kept = Pick<Scenario, 'seed' | 'bugs' | 'horizon' | 'interventions'> & {
  /** The user's interventions whose target is gone, or which would overwrite an edited setting. */
  readonly dropped: Scenario['interventions'];
  /** The new instances that escape a fault which names each of the others. */
  readonly spared?: readonly NodeId[];
};

/** An edit of the scenario itself. Unlike an intervention, such an edit starts the run again from time 0. */
export type Drawing =
  | NetworkChange
  | { readonly kind: 'redraw'; readonly changes: readonly NetworkChange[] }
  /** Changes a node's label. Labels do not affect events, so all interventions stay valid. */
  | { readonly kind: 'rename'; readonly node: NodeId; readonly label: string }
  /**
   * Replaces the scenario and all interventions by those of an edited source document. With `rerun`, the seed and the
   * user's own interventions stay: the worker replaces it and `renumbered` by `kept`, which a recording can store.
   */
  | {
      readonly kind: 'source';
      readonly source: Source;
      readonly rerun?: true;
      readonly renumbered?: Renumbered;
      readonly kept?: Kept;
    }
  /**
   * Changes settings, as `--set`, `--bug` and `--seed` do. With `replacesLive`, they take the place of the user's live
   * changes of the same settings. After a change `bySlider`, the playhead and the key steps stay with the same story.
   */
  | {
      readonly kind: 'settings';
      readonly set: JsonObject;
      readonly bugs?: readonly string[];
      readonly seed?: number;
      readonly replacesLive?: true;
      readonly bySlider?: true;
    }
  /** Applies `changes` to the network, and sets up a different protocol on it. */
  | { readonly kind: 'run'; readonly runs: Runs; readonly changes: readonly NetworkChange[] };
