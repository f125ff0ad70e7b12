import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';

// RFC 2328, appendix B: architectural constants.

/** How often a router originates its LSA anew although nothing changed. */
export const LS_REFRESH_TIME: Nanoseconds = 1800 * SECOND;
/** The minimum time between two originations of one LSA. */
export const MIN_LS_INTERVAL: Nanoseconds = 5 * SECOND;
/** The minimum time between accepting two flooded instances of one LSA. */
export const MIN_LS_ARRIVAL: Nanoseconds = 1 * SECOND;
/** The age, in seconds, at which an LSA expires and is no longer used for routing. */
export const MAX_AGE = 3600;
/** The interval of age, in seconds, at which the checksum of an LSA in the database is verified. */
export const CHECK_AGE = 300;
/** If two otherwise identical LSAs differ in age by more than this many seconds, the younger is the newer instance. */
export const MAX_AGE_DIFF = 900;
/** The first sequence number, 0x80000001 as a signed 32-bit number (RFC 2328, 12.1.6). */
export const INITIAL_SEQUENCE = -0x7fffffff;
export const MAX_SEQUENCE = 0x7fffffff;

/** The cost of an unreachable destination, which no summary-LSA advertises. */
export const LS_INFINITY = 0xffffff;
/**
 * The maximum link cost in a router-LSA. A router that advertises it on all links carries transit traffic only if there
 * is no other path (RFC 6987).
 */
export const MAX_LINK_METRIC = 0xffff;
/** Seconds added to the age of an LSA on each link (RFC 2328, C.3, InfTransDelay). */
export const TRANSMIT_DELAY = 1;
/**
 * The largest OSPF packet: an IP datagram of 65,535 bytes less its header (IP splits it into fragments; they are not
 * simulated).
 */
export const PACKET_MAX = 65_515;
/** The largest OSPF packet that needs no fragments: an MTU of 1,500 bytes less the IP header. */
export const PACKET_USUAL = 1480;
