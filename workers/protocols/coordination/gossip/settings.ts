import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

const interval = { type: 'duration', minimum: MILLISECOND, maximum: DAY } as const;

/**
 * What can be set of a member. Names and defaults are those of memberlist for a local network, and those of Serf above
 * it.
 */
export const gossipSettings = {
  /** How often a member asks another one whether it is there, and how long it waits before it asks others to try. */
  probeInterval: { ...interval, default: SECOND },
  probeTimeout: { ...interval, default: 500 * MILLISECOND },
  /** How many others are asked to try. */
  indirectChecks: { type: 'integer', default: 3, minimum: 0, maximum: 100 },
  /** Besides, a member pings over TCP, unless this is set. */
  disableTcpPings: { type: 'boolean', default: false },

  /**
   * A suspicion lasts at least `suspicionMult` × log10 of the members probe intervals; with 0, whoever does not answer
   * is dead at once.
   */
  suspicionMult: { type: 'integer', default: 4, minimum: 0, maximum: 100 },
  /** As long as nobody else confirms it, it lasts so many times as long. */
  suspicionMaxTimeoutMult: { type: 'integer', default: 6, minimum: 1, maximum: 100 },
  /** A member that gets no answers at all gives others up to so many times as long. */
  awarenessMaxMultiplier: { type: 'integer', default: 8, minimum: 1, maximum: 100 },
  /**
   * The three additions to SWIM that Lifeguard makes: local health, suspicions that shorten, and telling a suspect
   * first.
   */
  lifeguard: { type: 'boolean', default: true },

  /** How often rumours are told, and to how many members each time. */
  gossipInterval: { ...interval, default: 200 * MILLISECOND },
  gossipNodes: { type: 'integer', default: 3, minimum: 1, maximum: 100 },
  /** A member tells a rumour `retransmitMult` × ⌈log10(members + 1)⌉ times. */
  retransmitMult: { type: 'integer', default: 4, minimum: 1, maximum: 100 },
  /** Who is held for dead still hears rumours for so long. */
  gossipToTheDeadTime: { type: 'duration', default: 30 * SECOND, maximum: DAY },
  /** Each member probes and gossips at moments of its own; without it, all do so together, in rounds. */
  stagger: { type: 'boolean', default: true, fixed: true },

  /** How often two members exchange all that they know; 0: never. */
  pushPullInterval: { type: 'duration', default: 30 * SECOND, least: MILLISECOND, maximum: DAY },
  /** How often a member tries to reach one that failed. */
  reconnectInterval: { ...interval, default: 30 * SECOND },

  /** The process above, which is told what becomes of members; empty: none. */
  above: { type: 'text', choices: ['', 'consul'], default: '', fixed: true },
} as const satisfies Settings;

/** What a person, or a scenario, may ask of a member. */
export const gossipRequests = {
  /** Tells all members something. */
  event: { name: { type: 'text' } },
  /** Says that it goes, and goes. */
  leave: {},
  join: {},
} as const satisfies Requests;
