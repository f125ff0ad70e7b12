import type { ResultDescriber, RunEnd } from '../../../core/model/result.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { findMissingQuorum } from '../../shared/folds/quorum.ts';
import { acceptorMajority, acceptorsOf, proposersOf } from './roles.ts';
import type { Config, Disk, State } from './state.ts';

function listUninformed({ running }: RunEnd<State>) {
  return running.filter(({ state }) => state.role !== 'client' && !state.chosen).map(({ node }) => node);
}

/** The proposers that reach a majority, and still have to try again. */
function listRivals({ running, worldView }: RunEnd<State>) {
  const trying = running.filter(({ state }) => state.role === 'server' && state.wish && state.attempts > 1);
  return trying.map(({ node }) => node).filter((node) => !findMissingAcceptors(worldView, node));
}

export function findCluster(worldView: WorldView) {
  const peers = worldView.nodes.filter((node) => worldView.config(node, 'paxos') !== undefined);
  return peers[0] === undefined ? null : { peers, config: worldView.config(peers[0], 'paxos') as Config };
}

/** How many acceptors choose a value, whatever rule is switched off. */
export function quorumOf(cluster: NonNullable<ReturnType<typeof findCluster>>): number {
  return acceptorMajority({ ...cluster, bug: () => false });
}

/** A value is chosen once a majority has accepted it in one ballot, whether or not anybody knows. */
function findChosen(worldView: WorldView): string | undefined {
  const cluster = findCluster(worldView);
  if (!cluster) return undefined;
  const votes = acceptorsOf(cluster).flatMap(
    (node) => (worldView.disk(node, 'paxos') as Disk | undefined)?.accepted ?? [],
  );
  const countVotes = (ballot: number): number => votes.filter((vote) => vote.ballot === ballot).length;
  return votes.find(({ ballot }) => countVotes(ballot) >= quorumOf(cluster))?.wish.value;
}

/**
 * Why `proposer` (default: any) reaches no majority of acceptors, with counts. Null if it reaches one, or is down.
 * @param proposer default: any
 */
export function findMissingAcceptors(worldView: WorldView, proposer?: string) {
  const cluster = findCluster(worldView);
  if (!cluster) return null;
  const running = (proposer ? [proposer] : proposersOf(cluster)).filter((node) => worldView.isUp(node));
  return findMissingQuorum(worldView, acceptorsOf(cluster), running, quorumOf(cluster));
}

export const paxosResult: ResultDescriber<State> = (changed, without) => {
  const [outcome = null, before = null] = [changed, without].map(({ agreement }) => agreement?.value);
  // The acceptors' disks no longer tell: learning the later value has overwritten the earlier one.
  const earlier = changed.violations.find(
    ({ invariant, args }) => invariant === 'paxos.chosen-stays' && args['value'] === outcome,
  )?.args['chosen'];
  if (earlier !== undefined) return { key: 'answer.outcome.both', args: { outcome, earlier } };
  const unlearnt = outcome === null && changed.metric('firstChosenMs') === null && findChosen(changed.worldView);
  if (unlearnt) return { key: 'answer.outcome.unlearnt', args: { outcome: unlearnt } };
  const rivals = listRivals(changed);
  if (outcome === null && rivals.length > 1) return { key: 'answer.outcome.duel', args: { nodes: rivals } };
  if (outcome === null) return { key: 'answer.outcome.none', args: {} };
  const former = before === null ? listRivals(without) : [];
  if (former.length > 1) return { key: 'answer.outcome.unopposed', args: { outcome, nodes: former } };
  const nodes = listUninformed(changed);
  if (nodes.length > listUninformed(without).length) return { key: 'answer.outcome.unknown', args: { outcome, nodes } };
  const form = before === null ? 'first' : outcome === before ? 'same' : 'new';
  return { key: `answer.outcome.${form}`, args: { outcome, before }, comparesRuns: form !== 'first' };
};
