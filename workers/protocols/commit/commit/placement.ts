import type { Placement } from '../../../core/model/placement.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { routingIfNeeded } from '../../shared/scenarios/reachability.ts';

/** One node coordinates a transaction in which all others take part. */
export const commitPlacement: Placement = {
  name: 'commit',
  title: { en: 'Atomic commit', zh: '原子提交' },
  roles: { en: '{first} coordinates, {others} take part', zh: '{first} 协调，{others} 个节点参与' },
  watch: {
    en: '{first} asks the other nodes to prepare their part of the transaction and to vote.',
    zh: '{first} 请其他节点准备好事务中各自的部分并投票。',
  },
  least: 2,
  place: (network, coordinator) => ({
    processes: [...routingIfNeeded(network), { protocol: 'commit', nodes: 'all', config: { coordinator } }],
    parameters: ['phases', 'work', 'patience', 'timeout', 'silence'].map((config) => ({
      sets: [{ protocol: 'commit', config }],
    })),
    workload: [{ time: MILLISECOND, node: coordinator, process: 'commit', request: { kind: 'begin' } }],
    horizon: 5 * SECOND,
    speed: 0.01,
  }),
};
