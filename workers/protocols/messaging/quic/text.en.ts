import type { Captions } from '../../../core/model/presentation/texts.ts';

/** English texts for QUIC. */
export const texts = {
  'quic.message.Reset': 'Reset',
  'quic.message.ACK': 'ACK',
  'quic.message.Stream': 'Data',
  'quic.message.Handshake': 'Handshake',
  'quic.message.Initial': 'Handshake',
  'quic.connect.sentence':
    '<n>{node}</n> opens a connection to <n>{peer}</n> over UDP, and starts the TLS handshake in the same datagram.',
  'quic.connect.why': '<v>Initial</v>1,200 bytes: TCP and TLS would need a round trip each',
  'quic.accept.sentence': '<n>{node}</n> answers <n>{peer}</n> with its public key for the key exchange.',
  'quic.open.sentence': '<n>{node}</n> has an encrypted connection to <n>{peer}</n>.',
  'quic.open.why': '<v>one round trip</v>= <b>{roundTrip}</b> ms for connection and keys',
  'quic.send.sentence': '<n>{node}</n> sends datagram <b>{number}</b> with data for stream <b>{stream}</b>.',
  'quic.send.why': '<v>in flight</v>= <b>{flying}</b> of <b>{window}</b> bytes',
  'quic.read.sentence': '<n>{node}</n> can read more of stream <b>{stream}</b>.',
  'quic.read.why': '<v>offset</v>= {from} → <b>{until}</b>; expected {expected}',
  'quic.gap.sentence': 'Stream <b>{stream}</b> has a gap at <n>{node}</n>, but the other streams can still be read.',
  'quic.gap.why': '<v>missing from byte</v>= <b>{missing}</b>; datagrams that wait for it: <b>{waiting}</b>',
  'quic.lost.sentence':
    '<n>{node}</n> declares datagram <b>{number}</b> lost: its data for stream <b>{stream}</b> has to be sent again.',
  'quic.lost.why': '<v>acknowledged</v>= <b>{largest}</b>, which left later than {number}',
  'quic.probe.sentence':
    '<n>{node}</n> has received no acknowledgement from <n>{peer}</n> in time, and retransmits as a probe.',
  'quic.probe.why': '<v>waited</v>= <b>{waited}</b> ms; try {tries}',
  'quic.reset.sentence': '<n>{peer}</n> no longer has any state for this connection, so <n>{node}</n> closes it.',
  'quic.timer.probe.next': 'the probe timer of {node} expires',
  'quic.timer.acknowledge.next': '{node} sends a delayed ACK',
  'quic.timer.late.next': '{node} declares a late datagram lost',
  'quic.node.host': 'host',
  'quic.panel.connection': 'Connection to {peer}',
  'quic.field.flight': 'Datagrams in flight',
  'quic.field.queue': 'Datagrams not sent yet',
  'quic.field.window': 'Window (bytes)',
  'quic.field.roundTrip': 'Round trip, smoothed (ms)',
  'quic.field.gaps': 'Streams with a gap',
  'invariant.quic.stream-in-order': 'Each stream is read in order',
  'invariant.quic.stream-in-order.violated': 'A stream was read out of order',
  'invariant.quic.stream-in-order.broken':
    '<n>{node}</n> read byte {from} of stream {stream}, but byte {expected} should have come next.',
  'rule.stream-gap-ignored': 'Nothing beyond a gap in a stream is read',
  'setting.quic.initialWindow': 'initial window (datagrams)',
} as const satisfies Captions<'quic'>;
