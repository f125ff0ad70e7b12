import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { socketScenario } from './build.ts';

/** Sizes and delays are those of the usual home connection to another country: 25 ms each way. */
export const socket = socketScenario({
  id: 'message-socket',
  text: {
    en: {
      title: 'TCP: a lost segment is retransmitted',
      watch:
        'C sends 150,000 bytes to S in segments of 1,448. One of them is lost. S buffers the later segments but cannot read them, and answers each with a duplicate ACK. At the third, C retransmits the missing segment and halves its window.',
      try: 'Set “data segments to lose” to 104 and run it again. That is the last one, so nothing comes after it: how does C detect the loss now?',
    },
    zh: {
      title: 'TCP：丢失的报文段被重传',
      watch:
        'C 把 150,000 字节分成每段 1,448 字节发给 S，其中一段丢了。S 缓存了后面的数据，却还不能读；每到一段，它就发一个重复确认。收到第三个重复确认时，C 重传缺的那段，并把窗口减半。',
      try: '把“要丢失的数据段”改成 104，重新运行。它是最后一段，后面不再有数据：这回 C 靠什么知道它丢了？',
    },
  },
  suggestion: {
    label: { en: 'Lose segment 104', zh: '丢掉第 104 段' },
    set: { lose: [104] },
    expect: [noted('tcp.fast-retransmit', {}, { to: 0 }), 'bytesReceivedInOrder = 150000'],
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
