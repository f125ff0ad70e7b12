import type { InEachLanguage } from './presentation/language.ts';
import type { AddressedIntervention } from './intervention.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { Range } from './setting.ts';
import type { Nanoseconds } from './time.ts';
import type { NodeId, Topology } from './topology.ts';

export const SCENARIO_VERSION = 1;

/** A sentence on what to watch, and a first thing to try. */
export type ScenarioText = { readonly title: string; readonly watch: string; readonly try: string };

/** A protocol on some nodes. */
export type ProcessSpec = {
  readonly protocol: string;
  readonly nodes: 'all' | readonly NodeId[];
  /** Laid over the protocol's defaults. */
  readonly config: JsonObject;
};

/** Something that `--set NAME=VALUE` and the page may change before a run. */
export type Parameter = Range & {
  readonly name: string;
  readonly default: Json;
  /**
   * Which protocols' configuration the value goes to, under which name; `nodes` also moves the process to the named
   * node.
   */
  readonly sets: readonly { readonly protocol: string; readonly config: string }[];
  readonly places?: { readonly protocol: string };
  /**
   * Its value is the protocol that runs in the place of the other choices, with those of their settings that it has as
   * well.
   */
  readonly exchanges?: true;
  /**
   * What other parameters become when this one is set and they are not: a trace is of no use to requests that come by a
   * law.
   */
  readonly implies?: JsonObject;
  /** How many nodes the configuration names under this name: as many as this number, or as this list has values. */
  readonly counts?: { readonly protocol: string; readonly config: string };
};

/** A request of a client, at a time known beforehand. */
export type WorkloadRequest = {
  readonly time: Nanoseconds;
  readonly node: NodeId;
  readonly process: string;
  readonly request: Json;
};

/**
 * What was put onto a drawn network, by its name (the first there is, without one), and the node that has the first
 * part in it. Nodes that come later take part as well.
 */
export type Runs = { readonly what?: string; readonly first?: NodeId };

/**
 * What may go wrong on one way while every order of events is tried. A message that may come `any` number of times
 * never leaves the network.
 */
export type Allowance = { readonly losses: number; readonly duplicates: number | 'any'; readonly crashes: number };

export type Scenario = {
  readonly version: typeof SCENARIO_VERSION;
  readonly id: string;
  /** Of a built-in scenario, and of what derives from one: goes up with every change of the definition. */
  readonly revision?: number;
  /** The id of its family. */
  readonly family: string;
  readonly text: InEachLanguage<ScenarioText>;
  readonly seed: number;
  readonly topology: Topology;
  readonly processes: readonly ProcessSpec[];
  /** Its processes follow from its network: whoever changes the one has the others put there anew. */
  readonly runs?: Runs;
  readonly parameters: readonly Parameter[];
  readonly workload: readonly WorkloadRequest[];
  /** What the scenario itself does to the network. */
  readonly interventions: readonly AddressedIntervention[];
  /** Bug switches that are on. */
  readonly bugs: readonly string[];
  /** Hops that a packet may make. */
  readonly ttl: number;
  /** Where a run ends unless told otherwise. */
  readonly horizon: Nanoseconds;
  /** What may go wrong when it is explored; without it, nothing. */
  readonly allows?: Partial<Allowance>;
  /**
   * How it is first shown: from when, how fast (virtual seconds a second, or 'even': every event the same time), what
   * selected.
   */
  readonly opening: {
    readonly time: Nanoseconds;
    readonly speed: number | 'even';
    readonly select?: NodeId;
    /** It waits to be stepped through, instead of playing. */
    readonly paused?: boolean;
    /** Values of parameters with which a second run is shown beside this one, on the same clock. */
    readonly beside?: JsonObject;
  };
};
