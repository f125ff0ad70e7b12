import type { Captions } from '../../../core/model/presentation/texts.ts';

/** English texts for TLS. */
export const texts = {
  'tls.message.Alert': 'TLS error',
  'tls.message.Record': 'Encrypted data',
  'tls.hello.sentence':
    '<n>{node}</n> starts the TLS handshake with <n>{peer}</n>. Application data waits until it is done.',
  'tls.hello.why': '<v>ClientHello</v>a public key share and the supported options, not encrypted',
  'tls.answer.sentence':
    '<n>{node}</n> answers with its public key for the key exchange, and with its certificate, which is encrypted.',
  'tls.answer.why': '<v>ServerHello</v>now both sides can derive the keys, and nobody else can',
  'tls.open.sentence':
    '<n>{node}</n> trusts the certificate of <n>{peer}</n>. From now on, application data is sent encrypted.',
  'tls.open.why': '<v>on the way</v>sizes, times and addresses can still be seen',
  'tls.untrusted.sentence': '<n>{node}</n> does not trust the certificate of <n>{peer}</n>, and aborts the handshake.',
  'tls.untrusted.why': '<v>alert</v>unknown_ca: no trusted authority has signed it',
  'tls.untrusted.why_silent': '<v>FIN</v>without an alert: the server does not learn why',
  'tls.client.sentence': '<n>{node}</n> verifies the client certificate of <n>{peer}</n>, and accepts it.',
  'tls.client.why': '<v>CertificateVerify</v>a signature over the handshake proves that the client has the private key',
  'tls.no-certificate.sentence':
    '<n>{node}</n> ends the session: it requires a client certificate, and <n>{peer}</n> has sent none.',
  'tls.no-certificate.why': '<v>alert</v>certificate_required: this server accepts only authenticated clients',
  'tls.bad-record.sentence':
    '<n>{node}</n> notices that a record from <n>{peer}</n> was changed, and ends the session.',
  'tls.bad-record.why': '<v>alert</v>bad_record_mac: the authentication tag does not match the content',
  'tls.alert.sentence': '<n>{peer}</n> has ended the TLS session with <n>{node}</n>: {alert}.',
  'tls.alert.why': '<v>unsent data</v>of this session is discarded',

  'tls.panel.sessions': 'TLS sessions',
  'tls.field.open': 'Open sessions',
  'tls.field.records': 'Records sent',
  'tls.field.refused': 'Records refused',

  'setting.tls.encrypted': 'encryption (TLS 1.3)',
  'setting.tls.untrusted': 'servers with an untrusted certificate',
  'setting.tls.alerts': 'the client refuses them with an alert',
  'setting.tls.clientCertificate': 'client certificate',
  'setting.tls.clientCertificate.not-requested': 'not asked for',
  'setting.tls.clientCertificate.trusted': 'trusted',
  'setting.tls.clientCertificate.untrusted': 'not trusted',
  'setting.tls.clientCertificate.missing': 'asked for, but missing',
  'tls.node.host': 'host',
} as const satisfies Captions<'tls'>;
