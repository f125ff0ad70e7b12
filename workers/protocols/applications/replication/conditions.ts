import type { ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { nodesOf } from '../../shared/folds/conditions.ts';
import { isRunning } from '../../shared/folds/quorum.ts';
import { reachableNodes } from '../../shared/folds/reach.ts';
import { replication } from './protocol.ts';

const noPrimary: ConditionKind = {
  name: 'no-primary',
  text: { en: 'no primary', zh: '没有主库' },
  label: { en: 'no primary', zh: '没有主库' },
  settings: ['failover'],
};

const noReplica: ConditionKind = {
  name: 'no-replica',
  text: { en: 'writes wait for a replica, and the primary reaches none', zh: '写入要等从库确认，而主库连不上任何从库' },
  label: { en: 'no replica answers', zh: '没有从库应答' },
  settings: ['count', 'fallback', 'replication'],
};

export const replicationConditions: ConditionFinder = {
  on: ['replication.promote', 'replication.step-down', 'replication.resign', 'replication.fall-back'],
  isSampled: true,
  find(worldView) {
    const [first] = nodesOf(worldView, replication.name);
    const nodes = first === undefined ? [] : configOf(replication, worldView, first)!.servers;
    const running = nodes.filter((node) => isRunning(worldView, node));
    const primaries = running.flatMap((node) => {
      const state = stateOf(replication, worldView, node);
      return state?.role === 'primary' ? [{ node, state }] : [];
    });
    if (primaries.length === 0) return nodes.length > 0 ? [{ kind: noPrimary, nodes, args: {} }] : [];
    const isStuck = primaries.every(({ node, state }) => {
      if (state.pending.length === 0) return false;
      const reached = reachableNodes(worldView)(node);
      return !running.some((other) => other !== node && reached.has(other));
    });
    return isStuck ? [{ kind: noReplica, nodes, args: {} }] : [];
  },
};
