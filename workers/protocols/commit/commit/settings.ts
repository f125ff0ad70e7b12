import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

export const commitSettings = {
  /** The transaction manager, and the resource managers; without a list, every other node that runs this protocol. */
  coordinator: { type: 'node', default: '' },
  managers: { type: 'node', list: true, default: [] },
  /** Two-phase commit (Gray 1978), or three phases (Skeen 1981). */
  phases: { type: 'integer', minimum: 2, maximum: 3, default: 2 },
  /** A manager begins when the coordinator asks; if off, by itself, as in Gray and Lamport's specification. */
  told: { type: 'boolean', default: true },
  /** A manager that aborts by itself notifies the coordinator. */
  refusals: { type: 'boolean', default: true },
  /** How long a manager's part of the work takes, and after how long it gives up and aborts. */
  work: { type: 'duration', default: 20 * MILLISECOND, maximum: DAY },
  patience: { type: 'duration', default: 10 * SECOND, maximum: DAY },
  /** How long the coordinator waits for the managers' answers. */
  timeout: { type: 'duration', default: 500 * MILLISECOND, maximum: DAY },
  /** How long the coordinator's disk write takes. The decision is final once it is written. */
  syncDelay: { type: 'duration', default: 5 * MILLISECOND, maximum: DAY },
  /** How long a manager that has voted waits for the outcome before it turns to the others; 0: for ever. */
  silence: { type: 'duration', default: 300 * MILLISECOND, maximum: DAY },
} as const satisfies Settings;

export const commitRequests = {
  /** Asks the coordinator to carry out the transaction. */
  begin: {},
} as const satisfies Requests;
