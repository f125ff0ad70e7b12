import type { Story } from '../../../core/model/presentation/story.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** Round-robin with health checks, as every load balancer begins. */
export const whoseRequest: Story = {
  id: 'whose-request',
  scenario: 'balance-turns',
  order: 5,
  title: { en: 'Who gets the next request?', zh: '下一个请求给谁？' },
  steps: [
    {
      when: {
        time: 200 * MILLISECOND,
        note: 'balance.arrive',
        after: 12 * MILLISECOND,
        facts: [{ kind: 'underway', message: 'Request' }],
      },
      says: {
        en: '<n>{client}</n> sends a request. It knows only <n>{to}</n>, the load balancer.',
        zh: '<n>{client}</n> 发出一个请求。它只知道负载均衡器 <n>{to}</n>。',
      },
    },
    {
      when: { note: 'balance.pick', after: 3 * MILLISECOND },
      says: {
        en: 'Any of three servers could handle the request. <n>{node}</n> gives it to <n>{target}</n>.',
        zh: '三台服务器都能处理。<n>{node}</n> 把它交给 <n>{target}</n>。',
      },
    },
    {
      when: { note: 'balance.done' },
      says: {
        en: '<n>{client}</n> has its answer. It does not need to know which server handled the request.',
        zh: '<n>{client}</n> 得到了应答。它不需要知道请求是哪台服务器处理的。',
      },
    },
    {
      when: { note: 'balance.pick', slots: { target: 'S3' }, after: 3 * MILLISECOND },
      says: {
        en: 'The next request goes to the next server, <n>{target}</n>. Guess who gets the one after that.',
        zh: '下一个请求给下一台服务器 <n>{target}</n>。猜猜再下一个给谁。',
      },
    },
    {
      when: { note: 'balance.pick', slots: { target: 'S1' }, after: 3 * MILLISECOND },
      says: {
        en: 'It goes to <n>{target}</n>: after the last server, the balancer starts again with the first.',
        zh: '是 <n>{target}</n>：轮到最后一台之后，再从第一台开始。',
      },
    },
    {
      says: { en: 'Crash <n>S2</n>, whose turn is next.', zh: '接下来轮到 <n>S2</n>。让它崩溃。' },
      task: { until: [{ kind: 'node', node: 'S2', up: false }], actions: [{ kind: 'crash', node: 'S2' }] },
    },
    {
      when: {
        note: 'balance.pick',
        slots: { target: 'S2' },
        after: 3 * MILLISECOND,
        facts: [{ kind: 'node', node: 'S2', up: false }],
      },
      says: {
        en: '<n>{node}</n> has not noticed the crash, and sends the next request to <n>{target}</n>. It will get no answer.',
        zh: '<n>{node}</n> 还没发现故障，把下一个请求发给了 <n>{target}</n>。这个请求得不到应答。',
      },
    },
    {
      when: { note: 'balance.down', slots: { target: 'S2' } },
      says: {
        en: '<n>{node}</n> checks the health of each server. <n>{target}</n> has missed {failures} checks in a row, so it gets no more requests.',
        zh: '<n>{node}</n> 定期对每台服务器做健康检查。<n>{target}</n> 连续 {failures} 次没有应答，因此不再分到请求。',
      },
    },
    {
      when: {
        note: 'balance.pick',
        slots: { target: 'S3' },
        after: 3 * MILLISECOND,
        facts: [{ kind: 'node', node: 'S2', up: false }],
      },
      says: {
        en: 'Now the others take turns: <n>{target}</n> gets this request. S2 gets none until it passes its health checks again.',
        zh: '现在由其他服务器轮流：这个请求给 <n>{target}</n>；S2 重新通过健康检查之前，不会分到请求。',
      },
    },
  ],
};
