import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** An introductory lesson on load balancing: round-robin with health checks. */
export const whoseRequest: CourseLesson = {
  id: 'whose-request',
  scenario: 'balance-turns',
  title: { en: 'Round-robin: who gets the next request?', zh: '轮询：下一个请求给谁？' },
  steps: [
    {
      when: { note: 'balance.arrive', after: 12 * MILLISECOND },
      view: { kind: 'turns', alone: true },
      says: {
        en: 'Round-robin shares work: the balancer {to} numbers its servers, and keeps a pointer i.',
        zh: '轮询用来分担请求：负载均衡器 {to} 给服务器编号，并维护一个指针 i。',
      },
    },
    {
      when: { note: 'balance.pick', after: 3 * MILLISECOND },
      says: {
        en: 'The first request goes to the first server, {target}.',
        zh: '第一个请求交给第一台服务器 {target}。',
      },
    },
    {
      when: { note: 'balance.pick', after: 3 * MILLISECOND },
      says: {
        en: 'For each request the pointer moves on by one, now to {target}.',
        zh: '每来一个请求，指针就后移一位，现在指向 {target}。',
      },
    },
    {
      when: { note: 'balance.pick', slots: { target: 'S3' }, after: 3 * MILLISECOND },
      says: {
        en: 'The pointer has reached the last server, {target}: who gets the next request?',
        zh: '指针已经指向最后一台 {target}：下一个请求给谁？',
      },
      question: {
        choices: [
          { says: 'S1', facts: [{ kind: 'notes', note: 'balance.pick', slots: { target: 'S1' }, from: 1 }] },
          { says: 'S2', facts: [{ kind: 'notes', note: 'balance.pick', slots: { target: 'S2' }, from: 1 }] },
          { says: 'S3', facts: [{ kind: 'notes', note: 'balance.pick', slots: { target: 'S3' }, from: 1 }] },
        ],
        reveal: { note: 'balance.pick', after: 3 * MILLISECOND },
        explains: {
          en: 'The remainder of the division brings the pointer back to the first server.',
          zh: '取余之后，指针又回到了第一台服务器。',
        },
      },
    },
    {
      says: {
        en: 'Each server gets the same number of requests, as long as it answers the health checks.',
        zh: '只要服务器能通过健康检查，每台分到的请求就一样多。',
      },
    },
    {
      says: { en: 'Make the balancer leave S2 out.', zh: '想办法让负载均衡器摘除 S2。' },
      do: [{ kind: 'crash', node: 'S2' }],
      task: {
        goal: [{ kind: 'notes', note: 'balance.down', slots: { target: 'S2' }, from: 1 }],
        missed: [
          {
            en: 'The balancer has not taken S2 out. It does so when S2 misses its health checks.',
            zh: '负载均衡器没有摘除 S2。只有 S2 不应答健康检查，它才会这么做。',
          },
        ],
        allow: [
          { kind: 'action', action: 'crash', max: 1 },
          { kind: 'action', action: 'cut', max: 1 },
        ],
      },
    },
    {
      when: { note: 'balance.pick', slots: { request: 11 }, after: 3 * MILLISECOND },
      do: [{ kind: 'configure', process: 'balance', node: 'S3', set: { speeds: [1, 1, 0.1] } }],
      says: {
        en: 'S2 has missed its health checks, so the pointer skips it; now we slow S3 down.',
        zh: 'S2 没有通过健康检查，指针便跳过它；现在我们再让 S3 变慢。',
      },
    },
    {
      when: { time: 6 * SECOND },
      says: {
        en: 'In short: round-robin never looks at the load, so a queue grows at a slow server.',
        zh: '小结：轮询从不看服务器忙不忙，所以慢的服务器前会排起长队。',
      },
    },
  ],
};
