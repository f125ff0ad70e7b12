import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

export const texts = {
  'store-and-forward.message.Packet': 'Packet',
  'store-and-forward.begin.sentence':
    '<n>{node}</n> cuts message {message} into <b>{packets}</b> packets, and sends the first.',
  'store-and-forward.begin.sentence_whole': '<n>{node}</n> sends message {message} in one piece.',
  'store-and-forward.begin.why': '<v>size</v>= <b>{bytes}</b> B',
  'store-and-forward.send.sentence': '<n>{node}</n> sends packet {number} of {packets} to <n>{to}</n>.',
  'store-and-forward.forward.sentence':
    '<n>{node}</n> has the last bit of packet {number}, and forwards it to <n>{to}</n>.',
  'store-and-forward.receive.sentence': '<n>{node}</n> gets packet {number} of {packets}.',
  'store-and-forward.complete.sentence': '<n>{node}</n> has all of message {message}.',
  'store-and-forward.timer.packet.next': '{node} sends its next packet',
  'store-and-forward.timer.message.next': '{node} begins its next message',
  'store-and-forward.node.sender': 'sender',
  'store-and-forward.node.router': 'router',
  'store-and-forward.node.receiver': 'receiver',
  'setting.store-and-forward.bytes': 'size of a message',
  'setting.store-and-forward.packetBytes': 'size of the packets of each message (0: in one piece)',
  'setting.store-and-forward.interval': 'time between two messages',
  'metric.lastDelayMs': 'Delay of the last message (ms)',
  'metric.delayRatio': 'That delay ÷ the one before',
} as const satisfies Captions<'store-and-forward'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
