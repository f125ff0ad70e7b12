/** What the clients of a run asked and were answered. */
import type { Nanoseconds } from '../model/time.ts';
import type { NodeId } from '../model/topology.ts';

/** One operation of a client, as it was asked and answered. */
export type ClientOperation = {
  readonly client: NodeId;
  /** Its number among the client's operations. */
  readonly request: number | null;
  readonly key: string;
  /** What was asked, with what was read where it was answered: `x = 3`. */
  readonly text: string;
  /** `fail`: surely without effect. `info`: nobody knows. `open`: not answered so far. */
  readonly outcome: 'ok' | 'fail' | 'info' | 'open';
  /** When it was asked, and when it was answered or given up; null while it is open. */
  readonly invokedAt: Nanoseconds;
  readonly returnedAt: Nanoseconds | null;
  readonly invokedEvent: number;
  readonly returnedEvent: number | null;
  /** Place, in `orders`, of the longest order of operations that holds it; null where it says nothing. */
  readonly order: number | null;
};

/** Operations on one key in the order of their effects: as far as they can be put in one that explains every answer. */
export type OperationOrder = {
  readonly key: string;
  /** Places in `operations`; operations older than those are left out, and counted in `before`. */
  readonly operations: readonly number[];
  readonly before: number;
  /** What the key then holds, as text. */
  readonly value: string;
  /**
   * The operation that had to come next and could not; null where none is left, −1 where it is older than `operations`.
   */
  readonly blocked: number | null;
};

/** What the clients of a run asked and were answered, and whether one store explains it (linearizability). */
export type OperationHistory = {
  /** The newest 2,000, in the order in which they were asked. */
  readonly operations: readonly ClientOperation[];
  /** How many came before them. */
  readonly before: number;
  readonly orders: readonly OperationOrder[];
  readonly keys: readonly { readonly key: string; readonly verdict: 'linearizable' | 'violation' | 'unknown' }[];
};
