import type { ConnectionCounts } from './packet.ts';
import type { NoteArgs, TapeEvent } from './event.ts';
import type { Json } from '../util/json.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, LinkSpec, NodeId } from './topology.ts';
import type { Routes } from './protocol.ts';
import type { Scenario } from './scenario.ts';
import type { AccountReading } from './work/reading.ts';

/**
 * Counters of one link direction: packets and bytes sent so far, and the sums of the parts of their delays (ns), as
 * computed when each packet was sent.
 */
export type Traffic = {
  readonly packets: number;
  readonly bytes: number;
  readonly queueing: Nanoseconds;
  readonly transmission: Nanoseconds;
  readonly propagation: Nanoseconds;
};

/** A read-only view of the whole simulated world, for invariants, metrics and charts. */
export interface WorldView {
  readonly time: Nanoseconds;
  /** The number of events so far. */
  readonly event: number;
  /** Ids of the nodes that are part of the network now, in their defined order. */
  readonly nodes: readonly NodeId[];
  isUp(node: NodeId): boolean;
  isPaused(node: NodeId): boolean;
  /** The current links, with their current parameters. */
  readonly links: readonly LinkSpec[];
  /**
   * Whether a packet sent from this end of the link reaches the other end: the direction is not cut, and both nodes are
   * up.
   */
  isLinkUsable(link: LinkId, from: NodeId): boolean;
  /** For each link in `links`, the counters from the first end to the second, and back. */
  readonly traffic: readonly (readonly [Traffic, Traffic])[];
  /** The counters of reliable messages; absent during `explore`, which runs no kernel. */
  readonly connections?: ConnectionCounts;
  /** The state of a process; undefined while the process is not running. */
  state(node: NodeId, process: string): Json | undefined;
  /** What a process would read from its disk if it started now. */
  disk(node: NodeId, process: string): Json | undefined;
  /** The messages of a protocol that are in flight: in packets, and in the buffers of carriers such as TCP. */
  messages(process: string, senders?: ReadonlySet<NodeId>): readonly Json[];
  /**
   * The current configuration of a process, also on a node that is down or removed; undefined if there is no such
   * process.
   */
  config(node: NodeId, process: string): Json | undefined;
  routes(node: NodeId): Routes;
}

/** `node` never received the data that event number `from` produced. "Why?" starts its search there. */
export type Missing = {
  readonly node: NodeId;
  readonly from: number;
  /** Other nodes pass the data on, so it may have been lost on the way to one of them. */
  readonly relayed?: true;
};

/** Optional details of a violation. */
export type Circumstances = {
  /**
   * With its current settings the system does not promise this invariant. The violation is recorded as a loss, and
   * fails no run.
   */
  readonly allowed?: true;
  readonly missing?: Missing;
};

/**
 * A property of runs, checked by a fold over events. The fold's value is JSON, is stored in keyframes, and is not part
 * of the digest.
 */
export interface Invariant<Value extends Json = Json> {
  readonly name: string;
  /** Paper and section, or RFC and section. */
  readonly source: string;
  readonly sense: 'always' | 'sometimes' | 'eventually';
  /**
   * The input kinds and note keys of the events that `step` is given; `persist` selects events that write to a disk.
   * `intervention` also selects the `exit` of a node that was stopped.
   */
  readonly on: readonly string[];
  readonly initial: Value;
  /**
   * Folds in one event, and calls `broken` if the invariant is violated at that event.
   * @returns the fold's next value
   */
  step(
    value: Value,
    event: TapeEvent,
    worldView: WorldView,
    broken: (args: NoteArgs, more?: Circumstances) => void,
  ): Value;
  /**
   * Checks the current world without any history; `explore` calls this for every state.
   * @returns the details of a violation, or null
   */
  wrong?(worldView: WorldView): NoteArgs | null;
  /**
   * Checks the world when the run has become quiescent.
   * @param value the fold's value; undefined during `explore`, whose states have no history
   * @returns the details of a violation, or null
   */
  settled?(worldView: WorldView, value: Value | undefined): NoteArgs | null;
  /**
   * Makes `settled` a liveness property, which is judged by time and not at rest (`kernel/liveness.ts`): how soon after
   * the last fault the property must hold; null for the length of the run.
   */
  readonly within?: Nanoseconds | null;
  /** With sense 'sometimes': whether the current world is the case that should be reached. */
  isReached?(worldView: WorldView): boolean;
  /** Whether the invariant applies to a scenario. Default: it does. */
  concerns?(scenario: Scenario): boolean;
  /** A violation's details as an English sentence, for the command line. */
  explain?(args: NoteArgs): string;
  /** Whether the check has exceeded its budget, and can no longer decide the invariant. */
  unknown?(value: Value): boolean;
  /**
   * The event from which the invariant is no longer checked, because a setting that the invariant assumes was changed;
   * null while it is checked.
   */
  lapsedAt?(value: Value): number | null;
  /** With sense 'eventually': how long after the last disturbance the protocol must have become quiescent. */
  readonly deadline?: Nanoseconds;
  /** The time that is added to `deadline` where the processes are configured with slower timers. */
  extension?(worldView: WorldView): Nanoseconds;
}

