import type { NoteArgs, TapeEvent } from './event.ts';
import type { Json } from '../util/json.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, LinkSpec, NodeId } from './topology.ts';
import type { Routes } from './protocol.ts';

/**
 * What was sent over a link in one direction so far, and what its parts of the delay add up to (ns), as far as that was
 * known when it left.
 */
export type Traffic = {
  readonly packets: number;
  readonly bytes: number;
  readonly queueing: Nanoseconds;
  readonly transmission: Nanoseconds;
  readonly propagation: Nanoseconds;
};

/** The world as a check may see it: everything, but only to read. */
export interface WorldView {
  readonly time: Nanoseconds;
  /** Ids of the nodes that are part of the network now, in their defined order. */
  readonly nodes: readonly NodeId[];
  isUp(node: NodeId): boolean;
  /** Links with the parameters that they have now. */
  readonly links: readonly LinkSpec[];
  /** Whether a packet that enters this link at this end gets to the other one (not cut, both ends up). */
  isLinkUsable(link: LinkId, from: NodeId): boolean;
  /**
   * From the first end of the link to the second, and back; of the links that are part of the network now, in their
   * order.
   */
  readonly traffic: readonly (readonly [Traffic, Traffic])[];
  /** The state of a process, or undefined where it does not run. */
  state(node: NodeId, process: string): Json | undefined;
  /**
   * The configuration of a process as it stands, whether its node is up, down or removed; undefined where there is no
   * such process.
   */
  config(node: NodeId, process: string): Json | undefined;
  routes(node: NodeId): Routes;
}

/** What happened at the event `from` has not come to this node. */
export type Missing = { readonly node: NodeId; readonly from: number };

/** What else is known where a statement is false. */
export type Circumstances = {
  /**
   * The system, as it is set, does not promise it: that is a loss and no failure. It is told, and no run ends there.
   */
  readonly allowed?: true;
  readonly missing?: Missing;
};

/**
 * A statement about runs, as a fold over events.
 * Its value is JSON and stands in keyframes, outside the digest.
 */
export interface Invariant<Value extends Json = Json> {
  readonly name: string;
  /** Paper and section, or RFC and section. */
  readonly source: string;
  readonly sense: 'always' | 'sometimes' | 'eventually';
  /** Input kinds and note keys that it wants to see; `persist` for the events that write to a disk. */
  readonly on: readonly string[];
  readonly initial: Value;
  /** @returns the next value; calls `broken` when the statement is false at this event. */
  step(
    value: Value,
    event: TapeEvent,
    worldView: WorldView,
    broken: (args: NoteArgs, more?: Circumstances) => void,
  ): Value;
  /**
   * What is wrong with the world as it stands, as far as that can be told without what went before: `explore` judges
   * every state by it.
   */
  wrong?(worldView: WorldView): NoteArgs | null;
  /**
   * Judged when the run has become quiescent.
   * @param value what was folded so far; undefined where states are explored, which have no past
   * @returns what is wrong, or null
   */
  settled?(worldView: WorldView, value: Value | undefined): NoteArgs | null;
  /**
   * Whether its value says that it gave up: it ran out of its budget and cannot tell any more whether the statement is
   * true.
   */
  unknown?(value: Value): boolean;
  /**
   * The event from which on it is judged no longer, because what it assumes was changed there; null while it is judged.
   */
  lapsedAt?(value: Value): number | null;
  /** With sense 'eventually': how long after the last disturbance the run must have become quiescent. */
  readonly deadline?: Nanoseconds;
}

/**
 * An invariant that needs no memory: a statement about the world as it stands, whatever went before.
 * @param statement `wrong` tells what is wrong with the world, or null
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
  read(value: Value, worldView: WorldView): number | null;
}

/** Violations of one invariant that are kept: the first is the cause, and later ones mostly repeat it. */
export const VIOLATIONS_MAX = 20;
/** Allowed losses are kept longer: each has a cause of its own, and the page counts them. */
export const LOSSES_MAX = 500;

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
