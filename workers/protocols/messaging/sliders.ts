import type { FamilySliders, Slider } from '../../core/model/presentation/slider.ts';
import { MICROSECOND, MILLISECOND } from '../../core/model/time.ts';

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

const timeOf = (node: string, item: number): Slider => ({
  setting: 'handling',
  item,
  label: { en: `${node} needs`, zh: `${node} 处理用时` },
  from: 10 * MILLISECOND,
  to: 600 * MILLISECOND,
});

export const sliders: FamilySliders = {
  'message-store-and-forward': [{ ...size, from: 10_000 }, bandwidth, distance],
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
  'message-patterns': [loss],
  'message-who-waits': [rate, timeOf('H', 3), room],
  'message-slow-subscriber': [{ ...rate, from: 5, to: 100 }, timeOf('print', 2), room],
  'message-wait-or-send': [size, bandwidth, distance],
  'message-layers': [
    { setting: 'lose', label: { en: 'Lost segment', zh: '丢失的报文段' }, from: 1, to: 6, step: 1, hue: 3 },
    { ...distance, from: 10 * MILLISECOND },
  ],
};
