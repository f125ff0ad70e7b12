import type { Placement } from '../../../core/model/placement.ts';
import { placeCluster } from '../../shared/scenarios/reachability.ts';

const settings = ['electionTimeoutMin', 'electionTimeoutMax', 'heartbeatInterval', 'preVote', 'checkQuorum', 'like'];

/** Sets Raft up on a user's network, with every node as a voting server. */
export const raftPlacement: Placement = {
  name: 'raft',
  title: { en: 'Raft', zh: 'Raft 算法' },
  roles: { en: 'all {count} vote', zh: '{count} 个节点都投票' },
  watch: {
    en: 'The first server whose election timer expires asks the others for their votes.',
    zh: '选举定时器最先到期的服务器向其他服务器请求投票。',
  },
  least: 1,
  place: (network) => placeCluster(network, 'raft', settings),
};
