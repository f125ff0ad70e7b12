import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

const at = (time: number) => ({ at: { time, done: 0, order: 0 } });

/** The queues of ZeroMQ are in the programs themselves. */
export const noBroker: CourseLesson = {
  id: 'no-broker',
  scenario: 'broker-slow-subscriber',
  title: { en: 'ZeroMQ: a queue without a broker', zh: 'ZeroMQ：没有消息代理的队列' },
  interventions: [{ id: 'crash', ...at(3550 * MILLISECOND), do: { kind: 'crash', node: 'camera' } }],
  steps: [
    {
      when: at(230 * MILLISECOND),
      view: { kind: 'delivery', alone: true },
      says: {
        en: 'ZeroMQ has no broker: its queues are inside the programs.',
        zh: 'ZeroMQ 没有消息代理：队列就在收发双方的程序里。',
      },
    },
    {
      when: at(630 * MILLISECOND),
      says: {
        en: 'The phone is slower than the camera, so its own queue fills first.',
        zh: '摄像头发得快，手机处理得慢，消息先在手机的队列里积压。',
      },
    },
    {
      when: at(1430 * MILLISECOND),
      says: {
        en: 'Then TCP holds the sender back, and the queue in the camera fills too.',
        zh: '随后 TCP 的流量控制使发送变慢，摄像头的队列也开始积压。',
      },
    },
    {
      says: {
        en: 'What will the camera do with a new picture when that queue is full?',
        zh: '这个队列满了以后，摄像头怎样处理新的图片？',
      },
      question: {
        choices: [
          {
            says: { en: 'Wait for room', zh: '等到有空位' },
            facts: [{ kind: 'notes', note: 'zeromq.blocked', from: 1 }],
          },
          {
            says: { en: 'Drop it for the phone only', zh: '只对手机丢弃' },
            facts: [
              { kind: 'notes', note: 'broker.lose', slots: { group: 'phone' }, from: 1 },
              { kind: 'notes', note: 'broker.lose', slots: { group: 'recorder' }, to: 0 },
            ],
          },
          {
            says: { en: 'Drop it for both', zh: '对两个接收方都丢弃' },
            facts: [{ kind: 'notes', note: 'broker.lose', slots: { group: 'recorder' }, from: 1 }],
          },
        ],
        reveal: at(3430 * MILLISECOND),
        explains: {
          en: 'At its high-water mark, a publisher drops for that subscriber alone.',
          zh: '队列到了高水位线，发布者只丢弃发给这个订阅者的消息。',
        },
      },
    },
    {
      when: at(3600 * MILLISECOND),
      says: {
        en: 'No broker keeps a copy: when the camera crashes, its queues are gone.',
        zh: '没有消息代理保存副本：摄像头一崩溃，它的队列也就没了。',
      },
    },
    {
      when: at(3540 * MILLISECOND),
      says: {
        en: 'Back before the crash: what stops the drops, a higher mark or a faster phone?',
        zh: '回到崩溃之前：要想不丢图片，该调高水位线，还是让手机更快？',
      },
    },
  ],
};
