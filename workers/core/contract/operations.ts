/** The operations of a run's clients, with the result of the linearizability check. */
import type { Nanoseconds } from '../model/time.ts';
import type { NodeId } from '../model/topology.ts';

/** One operation of a client, with its result. */
export type ClientOperation = {
  readonly client: NodeId;
  /** The operation's sequence number among this client's operations. */
  readonly request: number | null;
  readonly key: string;
  /** The operation as a short text, with the value read if there is one: `x = 3`. */
  readonly text: string;
  /**
   * The operation's result. `fail`: it certainly had no effect. `info`: its effect is unknown. `open`: no answer yet.
   */
  readonly outcome: 'ok' | 'fail' | 'info' | 'open';
  /**
   * The time of the invocation. `returnedAt` is the time of the response or timeout; null while the operation is open.
   */
  readonly invokedAt: Nanoseconds;
  readonly returnedAt: Nanoseconds | null;
  readonly invokedEvent: number;
  readonly returnedEvent: number | null;
  /**
   * An index into the history's `orders`: the longest valid linearization that contains this operation. Null for an
   * operation that the check ignores: one that failed, or a read without an answer.
   */
  readonly order: number | null;
};

/** The longest valid linearization that was found for some operations on one key. */
export type OperationOrder = {
  readonly key: string;
  /**
   * The operations in linearization order, as indices into `OperationHistory.operations`. Operations too old to be in
   * that list are left out, and counted in `before`.
   */
  readonly operations: readonly number[];
  readonly before: number;
  /** The key's value after the operations of this linearization, as text. */
  readonly value: string;
  /**
   * The index of the operation at which the linearizability check got stuck: the operation had to come next in the
   * order, but its result did not fit. Null if all operations were ordered; −1 if the operation is too old to be
   * listed.
   */
  readonly blocked: number | null;
};

/** The operations of a run's clients, and whether the history is linearizable. */
export type OperationHistory = {
  /** The newest 2,000 operations, in the order of their invocations. */
  readonly operations: readonly ClientOperation[];
  /** The number of older operations that are omitted from `operations`. */
  readonly before: number;
  readonly orders: readonly OperationOrder[];
  readonly keys: readonly { readonly key: string; readonly verdict: 'linearizable' | 'violation' | 'unknown' }[];
};
