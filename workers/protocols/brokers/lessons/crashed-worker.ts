import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** A work queue with acknowledgements. */
export const crashedWorker: CourseLesson = {
  id: 'crashed-worker',
  scenario: 'broker-work-queue',
  title: { en: 'RabbitMQ: what if a worker crashes?', zh: 'RabbitMQ：消费者崩溃了怎么办？' },
  steps: [
    {
      view: { kind: 'queues', alone: true },
      when: { note: 'broker.store' },
      says: {
        en: 'RabbitMQ takes jobs into a queue, and hands them to the workers w1 and w2 in turn.',
        zh: 'RabbitMQ 把任务收进队列，再轮流投递给消费者 w1 和 w2。',
      },
    },
    {
      when: { note: 'broker.deliver', slots: { number: 3 } },
      says: {
        en: '{node} gets job {number} while it still works on job 1, since it may prefetch three.',
        zh: '{node} 还在做任务 1，就收到了任务 {number}：它最多可以预取三个。',
      },
    },
    {
      when: { note: 'broker.settle' },
      says: {
        en: 'w1 acknowledges job {number}, and only now does the broker delete it.',
        zh: 'w1 确认任务 {number} 已完成，直到这时队列才删除它。',
      },
    },
    {
      when: { at: { time: 2290 * MILLISECOND, done: 0, order: 0 } },
      says: {
        en: 'w1 is about to crash with three unacknowledged jobs: what happens to them?',
        zh: 'w1 手里有三个未确认的任务，它马上就要崩溃：这些任务会怎样？',
      },
      question: {
        choices: [
          { says: { en: 'They are lost', zh: '丢失' }, facts: [{ kind: 'metric', name: 'messagesLost', from: 1 }] },
          {
            says: { en: 'They wait until w1 is back', zh: '等 w1 恢复后再做' },
            facts: [{ kind: 'notes', note: 'broker.deliver', slots: { node: 'w1', attempt: 2 }, from: 1 }],
          },
          {
            says: { en: 'w2 gets them', zh: '交给 w2' },
            facts: [{ kind: 'notes', note: 'broker.deliver', slots: { node: 'w2', attempt: 2 }, from: 1 }],
          },
        ],
        reveal: { note: 'broker.deliver', slots: { attempt: 2 } },
        explains: {
          en: 'Its connection closes, so the broker puts them back into the queue and delivers them again.',
          zh: '它的连接一断，这些任务就回到队列，重新投递。',
        },
      },
    },
    {
      says: {
        en: 'Find the setting with which the same crash loses jobs.',
        zh: '找出一种设置，让同样的崩溃造成任务丢失。',
      },
      task: {
        goal: [{ kind: 'metric', name: 'messagesLost', from: 1 }],
        // While w1 is still down, so that the picture shows the cause beside the loss.
        deadline: 3000 * MILLISECOND,
        allow: [
          { kind: 'setting', name: 'prefetch' },
          { kind: 'setting', name: 'no-ack' },
          { kind: 'setting', name: 'confirms' },
        ],
        solution: { 'no-ack': true, prefetch: 0 },
      },
    },
    {
      when: { note: 'broker.settle', slots: { number: 9 } },
      says: {
        en: 'In short: a job is kept until it is acknowledged, so it is done at least once.',
        zh: '小结：任务得到确认之前一直保留，所以至少会被处理一次。',
      },
    },
  ],
};
