import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { socketScenario } from './build.ts';

export const slowStart = socketScenario({
  id: 'message-slow-start',
  text: {
    en: {
      title: 'TCP slow start: the window doubles',
      watch:
        'C has 150,000 bytes for S, but sends only 10 segments and waits. Each acknowledged segment lets it send two more: 10, then 20, then 40 per round trip. The link is therefore nearly idle for most of the transfer.',
      try: 'Run it again with an initial window of 100 segments. How much earlier does the transfer finish, and what would that burst do to a congested link?',
    },
    zh: {
      title: 'TCP 慢启动：窗口逐轮翻倍',
      watch:
        'C 有 150,000 字节要发给 S，却只发 10 段就停下来等。S 每确认一段，C 就可以再发两段：每个往返依次是 10、20、40 段。所以传输的大部分时间里，链路几乎是空闲的。',
      try: '把初始窗口改成 100 段重新运行。全部数据会早到多久？如果链路已经拥塞，这样的突发又会怎样？',
    },
  },
  suggestion: { set: { initialWindow: 100 }, expect: ['throughputMbps > 1.2 * before'] },
  config: { bytes: 150_000 },
  parameters: ['bytes', 'initialWindow', 'segmentBytes', 'delayedAck', 'lose', 'congestionControl', 'initialThreshold'],
  links: ['latency', 'bandwidth', 'reordering'],
  horizon: 5 * SECOND,
  opening: { time: 100 * MILLISECOND, speed: 0.002, select: 'C' },
});
