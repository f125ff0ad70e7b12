import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** 对数据报的说明。 */
export const texts = {
  'udp.message.Datagram': '数据报',
  'udp.send.sentence': '<n>{node}</n> 把数据报 {number} 发给 <n>{peer}</n>，不保留副本。',
  'udp.send.why': '<v>字节</v>= <b>{bytes}</b>；不握手，也不确认',
  'udp.received.sentence': '<n>{node}</n> 收到数据报 {number}，程序立刻就能读。',
  'udp.received.why': '<v>字节</v>= <b>{bytes}</b>',
  'udp.gap.sentence': '<n>{node}</n> 收到数据报 {number}，但数据报 {missing} 还没有到。UDP 不会重传。',
  'udp.gap.why': '<v>立刻可读</v>= <b>{bytes}</b> 字节，与前面是否缺失无关',
  'udp.late.sentence': '<n>{node}</n> 收到乱序或重复的数据报 {number}。',
  'udp.late.why': '<v>下一个</v>本应是 <b>{missing}</b>；乱序和重复要由程序自己检测',
  'udp.timer.next.next': '{node} 上的程序发出下一个数据报',

  'udp.panel.datagrams': '数据报',
  'udp.field.sent': '已发送',
  'udp.field.received': '已收到',
  'udp.field.bytes': '收到的字节',
  'udp.field.missing': '缺失',

  'setting.udp.bytes': '要发送的字节数',
  'setting.udp.datagramBytes': '每个数据报的数据（字节）',
  'setting.udp.interval': '两个数据报的间隔',
  'setting.udp.lose': '要丢失的数据报',
  'udp.node.host': '主机',
} as const satisfies Translation<typeof english>;
