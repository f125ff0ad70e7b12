import { defaultsOf, type Requests, type Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** Point-to-point defaults of RFC 2328 (appendix C), and the example values of RFC 8405 for the back-off. */
export const linkStateSettings = {
  helloInterval: { type: 'duration', default: 10 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Silence after which a neighbour counts as gone. */
  deadInterval: { type: 'duration', default: 40 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /**
   * How neighbours tell each other what they have: as RFC 2328 says it, or with whole lists of headers in one packet
   * each way.
   */
  databaseExchange: { type: 'text', default: 'brief', choices: ['brief', 'full'], fixed: true },
  /** Nodes that are no routers but shared segments: switches that copy to all what is meant for all. */
  segments: { type: 'node', list: true, default: [], fixed: true },
  /** How much it wants to be designated on a shared segment (C.3); 0: never. */
  priority: { type: 'integer', default: 1, minimum: 0, maximum: 255, fixed: true },
  /**
   * The routers of each area, that of area 0 first; who stands in several is a border router. Empty: there is one area.
   */
  areas: { type: 'text', between: ' ', list: true, default: [], fixed: true },
  retransmitInterval: { type: 'duration', default: 5 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** How long acknowledgements are gathered into one packet. */
  ackDelay: { type: 'duration', default: SECOND, maximum: DAY },
  /** How long LSAs for one interface are gathered into one LS Update; 0: each is sent at once. */
  floodPacing: { type: 'duration', default: 0, maximum: DAY },
  /** How long an adjacency that came up waits for others before the LSA tells of it. The loss of one never waits. */
  originateDelay: { type: 'duration', default: 100 * MILLISECOND, maximum: DAY },
  spfInitial: { type: 'duration', default: 50 * MILLISECOND, minimum: 0, maximum: DAY },
  spfShort: { type: 'duration', default: 200 * MILLISECOND, maximum: DAY },
  spfLong: { type: 'duration', default: 5 * SECOND, maximum: DAY },
  spfLearn: { type: 'duration', default: 500 * MILLISECOND, maximum: DAY },
  spfHolddown: { type: 'duration', default: 10 * SECOND, maximum: DAY },
  /** One router that takes longer to compute, and by how much: what a slow machine does to the others. Empty: none. */
  lateRouter: { type: 'node', default: '' },
  lateBy: { type: 'duration', default: 500 * MILLISECOND, minimum: 0, maximum: DAY },
} as const satisfies Settings;

/** What may be asked of a router: before maintenance it asks others to route around it, and after it to come back. */
export const linkStateRequests = { withdraw: {}, return: {} } as const satisfies Requests;

export const linkStateDefaults = defaultsOf(linkStateSettings);

type Timers = { readonly helloInterval: number; readonly deadInterval: number };

/** Only then two routers become neighbours (10.5). */
export function haveSameTimers(a: Timers, b: Timers): boolean {
  return a.helloInterval === b.helloInterval && a.deadInterval === b.deadInterval;
}
