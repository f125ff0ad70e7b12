import type { Requests, Settings } from '../../../core/model/setting.ts';
import { multiPaxosSettings } from '../multi-paxos/settings.ts';

const { electionTimeoutMin, electionTimeoutMax, heartbeatInterval, stateMachine } = multiPaxosSettings;

/** The timeouts are the same as in Raft and Multi-Paxos, so that all three can be compared under the same faults. */
export const viewstampedSettings = {
  /** A backup that hears nothing from the primary for a random time in [min, max] starts a view change. */
  electionTimeoutMin,
  electionTimeoutMax,
  /**
   * The interval at which the primary sends Commit heartbeats, and at which a recovering replica repeats its request.
   */
  heartbeatInterval,
  stateMachine,
} as const satisfies Settings;

/**
 * The requests that a replica takes from its state machine, a scenario or a user. `ref` is a correlation id that is
 * returned with the answer.
 */
export const viewstampedRequests = {
  propose: { data: { type: 'json' }, ref: { type: 'text', optional: true } },
  read: { ref: { type: 'text' } },
  /** The replica starts a view change now. */
  campaign: {},
} as const satisfies Requests;
