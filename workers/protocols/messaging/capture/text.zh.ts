import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** 抓到的数据包用到的文字。 */
export const texts = {
  'capture.send.sentence': '<n>{node}</n> 向 <n>{peer}</n> 发送一个数据包：<b>{name}</b>。',
  'capture.send.sentence_about': '<n>{node}</n> 向 <n>{peer}</n> 发送一个数据包：<b>{name}</b>，{about}。',
  'capture.send.sentence_group': '<n>{node}</n> 把一个数据包同时发给 {others} 个节点：<b>{name}</b>。',
  'capture.send.why': '<v>{protocol}</v>数据包长 <b>{bytes}</b> 字节，发送时刻取自抓包记录',
  'capture.again.sentence': '<n>{node}</n> 再次向 <n>{peer}</n> 发送 <b>{name}</b>：这是第 {first} 个包的重传。',
  'capture.again.why': '<v>等待</v>= <b>{waited}</b> ms，从第 {first} 个包算起',
  'capture.again.sentence_unseen': '<n>{node}</n> 向 <n>{peer}</n> 重传 <b>{name}</b>；抓包记录里没有第一次发送的包。',
  'capture.again.why_unseen': '<v>序号</v>小于此前见过的最大序号：它填补了一个空缺',
  'capture.get.sentence': '<n>{node}</n> 收到 <n>{peer}</n> 发来的数据包：<b>{name}</b>。',
  'capture.get.sentence_about': '<n>{node}</n> 收到 <n>{peer}</n> 发来的数据包：<b>{name}</b>，{about}。',
  'capture.get.why': '<v>到达</v>大约在此刻：按最短往返时间的一半估算',
  'capture.timer.next.next': '{node} 发送下一个数据包',

  'capture.activity.waits': '建立连接',
  'capture.activity.pauses': '等待',
  'capture.activity.works': '接收',
  'capture.activity.lost': '失败',
  'capture.activity.took': '用时 {took} ms',
  'capture.activity.status': '状态码 {status}',
  'capture.activity.failed': '没有响应',
  'capture.panel.packets': '数据包',
  'capture.field.sent': '已发送',
  'capture.field.bytes-sent': '发送字节数',
  'capture.field.received': '已收到',
  'capture.field.bytes-received': '收到字节数',
  'capture.node.host': '主机',
  'capture.node.broker': '消息代理',
  'capture.says.queue': '待投递 {ready}，未确认 {held}',
} as const satisfies Translation<typeof english>;
