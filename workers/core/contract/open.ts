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
  /** Runs a different protocol on the scenario's network. */
  readonly runs?: Runs;
  /** The memory budget in bytes for keyframes (simulation snapshots), shared among all open runs. Default: 256 MB. */
  readonly keyframeBudget?: number;
};

/** A request to open a file. `capture` applies only to a packet capture, the other optional fields only to a graph. */
export type OpenFileRequest = {
  readonly name: string;
  /** The file's contents. A packet capture is passed as a file handle, so that it need not be loaded into memory. */
  readonly bytes: Uint8Array | PickedFile;
  /** The routing protocol to run on the graph. Default: the first of the protocols offered for graphs. */
  readonly protocol?: string;
  readonly source?: NodeId;
  /** The edge attribute that holds the link cost. Default: cost 1 for every link. */
  readonly cost?: string;
  /** Link costs are divided by this number and rounded, to at least 1. */
  readonly costDivide?: number;
  /** Treats a directed edge without a reverse edge as a one-way link. Default: every link works in both directions. */
  readonly directed?: boolean;
  /** Opens a drawing as the system that it shows. */
  readonly simulate?: true;
  readonly capture?: CaptureOptions;
};

export type { CaptureOptions };

/** A summary of a packet capture file. `fits`: the capture is small enough to be opened whole, as one run. */
export type PacketsSummary = {
  readonly kind: 'packets';
  readonly packets: number;
  readonly seconds: number;
  readonly fits: boolean;
};

/** A routing protocol that can run on any imported graph. */
export type GraphProtocol = {
  readonly name: string;
  /** The protocol computes routes from a single source node, which the user must choose. */
  readonly hasSource: boolean;
  /** The protocol needs integer link costs, so costs are rounded, and scaled down first if they are too large. */
  readonly wholeCosts: boolean;
  /** The protocol supports directed graphs: its routes respect one-way links. */
  readonly directed?: true;
  /** The maximum number of nodes that the protocol can handle without running out of memory. */
  readonly most?: number;
};

/** The contents of a graph file, and the choices that the file dialog offers for the graph. */
export type GraphSummary = {
  readonly kind: 'graph';
  readonly nodes: readonly { readonly id: NodeId; readonly label: string }[];
  readonly links: number;
  /** The names of the edge attributes that can be used as the link cost. */
  readonly costs: readonly string[];
  readonly protocols: readonly GraphProtocol[];
  /**
   * For each cost attribute with values too large for an integer-cost protocol: the divisor that brings them into
   * range.
   */
  readonly divisors: { readonly [cost: string]: number };
  /** Whether the file gives positions for its nodes, geographic or in a drawing. */
  readonly places: boolean;
  /** The number of directed edges without a reverse edge. */
  readonly oneWay: number;
  /** The number of links that are one-way if the graph is taken as directed. */
  readonly directable: number;
  /** The edge attribute that most likely holds the link cost. */
  readonly likelyCost?: string;
  /** A preview of the file's first links, each with its value for every candidate cost attribute. */
  readonly sample: readonly {
    readonly ends: readonly [string, string];
    readonly hasDirection: boolean;
    readonly values: readonly string[];
  }[];
  /** Messages for the user (translation key and arguments) on what the file's parser had to guess or skip. */
  readonly notes: readonly { readonly key: string; readonly args: NoteArgs }[];
  /** For a drawing that can run as a system: its parts. `isLikely`: some box is named or shaped like one. */
  readonly system?: {
    readonly parts: readonly { readonly name: string; readonly kind: string }[];
    readonly isLikely: boolean;
  };
};

/** A protocol that the user can choose to run on a hand-drawn network. The fields come from its `Placement`. */
export type Offer = PlacementText & {
  readonly what: string;
  /** The id of the protocol's family, which is its section in the scenario gallery. */
  readonly family: string;
  readonly least: number;
  readonly nodeRoles: readonly RoleChoice[];
  /** The time by which routing has converged; null if the set-up runs no routing protocol. */
  readonly convergedBy: Nanoseconds | null;
};

/** What the file dialog shows of a file before opening it. */
export type FileSummary =
  | GraphSummary
  | PacketsSummary
  | {
      readonly kind: 'scenario' | 'recording' | 'capture';
      readonly title: string;
      readonly skipped?: readonly string[];
    };
