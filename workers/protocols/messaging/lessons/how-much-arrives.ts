import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { SECOND } from '../../../core/model/time.ts';

const at = (time: number) => ({ at: { time, done: 0, order: 0 } });

/** Two fractions, and what a retry costs and buys. */
export const howMuchArrives: CourseLesson = {
  id: 'how-much-arrives',
  scenario: 'message-throughput',
  title: { en: 'Throughput and reliability', zh: '吞吐量与可靠性' },
  steps: [
    {
      when: at(SECOND),
      view: { kind: 'throughput', id: 'A', mark: 'throughput', alone: true },
      says: {
        en: 'Throughput is the bytes that arrive, divided by the time.',
        zh: '吞吐量等于送达的字节数除以时间。',
      },
    },
    {
      when: at(2 * SECOND),
      view: { kind: 'throughput', id: 'A', mark: 'reliability', alone: true },
      says: {
        en: 'This link loses messages: reliability is the share that is delivered.',
        zh: '这条链路会丢消息：可靠性就是送达的比例。',
      },
    },
    {
      when: at(0),
      view: { kind: 'throughput', mark: 'reliability', alone: true },
      says: {
        en: 'Beside it, C sends an unacknowledged message again, up to twice: what share will arrive?',
        zh: '另一个发送方 C 收不到确认就重传，最多两次：送达的比例会是多少？',
      },
      question: {
        choices: [
          {
            says: { en: 'About 80%', zh: '约 80%' },
            facts: [{ kind: 'metric', name: 'again.messageReliability', to: 0.85 }],
          },
          {
            says: { en: 'About 90%', zh: '约 90%' },
            facts: [{ kind: 'metric', name: 'again.messageReliability', from: 0.851, to: 0.949 }],
          },
          {
            says: { en: '95% or more', zh: '95% 以上' },
            facts: [{ kind: 'metric', name: 'again.messageReliability', from: 0.95 }],
          },
        ],
        reveal: at(4 * SECOND),
        explains: {
          en: 'All three attempts must fail: at a loss of 20%, that is 0.2 × 0.2 × 0.2 = 0.8%.',
          zh: '三次都丢才算丢：丢包率为 20% 时，概率是 0.2 × 0.2 × 0.2 = 0.8%。',
        },
      },
    },
    {
      view: { kind: 'throughput', alone: true },
      says: {
        en: 'Each dot is a message that was sent again: retries cost time, and room on the link.',
        zh: '带圆点的消息都重传过：重传的代价是时间和带宽。',
      },
    },
    {
      says: {
        en: 'Raise the rate and the loss: when do retries stop helping?',
        zh: '调高发送速率和丢包率：重传到什么时候就不管用了？',
      },
    },
  ],
};
