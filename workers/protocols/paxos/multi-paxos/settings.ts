import type { Requests, Settings } from '../../../core/model/setting.ts';
import { electionTiming } from '../../shared/scenarios/election-timing.ts';

/** The times are Raft's, so that both can be compared under the same faults. */
export const multiPaxosSettings = {
  /** A server that hears no leader for so long tries to lead; drawn anew each time from [min, max]. */
  ...electionTiming,
  /** Slots that may be under way at once: what comes beyond that waits. */
  window: { type: 'integer', default: 64, minimum: 1, maximum: 10_000 },
  /** The process above, which is told what to apply; empty: none. */
  stateMachine: { type: 'text', choices: ['', 'kv'], default: '' },
} as const satisfies Settings;

/** What the process above, a scenario or a person may ask of a server. `ref` comes back with the answer. */
export const multiPaxosRequests = {
  propose: { data: { type: 'json' }, ref: { type: 'text', optional: true } },
  read: { ref: { type: 'text' } },
  /** It tries to lead now. */
  campaign: {},
} as const satisfies Requests;