/**
 * An invariant that depends only on the current world, and needs no fold value.
 * @param statement `wrong` returns the details of a violation, or null
 */
export function ofState(
  statement: Pick<Invariant, 'name' | 'source' | 'on'> & Required<Pick<Invariant, 'wrong'>>,
): Invariant<null> {
  return {
    ...statement,
    sense: 'always',
    initial: null,
    step(value, _event, worldView, broken) {
      const wrong = statement.wrong(worldView);
      if (wrong) broken(wrong);
      return value;
    },
  };
}

/**
 * A liveness property. The fold's value is the time since which the property has been true; null while it is false.
 * @param holds never throws: a property may make no sense yet, which is no error before it is judged
 */
export function eventually(
  statement: Pick<Invariant, 'name' | 'source' | 'on' | 'concerns' | 'explain'> &
    Required<Pick<Invariant, 'within' | 'settled'>>,
  holds: (worldView: WorldView) => boolean = (worldView) => statement.settled(worldView, undefined) === null,
): Invariant<Nanoseconds | null> {
  return {
    ...statement,
    sense: 'eventually',
    initial: null,
    step: (since, { time }, worldView) => (holds(worldView) ? (since ?? time) : null),
  };
}

/** A case that some run should reach. The fold's value is the time at which it was first reached, or null. */
export function sometimes(
  statement: Pick<Invariant, 'name' | 'source' | 'on'> & Required<Pick<Invariant, 'isReached'>>,
): Invariant<Nanoseconds | null> {
  return {
    ...statement,
    sense: 'sometimes',
    initial: null,
    step: (first, { time }, worldView) => first ?? (statement.isReached(worldView) ? time : null),
  };
}

/**
 * Why a check has no verdict: its search has exceeded the `budget`, a fault is `unrepaired`, or the run has ended too
 * `early`.
 */
export type Undecided = { readonly invariant: string; readonly why: 'budget' | 'unrepaired' | 'early' };

/**
 * A value that is accumulated over the events of a run. Metrics and charts with the same `on`, `initial` and `step`
 * share one value. Only a fold's own functions are given its value, so folds of different types may stand in one list:
 * `step` and `read` are declared as methods to allow that.
 */
export interface Fold<Value extends Json> {
  /** The input kinds and note keys of the events that `step` is given. */
  readonly on: readonly string[];
  readonly initial: Value;
  step(value: Value, event: TapeEvent): Value;
}

/** A number derived from a run. The unit is part of the name (`delayMeanMs`), as in `--json`. */
export interface Metric<Value extends Json = Json> extends Fold<Value> {
  readonly name: string;
  /** Left out where a lower protocol has a metric of this name. */
  readonly isFallback?: true;
  /** @param work reads the account of the metric's protocol */
  read(value: Value, worldView: WorldView, work: () => AccountReading): number | null;
}

/**
 * The number of violations kept for each invariant. The first shows the cause, and later ones mostly repeat the first.
 */
export const VIOLATIONS_MAX = 20;
/**
 * The number of allowed losses kept for each invariant. Larger, because each loss has its own cause and the page counts
 * them.
 */
export const LOSSES_MAX = 500;

/** A violated invariant: where on the tape, and the arguments of the explaining text. */
export type Violation = {
  readonly invariant: string;
  readonly event: number;
  readonly time: Nanoseconds;
  readonly args: NoteArgs;
  readonly missing?: Missing;
};

/** Which invariant is violated, and where on the tape. */
export type ViolationPlace = Pick<Violation, 'invariant' | 'event' | 'time'>;

/** The first violation of each invariant: later ones mostly repeat the first. */
export function firstViolations(violations: readonly ViolationPlace[]): ViolationPlace[] {
  return violations
    .filter(({ invariant }, at) => violations.findIndex((other) => other.invariant === invariant) === at)
    .map(({ invariant, event, time }) => ({ invariant, event, time }));
}
