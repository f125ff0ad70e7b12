import { defaultsOf, type Requests, type Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';

/**
 * TCP's settings. The defaults are those of Linux, except for the congestion control. With `from` and `to`, a program
 * on the one node sends bytes to a program on the other, and closes; the other reads, and closes too. Without them,
 * programs read all data, and write and close when they are asked to.
 */
export const tcpSettings = {
  from: { type: 'node', default: '', fixed: true },
  to: { type: 'node', default: '', fixed: true },
  bytes: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000_000, fixed: true },
  /** A text that the program sends instead of filler bytes. */
  text: { type: 'text', default: '', fixed: true },
  /** The size of each of the program's writes; 0: all at once. */
  writeBytes: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000, fixed: true },
  /** The interval between the program's writes. */
  writeInterval: { type: 'duration', default: 0, maximum: DAY, fixed: true },
  /** How long the receiving program waits before it starts to read. */
  readAfter: { type: 'duration', default: 0, maximum: DAY, fixed: true },

  /** Protocols on the same nodes whose messages travel over TCP; those of all others are datagrams. */
  carries: { type: 'text', list: true, default: [], fixed: true },
  /** Nodes that accept no connection. */
  refusing: { type: 'node', list: true, default: [] },

  /** The initial congestion window in segments (RFC 6928); 0: 2 to 4, depending on their size (RFC 5681). */
  initialWindow: { type: 'integer', default: 10, minimum: 0, maximum: 1_000, fixed: true },
  /** Reno (RFC 5681), CUBIC (RFC 9438; Linux's default), or Tahoe, which has no fast recovery. */
  congestionControl: { type: 'text', choices: ['reno', 'cubic', 'tahoe'], default: 'reno', fixed: true },
  /** The initial slow start threshold (`ssthresh`) in segments; 0: slow start lasts until the first loss. */
  initialThreshold: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000, fixed: true },
  /** Selective acknowledgements (RFC 2018). */
  sack: { type: 'boolean', default: true, fixed: true },
  /** A small segment waits while another one is not acknowledged (RFC 896). */
  nagle: { type: 'boolean', default: true },
  /** The delayed-ACK timeout; 0: acknowledge at once. */
  delayedAck: { type: 'duration', default: 40 * MILLISECOND, maximum: 500 * MILLISECOND },
  /** The shortest retransmission timeout. RFC 6298 wants 1 s. */
  timeoutMin: { type: 'duration', default: 200 * MILLISECOND, maximum: DAY, least: MILLISECOND },
  /** The most bytes that a receiver keeps for a program that does not read them. */
  receiveBuffer: { type: 'integer', default: 33_554_432, minimum: 1, maximum: 1_000_000_000, fixed: true },
  /** The most bytes of data in a segment: an Ethernet frame's 1,500 without IP 20, TCP 20 and its timestamps 12. */
  segmentBytes: { type: 'integer', default: 1448, minimum: 1, maximum: 65_000, fixed: true },
  /** Which data segments of `from` are lost on the way, counted from 1 as they are sent. */
  lose: { type: 'integer', list: true, default: [], minimum: 1 },
} as const satisfies Settings;

export const tcpDefaults = defaultsOf(tcpSettings);

/** A program's requests on its end of a connection. */
export const tcpRequests = {
  write: { to: { type: 'node' }, bytes: { type: 'integer', minimum: 1, maximum: 1_000_000_000 } },
  close: { to: { type: 'node' } },
  /** Resets the connection; undelivered data is lost. */
  abort: { to: { type: 'node' } },
} as const satisfies Requests;
