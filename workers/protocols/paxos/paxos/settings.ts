import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';

/**
 * Who has which role ("Paxos Made Simple", section 2); a node may have several. Empty: every node that runs Paxos and
 * is no client.
 */
export const paxosSettings = {
  proposers: { type: 'node', list: true, default: [] },
  acceptors: { type: 'node', list: true, default: [] },
  /** Nodes that ask a proposer to have their value chosen, and then read what was. */
  clients: { type: 'node', list: true, default: [] },
  /** The only proposer that tries (section 2.4); the others hand it what they are asked for. Empty: everybody tries. */
  distinguished: { type: 'node', default: '' },
  /** An acceptor tells a proposer of the higher ballot that it has promised (section 2.5). */
  refusals: { type: 'boolean', default: true },
  /** How long a proposer waits for a majority before it tries a higher ballot; 0: for ever. */
  timeout: { type: 'duration', default: 100 * MILLISECOND, maximum: DAY },
  /**
   * After a refusal it waits at random, at most this long, and twice as long after each further refusal; 0: it tries
   * again at once.
   */
  backoff: { type: 'duration', default: 0, maximum: DAY },
} as const satisfies Settings;

export const paxosRequests = {
  /** Asks a proposer to have this value chosen. */
  propose: { value: { type: 'text' } },
} as const satisfies Requests;
