import type { Placement } from '../../../core/model/placement.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { routingIfNeeded } from '../../shared/scenarios/reachability.ts';

/** Sets Paxos up on a user's network: by default one node proposes a value, and all nodes are acceptors. */
export const paxosPlacement: Placement = {
  name: 'paxos',
  title: { en: 'Paxos', zh: 'Paxos 算法' },
  roles: { en: '{first} proposes, all {count} accept', zh: '{first} 是提议者，{count} 个节点都是接受者' },
  watch: {
    en: '{first} collects promises, then asks the acceptors to accept a value.',
    zh: '{first} 先收集承诺，再请求接受者接受一个值。',
  },
  least: 1,
  nodeRoles: [
    { name: 'proposer', title: { en: 'Proposer and acceptor', zh: '提议者兼接受者' } },
    { name: 'acceptor', title: { en: 'Acceptor', zh: '接受者' } },
  ],
  place: (network, _first, having) => ({
    processes: [
      ...routingIfNeeded(network),
      { protocol: 'paxos', nodes: 'all', config: { proposers: having('proposer') } },
    ],
    parameters: [
      { sets: [{ protocol: 'paxos', config: 'timeout' }] },
      { sets: [{ protocol: 'paxos', config: 'backoff' }] },
    ],
    workload: having('proposer').map((node, at) => ({
      time: MILLISECOND,
      node,
      process: 'paxos',
      request: { kind: 'propose', value: ['tea', 'coffee'][at] ?? node },
    })),
    horizon: 3 * SECOND,
    speed: 0.005,
  }),
};
