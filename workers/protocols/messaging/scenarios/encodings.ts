import { MILLISECOND } from '../../../core/model/time.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

/** The same readings in two of four encodings, over a slow link, where a byte takes 64 µs. */
export const encodings = patternsScenario({
  id: 'message-encodings',
  text: {
    en: {
      title: 'Serialisation: four encodings of one reading',
      watch:
        'A sensor sends a hundred temperatures at a time, over a radio link of 125 kb/s. A writes them as JSON, B as CBOR. The data is the same, but B needs fewer bytes, so it is transmitted sooner.',
      try: 'Click a message to see its fields beside its bytes. Then let B use MessagePack: why is it even longer than JSON for these numbers?',
    },
    zh: {
      title: '序列化：同一份数据的四种编码',
      watch:
        '传感器每次发一百个温度值，走的是 125 kb/s 的无线链路。A 写成 JSON，B 写成 CBOR。内容完全一样，但 B 的字节更少，所以更早发完。',
      try: '点击一条消息，对照看它的字段和字节。再让 B 改用 MessagePack：为什么对这些数字它比 JSON 还长？',
    },
  },
  suggestion: { in: 'B', set: { encoding: 'messagepack' }, expect: ['messageDelayMeanMs > 35'] },
  nodes: placed(['sensor', 0, 0], ['base', 240, 0]),
  links: [link('sensor', 'base', { latency: 5 * MILLISECOND, bandwidth: 125_000 })],
  config: {
    manner: 'asynchronous',
    senders: ['sensor'],
    receivers: ['base'],
    encoding: 'json',
    readings: 100,
    rate: 10,
    handling: [5 * MILLISECOND],
  },
  parameters: ['encoding', 'readings', 'rate', 'handling', 'manner'],
  horizon: 1200 * MILLISECOND,
  opening: { time: 105 * MILLISECOND, speed: 0.01, beside: { encoding: 'cbor' } },
});
