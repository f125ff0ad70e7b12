import type { InEachLanguage } from '../../../core/model/presentation/language.ts';
import type { CodeLine, Pseudocode } from '../../../core/model/presentation/pseudocode.ts';
import { balanceSettings } from './settings.ts';

/** The pseudocode line at which a policy picks the server. */
const pick: Omit<CodeLine, 'code'> = {
  notes: ['balance.pick'],
  steps: 'arithmetic',
  variables: { s: '<n>{target}</n>', client: '<n>{client}</n>', request: '{request}' },
};

/** Every policy ends by sending the request to the server that it has picked. */
function listingOf(policy: string, title: InEachLanguage, choice: readonly CodeLine[]) {
  return { title, when: { policy }, lines: [...choice, { code: { en: 'send request to s', zh: 'send 请求给 s' } }] };
}

/** The pseudocode that the page shows for each policy. */
export const pseudocode: Pseudocode = {
  defaults: { policy: balanceSettings.policy.default },
  listings: [
    listingOf('round-robin', { en: 'Round-robin', zh: '轮询' }, [
      { code: 'i = (i + 1) mod n', ...pick },
      { code: { en: 'skip servers that are unavailable', zh: '跳过不可用的服务器' } },
      { code: 's = server[i]' },
    ]),
    listingOf('random', { en: 'Random', zh: '随机' }, [
      { code: { en: 'u = random number in [0, 1)', zh: 'u = [0, 1) 内的随机数' } },
      { code: 's = server[⌊u · n⌋]', ...pick },
    ]),
    listingOf('weighted-random', { en: 'Weighted random', zh: '加权随机' }, [
      { code: { en: 'lay all weights end to end', zh: '把所有权重首尾相接' } },
      { code: { en: 'u = random number in [0, 1)', zh: 'u = [0, 1) 内的随机数' } },
      { code: { en: 's = the server at u · total', zh: 's = 位于 u · total 处的服务器' }, ...pick },
    ]),
    listingOf('wrr', { en: 'Weighted round-robin', zh: '加权轮询' }, [
      { code: 'repeat' },
      { code: { en: '  s = next server', zh: '  s = 下一台服务器' } },
      {
        code: {
          en: '  if a round begins: lower threshold (from max weight, cyclically)',
          zh: '  if 新的一轮: 降低 threshold（从最大权重起循环）',
        },
      },
      { code: 'until weight[s] ≥ threshold', ...pick },
    ]),
    listingOf('interleaved-wrr', { en: 'Interleaved weighted round-robin', zh: '交错加权轮询' }, [
      { code: 'repeat' },
      { code: { en: '  s = next server', zh: '  s = 下一台服务器' } },
      {
        code: {
          en: '  if a round begins: r += 1 (1 after max weight)',
          zh: '  if 新的一轮: r += 1（超过最大权重则回到 1）',
        },
      },
      { code: 'until weight[s] ≥ r', ...pick },
    ]),
    listingOf('smooth-wrr', { en: 'Smooth weighted round-robin', zh: '平滑加权轮询' }, [
      { code: { en: 'for each server i:', zh: 'for each 服务器 i:' } },
      { code: '  current[i] += weight[i]' },
      { code: { en: 's = first with max current', zh: 's = current 最大的第一台' }, ...pick },
      { code: { en: 'current[s] -= sum of weights', zh: 'current[s] -= 权重之和' } },
    ]),
    listingOf('edf', { en: 'Earliest deadline first', zh: '最早截止时间优先' }, [
      { code: { en: 's = server with min deadline', zh: 's = deadline 最小的服务器' }, ...pick },
      { code: 'deadline[s] += 1 / weight[s]' },
    ]),
    listingOf('fast-wrr', { en: 'HAProxy’s round-robin', zh: 'HAProxy 的轮询' }, [
      {
        code: { en: 'if a server is due at position i: s = that server', zh: 'if 位置 i 有服务器到期: s = 该服务器' },
      },
      {
        code: { en: 'else: s = heaviest without a turn in this round', zh: 'else: s = 本轮还没轮到的权重最大者' },
        ...pick,
      },
      { code: { en: 'due[s] += total / weight[s]; i += 1', zh: 'due[s] += 权重之和 / weight[s]; i += 1' } },
    ]),
    listingOf('static-rr', { en: 'Static round-robin', zh: '静态轮询' }, [
      { code: { en: 'table = the servers, by weight', zh: 'table = 按权重排列的服务器' } },
      { code: { en: 'i = next entry whose server has room', zh: 'i = 下一个有空位的表项' }, ...pick },
      { code: { en: 's = the server of table[i]', zh: 's = table[i] 的服务器' } },
    ]),
    listingOf('leastconn', { en: 'HAProxy’s least connections', zh: 'HAProxy 的最少连接' }, [
      {
        code: {
          en: 'load[i] = 0 if idle, else (active[i] + 1) / weight[i]',
          zh: 'load[i] = 空闲为 0，否则 (active[i] + 1) / weight[i]',
        },
      },
      { code: { en: 's = server with min load', zh: 's = load 最小的服务器' }, ...pick },
      { code: { en: 'if tied: the one unchanged for longest', zh: 'if 并列: 选最久没有变化的' } },
    ]),
    listingOf('first', { en: 'First available', zh: '首台可用' }, [
      { code: { en: 's = first server below its limit', zh: 's = 第一台未达上限的服务器' }, ...pick },
    ]),
    listingOf('rehash', { en: 'Hash with rehashing', zh: '哈希加重哈希' }, [
      {
        code: { en: 's = the server at h(key) mod total weight', zh: 's = 位于 h(key) mod 权重之和处的服务器' },
        ...pick,
      },
      { code: { en: 'while s is unavailable: hash again', zh: 'while s 不可用: 再哈希一次' } },
    ]),
    listingOf('least-connections', { en: 'Least connections', zh: '最少连接' }, [
      { code: { en: 'for each server i:', zh: 'for each 服务器 i:' } },
      { code: '  load[i] = active[i] / weight[i]' },
      { code: { en: 's = server with min load', zh: 's = load 最小的服务器' }, ...pick },
      { code: { en: 'if tied: take turns', zh: 'if 并列: 轮流选' } },
    ]),
    listingOf('weighted-least-connections', { en: 'Weighted least connections', zh: '加权最少连接' }, [
      { code: { en: 'for each server i:', zh: 'for each 服务器 i:' } },
      { code: '  load[i] = (256 · active[i] + closed[i]) / weight[i]' },
      { code: { en: 's = first with min load', zh: 's = load 最小的第一台' }, ...pick },
    ]),
    listingOf('peak-ewma', { en: 'Peak EWMA', zh: '峰值 EWMA' }, [
      { code: { en: 'draw two different servers', zh: '随机抽两台不同的服务器' } },
      { code: { en: 'for each of them:', zh: 'for each 抽中的服务器:' } },
      { code: '  delay = latency · (active + 1)' },
      { code: { en: 's = the one with min delay', zh: 's = delay 较小的那台' }, ...pick },
    ]),
    listingOf('power-of-two', { en: 'Power of two choices', zh: '两次随机选择' }, [
      { code: { en: 'draw d servers, by weight', zh: '按权重随机抽 d 台服务器' } },
      { code: { en: 'for each of them:', zh: 'for each 抽中的服务器:' } },
      { code: '  load = active / weight' },
      { code: { en: 's = first with min load', zh: 's = load 最小的第一台' }, ...pick },
    ]),
    listingOf('shortest-queue', { en: 'Shortest queue', zh: '最短队列' }, [
      { code: { en: 'for each server i:', zh: 'for each 服务器 i:' } },
      { code: { en: '  queue[i] = its last report', zh: '  queue[i] = 它最近报告的长度' } },
      { code: { en: 's = server with min queue', zh: 's = queue 最小的服务器' }, ...pick },
      { code: { en: 'if tied: draw one', zh: 'if 并列: 随机选一台' } },
    ]),
    listingOf('source-hash', { en: 'Hash modulo n', zh: '哈希取模' }, [
      { code: { en: 'table = the servers, by weight', zh: 'table = 按权重排列的服务器' } },
      { code: 's = table[h(key) mod size]', ...pick },
    ]),
    listingOf('ring-hash', { en: 'Consistent hashing', zh: '一致性哈希' }, [
      { code: { en: 'put each server on a ring, many times', zh: '每台服务器在环上占多个位置' } },
      { code: { en: 's = first clockwise from h(key)', zh: 's = 从 h(key) 起顺时针的第一台' }, ...pick },
      { code: { en: 'while s is at its load bound:', zh: 'while s 已达负载上限:' } },
      { code: { en: '  s = next clockwise', zh: '  s = 顺时针的下一台' } },
    ]),
    listingOf('maglev', { en: 'Maglev hashing', zh: 'Maglev 哈希' }, [
      { code: { en: 'until the table is full:', zh: 'until 查找表填满:' } },
      {
        code: {
          en: '  each server in turn takes its next preferred free slot',
          zh: '  各服务器轮流占下自己最偏好的空位',
        },
      },
      { code: 's = table[h(key) mod size]', ...pick },
    ]),
    {
      title: { en: 'Sticky sessions', zh: '会话保持' },
      when: { how: 'sticky' },
      lines: [
        {
          code: { en: 'if the session has a server: s = that server', zh: 'if 会话已有服务器: s = 该服务器' },
          notes: ['balance.pick:sticky'],
          variables: { s: '<n>{target}</n>', client: '<n>{client}</n>', request: '{request}' },
        },
        { code: { en: 'else: ask the policy', zh: 'else: 由策略来选' } },
      ],
    },
    {
      title: { en: 'Retry at the same server', zh: '在同一台服务器上重试' },
      when: { how: 'same' },
      lines: [
        {
          ...pick,
          code: { en: 's = the server of the last attempt', zh: 's = 上一次尝试的服务器' },
          notes: ['balance.pick:same'],
        },
      ],
    },
    {
      title: { en: 'Queue of the balancer', zh: '均衡器的队列' },
      when: { how: 'queued' },
      lines: [
        {
          ...pick,
          code: { en: 'when s has room: send the oldest request to s', zh: 'when s 有空位: send 最早的请求给 s' },
          notes: ['balance.pick:queued'],
        },
      ],
    },
  ],
};
