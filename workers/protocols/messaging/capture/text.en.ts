import type { Captions } from '../../../core/model/presentation/texts.ts';

/** What is said of captured packets. */
export const texts = {
  'capture.send.sentence': '<n>{node}</n> sends a packet to <n>{peer}</n>: <b>{name}</b>.',
  'capture.send.sentence_about': '<n>{node}</n> sends a packet to <n>{peer}</n>: <b>{name}</b>, {about}.',
  'capture.send.sentence_group': '<n>{node}</n> sends one packet to several hosts ({others}): <b>{name}</b>.',
  'capture.send.why': '<v>{protocol}</v>packet of <b>{bytes}</b> bytes, at its recorded time',
  'capture.again.sentence':
    '<n>{node}</n> sends <b>{name}</b> to <n>{peer}</n> again: it is a retransmission of packet {first}.',
  'capture.again.why': '<v>waited</v>= <b>{waited}</b> ms since packet {first}',
  'capture.again.sentence_unseen':
    '<n>{node}</n> sends <b>{name}</b> to <n>{peer}</n> again; the original is not in the capture.',
  'capture.again.why_unseen': '<v>sequence number</v>below the highest one that was seen before: it fills a gap',
  'capture.get.sentence': '<n>{node}</n> gets a packet from <n>{peer}</n>: <b>{name}</b>.',
  'capture.get.sentence_about': '<n>{node}</n> gets a packet from <n>{peer}</n>: <b>{name}</b>, {about}.',
  'capture.get.why': '<v>arrival</v>about now: estimated as half of the shortest round trip after it was sent',
  'capture.timer.next.next': '{node} sends its next packet',

  'capture.activity.waits': 'connecting',
  'capture.activity.pauses': 'waiting',
  'capture.activity.works': 'receiving',
  'capture.activity.lost': 'failed',
  'capture.activity.took': '{took} ms',
  'capture.activity.status': 'status {status}',
  'capture.activity.failed': 'no response',
  'capture.panel.packets': 'Packets',
  'capture.field.sent': 'Sent',
  'capture.field.bytes-sent': 'Bytes sent',
  'capture.field.received': 'Received',
  'capture.field.bytes-received': 'Bytes received',
  'capture.node.host': 'host',
  'capture.node.broker': 'broker',
  'capture.says.queue': '{ready} ready, {held} unacked',
} as const satisfies Captions<'capture'>;
