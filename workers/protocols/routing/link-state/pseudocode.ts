import type { Pseudocode } from '../../../core/model/presentation/pseudocode.ts';

/** The pseudocode that the page shows: the core of OSPF (RFC 2328, sections 10, 13 and 16). */
export const pseudocode: Pseudocode = {
  listings: [
    {
      title: { en: 'Neighbours', zh: '邻居' },
      lines: [
        {
          code: { en: 'every interval: send Hello', zh: 'every Hello 间隔: send Hello' },
          notes: ['link-state.hello-sent'],
          variables: { interval: '{interval} s' },
        },
        {
          code: { en: 'on Hello: the neighbour is up', zh: 'on Hello: 邻居在线' },
          notes: ['link-state.hello', 'link-state.hello-first', 'link-state.carrier-back'],
          variables: { neighbour: '<n>{neighbour}</n>' },
        },
        {
          code: { en: '  if on a LAN: elect DR and BDR', zh: '  if 在局域网上: 选举 DR 和 BDR' },
          notes: [
            'link-state.elected',
            'link-state.elected-self',
            'link-state.elected-backup',
            'link-state.elected-nobody',
          ],
        },
        { code: { en: '  if not LAN, or one is DR/BDR:', zh: '  if 非局域网，或一方是 DR/BDR:' } },
        {
          code: { en: '    if new: exchange databases', zh: '    if 尚未邻接: 交换数据库' },
          notes: [
            'link-state.two-way',
            'link-state.database',
            'link-state.database-again',
            'link-state.exchange-offered',
            'link-state.exchange',
            'link-state.exchange-anew',
            'link-state.described',
            'link-state.request',
            'link-state.requested',
            'link-state.full',
          ],
        },
        {
          code: { en: 'on silence or link down: drop it', zh: 'on 超时或链路断开: 删除邻居' },
          notes: ['link-state.hello-missing', 'link-state.dead', 'link-state.one-way', 'link-state.carrier-lost'],
          variables: { neighbour: '<n>{neighbour}</n>' },
        },
      ],
    },
    {
      title: { en: 'Flooding', zh: '泛洪' },
      lines: [
        {
          code: { en: 'on a change of own links:', zh: 'on 自己的链路变化:' },
          notes: ['link-state.cost-changed', 'link-state.withdrawn', 'link-state.originate-wait'],
        },
        {
          code: { en: '  seq += 1, flood own LSA', zh: '  seq += 1，泛洪自己的 LSA' },
          notes: [
            'link-state.originate',
            'link-state.originate-lost',
            'link-state.originate-gained',
            'link-state.originate-designated',
            'link-state.originate-again',
          ],
          variables: { seq: '{sequence}', links: '{links}' },
        },
        { code: { en: 'on LSA: if newer than the copy:', zh: 'on LSA: if 比已存的新:' } },
        {
          code: { en: '  store it, flood it on', zh: '  存入数据库，继续泛洪' },
          notes: [
            'link-state.learn-first',
            'link-state.learn-many',
            'link-state.learn-lost',
            'link-state.learn-gained',
            'link-state.learn-cost',
            'link-state.learn-network',
            'link-state.learn-summary',
            'link-state.learn-designated',
            'link-state.learn-refresh',
            'link-state.learn-checksum',
            'link-state.learn-old',
            'link-state.learn-flushed',
          ],
          variables: { about: '<n>{origin}</n>', seq: '{sequence}' },
        },
        {
          code: { en: 'else if the same: acknowledge', zh: 'else if 相同: 只确认' },
          notes: ['link-state.duplicate', 'link-state.implied-ack'],
          variables: { about: '<n>{origin}</n>', seq: '{sequence}' },
        },
        {
          code: { en: 'else: send the newer copy back', zh: 'else: 回送较新的那份' },
          notes: ['link-state.older'],
          variables: { about: '<n>{origin}</n>', seq: '{sequence}' },
        },
        {
          code: { en: 'until acknowledged: resend', zh: 'until 收到确认: 重传' },
          notes: ['link-state.ack', 'link-state.ack-sent', 'link-state.resend'],
          variables: { neighbour: '<n>{neighbour}</n>' },
        },
      ],
    },
    {
      title: { en: 'Routes', zh: '路由计算' },
      lines: [
        {
          code: { en: 'on a topology change: wait briefly', zh: 'on 拓扑变化: 稍等片刻' },
          notes: ['link-state.spf-scheduled'],
          variables: { delay: '{delay} ms' },
        },
        {
          code: '  routes = Dijkstra(database)',
          notes: [
            'link-state.spf-same',
            'link-state.spf-first',
            'link-state.spf-gained',
            'link-state.spf-longer',
            'link-state.spf-shorter',
            'link-state.spf-rerouted',
            'link-state.spf-lost',
          ],
          variables: { reached: '{reached}' },
        },
      ],
    },
  ],
};
