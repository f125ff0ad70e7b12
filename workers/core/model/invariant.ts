import type { ConnectionCounts } from './packet.ts';
import type { Input, NoteArgs, TapeEvent } from './event.ts';
import type { NoteKey } from './note.ts';
import type { MetricName } from './presentation/texts.ts';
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

/** A read-only view of the whole simulation state, for invariants, metrics and charts. */
export interface WorldView {
  readonly time: Nanoseconds;
  /** The number of events so far. */
  readonly event: number;
  /** Ids of the nodes that are part of the network now, in their defined order. */
  readonly nodes: readonly NodeId[];
  isUp(node: NodeId): boolean;
  isPaused(node: NodeId): boolean;
  /** What a node's monotonic clock shows at a time that is not before the last event. */
  ownTime(node: NodeId, time: Nanoseconds): Nanoseconds;
  /** The current links, with their current parameters. */
  readonly links: readonly LinkSpec[];
  /**
   * Whether a packet sent from this end of the link reaches the other end: the direction is not cut, and both nodes are
   * up.
   */
  isLinkUsable(link: LinkId, from: NodeId): boolean;
  /** For each link in `links`, the counters from the first end to the second, and back. */
  readonly traffic: readonly (readonly [Traffic, Traffic])[];
  /**
   * The counters of the kernel's built-in reliable transport. Absent in the model checker (`explore`), which runs no
   * kernel.
   */
  readonly connections?: ConnectionCounts;
  /** The packet that was dropped last. Absent in the model checker too. */
  readonly lastDropped?: { readonly process: string; readonly message: Json } | undefined;
  /** The state of a process; undefined while the process is not running. */
  state(node: NodeId, process: string): Json | undefined;
  /** What a process would read from its disk if it started now. */
  disk(node: NodeId, process: string): Json | undefined;
  /** The messages of a protocol that are in flight: in packets, and in the buffers of transports such as TCP. */
  messages(process: string, senders?: ReadonlySet<NodeId>): readonly Json[];
  /**
   * The current configuration of a process, also on a node that is down or removed; undefined if there is no such
   * process.
   */
  config(node: NodeId, process: string): Json | undefined;
  routes(node: NodeId): Routes;
}

/**
 * Describes lost data: `node` never received the data that was produced at event number `from`. The page's "Why?"
 * analysis traces the loss from that event.
 */
export type Missing = {
  readonly node: NodeId;
  readonly from: number;
  /** The lost data normally reaches `node` through other nodes, so it may have been lost on the way to one of them. */
  readonly relayed?: true;
};

/** Optional details of an invariant's violation. */
export type Circumstances = {
  /**
   * With its current settings the system does not promise this invariant, as when a broker is allowed to lose messages.
   * The violation is recorded as a permitted loss, and does not fail the run.
   */
  readonly allowed?: true;
  readonly missing?: Missing;
};

export type ReportViolation = (args: NoteArgs, more?: Circumstances) => void;

/**
 * Selects events by their kind of input (`receive`) or by the key of a note. `persist` selects events that write to a
 * disk, and `routes` those that install routes; `intervention` also selects the `exit` of a node that was stopped.
 */
export type Trigger = Input['kind'] | 'persist' | 'routes' | NoteKey;

/**
 * A property of runs, checked by a reducer (`step`) over the events. The reducer's state is JSON, is saved in
 * simulation snapshots, and is not covered by the run's digest.
 */
export interface Invariant<Value extends Json = Json> {
  readonly name: string;
  /** Where the property is stated: a paper or an RFC, with the section. */
  readonly source: string;
  /** Default: `always`. */
  readonly sense?: 'always' | 'sometimes' | 'eventually';
  /** No crash, cut or load can violate this invariant, only a bug in the protocol's code. */
  readonly isSelfTest?: true;
  /** Which events `step` is called for. */
  readonly on: readonly Trigger[];
  readonly initial: Value;
  /**
   * Processes one event, and calls `broken` if the invariant is violated at that event.
   * @returns the check's next state
   */
  step(value: Value, event: TapeEvent, worldView: WorldView, broken: ReportViolation): Value;
  /**
   * Checks the current simulation state without any history. The model checker (`explore`) calls this for every state.
   * @returns the details of a violation, or null
   */
  wrong?(worldView: WorldView): NoteArgs | null;
  /**
   * Checks the simulation state when the run has become quiescent.
   * @param value the state that `step` has built; undefined in the model checker (`explore`), which keeps no history
   * @returns the details of a violation, or null
   */
  settled?(worldView: WorldView, value: Value | undefined): NoteArgs | null;
  /**
   * If set, this is a liveness check: `settled` must pass within this time after the last fault, whether or not the run
   * is quiescent by then. Null means that the time allowed is the length of the run. See `kernel/liveness.ts`.
   */
  readonly within?: Nanoseconds | null;
  /** For a `sometimes` check: whether the simulation is now in the state that some run should reach. */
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
  /** Whether the current settings leave the check nothing to test, so that "holds" would claim too much. */
  isOff?(worldView: WorldView): boolean;
  /** `step` is not called while the check is off, and begins with `initial` when a setting turns the check on. */
  readonly restsWhileOff?: true;
  /** Whether the situation that the check tests, such as a change of leader, has not occurred so far. */
  isUntried?(value: Value): boolean;
  /** For a check that is judged once, such as at the end of a test: when that was; null before. */
  judgedAt?(value: Value): Nanoseconds | null;
  /** For an `eventually` invariant: how soon after the last disturbance the protocol must have become quiescent. */
  readonly deadline?: Nanoseconds;
  /** Extra time to add to `deadline` if the processes are configured with slower timers than usual. */
  extension?(worldView: WorldView): Nanoseconds;
}

