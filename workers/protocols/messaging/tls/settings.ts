import type { Settings } from '../../../core/model/setting.ts';

/** TLS 1.3 between the programs and TCP. TCP must carry both `tls` and the protocols that it encrypts. */
export const tlsSettings = {
  /** Protocols on the same nodes whose messages are encrypted. */
  encrypts: { type: 'text', list: true, default: [], fixed: true },
  /** If false, the messages travel over TCP as plain text. */
  encrypted: { type: 'boolean', default: true, fixed: true },
  /** Servers with an untrusted certificate, as a man in the middle has. */
  untrusted: { type: 'node', list: true, default: [] },
  /** Whether a client refuses such a server with an alert (RFC 8446, 6.2). Node.js only closes the connection. */
  alerts: { type: 'boolean', default: true },
  /**
   * Whether servers request a client certificate, and whether the client has a trusted one, an untrusted one, or none.
   */
  clientCertificate: {
    type: 'text',
    choices: ['not-requested', 'trusted', 'untrusted', 'missing'],
    default: 'not-requested',
  },
} as const satisfies Settings;
