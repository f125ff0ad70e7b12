/** Two paths of different lengths from router 0 to router 1, and a fault on the shorter one. */
import type { Random } from '../../suite.ts';
import { range, type Case as Network, type Link } from '../cases.ts';

export type Case = {
  /** The links of the shorter path come first. If that path has a router between its ends, it is router 2. */
  readonly network: Network;
  /** `crash` (a power failure) and `stop` strike router 2. `blip` cuts link 1, while link 0 loses all packets for a moment. */
  readonly fault: 'cut' | 'crash' | 'stop' | 'blip';
  /** The link that is cut. */
  readonly link: number;
  /** Whether the neighbours lose the carrier. Otherwise only their timers tell. */
  readonly isDetected: boolean;
  /** OSPF: router 2 has half the usual intervals. */
  readonly hasOtherTimers: boolean;
};

/** What a ping from router 0 to router 1 shows. Hops are those of the way back; 0: no answer comes. */
export type Outcome = { readonly lostMs: number; readonly hopsBefore: number; readonly hopsAfter: number };

/** Timers have any phase, so Netsplit's result is one outcome for each of several moments of the fault; FRR's is one. */
export type Result = readonly Outcome[];

export const PING_MS = 200;
export const BLIP_MS = 500;
/** After so many seconds with the default timers, the routes have converged and no timer holds an update back. */
export const WARM_UP = { ospf: 60, rip: 60, bgp: 160 } as const;
/** The longest period of a default timer, in seconds. */
export const PERIOD = 30;
/** Traffic is watched for so many seconds after the fault at most. */
export const WATCHED = 280;

function chain(routers: readonly number[]): Link[] {
  return routers.slice(1).map((router, at): Link => [routers[at]!, router, 1, 1]);
}

export function generate(random: Random): Case {
  const protocol = (['ospf', 'ospf', 'bgp', 'bgp', 'rip'] as const)[random(5)]!;
  const fault = (['cut', 'cut', 'crash', 'stop', protocol === 'bgp' ? 'blip' : 'stop'] as const)[random(5)]!;
  const between = fault === 'cut' && random(2) === 0 ? [] : [2];
  const detour = range(between.length + 1 + random(2)).map((at) => 2 + between.length + at);
  const rung = between.length > 0 && random(3) === 0 ? chain([2, detour[random(detour.length)]!]) : [];
  const links = [...chain([0, ...between, 1]), ...chain([0, ...detour, 1]), ...rung];
  const routers = 2 + between.length + detour.length;
  return {
    network: { protocol, routers, links, cuts: [], areas: [], providers: [], splitHorizon: 'poisoned' },
    fault,
    link: fault === 'blip' ? 1 : random(between.length + 1),
    isDetected: fault === 'blip' || random(2) === 0,
    hasOtherTimers: protocol === 'ospf' && between.length > 0 && random(8) === 0,
  };
}
