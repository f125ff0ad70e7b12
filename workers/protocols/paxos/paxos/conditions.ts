import type { ConditionFinder } from '../../../core/model/condition.ts';
import { missingMajority } from '../../shared/folds/conditions.ts';
import { findCluster, quorumOf } from './result.ts';
import { acceptorsOf, proposersOf } from './roles.ts';

const acceptorsWithoutMajority = missingMajority({ en: 'acceptors', zh: '个接受者' }, []);

export const paxosConditions: ConditionFinder = {
  on: ['routes'],
  find(worldView) {
    const cluster = findCluster(worldView);
    if (!cluster) return [];
    const proposers = proposersOf(cluster).filter((node) => worldView.isUp(node));
    return acceptorsWithoutMajority(worldView, acceptorsOf(cluster), proposers, quorumOf(cluster));
  },
};
