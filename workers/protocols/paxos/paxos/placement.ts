import type { Placement } from '../../../core/model/placement.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { routingIfNeeded } from '../../shared/scenarios/reachability.ts';

/** One node proposes a value, and all accept. */
export const paxosPlacement: Placement = {
  name: 'paxos',
  title: { en: 'Paxos', zh: 'Paxos 算法' },
  roles: { en: '{first} proposes, all {count} accept', zh: '{first} 是提议者，{count} 个节点都是接受者' },
  watch: {
    en: '{first} collects promises, then asks the acceptors to accept a value.',
    zh: '{first} 先收集承诺，再请求接受者接受一个值。',
  },
  least: 1,
  place: (network, proposer) => ({
    processes: [...routingIfNeeded(network), { protocol: 'paxos', nodes: 'all', config: { proposers: [proposer] } }],
    parameters: [
      { sets: [{ protocol: 'paxos', config: 'timeout' }] },
      { sets: [{ protocol: 'paxos', config: 'backoff' }] },
    ],
    workload: [{ time: MILLISECOND, node: proposer, process: 'paxos', request: { kind: 'propose', value: 'tea' } }],
    horizon: 3 * SECOND,
    speed: 0.005,
  }),
};
