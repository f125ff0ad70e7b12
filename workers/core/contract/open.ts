/** Requests to open a run, and summaries of files. */
import type { CaptureOptions, PickedFile } from '../model/attachment.ts';
import type { NoteArgs } from '../model/event.ts';
import type { Json } from '../util/json.ts';
import type { PlacementText, RoleChoice } from '../model/placement.ts';
import type { Runs } from '../model/scenario.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { NodeId } from '../model/topology.ts';

/**
 * Opens a built-in scenario by id, or a scenario document (which the worker validates), with overrides of its settings.
 */
export type OpenRequest = {
  readonly scenario: string | Json;
  /** For a built-in scenario: the revision to open instead of the current one. */
  readonly revision?: number;
  readonly seed?: number;
  readonly set?: { readonly [parameter: string]: Json };
  readonly bugs?: readonly string[];
  /** Places another protocol on the scenario's network. */
  readonly runs?: Runs;
  /** The memory budget for keyframes in bytes (default: 256 MB). Runs that are open together share the budget. */
  readonly keyframeBudget?: number;
};

/** Opens a file. The optional fields only apply to a graph. */
export type OpenFileRequest = {
  readonly name: string;
  /** A capture is handed over unread, so that it need not be in memory. */
  readonly bytes: Uint8Array | PickedFile;
  /** The routing protocol to run. Default: the first that is offered. */
  readonly protocol?: string;
  readonly source?: NodeId;
  /** The edge attribute that holds the link cost. Default: cost 1 for every link. */
  readonly cost?: string;
  /** Costs are divided by this and rounded, to at least 1. */
  readonly costDivide?: number;
  /** Edges that have a direction and no opposite are one-way links. Default: they carry both ways. */
  readonly directed?: boolean;
  readonly capture?: CaptureOptions;
};

export type { CaptureOptions };

/** A file of packets, and whether all of them fit into a run. */
export type PacketsSummary = {
  readonly kind: 'packets';
  readonly packets: number;
  readonly seconds: number;
  readonly fits: boolean;
};

/** A protocol that computes the routes of any graph. */
export type GraphProtocol = {
  readonly name: string;
  /** The protocol starts from one source node. */
  readonly hasSource: boolean;
  /** The protocol needs integer costs. Costs that are too large are divided (`divisors`) and rounded. */
  readonly wholeCosts: boolean;
  /** The protocol follows one-way links. */
  readonly directed?: true;
  /** The maximum number of nodes, because of memory. */
  readonly most?: number;
};

/** The contents of a graph file, and the choices that the file dialog offers for the graph. */
export type GraphSummary = {
  readonly kind: 'graph';
  readonly nodes: readonly { readonly id: NodeId; readonly label: string }[];
  readonly links: number;
  /** Edge attributes that can be the cost. */
  readonly costs: readonly string[];
  readonly protocols: readonly GraphProtocol[];
  /**
   * By cost attribute, the divisor that brings the costs into the range of a protocol with integer costs; only where
   * needed.
   */
  readonly divisors: { readonly [cost: string]: number };
  /** Whether the file has positions of nodes, geographic or drawn. */
  readonly places: boolean;
  /** The number of directed edges without a reverse edge. */
  readonly oneWay: number;
  /** The number of links that are one-way if the graph is taken as directed. */
  readonly directable: number;
  /** The attribute that is most likely the cost. */
  readonly likelyCost?: string;
  /** The first links as they were read, each with its value of every attribute in `costs`. */
  readonly sample: readonly {
    readonly ends: readonly [string, string];
    readonly hasDirection: boolean;
    readonly values: readonly string[];
  }[];
  /** What the reader guessed or left out. */
  readonly notes: readonly { readonly key: string; readonly args: NoteArgs }[];
};

/** A placement that the page offers for a drawn network. */
export type Offer = PlacementText & {
  readonly what: string;
  /** The id of the placement's family. */
  readonly family: string;
  readonly least: number;
  readonly nodeRoles: readonly RoleChoice[];
  /** As in `Placement`; null where no routers exchange routes. */
  readonly convergedBy: Nanoseconds | null;
};

/** What the file dialog shows of a file before opening it. */
export type FileSummary =
  | GraphSummary
  | PacketsSummary
  | { readonly kind: 'scenario' | 'recording' | 'capture'; readonly title: string };
