import { MILLISECOND } from '../../../core/model/time.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

/** The same five messages twice: each after the answer to the one before, and all that there is room for. */
export const waitOrSend = patternsScenario({
  id: 'message-wait-or-send',
  text: {
    en: {
      title: 'Sync vs async: wait, or keep sending?',
      watch:
        'Five messages over the same link. In A the truck waits for the answer to each: while the answer travels back, it sends nothing. In B it keeps sending, with up to five messages in flight, and the last one arrives in less than half the time.',
      try: 'Predict when the truck in A will send its third message. Then set the latency to 20 ms: how much time does A now lose waiting for answers, and how much does B?',
    },
    zh: {
      title: '同步与异步：等应答，还是继续发？',
      watch:
        '卡车经同一条链路发送五条消息。A 里它每发一条都等应答：应答在路上时，它什么也不发。B 里它继续发，最多五条同时在途，最后一条用不到一半的时间就到了。',
      try: '先猜一猜 A 里的 truck 何时发出第三条消息。再把时延设为 20 ms：A 等待答复要损失多少时间，B 呢？',
    },
  },
  suggestion: { set: { latency: 20 * MILLISECOND }, expect: ['messageThroughputKbps < 0.6 * before'] },
  nodes: placed(['truck', 0, 0], ['depot', 240, 0]),
  links: [link('truck', 'depot', { latency: 6 * MILLISECOND, bandwidth: 10_000_000 })],
  config: {
    senders: ['truck'],
    receivers: ['depot'],
    bytes: 8192,
    messages: 5,
    rate: 1000,
    window: 5,
    handling: [MILLISECOND],
  },
  parameters: ['manner', 'messages', 'bytes', 'rate', 'window', 'handling', 'delivery'],
  quantities: ['latency', 'bandwidth'],
  horizon: 600 * MILLISECOND,
  opening: { time: 24 * MILLISECOND, speed: 0.002, beside: { manner: 'asynchronous' } },
});
