import type { Routes } from '../../../core/model/protocol.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import type { dijkstraSettings } from './settings.ts';
import type { StepEntry } from '../../../core/model/presentation/search-steps.ts';
import type { TriedLink } from '../../../core/model/presentation/process-view.ts';

export type Config = ConfigOf<typeof dijkstraSettings>;

/** A predecessor of a node v on a shortest path, and the link from the predecessor to v. */
export type Predecessor = { readonly node: NodeId; readonly link: LinkId };

/** What the search knows about a node v so far. */
export type Label = {
  /** d(v): the lowest path cost found so far; null while no path is known (∞). */
  readonly distance: number | null;
  /** The predecessors on all shortest paths of equal cost. */
  readonly predecessors: readonly Predecessor[];
  /** The node's position in the order in which nodes were settled, from 0; null while it is not settled. */
  readonly settled: number | null;
  /** Earlier paths to the node that shorter ones have since replaced. Stored for the textbook-style table of steps. */
  readonly replaced?: readonly StepEntry[];
};

/** An edge out of the node that was settled last, with its cost scaled so that sums are exact. */
export type Edge = { readonly link: LinkId; readonly to: NodeId; readonly cost: number };

export type State = {
  readonly source: NodeId;
  /** The number of searches begun. */
  readonly run: number;
  /** The factor that scales costs so that sums are exact (see `costScale`). */
  readonly scale: number;
  readonly phase: 'stepping' | 'done' | 'computed';
  readonly labels: Table<Label>;
  /** Distances of the nodes that are found and not settled. */
  readonly queue: Table<number>;
  readonly settled: number;
  /** The node settled last, whose edges are being relaxed. */
  readonly current: NodeId | null;
  readonly edges: readonly Edge[];
  /** How many of `edges` have been relaxed. */
  readonly relaxed: number;
  /** The edge that was relaxed last, for the page to show; reset to null when the next node is settled. */
  readonly tried: TriedLink | null;
  readonly routes: Routes;
  /** The forwarding table from before the current search. */
  readonly previous: Routes;
};

export type Timer = 'step';
