import type { Requests, Settings } from '../../../core/model/setting.ts';
import { multiPaxosSettings } from '../multi-paxos/settings.ts';

const { electionTimeoutMin, electionTimeoutMax, heartbeatInterval, stateMachine } = multiPaxosSettings;

/** The times are those of Raft and Multi-Paxos, so that all three can be compared under the same faults. */
export const viewstampedSettings = {
  /** A backup that hears no primary for so long begins a view change; drawn anew each time from [min, max]. */
  electionTimeoutMin,
  electionTimeoutMax,
  /**
   * How often a primary says what is committed where it has nothing else to say, and a recovering replica asks again.
   */
  heartbeatInterval,
  stateMachine,
} as const satisfies Settings;

/** What the process above, a scenario or a person may ask of a replica. `ref` comes back with the answer. */
export const viewstampedRequests = {
  propose: { data: { type: 'json' }, ref: { type: 'text', optional: true } },
  read: { ref: { type: 'text' } },
  /** It begins a view change now. */
  campaign: {},
} as const satisfies Requests;
