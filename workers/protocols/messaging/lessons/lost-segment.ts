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
        en: 'TCP first opens a connection: the client C sends a SYN to the server S.',
        zh: 'TCP 先建立连接：客户端 C 向服务器 S 发出 SYN。',
      },
    },
    {
      when: { note: 'tcp.send', after: 12 * MILLISECOND },
      says: {
        en: 'C cuts its data into segments, and sends {segments} without waiting: its congestion window.',
        zh: 'C 把数据切成报文段，一次发出 {segments} 个，这就是它的拥塞窗口。',
      },
    },
    {
      when: { note: 'tcp.acknowledged' },
      says: {
        en: 'In slow start, each acknowledgement (ACK) widens the window, here from {was} to {window}.',
        zh: '慢启动阶段，每收到一个确认（ACK），窗口就变大，这次从 {was} 变成 {window}。',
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
          en: 'At the third duplicate ACK, C resends the segment: a fast retransmit.',
          zh: '收到第三个重复确认，C 立即重传，这叫“快速重传”。',
        },
      },
    },
    {
      when: { note: 'tcp.mended' },
      says: {
        en: 'The gap is closed, and C has halved its window to {window}, since a loss suggests overload.',
        zh: '缺口补上了。C 把丢包看作拥塞的信号，已把窗口减半到 {window}。',
      },
    },
    {
      says: {
        en: 'Lose one of the 104 segments so that C has to wait for its timer.',
        zh: '从 104 个报文段里挑一个丢掉，使 C 只能等到超时再重传。',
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
        en: 'In short: duplicate ACKs reveal a loss in one round trip; without them, only the slow timeout does.',
        zh: '小结：靠重复确认，约一个往返时间就能发现丢包；否则只能等待超时，要慢得多。',
      },
    },
  ],
};
