import type { Captions } from '../../../core/model/presentation/texts.ts';

/** English texts for UDP. */
export const texts = {
  'udp.message.Datagram': 'Datagram',
  'udp.send.sentence': '<n>{node}</n> sends datagram {number} to <n>{peer}</n>, and keeps no copy.',
  'udp.send.why': '<v>bytes</v>= <b>{bytes}</b>; no handshake, no acknowledgement',
  'udp.received.sentence': '<n>{node}</n> gets datagram {number}, and its program reads it at once.',
  'udp.received.why': '<v>bytes</v>= <b>{bytes}</b>',
  'udp.gap.sentence':
    '<n>{node}</n> gets datagram {number}, but datagram {missing} has not arrived. UDP does not retransmit.',
  'udp.gap.why': '<v>readable</v>at once: <b>{bytes}</b> {bytes:byte|bytes}, even though earlier data is missing',
  'udp.late.sentence': '<n>{node}</n> gets datagram {number} out of order, or as a duplicate.',
  'udp.late.why': '<v>next</v>= <b>{missing}</b> was expected; UDP leaves it to the program to notice',
  'udp.timer.next.next': 'the program on {node} sends its next datagram',

  'udp.panel.datagrams': 'Datagrams',
  'udp.field.sent': 'Sent',
  'udp.field.received': 'Received',
  'udp.field.bytes': 'Bytes received',
  'udp.field.missing': 'Missing',

  'setting.udp.bytes': 'bytes to send',
  'setting.udp.datagramBytes': 'data in a datagram (bytes)',
  'setting.udp.interval': 'time between two datagrams',
  'setting.udp.lose': 'datagrams to lose',
  'udp.node.host': 'host',
} as const satisfies Captions<'udp'>;
