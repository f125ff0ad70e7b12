import type { FamilySliders, Slider } from '../../core/model/presentation/slider.ts';
import { MICROSECOND, MILLISECOND } from '../../core/model/time.ts';
import { choice, slider } from '../shared/scenarios/slider.ts';

const perSecond = { en: '/s', zh: '条/秒' };

const size: Slider = { setting: 'bytes', label: { en: 'Size', zh: '大小' }, from: 1000, to: 100_000, hue: 1 };
const bandwidth: Slider = { setting: 'bandwidth', label: { en: 'Bandwidth', zh: '带宽' }, from: 4e6, to: 1e9, hue: 1 };
/** Light in fibre takes 5 µs for a kilometre. */
const distance: Slider = {
  setting: 'latency',
  label: { en: 'Distance', zh: '距离' },
  from: 0.5 * MILLISECOND,
  to: 40 * MILLISECOND,
  unit: { en: 'km', zh: 'km', size: 5 * MICROSECOND },
  hue: 2,
};
const rate: Slider = { setting: 'rate', label: { en: 'Rate', zh: '发送速率' }, from: 2, to: 40, unit: perSecond };
const loss: Slider = { setting: 'loss', label: { en: 'Loss', zh: '丢包率' }, from: 0, to: 0.6, step: 0.05 };
const room: Slider = { setting: 'room', label: { en: 'Queue', zh: '队列长度' }, from: 1, to: 100 };

const manner = choice(
  'manner',
  'The sender',
  '发送方',
  ['synchronous', 'waits for the answer', '等待应答'],
  ['asynchronous', 'goes on', '不等待'],
);

const timeOf = (node: string, item: number): Slider => ({
  setting: 'handling',
  item,
  label: { en: `${node} needs`, zh: `${node} 处理用时` },
  from: 10 * MILLISECOND,
  to: 600 * MILLISECOND,
});

export const sliders: FamilySliders = {
  'message-store-and-forward': [{ ...size, from: 10_000, to: 50_000 }, bandwidth, distance],
  'message-end-to-end': [size, bandwidth, distance],
  'message-record': [
    { setting: 'sensorId', label: { en: 'id', zh: 'id' }, from: 1, to: 1_000_000 },
    { setting: 'temperature', label: { en: 'temp', zh: 'temp' }, from: -20, to: 60, step: 0.25 },
  ],
  'message-encodings': [{ setting: 'readings', label: { en: 'Readings', zh: '读数个数' }, from: 1, to: 200 }],
  'message-throughput': [
    rate,
    { ...loss, hue: 3 },
    { setting: 'retries', label: { en: 'Retries', zh: '重传次数' }, from: 0, to: 5, step: 1, hue: 2 },
  ],
  // At a higher loss, no pattern delivers.
  'message-patterns': [{ ...loss, to: 0.5 }, manner],
  // At a higher rate, what a sender has held back overflows even the quick receivers when it stops waiting.
  'message-who-waits': [{ ...rate, to: 20 }, timeOf('H', 3), room],
  'message-slow-subscriber': [
    { ...rate, from: 5, to: 100 },
    { ...timeOf('print', 2), label: { en: 'print needs', zh: '打印用时' } },
    room,
  ],
  'message-wait-or-send': [size, bandwidth, distance],
  'message-layers': [
    { setting: 'lose', label: { en: 'Lost segment', zh: '丢失的报文段' }, from: 1, to: 6, step: 1, hue: 3 },
    { ...distance, from: 10 * MILLISECOND },
  ],
  'message-receipt': [slider('timeout', 'Repeated after', '重传超时', 20 * MILLISECOND, 600 * MILLISECOND)],
  'message-socket': [
    slider('lose', 'Lost segment', '丢失第几个报文段', 1, 104, 1),
    { ...slider('initialWindow', 'Initial window', '初始窗口', 1, 40), unit: { en: 'segments', zh: '个报文段' } },
  ],
  'message-storm': [slider('hops', 'Hop limit', '跳数上限', 2, 255)],
  'message-delivery': [
    slider('timeout', 'Repeated after', '重传超时', 20 * MILLISECOND, 400 * MILLISECOND),
    slider('rate', 'Payments', '付款速率', 5, 100),
  ],
  'message-hello': [
    slider('writeInterval', 'Time between writes', '写入间隔', 2 * MILLISECOND, 200 * MILLISECOND),
    slider('latency', 'One-way delay', '单向时延', 2 * MILLISECOND, 100 * MILLISECOND),
  ],
  'message-slow-start': [
    { ...slider('initialWindow', 'Initial window', '初始窗口', 1, 100), unit: { en: 'segments', zh: '个报文段' } },
    slider('bytes', 'File size', '文件大小', 10_000, 1_000_000),
  ],
  'message-window': [
    slider('receiveBuffer', 'Receive buffer', '接收缓冲区', 8000, 500_000),
    slider('bandwidth', 'Bandwidth', '带宽', 2_000_000, 100_000_000),
  ],
  'message-phases': [slider('recursion', 'DNS lookup', 'DNS 查询耗时', 5 * MILLISECOND, 300 * MILLISECOND)],
  'message-page-load': [slider('connections', 'Connections', '连接数', 1, 6, 1)],
  'message-pipelining': [
    {
      ...slider('making', 'Time for the first file', '第一个文件的耗时', 0, 400 * MILLISECOND, 50 * MILLISECOND),
      item: 1,
    },
  ],
  'message-chunks': [
    slider('pieceInterval', 'Time for each chunk', '每块的生成时间', 5 * MILLISECOND, 100 * MILLISECOND),
  ],
  'message-flow-control': [
    slider('connectionWindow', 'Connection’s window', '连接窗口', 65_535, 1_000_000),
    slider('streamWindow', 'Stream’s window', '流窗口', 10_000, 200_000),
  ],
  'message-go-away': [slider('goAwayNotice', 'Notice', '提前通知的时间', 0, 100 * MILLISECOND, 10 * MILLISECOND)],
  'message-deadline': [
    slider('deadline', 'Deadline', '截止时间', 20 * MILLISECOND, 300 * MILLISECOND, 20 * MILLISECOND),
  ],
  'message-cancellation': [
    slider('cancelAfter', 'Cancelled after', '多久后取消', 20 * MILLISECOND, 200 * MILLISECOND, 20 * MILLISECOND),
  ],
  'message-stream': [
    slider('window', 'Window', '窗口', 2000, 65_535),
    slider('handling', 'Time to read one', '读一条的耗时', 2 * MILLISECOND, 60 * MILLISECOND),
  ],
  'message-raft-over-tcp': [
    slider('loss', 'Loss', '丢包率', 0, 0.1, 0.01),
    slider('latency', 'One-way delay', '单向时延', 2 * MILLISECOND, 60 * MILLISECOND),
  ],
};
