/** The bytes that lower layers add to each message: the values for `Protocol.header`. */

const ETHERNET = 14;
/** Ethernet's frame check sequence. Some protocols count frames without it, as packet captures do. */
export const FRAME_CHECK = 4;
const IPV4 = 20;
const UDP = 8;
const TCP = 20;
/** TCP's timestamps option with its padding (RFC 7323). */
export const TCP_TIMESTAMPS = 12;

/** The headers of a protocol that runs directly over IP. */
export const IP_HEADERS = ETHERNET + FRAME_CHECK + IPV4;
/** The headers of a protocol that runs over UDP. */
export const UDP_HEADERS = IP_HEADERS + UDP;
/** The headers of a protocol that runs over TCP, unless the simulated TCP carries it and adds its own. */
export const TCP_HEADERS = IP_HEADERS + TCP + TCP_TIMESTAMPS;
