import { MILLISECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { figure } from '../../shared/scenarios/question.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

const switchTo = (encoding: string, time: number) =>
  happens(encoding, time * MILLISECOND, { kind: 'configure', process: 'patterns', set: { encoding } });

/** One record, so small that each of its bytes can be shown. */
export const record = patternsScenario({
  id: 'message-record',
  text: {
    en: {
      title: 'Message encoding: one record as bytes',
      watch: 'A sends the same record three times: as JSON, as CBOR and as Protobuf.',
      try: 'If the id were a million, would Protobuf need six more bytes, as JSON does?',
    },
    zh: {
      title: '消息编码：一条记录的字节',
      watch: 'A 把同一条记录发送三次，依次编码为 JSON、CBOR 和 Protobuf。',
      try: '如果 id 是一百万，Protobuf 会像 JSON 那样多用六个字节吗？',
    },
  },
  suggestion: {
    label: { en: 'Set the id to 1,000,000', zh: '把 id 设为 1,000,000' },
    set: { sensorId: 1_000_000 },
    answer: {
      en: 'No: {recordBytes} bytes instead of {before.recordBytes}. Each of its bytes holds seven bits of the number, where JSON’s holds one digit.',
      zh: '不会：只从 {before.recordBytes} 字节增加到 {recordBytes} 字节。它的每个字节能放七个二进制位，JSON 的每个字节只放一位十进制数字。',
    },
    figures: [figure('recordBytes', 'Bytes', '字节数')],
    expect: ['recordBytes > before', 'recordBytes < 1.5 * before'],
  },
  nodes: placed(['A', 0, 0], ['B', 240, 0]),
  links: [link('A', 'B', { latency: 20 * MILLISECOND, bandwidth: 10_000_000 })],
  config: {
    manner: 'asynchronous',
    senders: ['A'],
    receivers: ['B'],
    encoding: 'json',
    record: 'single',
    messages: 3,
    start: 10 * MILLISECOND,
    rate: 25,
    handling: [MILLISECOND],
  },
  interventions: [switchTo('cbor', 45), switchTo('protobuf', 85)],
  parameters: ['sensorId', 'temperature', 'encoding'],
  horizon: 150 * MILLISECOND,
  opening: { time: 20 * MILLISECOND, speed: 0.005 },
});
