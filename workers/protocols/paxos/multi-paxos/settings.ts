import type { Requests, Settings } from '../../../core/model/setting.ts';
import { electionTiming } from '../../shared/scenarios/election-timing.ts';

/** The timeouts are the same as Raft's, so that the two protocols can be compared under the same faults. */
export const multiPaxosSettings = {
  /** A server that hears from no leader for a random time in [min, max] starts phase 1. */
  ...electionTiming,
  /** The maximum number of slots in phase 2 at once; further commands are queued. */
  window: { type: 'integer', default: 64, minimum: 1, maximum: 10_000 },
  /** The process on the same node that applies the chosen commands; empty: none. */
  stateMachine: { type: 'text', choices: ['', 'kv'], default: '' },
} as const satisfies Settings;

/**
 * The requests that a server takes from its state machine, a scenario or a user. `ref` is a correlation id that is
 * returned with the answer.
 */
export const multiPaxosRequests = {
  propose: { data: { type: 'json' }, ref: { type: 'text', optional: true } },
  read: { ref: { type: 'text' } },
  /** The server starts phase 1 now. */
  campaign: {},
} as const satisfies Requests;
