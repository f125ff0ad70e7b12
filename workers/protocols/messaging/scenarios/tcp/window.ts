import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { socketScenario } from './build.ts';

/** 20 Mb/s × 50 ms are 125,000 bytes; the receiver takes 32,000. */
export const fittingWindow = socketScenario({
  id: 'message-window',
  text: {
    en: {
      title: 'TCP flow control: a window too small for the link',
      watch:
        'The link carries 20 Mb/s, and the round trip takes 50 ms, so 125,000 bytes can be in flight. The receive buffer of S holds only 32,000. In every round trip, C sends that much in 13 ms and then has to wait.',
      try: 'Work out the receive buffer that fills the link: bandwidth × round trip. Set it, and look at C’s “window ÷ round trip”. Does doubling that buffer help?',
    },
    zh: {
      title: 'TCP 流量控制：窗口太小，跑不满链路',
      watch:
        '链路带宽为 20 Mb/s，往返时间为 50 ms，因此可以有 125,000 字节同时在途。可是 S 的接收缓冲区只有 32,000 字节。每个往返里，C 用 13 ms 发完这么多数据，其余时间只能等待。',
      try: '先算出多大的接收缓冲区能填满链路：带宽 × 往返时间。设好后重新运行，再看 C 的“窗口 ÷ 往返时间”。缓冲区再大一倍，还有好处吗？',
    },
  },
  suggestion: { set: { receiveBuffer: 125_000 }, expect: ['throughputMbps > 2.5 * before'] },
  direction: { bandwidth: 20_000_000, queue: 1_000_000 },
  config: { bytes: 2_000_000, receiveBuffer: 32_000 },
  parameters: ['receiveBuffer', 'bytes', 'initialWindow', 'congestionControl'],
  links: ['latency', 'bandwidth', 'queue'],
  horizon: 30 * SECOND,
  opening: { time: 400 * MILLISECOND, speed: 0.01, select: 'C' },
});
