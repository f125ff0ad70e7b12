import type { ResultDescriber, RunEnd } from '../../../core/model/result.ts';
import { SECOND } from '../../../core/model/time.ts';
import { tableValues } from '../../../core/util/table.ts';
import { metricResult } from '../../shared/results.ts';
import { findWorkingLeader, listPartitions } from './leaders.ts';
import type { State } from './state.ts';

function listLeaders({ worldView }: RunEnd<State>): ReadonlyMap<string, string | null> {
  return new Map([...listPartitions(worldView)].map(([name, each]) => [name, findWorkingLeader(each, worldView)]));
}

function countInSync({ worldView }: RunEnd<State>): number {
  return [...listPartitions(worldView).values()].flatMap(({ isr }) => isr).length;
}

const describeReplicas: ResultDescriber<State> = (changed, without) => {
  if (listPartitions(changed.worldView).size !== listPartitions(without.worldView).size) return null;
  const args = { now: countInSync(changed), before: countInSync(without) };
  return args.now === args.before
    ? { key: 'answer.partition.same', args: {}, comparesRuns: true }
    : { key: 'answer.partition.in-sync', args };
};

/** The partitions that each running consumer reads. */
function listReaders({ running }: RunEnd<State>) {
  return running.flatMap(({ node, state }) =>
    state.role === 'consumer'
      ? [{ node, partitions: state.consumes?.reading.map(({ partition }) => partition) ?? [] }]
      : [],
  );
}

const listGroups = ({ running }: RunEnd<State>) =>
  running.flatMap(({ state }) => (state.role === 'broker' ? tableValues(state.groups) : []));

/** The members that a rebalance waits for. */
const listAwaited = (run: RunEnd<State>) =>
  listGroups(run)
    .flatMap(({ phase, members }) => (phase === 'PreparingRebalance' ? members : []))
    .flatMap(({ node, joining }) => (joining === null ? node : []));

const describeReaders: ResultDescriber<State> = (changed, without) => {
  const now = listReaders(changed);
  const before = listReaders(without);
  const read = now.flatMap(({ partitions }) => partitions);
  const awaited = listAwaited(changed).filter((node) => !listAwaited(without).includes(node));
  if (awaited.length > 0) return { key: 'answer.rebalance.waiting', args: { nodes: awaited } };
  const absent = listGroups(changed)
    // In a rebalance, the members' assignments are out of date.
    .flatMap(({ phase, members }) => (phase === 'Stable' ? members : []))
    .filter(({ node }) => !now.some((each) => each.node === node))
    .find(({ partitions }) => partitions.some((each) => !read.includes(each)));
  if (absent) {
    const { node, partitions, session } = absent;
    return { key: 'answer.reader.waiting', args: { node, partitions, seconds: session / SECOND } };
  }
  const [successor] = now.flatMap(({ node, partitions }) => {
    const usual = before.find((each) => each.node === node)?.partitions ?? [];
    return partitions.length > usual.length ? { node, partitions } : [];
  });
  return (
    metricResult('messagesHandledAgain')(changed, without) ??
    (successor ? { key: 'answer.reader.new', args: successor } : null)
  );
};

export const kafkaResult: ResultDescriber<State> = (changed, without) => {
  const [now, before] = [listLeaders(changed), listLeaders(without)];
  const leaderless = [...(now.size > 0 ? now : before).keys()].filter(
    (partition) => before.get(partition) && !now.get(partition),
  );
  if (leaderless.length > 0) return { key: 'answer.partition.none', args: { partitions: leaderless } };
  const moved = [...now].filter(([partition, node]) => node && before.has(partition) && node !== before.get(partition));
  const nodes = [...new Set(moved.map(([, node]) => node!))];
  const partitions = moved.map(([partition]) => partition);
  if (moved.length > 0) return { key: 'answer.partition.new', args: { partitions, nodes } };
  return describeReaders(changed, without) ?? describeReplicas(changed, without);
};
