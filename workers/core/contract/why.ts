/** Why something happened: from an event back to what it comes from, step by step. */
import type { TapeEvent } from '../model/event.ts';
import type { Intervention } from '../model/intervention.ts';
import type { Json } from '../util/json.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, NodeId } from '../model/topology.ts';
import type { PacketInFlight } from './tape.ts';

/** An event on the way from effect to cause. */
export type Reason = {
  readonly event: TapeEvent;
  /** The packet that was lost, where the event names it by id alone. */
  readonly packet?: PacketInFlight;
  /** The events between it and the next step, which are not told. */
  readonly via?: readonly number[];
};

/** What a timer waited before something went on. */
export type Wait = {
  readonly node: NodeId;
  readonly process: string;
  readonly timer: string;
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
};

/**
 * From the beginning of an operation to its end: where the time went. Waits, delays and the rest add up to the whole.
 */
export type Course = {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
  readonly waits: readonly Wait[];
  readonly queueing: Nanoseconds;
  readonly transmission: Nanoseconds;
  readonly propagation: Nanoseconds;
  /** Everything else: packets held by hand, link failures that had to be detected. */
  readonly rest: Nanoseconds;
  /** The last change to a forwarding table in this time, and the protocol that made it. */
  readonly rerouted: { readonly process: string; readonly time: Nanoseconds } | null;
  /** Which links its messages took, and which those took that were lost. */
  readonly links: readonly LinkId[];
  readonly lost: readonly LinkId[];
};

/**
 * The effect comes first; each is so because of the next. `missing`: why something has not come to where it is missed.
 */
export type Why = {
  readonly missing: readonly Reason[];
  readonly happened: readonly Reason[];
  /** Null where nothing is known to have begun, or it did not lead here. */
  readonly course: Course | null;
};

/** One thing that is otherwise: something was not done, or a setting has another value. */
export type Change =
  | { readonly kind: 'without'; readonly id: string; readonly do: Intervention }
  | { readonly kind: 'set'; readonly name: string; readonly value: Json };

/** What became of a loss when the run was played with one change. */
export type Trial = {
  readonly change: Change;
  readonly helps: boolean;
  /** How the same operation ended there; null where it has no end, or none that can be compared. */
  readonly end: TapeEvent | null;
};
