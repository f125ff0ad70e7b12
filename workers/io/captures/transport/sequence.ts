/** The sequence numbers of TCP. */

export const SEQUENCES = 0x1_0000_0000;

/** How far one sequence number is ahead of another; below 0 where it is behind (RFC 9293, section 3.4). */
export const ahead = (a: number, b: number): number => (a - b) | 0;
