/** What is asked for to open a run, and what a file offers. */
import type { Json } from '../util/json.ts';
import type { PlacementText } from '../model/placement.ts';
import type { Runs } from '../model/scenario.ts';
import type { NodeId } from '../model/topology.ts';

/**
 * What to run: a built-in scenario by id, or a scenario as such (validated by the worker), with settings laid over it.
 */
export type OpenRequest = {
  readonly scenario: string | Json;
  /** Of a built-in scenario that `open` is asked for: an earlier definition. */
  readonly revision?: number;
  readonly seed?: number;
  readonly set?: { readonly [parameter: string]: Json };
  readonly bugs?: readonly string[];
  /** Something else runs on its network. */
  readonly runs?: Runs;
  /** Bytes of keyframes to keep; 256 MB where nothing is said. Of several runs open at once each keeps its part. */
  readonly keyframeBudget?: number;
};

/**
 * A file that a person opened: a graph, with what should run on it, or a scenario or recording (then the rest is
 * ignored).
 */
export type OpenFileRequest = {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** The first that can run on a graph where nothing is said. */
  readonly protocol?: string;
  readonly source?: NodeId;
  /** The edge attribute that is the cost; 1 a hop where none is named. */
  readonly cost?: string;
  /** Costs are divided by this and rounded, to at least 1. */
  readonly costDivide?: number;
};

/** A protocol that finds the routes of any graph. */
export type GraphProtocol = {
  readonly name: string;
  /** It begins at one node. */
  readonly hasSource: boolean;
  /** It carries whole costs only: the others are divided (`divisors`) and rounded. */
  readonly wholeCosts: boolean;
  /** Of more nodes it would take too much memory. */
  readonly most?: number;
};

/** What a graph file offers to choose from, before it is run. */
export type GraphSummary = {
  readonly kind: 'graph';
  readonly nodes: readonly { readonly id: NodeId; readonly label: string }[];
  readonly links: number;
  /** Edge attributes that can be the cost. */
  readonly costs: readonly string[];
  readonly protocols: readonly GraphProtocol[];
  /** What to divide a cost by, by its name, where a protocol with whole costs cannot carry it as it is. */
  readonly divisors: { readonly [cost: string]: number };
  /** Whether the file says where nodes are, on Earth or on a drawing. */
  readonly places: boolean;
  /** Directed edges without one that leads back: each is used both ways. */
  readonly oneWay: number;
};

/** What can be put onto a network that somebody has drawn. */
export type Offer = PlacementText & {
  readonly what: string;
  /** The id of its family. */
  readonly family: string;
  readonly least: number;
};

export type FileSummary =
  | GraphSummary
  | { readonly kind: 'scenario' | 'recording' | 'capture'; readonly title: string };
