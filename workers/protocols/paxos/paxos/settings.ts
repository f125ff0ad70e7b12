import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';

const ballot = { type: 'integer', minimum: 1, maximum: 1_000_000_000 } as const;
/** Default: all acceptors. */
const to = { type: 'node', list: true, optional: true } as const;

/**
 * The settings of Paxos, starting with the nodes that have each role ("Paxos Made Simple", section 2). A node may have
 * several roles. An empty list means all nodes that run Paxos, except the clients.
 */
export const paxosSettings = {
  proposers: { type: 'node', list: true, default: [] },
  acceptors: { type: 'node', list: true, default: [] },
  /** Nodes that ask a proposer to get their value chosen, and then read the chosen value. */
  clients: { type: 'node', list: true, default: [] },
  /**
   * The distinguished proposer ("Paxos Made Simple", section 2.4), to which the others forward their values. Empty: all
   * proposers are active.
   */
  distinguished: { type: 'node', default: '' },
  /**
   * Whether an acceptor that refuses a ballot replies with the higher ballot that it has promised, instead of staying
   * silent ("Paxos Made Simple", 2.5).
   */
  refusals: { type: 'boolean', default: true },
  /** How long a proposer waits for a majority before it tries a higher ballot; 0: for ever. */
  timeout: { type: 'duration', default: 100 * MILLISECOND, maximum: DAY },
  /** The upper bound of a proposer's random wait after a refusal; it doubles with each further refusal. 0: no wait. */
  backoff: { type: 'duration', default: 0, maximum: DAY },
  /** How many acceptors a proposer needs in each phase; 0: a majority. With half of them or fewer, Paxos is unsafe. */
  quorum: { type: 'integer', default: 0, minimum: 0, maximum: 1000, fixed: true, isAdded: true },
  /**
   * Whether a proposer's first attempt asks only as many acceptors as it needs (Moraru et al., "There is more consensus
   * in egalitarian parliaments", 2013, section 6.2).
   */
  thrifty: { type: 'boolean', default: false, fixed: true, isAdded: true },
  /** The acceptors' initial state: the ballot promised, and which `value` they have `accepted` in which ballot. */
  initial: {
    type: 'object',
    list: true,
    fields: {
      acceptor: { type: 'node' },
      promised: { ...ballot, optional: true },
      accepted: { ...ballot, optional: true },
      value: { type: 'text', optional: true },
    },
    default: [],
    fixed: true,
    isAdded: true,
  },
} as const satisfies Settings;

export const paxosRequests = {
  /** Asks a proposer to have this value chosen. */
  propose: { value: { type: 'text' } },
  /** Phase 1 alone, with a given ballot. The proposer then waits for `accept`, and never tries again by itself. */
  prepare: { ballot, value: { type: 'text' }, to },
  /** Phase 2 of that ballot, with the value that its promises demand. */
  accept: { to },
} as const satisfies Requests;
