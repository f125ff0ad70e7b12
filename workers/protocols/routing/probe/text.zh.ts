import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** Chinese captions and labels for the probe stream. */
export const texts = {
  'probe.message.Probe': '探测包',
  'probe.layer': '探测流',
  'probe.sent.sentence': '<n>{node}</n> 向 <n>{to}</n> 发出第 {number} 个探测包，沿途路由器逐跳选择下一跳。',
  'probe.sent.why': '<v>大小</v>= <b>{size}</b> 字节的数据',
  'probe.timer.next.next': '{node} 发出下一个探测包',
  'probe.received.sentence': '<n>{node}</n> 收到 <n>{from}</n> 发来的第 {number} 个探测包。',
  'probe.received.why': '<v>累计收到</v>= <b>{received}</b> 个',
  'probe.gap.sentence': '<n>{node}</n> 有 {silence} ms 没有收到探测包：第 {number} 个之前缺少 {skipped} 个。',
  'probe.gap.sentence_first': '<n>{node}</n> 收到启动以来的第一个探测包：<n>{from}</n> 发来的第 {number} 个。',
  'probe.gap.why': '<v>累计收到</v>= {from} 的 <b>{number}</b> 个探测包中的 <b>{received}</b> 个',
  'probe.gap.why_first': '<v>更早的编号</v>= <b>{skipped}</b> 个',
  'probe.late.sentence': '<n>{node}</n> 收到 <n>{from}</n> 的第 {number} 个探测包，它比后面的探测包到得更晚。',
  'probe.late.why': '<v>累计收到</v>= <b>{received}</b> 个',
  'probe.duplicate.sentence':
    '<n>{node}</n> 把第 {number} 个探测包计为重复：它是副本或来得太晚，也可能是 <n>{from}</n> 重启后重新编号了。',
  'probe.panel': '本节点的探测包',
  'probe.field.sent': '已发送',
  'probe.field.received': '已收到',
  'probe.field.missing': '缺少',
  'probe.field.duplicated': '编号重复',
  'metric.probesSent': '已发送的探测包',
  'metric.probesReceived': '已收到的探测包',
  'metric.probesLost': '丢失的探测包',
  'metric.probesDuplicated': '重复到达的探测包',
  'metric.probeDelayMeanMs': '探测包的平均时延（ms）',
  'metric.probeDelayMaxMs': '探测包的最大时延（ms）',
  'metric.probeThroughputKbps': '探测流的平均吞吐量（kb/s）',

  'setting.probe.from': '探测包发送节点',
  'setting.probe.to': '探测包接收节点',
  'setting.probe.interval': '探测包发送间隔',

  'probe.way.none': '探测流中断了 {time} ms',
  'probe.way.found': '没有探测包丢失',
  'probe.way.none_named': '{from} 到 {to}：探测流中断了 {time} ms',
  'probe.way.found_named': '{from} 到 {to}：没有探测包丢失',
  'probe.way.sum': '<v>丢失</v> {lost} ÷ {sent} 个探测包 = <b>{part}%</b>',
  'probe.way.last': '探测流最近一次中断的时长',
  'probe.lane.delay': '时延',
  'probe.lane.lost': '丢失',
} as const satisfies Translation<typeof english>;
