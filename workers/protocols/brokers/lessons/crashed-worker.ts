import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** A work queue with acknowledgements. */
export const crashedWorker: CourseLesson = {
  id: 'crashed-worker',
  scenario: 'broker-work-queue',
  title: { en: 'RabbitMQ: what if a worker crashes?', zh: 'RabbitMQ：工作进程崩溃了怎么办？' },
  steps: [
    {
      when: { note: 'broker.store' },
      says: {
        en: 'RabbitMQ is a broker: a server that keeps messages in queues until somebody has handled them. The shop puts its jobs into one queue, which the workers w1 and w2 share.',
        zh: 'RabbitMQ 是消息代理：它把消息存在“队列”里，直到有人处理完。商店把任务放进一个队列，由 w1 和 w2 两个工作进程分担。',
      },
    },
    {
      when: { note: 'broker.deliver', slots: { number: 3 } },
      says: {
        en: '{node} gets job {number} while it still works on the first. The prefetch limit says how many unfinished jobs a worker may hold, here three.',
        zh: '{node} 还在做第一个任务，就收到了任务 {number}。一个工作进程手里最多能有几个未完成的任务，由“预取数”决定，这里是三个。',
      },
    },
    {
      when: { note: 'broker.settle' },
      says: {
        en: 'w1 has finished job {number} and says so with an acknowledgement. Only now does the broker delete the job.',
        zh: 'w1 做完任务 {number}，发回“确认”。直到这时，代理才删除这个任务。',
      },
    },
    {
      when: { at: { time: 2290 * MILLISECOND, done: 0, order: 0 } },
      says: {
        en: 'w1 holds three jobs that it has not acknowledged, and is about to crash. What happens to them?',
        zh: 'w1 手里有三个还没确认的任务，而它马上就要崩溃。这些任务会怎样？',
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
          en: 'The connection of w1 closes, so the broker puts its jobs back into the queue and delivers them again.',
          zh: 'w1 的连接一断，代理就把这些任务放回队列，重新投递。',
        },
      },
    },
    {
      when: { at: { time: 0, done: 0, order: 0 } },
      says: {
        en: 'Find the setting with which the same crash loses jobs.',
        zh: '找出一种设置，让同样的崩溃造成任务丢失。',
      },
      task: {
        goal: [{ kind: 'metric', name: 'messagesLost', from: 1 }],
        allow: [
          { kind: 'setting', name: 'prefetch' },
          { kind: 'setting', name: 'no-ack' },
          { kind: 'setting', name: 'confirms' },
        ],
        solution: { 'no-ack': true },
      },
    },
    {
      when: { note: 'broker.settle', slots: { number: 9 } },
      says: {
        en: 'In short: RabbitMQ keeps a message until it is acknowledged, so a crashed worker loses nothing. The price is that a job may be started twice: delivery is “at least once”.',
        zh: '小结：消息得到确认之前，RabbitMQ 一直替你保管，所以工作进程崩溃也不会丢任务。代价是同一个任务可能被执行两次，这就是“至少一次”投递。',
      },
    },
  ],
};
