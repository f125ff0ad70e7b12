import type { Settings } from '../../../core/model/setting.ts';

/** QUIC under other protocols, where TCP could be as well: what both have is called the same. */
export const quicSettings = {
  /** Protocols on the same nodes whose messages travel over it. */
  carries: { type: 'text', list: true, default: [], fixed: true },
  /** Datagrams that may be on their way before the first acknowledgement (RFC 9002, section 7.2). */
  initialWindow: { type: 'integer', default: 10, minimum: 1, maximum: 1_000, fixed: true },
} as const satisfies Settings;
