import type { Placement } from '../../../core/model/placement.ts';
import { placeCluster } from '../../shared/scenarios/reachability.ts';

const settings = ['electionTimeoutMin', 'electionTimeoutMax', 'heartbeatInterval'];

/** Sets Multi-Paxos up on a user's network. Every node is an acceptor, and may become leader. */
export const multiPaxosPlacement: Placement = {
  name: 'multi-paxos',
  title: { en: 'Multi-Paxos', zh: 'Multi-Paxos 算法' },
  roles: { en: 'all {count} accept, one leads', zh: '{count} 个接受者，其中一个是领导者' },
  watch: {
    en: 'One server runs phase 1 once, and then acts as the leader.',
    zh: '一台服务器只执行一次第一阶段，之后担任领导者。',
  },
  least: 1,
  place: (network) => placeCluster(network, 'multi-paxos', settings),
};
