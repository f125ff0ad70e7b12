import type { Placement } from '../../../core/model/placement.ts';
import { placeCluster } from '../../shared/scenarios/reachability.ts';

const settings = ['electionTimeoutMin', 'electionTimeoutMax', 'heartbeatInterval'];

/**
 * Sets Viewstamped Replication up on a user's network, with every node as a replica. At least three are needed, because
 * a crashed replica can only recover from a majority formed by the others.
 */
export const viewstampedPlacement: Placement = {
  name: 'viewstamped',
  title: { en: 'Viewstamped Replication', zh: 'Viewstamped Replication（视图戳复制）' },
  roles: { en: '{count} replicas, primary in turns', zh: '{count} 个副本，轮流担任主副本' },
  watch: { en: 'The view number determines which replica is primary.', zh: '视图的编号决定哪个副本是主副本。' },
  least: 3,
  place: (network) => placeCluster(network, 'viewstamped', settings),
};
