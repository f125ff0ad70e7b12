import type { InEachLanguage } from './presentation/language.ts';
import type { Slider } from './presentation/slider.ts';
import type { StageView } from './presentation/stage-view.ts';
import type { Suggestion } from './presentation/suggestion.ts';
import type { AddressedIntervention } from './intervention.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { Range, SettingOf } from './setting.ts';
import type { Nanoseconds } from './time.ts';
import type { NodeId, Topology } from './topology.ts';

/** The version of the scenario file format. */
export const SCENARIO_VERSION = 1;

/** A scenario's title, a sentence on what to watch, and the question that it asks (`try`). */
export type ScenarioText = { readonly title: string; readonly watch: string; readonly try: string };

/** A protocol, and the nodes that run it. */
export type ProcessSpec = {
  readonly protocol: string;
  readonly nodes: 'all' | readonly NodeId[];
  /** Settings that override the protocol's defaults. */
  readonly config: JsonObject;
  /**
   * With 'messages', the protocol uses the built-in reliable transport: each message is one packet that arrives in
   * order, and is retransmitted as TCP would do. The protocol must then handle the message `Reset`, which reports a
   * broken connection. Default: packets may be lost, unless another process such as TCP transports them.
   * 'connected' is the same, but a handshake takes no time.
   */
  readonly transport?: 'messages' | 'connected';
  /**
   * The cluster of these processes, in a run with several clusters, such as two brokers. Each cluster has its own
   * checks.
   */
  readonly cluster?: string;
};

/**
 * A setting that a scenario exposes to `--set NAME=VALUE` and the settings dialog: its name, and the protocol settings
 * that receive its value. Range and default come from the protocol's declaration unless the scenario overrides them
 * (`completeParameter`).
 */
export type Parameter = SettingOf<Range> & {
  readonly name: string;
  /**
   * The protocol settings that receive the parameter's value. With `places`, the value is one or more node ids, and
   * that protocol's process is moved to those nodes.
   */
  readonly sets: readonly { readonly protocol: string; readonly config: string }[];
  readonly places?: { readonly protocol: string };
  /**
   * The parameter's value is a protocol's name. Setting it swaps that protocol in for the current one, keeping the
   * values of the settings that both have.
   */
  readonly exchanges?: true;
  /**
   * Values that other parameters take when the user sets this parameter but not them. For example, giving a trace file
   * also switches the arrival process to that trace.
   */
  readonly implies?: JsonObject;
  /**
   * Set on a parameter that resizes the network, such as the number of servers. Names the protocol setting that lists
   * those nodes. Nodes are added or removed until their number equals the parameter's value (for a list: its length).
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
 * The user's choice of what runs on a hand-drawn network. `what` is the name of a `Placement` (omitted for the
 * default), `first` is the node that gets its first role, and `roles` has the roles that the user assigned explicitly.
 */
export type Runs = {
  readonly what?: string;
  readonly first?: NodeId;
  readonly roles?: readonly NodeRole[];
  /** Adds the placement's traffic. Drawings of earlier releases have none. */
  readonly traffic?: true;
  /** Where that traffic comes from. It goes to `first`. */
  readonly sender?: NodeId;
};

export type NodeRole = { readonly node: NodeId; readonly role: string };

/**
 * The maximum number of faults of each kind that the model checker (`explore`) injects on one path. With `duplicates:
 * 'any'`, a delivered message stays in the network and can arrive again.
 */
export type Allowance = { readonly losses: number; readonly duplicates: number | 'any'; readonly crashes: number };

/**
 * The concise, user-written document (short form) from which a scenario was expanded. `text` is that document as typed,
 * kept for its comments and layout; if the two differ, `document` wins.
 */
export type Source = { readonly document: JsonObject; readonly text?: string };

/** Everything that a run starts with: the network, the processes, the workload and the scripted interventions. */
export type Scenario = {
  readonly version: typeof SCENARIO_VERSION;
  /** A built-in scenario's steps and view load later: its family's `key-steps.ts` and `stage-views.ts` have this id. */
  readonly id: string;
  /**
   * The revision of the built-in scenario from which this scenario derives. Every change to a built-in definition,
   * except to its wording, raises the revision.
   */
  readonly revision?: number;
  /** The id of the scenario's protocol family, which is its section in the gallery. */
  readonly family: string;
  readonly text: InEachLanguage<ScenarioText>;
  /** The action that goes with the question `text.try`, and the answer. */
  readonly suggestion?: Suggestion;
  /** The view that explains the run. Default: the one in its family's `stage-views.ts`. */
  readonly view?: StageView;
  /** The settings that stand under the picture. Default: those in its family's `sliders.ts`. */
  readonly sliders?: readonly Slider[];
  readonly seed: number;
  readonly topology: Topology;
  readonly processes: readonly ProcessSpec[];
  /**
   * Set for a network that the user has drawn: the protocol set-up from which `processes` is generated, and regenerated
   * after each edit of the topology.
   */
  readonly runs?: Runs;
  readonly source?: Source;
  readonly parameters: readonly Parameter[];
  readonly workload: readonly WorkloadRequest[];
  /** The interventions that are part of the scenario. */
  readonly interventions: readonly AddressedIntervention[];
  /** The names of the deliberate protocol bugs that are switched on. */
  readonly bugs: readonly string[];
  /** The maximum number of hops of a packet. */
  readonly ttl: number;
  /** The virtual time at which a run ends by default. */
  readonly horizon: Nanoseconds;
  /** The time after which a pending request or message counts as overdue. Default: derived from the run's delays. */
  readonly overdueAfter?: Nanoseconds;
  /** Assertions on the metrics at the end of the run, such as `reliability >= 99.9%`. */
  readonly expect?: readonly string[];
  /** The faults that the model checker (`explore`) may inject. Default: none. */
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

/** The source code of the user's algorithm, if the scenario includes one. */
export function algorithmCode({ source }: Pick<Scenario, 'source'>): string | undefined {
  const code = source?.document['code'];
  return typeof code === 'string' ? code : undefined;
}

/** Removes the suggested experiment from an edited scenario, because the suggestion was written for the original. */
export function withoutSuggestion({ suggestion: _suggestion, ...scenario }: Scenario): Scenario {
  if (!scenario.source) return scenario;
  const { suggestion: _written, ...document } = scenario.source.document;
  return { ...scenario, source: { ...scenario.source, document } };
}

export function longestRoundTrip({ topology }: Scenario): Nanoseconds {
  const roundTrip = ({ directions }: Scenario['topology']['links'][number]): Nanoseconds =>
    directions.reduce((sum, { latency, jitter }) => sum + latency + jitter, 0);
  return topology.links.reduce((longest, link) => Math.max(longest, roundTrip(link)), 0);
}
