import type { Condition, ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { nodesOf } from '../../shared/folds/conditions.ts';
import { isRunning } from '../../shared/folds/quorum.ts';
import { reachableNodes } from '../../shared/folds/reach.ts';
import { needed } from './primary.ts';
import { replication } from './protocol.ts';

const noPrimary: ConditionKind = {
  name: 'no-primary',
  text: { en: 'no primary among <n>{servers}</n>', zh: '<n>{servers}</n> 中没有主库' },
  label: { en: 'no primary', zh: '没有主库' },
  settings: ['failover'],
};

const tooFewReplicas: ConditionKind = {
  name: 'no-replica',
  text: {
    en: '<n>{primary}</n> reaches {count} of {all} {all:replica|replicas}, and writes wait for {needed}',
    zh: '<n>{primary}</n> 只连得上 {all} 个从库中的 {count} 个，而写入要等 {needed} 个确认',
  },
  label: { en: '{count} of {all} replicas, {needed} needed', zh: '{count}/{all} 个从库，需 {needed} 个' },
  settings: ['count', 'fallback', 'replication'],
};

export const replicationConditions: ConditionFinder = {
  on: ['replication.promote', 'replication.step-down', 'replication.resign', 'replication.fall-back'],
  isSampled: true,
  find(worldView): Condition[] {
    const [first] = nodesOf(worldView, replication.name);
    const nodes = first === undefined ? [] : configOf(replication, worldView, first)!.servers;
    const running = nodes.filter((node) => isRunning(worldView, node));
    const primaries = running.flatMap((node) => {
      const state = stateOf(replication, worldView, node);
      return state?.role === 'primary' ? [{ node, state }] : [];
    });
    if (primaries.length === 0) return nodes.length > 0 ? [{ kind: noPrimary, nodes, args: { servers: nodes } }] : [];
    return primaries.flatMap(({ node, state }) => {
      if (state.pending.length === 0) return [];
      const reached = reachableNodes(worldView)(node);
      const count = running.filter((other) => other !== node && reached.has(other)).length;
      const config = configOf(replication, worldView, node)!;
      const args = { primary: node, count, all: nodes.length - 1, needed: needed({ config }, state) };
      return count < args.needed ? [{ kind: tooFewReplicas, nodes, args }] : [];
    });
  },
};
