import type { Settings } from '../../../core/model/setting.ts';

/** QUIC's settings as a transport in place of TCP. Settings that both have share their names. */
export const quicSettings = {
  /** Protocols on the same nodes whose messages travel over it. */
  carries: { type: 'text', list: true, default: [], fixed: true },
  /** The initial congestion window, in datagrams (RFC 9002, section 7.2). */
  initialWindow: { type: 'integer', default: 10, minimum: 1, maximum: 1_000, fixed: true },
} as const satisfies Settings;
