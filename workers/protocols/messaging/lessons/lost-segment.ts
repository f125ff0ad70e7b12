import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** RFC 5681: slow start and fast retransmit. RFC 6298: the retransmission timer. */
export const lostSegment: CourseLesson = {
  id: 'lost-segment',
  scenario: 'message-socket',
  title: { en: 'TCP: how is a loss noticed?', zh: 'TCP：怎样发现丢包？' },
  steps: [
    {
      when: { note: 'tcp.connect', after: 12 * MILLISECOND },
      says: {
        en: 'TCP delivers bytes complete and in order over a network that may lose packets. The client C first opens a connection to the server S with a packet called SYN.',
        zh: '网络可能丢包，TCP 却要把字节完整、按序地送到。客户端 C 先发一个叫 SYN 的包，和服务器 S 建立连接。',
      },
    },
    {
      when: { note: 'tcp.send', after: 12 * MILLISECOND },
      says: {
        en: 'C cuts its data into numbered pieces, the segments, and sends {segments} without waiting. That limit is its congestion window.',
        zh: 'C 把数据切成带编号的“报文段”，一口气发出 {segments} 个。不等回音最多能发多少，由“拥塞窗口”决定。',
      },
    },
    {
      when: { note: 'tcp.acknowledged' },
      says: {
        en: 'S answers with acknowledgements, or ACKs, which name the next byte that it expects. Each ACK widens the window, here from {was} to {window}. This growth is called slow start.',
        zh: 'S 用“确认”（ACK）作答，写明自己接下来要哪个字节。每收到一个确认，窗口就变大一点，这次从 {was} 变成 {window}。这个阶段叫“慢启动”。',
      },
    },
    {
      when: { note: 'tcp.gap' },
      says: {
        en: 'Segment 25 was lost, and S gets the ones after it. What will make C send the missing segment again?',
        zh: '第 25 个报文段丢了，S 收到的是它后面的那些。C 靠什么发现该重传了？',
      },
      question: {
        choices: [
          {
            says: { en: 'A timer runs out', zh: '定时器到期' },
            facts: [{ kind: 'notes', note: 'tcp.timeout', from: 1 }],
          },
          {
            says: { en: 'The same ACK comes again and again', zh: '反复收到同一个确认' },
            facts: [{ kind: 'notes', note: 'tcp.fast-retransmit', from: 1 }],
          },
        ],
        reveal: { note: 'tcp.fast-retransmit' },
        explains: {
          en: 'Each later segment makes S repeat its ACK. At the third duplicate, C resends: a fast retransmit. It also halves its window, which had grown to {before} segments.',
          zh: '后面每到一个报文段，S 就重复一次同样的确认。收到第三个重复确认，C 立即重传，这叫“快速重传”。同时，它把已经涨到 {before} 个报文段的窗口减半。',
        },
      },
    },
    {
      when: { note: 'tcp.mended' },
      says: {
        en: 'The gap is closed. C takes a loss as a sign of an overloaded network, and has halved the window that it had by then, to {window}.',
        zh: '缺口补上了。C 把丢包看作网络拥塞的信号，已经把当时的窗口减半，降到 {window}。',
      },
    },
    {
      says: {
        en: 'C sends 104 segments. Choose one to lose so that no duplicate ACKs help, and C has to wait for its timer: a timeout.',
        zh: 'C 一共发 104 个报文段。挑一个让它丢失，使重复确认帮不上忙，C 只能等定时器到期，也就是“超时”。',
      },
      task: {
        goal: [{ kind: 'notes', note: 'tcp.timeout', from: 1 }],
        missed: [
          {
            en: 'The timer of C never runs out. If enough segments follow a lost one, their duplicate ACKs reveal the loss first.',
            zh: 'C 的定时器没有到期。丢失的报文段后面只要还有足够多的报文段，重复确认就会先暴露丢包。',
          },
        ],
        allow: [{ kind: 'setting', name: 'lose', max: 1 }],
        solution: { lose: [104] },
      },
    },
    {
      when: { note: 'tcp.closed', slots: { node: 'S' } },
      says: {
        en: 'In short: TCP numbers its bytes and resends what is not acknowledged. Duplicate ACKs reveal a loss in about one round trip. If too few segments follow the lost one, only the much slower timeout does.',
        zh: '小结：TCP 给字节编号，没被确认的就重传。靠重复确认，大约一个往返就能发现丢包；如果丢的报文段后面数据太少，就只能等慢得多的超时。',
      },
    },
  ],
};
