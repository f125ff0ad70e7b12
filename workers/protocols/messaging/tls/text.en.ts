/** What is said of TLS. */
export const texts = {
  'tls.hello.sentence': '<n>{node}</n> starts the TLS handshake with <n>{peer}</n>. Application data waits until it is done.',
  'tls.hello.why': '<v>ClientHello</v>a public key share and the supported options, not encrypted',
  'tls.answer.sentence': '<n>{node}</n> answers with its key share and, already encrypted, its certificate.',
  'tls.answer.why': '<v>ServerHello</v>from here on both can compute the keys, and nobody else',
  'tls.open.sentence': '<n>{node}</n> trusts the certificate of <n>{peer}</n>. From here on only the two can read the data.',
  'tls.open.why': '<v>on the way</v>sizes, times and addresses can still be seen',
  'tls.untrusted.sentence': '<n>{node}</n> does not trust the certificate of <n>{peer}</n>, and aborts the handshake.',
  'tls.untrusted.why': '<v>alert</v>unknown_ca: no trusted authority has signed it',
  'tls.client.sentence': '<n>{node}</n> verifies the client certificate of <n>{peer}</n>, and accepts it.',
  'tls.client.why': '<v>CertificateVerify</v>a signature over the handshake proves that the client has the private key',
  'tls.no-certificate.sentence': '<n>{node}</n> has asked <n>{peer}</n> for a certificate, gets none, and ends the session.',
  'tls.no-certificate.why': '<v>alert</v>certificate_required: this server accepts only authenticated clients',
  'tls.bad-record.sentence': '<n>{node}</n> notices that a record from <n>{peer}</n> was changed, and ends the session.',
  'tls.bad-record.why': '<v>alert</v>bad_record_mac: the authentication tag does not match the content',
  'tls.alert.sentence': '<n>{peer}</n> has ended the TLS session with <n>{node}</n>: {alert}.',
  'tls.alert.why': '<v>unsent data</v>of this session is discarded',

  'tls.panel.sessions': 'TLS sessions',
  'tls.field.open': 'Open sessions',
  'tls.field.records': 'Records sent',
  'tls.field.refused': 'Records refused',

  'setting.tls.encrypted': 'encryption (TLS 1.3)',
  'setting.tls.untrusted': 'servers that nobody vouches for',
  'setting.tls.clientCertificate': 'certificate of the client',
  'tls.node.host': 'host',
} as const;
