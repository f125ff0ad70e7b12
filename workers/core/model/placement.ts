/** How an algorithm is put onto a network that somebody has drawn or opened. */
import type { InEachLanguage } from './presentation/language.ts';
import type { NetworkChange } from './intervention.ts';
import type { ParameterDraft } from './parameter.ts';
import type { Runs, Scenario } from './scenario.ts';
import type { NodeId, Topology } from './topology.ts';

/**
 * What a person reads of it. In each text `{first}` is the node that has the first part, `{second}` the next one,
 * `{count}` how many there are, `{others}` how many besides the first.
 */
export type PlacementText = {
  readonly title: InEachLanguage;
  /** Which part the nodes take, in a few words. */
  readonly roles: InEachLanguage;
  /** What is to be seen when it runs. */
  readonly watch: InEachLanguage;
  /** A first thing to try. */
  readonly try?: InEachLanguage;
};

/** What stands in `put.ts` of a protocol's folder: which processes run where, and what may be set of them. */
export type Placement = PlacementText & {
  /** Its name in a scenario's `runs`. */
  readonly name: string;
  /** It runs where nobody has chosen anything yet, and is offered first. */
  readonly usual?: true;
  /** With fewer nodes nothing runs yet. */
  readonly least: number;
  /** With more nodes it takes more memory than a usual machine gives: it is refused. */
  readonly most?: number;
  /**
   * It finds the routes between all nodes: the dialog that opens a file offers it, and `netsplit routes` runs it. Some
   * protocols carry whole costs only, from 1 to 65,535.
   */
  readonly routes?: { readonly costs: 'any' | 'whole' };
  /** @param first the node that was chosen for the first part, or the first one of the network */
  place(network: Topology, first: NodeId): Placed;
};

export type Placed = Pick<Scenario, 'processes' | 'horizon'> &
  Partial<Pick<Scenario, 'workload'>> & {
    readonly parameters?: readonly ParameterDraft[];
    /** How fast it is shown at first. */
    readonly speed: Scenario['opening']['speed'];
  };

/** A change of what a run begins with. */
export type Drawing =
  | NetworkChange
  | { readonly kind: 'redraw'; readonly changes: readonly NetworkChange[] }
  /** A name means nothing to a run: what was done in it stays. */
  | { readonly kind: 'rename'; readonly node: NodeId; readonly label: string }
  /** Something else runs, on the network as it is after these changes. */
  | { readonly kind: 'run'; readonly runs: Runs; readonly changes: readonly NetworkChange[] };
