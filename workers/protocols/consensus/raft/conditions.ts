import type { ConditionFinder } from '../../../core/model/condition.ts';
import { grouped } from '../../../core/util/list.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { nodesOf, serversWithoutMajority } from '../../shared/folds/conditions.ts';
import { raft } from './protocol.ts';

/** A broker states this itself, because it knows what it needs its log for. */
const BROKERS: readonly string[] = ['kafka', 'rabbitmq'];

/** While the members change, each server counts by its own configuration, and one that finds its majority is enough. */
export const raftConditions: ConditionFinder = {
  on: ['routes', 'raft.configuration', 'raft.joint'],
  find(worldView) {
    const servers = nodesOf(worldView, raft.name).filter(
      (node) => !BROKERS.includes(configOf(raft, worldView, node)!.stateMachine),
    );
    const voting = servers.flatMap((node) => {
      const { voters = [], votersOld = [] } = stateOf(raft, worldView, node)?.configuration ?? {};
      const sets = [voters, votersOld].filter(({ length }) => length > 0);
      return sets.some((set) => set.includes(node)) ? [{ node, sets }] : [];
    });
    if (voting.length === 0) {
      const voters = servers.filter((node) => !worldView.isUp(node));
      return serversWithoutMajority(worldView, voters);
    }
    const missing = [...grouped(voting, ({ sets }) => JSON.stringify(sets)).values()].map((alike) => {
      const askers = alike.map(({ node }) => node);
      return alike[0]!.sets.flatMap((set) => serversWithoutMajority(worldView, set, askers));
    });
    return missing.every(({ length }) => length > 0) ? missing[0]!.slice(0, 1) : [];
  },
};
