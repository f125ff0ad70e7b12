import { defaultsOf, type Requests, type Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

/**
 * The settings of Link-State routing. The defaults are RFC 2328's for point-to-point links (appendix C), and RFC 8405's
 * example values for the SPF back-off.
 */
export const linkStateSettings = {
  helloInterval: { type: 'duration', default: 10 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** How long a neighbour may send no Hello before it is declared down. */
  deadInterval: { type: 'duration', default: 40 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** The database exchange: `full` as in RFC 2328, or `brief` with all headers in one packet each way. */
  databaseExchange: { type: 'text', default: 'brief', choices: ['brief', 'full'], fixed: true },
  /** The nodes that are shared segments instead of routers: switches that copy each multicast to all. */
  segments: { type: 'node', list: true, default: [], fixed: true },
  /** The router's priority in the election of a designated router (RFC 2328, C.3); 0: never elected. */
  priority: { type: 'integer', default: 1, minimum: 0, maximum: 255, fixed: true },
  /**
   * The routers of each area, from area 0 on. A router in several areas is a border router. Empty: there is one area.
   */
  areas: { type: 'text', between: ' ', list: true, default: [], fixed: true },
  retransmitInterval: { type: 'duration', default: 5 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** How long acknowledgements are gathered into one packet. */
  ackDelay: { type: 'duration', default: SECOND, maximum: DAY },
  /** How long LSAs for one interface are gathered into one LS Update; 0: each is sent at once. */
  floodPacing: { type: 'duration', default: 0, maximum: DAY },
  /**
   * The delay between a new adjacency and the LSA that announces it, so that one LSA covers several adjacencies. A lost
   * adjacency is announced at once.
   */
  originateDelay: { type: 'duration', default: 100 * MILLISECOND, maximum: DAY },
  spfInitial: { type: 'duration', default: 50 * MILLISECOND, minimum: 0, maximum: DAY },
  spfShort: { type: 'duration', default: 200 * MILLISECOND, maximum: DAY },
  spfLong: { type: 'duration', default: 5 * SECOND, maximum: DAY },
  spfLearn: { type: 'duration', default: 500 * MILLISECOND, maximum: DAY },
  spfHolddown: { type: 'duration', default: 10 * SECOND, maximum: DAY },
  /** One router whose SPF runs are late, and by how much, to show the effect of a slow machine. Empty: none. */
  lateRouter: { type: 'node', default: '' },
  lateBy: { type: 'duration', default: 500 * MILLISECOND, minimum: 0, maximum: DAY },
} as const satisfies Settings;

/**
 * The commands that a user can give a router: `withdraw` steers traffic around it before maintenance, and `return`
 * undoes that.
 */
export const linkStateRequests = { withdraw: {}, return: {} } as const satisfies Requests;

export const linkStateDefaults = defaultsOf(linkStateSettings);

type Timers = { readonly helloInterval: number; readonly deadInterval: number };

/** Whether the hello and dead intervals match, which two routers need to become neighbours (RFC 2328, 10.5). */
export function haveSameTimers(a: Timers, b: Timers): boolean {
  return a.helloInterval === b.helloInterval && a.deadInterval === b.deadInterval;
}
