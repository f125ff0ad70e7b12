import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

const after = 3 * MILLISECOND;
const picks = (target: string) =>
  ({ says: target, facts: [{ kind: 'notes', note: 'balance.pick', slots: { target }, from: 1 }] }) as const;

/** Smooth weighted round-robin, as in nginx. */
export const whoseCredit: CourseLesson = {
  id: 'whose-credit',
  scenario: 'balance-credits',
  title: { en: 'Weighted round-robin: who is next?', zh: '加权轮询：下一个是谁？' },
  steps: [
    {
      when: { note: 'balance.pick', after },
      view: { kind: 'turns', alone: true },
      says: {
        en: 'Weighted round-robin: for each request, every server earns its weight, here 5, 1 and 1.',
        zh: '加权轮询：每来一个请求，各服务器的当前值都加上自己的权重，这里是 5、1、1。',
      },
    },
    {
      when: { note: 'balance.pick', after },
      says: {
        en: 'The most credit wins, and the winner pays 7, the sum of all weights.',
        zh: '当前值最大的被选中，然后减去所有权重之和 7。',
      },
    },
    {
      says: {
        en: 'S1 has won twice, and a tie goes to the first: who gets the third request?',
        zh: 'S1 已连续两次被选中。若当前值相等时取靠前者，第三个请求给谁？',
      },
      question: {
        choices: ['S1', 'S2', 'S3'].map(picks),
        reveal: { note: 'balance.pick', after },
        explains: {
          en: 'S1 has paid its way down to 1, while the others have saved up 3.',
          zh: 'S1 被减得只剩 1，另外两台却已攒到了 3。',
        },
      },
    },
    {
      when: { note: 'balance.pick', slots: { request: 7 }, after },
      says: {
        en: 'After seven requests all credits are 0 again, and the shares are 5, 1 and 1.',
        zh: '七个请求之后，当前值全部归零，三台各分到 5、1、1 个。',
      },
    },
    {
      when: { time: 4250 * MILLISECOND },
      says: {
        en: 'S1 is five times as fast as the others: find weights with which three requests wait at S2.',
        zh: 'S1 的速度是另外两台的五倍：找一组权重，使 S2 有三个请求排队。',
      },
      task: {
        goal: [{ kind: 'number', node: 'S2', name: 'waiting', from: 3 }],
        missed: [
          {
            en: 'S2 keeps up. It can serve two of the ten requests a second.',
            zh: 'S2 还忙得过来。每秒十个请求，它能处理两个。',
          },
        ],
        allow: [{ kind: 'setting', name: 'weights' }],
        solution: { weights: [1, 1, 1] },
      },
    },
    {
      says: {
        en: 'In short: weights that match the speeds keep all queues short.',
        zh: '小结：权重与速度相称，哪台服务器前都不会排长队。',
      },
    },
  ],
};
