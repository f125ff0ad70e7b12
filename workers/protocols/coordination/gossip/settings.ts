import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

const interval = { type: 'duration', minimum: MILLISECOND, maximum: DAY } as const;

/** A member's settings. Names and defaults are those of memberlist for a local network, and of Serf above it. */
export const gossipSettings = {
  /** The interval between probes, and the timeout after which a member asks for indirect probes. */
  probeInterval: { ...interval, default: SECOND },
  probeTimeout: { ...interval, default: 500 * MILLISECOND },
  /** How many members are asked to probe indirectly. */
  indirectChecks: { type: 'integer', default: 3, minimum: 0, maximum: 100 },
  /** Unless this is set, a member also pings over TCP when a probe times out. */
  disableTcpPings: { type: 'boolean', default: false },

  /**
   * A suspicion lasts at least `suspicionMult` × log10(members) probe intervals; with 0, a member that does not answer
   * is declared dead at once.
   */
  suspicionMult: { type: 'integer', default: 4, minimum: 0, maximum: 100 },
  /** An unconfirmed suspicion lasts this many times as long. */
  suspicionMaxTimeoutMult: { type: 'integer', default: 6, minimum: 1, maximum: 100 },
  /** A member with a bad local health score stretches its probe times by up to this factor. */
  awarenessMaxMultiplier: { type: 'integer', default: 8, minimum: 1, maximum: 100 },
  /**
   * The three additions to SWIM that Lifeguard makes: local health, suspicions that shorten, and telling a suspect
   * first.
   */
  lifeguard: { type: 'boolean', default: true },

  /** How often rumours are sent, and to how many members each time. */
  gossipInterval: { ...interval, default: 200 * MILLISECOND },
  gossipNodes: { type: 'integer', default: 3, minimum: 1, maximum: 100 },
  /** A member transmits a rumour `retransmitMult` × ⌈log10(members + 1)⌉ times. */
  retransmitMult: { type: 'integer', default: 4, minimum: 1, maximum: 100 },
  /** A member that was declared dead is still sent rumours for this long. */
  gossipToTheDeadTime: { type: 'duration', default: 30 * SECOND, maximum: DAY },
  /** Each member probes and gossips at its own offset; if off, all do so together, in rounds. */
  stagger: { type: 'boolean', default: true, fixed: true },

  /** How often two members exchange their whole member lists; 0: never. */
  pushPullInterval: { type: 'duration', default: 30 * SECOND, least: MILLISECOND, maximum: DAY },
  /** How often a member tries to reach one that failed. */
  reconnectInterval: { ...interval, default: 30 * SECOND },

  /** The process on the same node that is notified of members' status changes; empty: none. */
  above: { type: 'text', choices: ['', 'consul'], default: '', fixed: true },
} as const satisfies Settings;

/** The requests that a user or a scenario can make of a member. */
export const gossipRequests = {
  /** Broadcasts a user event to all members. */
  event: { name: { type: 'text' } },
  /** Leaves the cluster gracefully. */
  leave: {},
  join: {},
} as const satisfies Requests;
