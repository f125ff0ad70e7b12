import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { socketScenario } from './build.ts';

/** Sizes and delays are those of the usual home connection to another country: 25 ms each way. */
export const socket = socketScenario({
  id: 'message-socket',
  text: {
    en: {
      title: 'TCP: a lost segment is retransmitted',
      watch:
        'C sends 150,000 bytes to S in segments of 1,448. One of them is lost. S buffers the later segments but cannot read them, and answers each with a duplicate ACK. At the third, C retransmits the missing segment and halves its window.',
      try: 'Duplicate ACKs reveal a lost segment. What if the last segment is the one that is lost?',
    },
    zh: {
      title: 'TCP：丢失的报文段被重传',
      watch:
        'C 把 150,000 字节分成每段 1,448 字节发给 S，其中一段丢了。S 缓存了后面的数据，却还不能读；每到一段，它就发一个重复确认。收到第三个重复确认时，C 重传缺的那段，并把窗口减半。',
      try: '重复确认能暴露丢失的报文段。如果丢的是最后一段呢？',
    },
  },
  suggestion: {
    label: { en: 'Lose the last segment', zh: '丢掉最后一段' },
    set: { lose: [104] },
    answer: {
      en: 'Nothing follows it, so no duplicate ACK comes. C must wait for a timeout before it sends the segment again.',
      zh: '它后面没有数据，也就不会有重复确认。C 只能等到超时，再重传这一段。',
    },
    figures: [
      { name: 'fast', count: 'tcp.fast-retransmit', label: { en: 'Fast retransmits', zh: '快速重传' } },
      { name: 'timeouts', label: { en: 'Timeouts', zh: '超时' } },
    ],
    expect: ['fast = 0', 'timeouts > 0', 'before.fast > 0', 'bytesReceivedInOrder = before'],
  },
  config: { bytes: 150_000, lose: [25], sack: false },
  parameters: [
    'bytes',
    'lose',
    'sack',
    'initialWindow',
    'segmentBytes',
    'receiveBuffer',
    'delayedAck',
    'timeoutMin',
    'nagle',
    'congestionControl',
    'initialThreshold',
  ],
  datagrams: true,
  horizon: 10 * SECOND,
  opening: { time: 150.1 * MILLISECOND, speed: 'even', select: 'C' },
});