/**
 * Builds an invariant that depends only on the current simulation state, not on earlier events. The violation is
 * reported at the event that makes the state wrong, and again only when the `reason` among its details changes.
 * @param statement its `wrong` returns the details of a violation, or null
 */
export function ofState(
  statement: Pick<Invariant, 'name' | 'source' | 'on' | 'explain'> & Required<Pick<Invariant, 'wrong'>>,
): Invariant<string | null> {
  return {
    ...statement,
    initial: null,
    step(before, _event, worldView, broken) {
      const wrong = statement.wrong(worldView);
      const reason = wrong && String(wrong['reason'] ?? '');
      if (wrong && reason !== before) broken(wrong);
      return reason;
    },
  };
}

/**
 * Builds a liveness check: a property that must eventually hold. The check's state is the time since which the property
 * has been true; null while it is false.
 * @param holds tests the property; must not throw, even in an early state in which the property makes no sense yet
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

/**
 * Builds a check that some run reaches a certain state. The check's value is the time when that first happened, or
 * null.
 */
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
 * Why a check has no verdict. `budget`: its search was too long. `unrepaired`: a fault was never repaired. `early`: the
 * run ended too soon.
 */
export type Undecided = { readonly invariant: string; readonly why: 'budget' | 'unrepaired' | 'early' };

/**
 * A reducer over the events of a run. Metrics and charts with the same `on`, `initial` and `step` share one value.
 *
 * `step` and `read` are declared as methods, which TypeScript checks bivariantly, so that reducers of different value
 * types fit in one list. That is safe because a value is only passed to its own reducer's functions.
 */
export interface Fold<Value extends Json> {
  /** Which events `step` is called for. */
  readonly on: readonly Trigger[];
  readonly initial: Value;
  step(value: Value, event: TapeEvent): Value;
  /**
   * If present, `step` may mutate the parts of the value that this copies. The kernel makes the copy before it steps a
   * shared value: the initial one, a keyframe's, or one that was read.
   */
  copy?(value: Value): Value;
}

/** The reducer of a check, metric or chart that keeps nothing between events. */
export const stateless: Fold<null> = { on: [], initial: null, step: (value) => value };

/** A number derived from a run. The unit is part of the name (`delayMeanMs`), as in `--json`. */
export interface Metric<Value extends Json = Json> extends Omit<Fold<Value>, 'step'> {
  readonly name: MetricName;
  step(value: Value, event: TapeEvent, worldView: WorldView): Value;
  /** The metric is omitted in a scenario for which this is false. */
  readonly concerns?: (scenario: Scenario) => boolean;
  /** The metric is omitted if a lower protocol layer has a metric of the same name. */
  readonly isFallback?: true;
  /**
   * Computes the metric from the reducer's state.
   * @param work returns the protocol's request or message statistics: counts, delays and outages
   */
  read(value: Value, worldView: WorldView, work: () => AccountReading): number | null;
  /** The metric counts from the last change of the network. */
  readonly startsAnew?: true;
}

/**
 * The number of violations kept for each invariant. The first shows the cause, and later ones mostly repeat the first.
 */
export const VIOLATIONS_MAX = 20;
/**
 * The maximum number of allowed violations, such as message losses that the settings permit, stored per invariant.
 * Higher than `VIOLATIONS_MAX`, because each loss has its own cause and the page counts the losses.
 */
export const LOSSES_MAX = 500;

/** A violation of an invariant: the event at which it happened, and the arguments for the text that explains it. */
export type Violation = {
  readonly invariant: string;
  readonly event: number;
  readonly time: Nanoseconds;
  readonly args: NoteArgs;
  readonly missing?: Missing;
};

/** Which invariant was violated, and at which event and time. */
export type ViolationPlace = Pick<Violation, 'invariant' | 'event' | 'time'>;

/** The first violation of each invariant: later ones mostly repeat the first. */
export function firstViolations(violations: readonly ViolationPlace[]): ViolationPlace[] {
  return violations
    .filter(({ invariant }, at) => violations.findIndex((other) => other.invariant === invariant) === at)
    .map(({ invariant, event, time }) => ({ invariant, event, time }));
}
