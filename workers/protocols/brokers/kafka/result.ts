import type { ResultTeller, RunEnd } from '../../../core/model/result.ts';
import { tableGet, tableKeys } from '../../../core/util/table.ts';
import { metricResult } from '../../shared/results.ts';
import type { State } from './state.ts';

/** The running leader of each of the users' partitions, by the newest metadata that a broker has. */
function listLeaders({ running }: RunEnd<State>): ReadonlyMap<string, string | null> {
  const known = running
    .flatMap(({ state }) => (state.role === 'broker' ? [state.metadata.partitions] : []))
    .flatMap((partitions) => tableKeys(partitions).map((name) => ({ name, ...tableGet(partitions, name)! })))
    .filter(({ name }) => !name.startsWith('__'))
    .sort((a, b) => a.epoch - b.epoch);
  return new Map(known.map(({ name, leader }) => [name, running.some(({ node }) => node === leader) ? leader : null]));
}

export const kafkaResult: ResultTeller<State> = (changed, without) => {
  const [now, before] = [listLeaders(changed), listLeaders(without)];
  const leaderless = [...(now.size > 0 ? now : before).keys()].filter(
    (partition) => before.get(partition) && !now.get(partition),
  );
  if (leaderless.length > 0) return { key: 'answer.partition.none', args: { partitions: leaderless } };
  const moved = [...now].find(([partition, node]) => node && before.has(partition) && node !== before.get(partition));
  if (moved) return { key: 'answer.partition.new', args: { partition: moved[0], node: moved[1] } };
  return metricResult('messagesHandledAgain')(changed, without) ?? { key: 'answer.partition.same', args: {} };
};
