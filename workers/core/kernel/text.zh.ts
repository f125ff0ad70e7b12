import type { Translation } from '../model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** Chinese translations for the metrics and link settings that all protocols share. */
export const texts = {
  'network.delay_propagation': '至今链路时延的 {part}% 是传播时延',
  'network.delay_transmission': '至今链路时延的 {part}% 是发送时延',
  'network.delay_queueing': '至今链路时延的 {part}% 是排队时延',
  'network.delivery_all': '没有数据包丢失',
  'network.delivery_some': '至今 {ended} 个数据包丢失了 {lost} 个',
  'network.delivery.sum': '<v>全部数据包</v> {arrived} 个送达 ÷ ({arrived} + {lost} 个丢失) = <b>{part}%</b>',
  'network.throughput': '至今平均 {rate}',
  'network.throughput.sum': '<v>流量</v> {bytes} B × 8 ÷ {seconds} s = <b>{rate}</b>',
  'network.lane.lost': '丢失',
  'network.lane.throughput': '到达速率',
  'network.arrived': '已送达的包',
  'network.share': '送达率',
  'network.bytes': '送达的数据',
  'network.time': '运行时间',
  'network.rate': '吞吐量',
  'metric.dataSegmentsSent': '发送的数据段',
  'metric.timeouts': '重传超时次数',
  'metric.windowsHalved': '窗口缩减次数',
  'metric.bytesReceivedInOrder': '按序收到的字节',
  'metric.throughputMbps': '有效吞吐量（Mb/s）',
  'metric.throughputMbps.how': '从第一个字节算到最后一个字节。',
  'setting.link.latency': '链路时延',
  'setting.link.jitter': '链路抖动',
  'setting.link.bandwidth': '链路带宽（bit/s）',
  'setting.link.queue': '链路队列（字节）',
  'setting.link.loss': '链路丢包率',
  'setting.link.duplication': '链路重复率',
  'setting.link.reordering': '链路乱序率',
} as const satisfies Translation<typeof english>;
