import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** An introductory lesson on load balancing: round-robin with health checks. */
export const whoseRequest: CourseLesson = {
  id: 'whose-request',
  scenario: 'balance-turns',
  title: { en: 'Round-robin: who gets the next request?', zh: '轮询：下一个请求给谁？' },
  steps: [
    {
      when: {
        time: 200 * MILLISECOND,
        note: 'balance.arrive',
        after: 12 * MILLISECOND,
        facts: [{ kind: 'underway', message: 'Request' }],
      },
      says: {
        en: 'Round-robin is the simplest way to share work among servers. The client {client} sends a request. It knows only {to}, the load balancer, which stands in front of the servers.',
        zh: '轮询是把工作分给多台服务器的最简单的办法。客户端 {client} 发出一个请求。它只认识 {to}：挡在服务器前面的负载均衡器。',
      },
    },
    {
      when: { note: 'balance.pick', after: 3 * MILLISECOND },
      says: {
        en: 'Any of three servers could handle the request. {node} gives it to {target}.',
        zh: '三台服务器都能处理。{node} 把它交给 {target}。',
      },
    },
    {
      when: { note: 'balance.done' },
      says: {
        en: '{client} has its answer. It does not need to know which server handled the request.',
        zh: '{client} 得到了应答。它不需要知道请求是哪台服务器处理的。',
      },
    },
    {
      when: { note: 'balance.pick', slots: { target: 'S3' }, after: 3 * MILLISECOND },
      says: {
        en: 'The next request goes to the next server, {target}. Who gets the one after that?',
        zh: '下一个请求给了下一台服务器 {target}。再下一个给谁？',
      },
      question: {
        choices: [
          { says: 'S1', facts: [{ kind: 'notes', note: 'balance.pick', slots: { target: 'S1' }, from: 1 }] },
          { says: 'S2', facts: [{ kind: 'notes', note: 'balance.pick', slots: { target: 'S2' }, from: 1 }] },
          { says: 'S3', facts: [{ kind: 'notes', note: 'balance.pick', slots: { target: 'S3' }, from: 1 }] },
        ],
        reveal: { note: 'balance.pick', after: 3 * MILLISECOND },
        explains: {
          en: 'After the last server, the balancer starts again with the first.',
          zh: '轮到最后一台之后，再从第一台开始。',
        },
      },
    },
    {
      says: {
        en: 'Round-robin never looks at how busy a server is. The balancer only sends each server a health check now and then: a small request that shows whether the server is alive.',
        zh: '轮询从不关心服务器忙不忙。负载均衡器只是定期做“健康检查”：给每台服务器发一个小请求，看它是否还活着。',
      },
    },
    {
      says: { en: 'Make the balancer take S2 out of the rotation.', zh: '想办法让负载均衡器不再把请求分给 S2。' },
      do: [{ kind: 'crash', node: 'S2' }],
      task: {
        goal: [{ kind: 'notes', note: 'balance.down', slots: { target: 'S2' }, from: 1 }],
        missed: [
          {
            en: 'The balancer has not taken S2 out. It does so when S2 misses its health checks.',
            zh: '负载均衡器没有摘除 S2。只有 S2 不回应健康检查，它才会这么做。',
          },
        ],
        allow: [
          { kind: 'action', action: 'crash', max: 1 },
          { kind: 'action', action: 'cut', max: 1 },
        ],
      },
    },
    {
      when: { note: 'balance.pick', slots: { target: 'S2' }, after: 3 * MILLISECOND },
      says: {
        en: '{target} has crashed, but {node} has not noticed, and sends it the next request. That request will get no answer.',
        zh: '{target} 崩溃了，{node} 却还没发现，照样把请求发给它。这个请求得不到应答。',
      },
    },
    {
      when: { note: 'balance.down', slots: { target: 'S2' } },
      says: {
        en: '{target} has missed {failures} health checks in a row, so it gets no more requests.',
        zh: '{target} 连续 {failures} 次没有通过健康检查，不再分到请求。',
      },
    },
    {
      when: { note: 'balance.pick', slots: { target: 'S3' }, after: 3 * MILLISECOND },
      says: {
        en: 'Now the other two take turns. In short: round-robin gives each server the same number of requests. Health checks remove a dead server, but requests that reach it before then fail.',
        zh: '现在由另外两台轮流。小结：轮询给每台服务器同样多的请求；健康检查能摘除坏掉的服务器，但在那之前分给它的请求都会失败。',
      },
    },
  ],
};
