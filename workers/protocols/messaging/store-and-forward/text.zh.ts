import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

export const texts = {
  'store-and-forward.message.Packet': '分组',
  'store-and-forward.begin.sentence': '<n>{node}</n> 把消息 {message} 分成 <b>{packets}</b> 个分组，先发出第一个。',
  'store-and-forward.begin.sentence_whole': '<n>{node}</n> 把消息 {message} 整个发出。',
  'store-and-forward.begin.why': '<v>大小</v>= <b>{bytes}</b> B',
  'store-and-forward.send.sentence': '<n>{node}</n> 向 <n>{to}</n> 发出第 {number} 个分组，共 {packets} 个。',
  'store-and-forward.forward.sentence': '<n>{node}</n> 收完分组 {number} 的最后一个比特，再把它转发给 <n>{to}</n>。',
  'store-and-forward.receive.sentence': '<n>{node}</n> 收到第 {number} 个分组，共 {packets} 个。',
  'store-and-forward.complete.sentence': '<n>{node}</n> 收齐了消息 {message}。',
  'store-and-forward.timer.packet.next': '{node} 发出下一个分组',
  'store-and-forward.timer.message.next': '{node} 开始发下一条消息',
  'store-and-forward.node.sender': '发送方',
  'store-and-forward.node.router': '路由器',
  'store-and-forward.node.receiver': '接收方',
  'setting.store-and-forward.bytes': '消息的大小',
  'setting.store-and-forward.packetBytes': '各条消息的分组大小（0 为不分组）',
  'setting.store-and-forward.interval': '两条消息的间隔',
  'metric.lastDelayMs': '最后一条消息的时延（ms）',
  'metric.delayRatio': '该时延 ÷ 上一条的时延',
} as const satisfies Translation<typeof english>;
