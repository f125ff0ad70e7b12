import type { InEachLanguage } from './presentation/language.ts';
import type { Suggestion } from './presentation/suggestion.ts';
import type { AddressedIntervention } from './intervention.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { Range, SettingOf } from './setting.ts';
import type { Nanoseconds } from './time.ts';
import type { NodeId, Topology } from './topology.ts';

/** The version of the scenario file format. */
export const SCENARIO_VERSION = 1;

/** A scenario's title, a sentence on what to watch, and a first thing to try. */
export type ScenarioText = { readonly title: string; readonly watch: string; readonly try: string };

/** A protocol, and the nodes that run it. */
export type ProcessSpec = {
  readonly protocol: string;
  readonly nodes: 'all' | readonly NodeId[];
  /** Settings that override the protocol's defaults. */
  readonly config: JsonObject;
  /**
   * With 'messages', each message is one packet that arrives in order, and is retransmitted as TCP would do. The
   * protocol must handle the message `Reset`. Default: packets may be lost, unless another process such as TCP
   * transports them.
   */
  readonly transport?: 'messages';
  /**
   * The cluster of these processes, in a run with several clusters, such as two brokers. Each cluster has its own
   * checks.
   */
  readonly cluster?: string;
};

/**
 * A setting as a scenario offers it to `--set NAME=VALUE` and the settings dialog: with a name, and with where its value
 * goes. Range and default come from the protocol's declaration unless the scenario overrides them (`completeParameter`).
 */
export type Parameter = SettingOf<Range> & {
  readonly name: string;
  /**
   * The settings that receive the parameter's value. With `places`, the value names nodes, and the protocol's process
   * moves to those nodes.
   */
  readonly sets: readonly { readonly protocol: string; readonly config: string }[];
  readonly places?: { readonly protocol: string };
  /**
   * The value is a protocol's name. That protocol replaces the one that runs, and inherits the settings that both have.
   */
  readonly exchanges?: true;
  /**
   * Values for other parameters, applied when this parameter is set and the others are not. For example, setting a
   * trace switches arrivals to the trace.
   */
  readonly implies?: JsonObject;
  /**
   * A setting that lists nodes. The network grows or shrinks so that the list has as many nodes as this parameter's
   * number, or the length of this parameter's list.
   */
  readonly counts?: { readonly protocol: string; readonly config: string };
};

/** A client request that the scenario schedules in advance. */
export type WorkloadRequest = {
  readonly time: Nanoseconds;
  readonly node: NodeId;
  readonly process: string;
  readonly request: Json;
};

/**
 * The placement on a drawn network: `what` is the placement's name (default: the usual placement), and `first` is the
 * node with the first role. `roles` has the roles that somebody has chosen (`Placement.nodeRoles`).
 */
export type Runs = { readonly what?: string; readonly first?: NodeId; readonly roles?: readonly NodeRole[] };

export type NodeRole = { readonly node: NodeId; readonly role: string };

/**
 * The maximum number of faults on one path of `explore`. With `duplicates: 'any'`, a delivered message stays in the
 * network and can arrive again.
 */
export type Allowance = { readonly losses: number; readonly duplicates: number | 'any'; readonly crashes: number };

/**
 * The short form from which a scenario was expanded. `text` is the document as it was typed, kept for its comments and
 * layout; if the two differ, `document` counts.
 */
export type Source = { readonly document: JsonObject; readonly text?: string };

/** Everything that a run starts with: the network, the processes, the workload and the scripted interventions. */
export type Scenario = {
  readonly version: typeof SCENARIO_VERSION;
  readonly id: string;
  /**
   * The revision of the built-in scenario from which this scenario derives. Every change to a built-in definition,
   * except to its wording, raises the revision.
   */
  readonly revision?: number;
  /** The id of the scenario's family. */
  readonly family: string;
  readonly text: InEachLanguage<ScenarioText>;
  /** The action that the text `try` suggests, with its expected result. */
  readonly suggestion?: Suggestion;
  readonly seed: number;
  readonly topology: Topology;
  readonly processes: readonly ProcessSpec[];
  /**
   * Marks a drawn network: `processes` are derived from the topology by a placement, and are derived again after each
   * edit.
   */
  readonly runs?: Runs;
  readonly source?: Source;
  readonly parameters: readonly Parameter[];
  readonly workload: readonly WorkloadRequest[];
  /** The interventions that are part of the scenario. */
  readonly interventions: readonly AddressedIntervention[];
  /** Bug switches that are on. */
  readonly bugs: readonly string[];
  /** The maximum number of hops of a packet. */
  readonly ttl: number;
  /** The virtual time at which a run ends by default. */
  readonly horizon: Nanoseconds;
  /** The time after which a pending request or message counts as overdue. Default: derived from the run's delays. */
  readonly overdueAfter?: Nanoseconds;
  /** What must hold of the figures at the end (`expectation.ts`). */
  readonly expect?: readonly string[];
  /** The faults that `explore` may inject. Default: none. */
  readonly allows?: Partial<Allowance>;
  /**
   * How the page first shows the run: the start time, the speed (virtual seconds per second, or 'even' for equal time
   * per event), and the selected node.
   */
  readonly opening: {
    readonly time: Nanoseconds;
    readonly speed: number | 'even';
    readonly select?: NodeId;
    /** The run opens paused. */
    readonly paused?: boolean;
    /** Parameter values for a second run, which is shown beside this run on the same clock. */
    readonly beside?: JsonObject;
  };
};

/** The source of the algorithm that a scenario brings along. */
export function algorithmCode({ source }: Pick<Scenario, 'source'>): string | undefined {
  const code = source?.document['code'];
  return typeof code === 'string' ? code : undefined;
}

/** Removes the suggestion from a scenario that has been changed, because it was written for the original. */
export function withoutSuggestion({ suggestion: _suggestion, ...scenario }: Scenario): Scenario {
  if (!scenario.source) return scenario;
  const { suggestion: _written, ...document } = scenario.source.document;
  return { ...scenario, source: { ...scenario.source, document } };
}
