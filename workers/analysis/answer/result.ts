/** Says what the protocols did, in the terms that each declares as its `result`. */
import { splitIntoClusters, type ClusterEntry } from '../../core/kernel/clusters.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { AnswerSentence, Statement, Topic } from '../../core/model/presentation/answer.ts';
import { hasLeadersAbove } from '../../core/model/presentation/layers.ts';
import type { RunEnd } from '../../core/model/result.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { lookUp } from '../../core/util/names.ts';
import { tableKeys } from '../../core/util/table.ts';
import { isAboutRouting, listStreams } from '../paths.ts';
import { isNotable } from '../runs/effect/effect.ts';
import { describeRoutes } from './routes.ts';
import { readAgreement, type RunWatch } from './run-watch.ts';
import type { TwoRuns } from './two-runs.ts';

const RESULTS_SHOWN = 2;

export const stateAbout = (about: Topic, sentences: readonly (AnswerSentence | null)[]): Statement[] =>
  sentences.flatMap((sentence) => (sentence ? { ...sentence, about } : []));

/** Entries are made anew for each reader, so a cluster is recognised by its protocol and its first node. */
function isSameCluster(a: ClusterEntry, b: ClusterEntry | undefined): boolean {
  return a.protocol.name === b?.protocol.name && [...(a.nodes ?? [])][0] === [...(b.nodes ?? [])][0];
}

/** What a protocol's `result` gets to see of a run. */
function endOf(kernel: Kernel, entry: ClusterEntry, until: Nanoseconds): RunEnd {
  const { world, worldView, folds } = kernel;
  const running = world.processes.flatMap(({ name, state, node: at, entry: { presenter } }) => {
    const { spec, isPaused } = world.nodes[at]!;
    const runs = name === entry.protocol.name && state !== undefined && !isPaused;
    return runs ? { node: spec.id, state, view: presenter.project(state) } : [];
  });
  const own = folds.accounts(world).find(({ account }) => isSameCluster(entry, account.entry));
  const metric = (name: string) => lookUp(folds.metricValues(world, kernel.readingTime(until)), name) ?? null;
  return { worldView, running, agreement: own?.kept.account.agreement ?? null, metric, violations: world.violations };
}

/**
 * The clusters whose protocol declares a `result`, the highest layer first. A log below a broker is left out, because
 * its leader would be taken for the leader of a partition.
 */
function listProtocolsWithResult({ setup: { scenario, registry, interventions } }: Kernel): ClusterEntry[] {
  const entries = splitIntoClusters(scenario, protocolsOf(scenario, registry), interventions);
  const appearanceOf = (name: string) => entries.find(({ protocol }) => protocol.name === name)?.presenter;
  const isHidden = ({ protocol }: ClusterEntry): boolean => hasLeadersAbove(scenario, protocol.name, appearanceOf);
  return entries.filter((entry) => entry.result && !isHidden(entry)).reverse();
}

function findNewMember({ without, with: { kernel } }: TwoRuns): string | undefined {
  return kernel.world.roster.joined.findLast(
    (id) => kernel.worldView.isUp(id) && !without.kernel.world.nodeIndices.has(id),
  );
}

/** What has become of a consumer or a router that only the changed run has. */
function describeNewMember(runs: TwoRuns): AnswerSentence | null {
  const { kernel, handled } = runs.with;
  const { world, worldView } = kernel;
  const node = findNewMember(runs);
  if (node === undefined) return null;
  if (isAboutRouting(kernel)) {
    const count = tableKeys(worldView.routes(node)).filter((to) => to !== node).length;
    return count > 0 ? { key: 'answer.joined.routes', args: { node, count } } : null;
  }
  const own = world.processes.filter((process) => process.node === world.nodeIndices.get(node));
  const isConsumer = own.some(
    ({ entry, state }) => state !== undefined && entry.presenter.project(state).glyph === 'consumer',
  );
  if (!isConsumer || handled.size === 0) return null;
  return { key: 'answer.joined.messages', args: { node, count: handled.get(node) ?? 0 } };
}

/** The consumer that handles what another one no longer does. */
function describeTakeover({ without, with: changed }: TwoRuns): AnswerSentence | null {
  const shifts = [...new Set([...without.handled.keys(), ...changed.handled.keys()])]
    .map((node) => ({ node, now: changed.handled.get(node) ?? 0, before: without.handled.get(node) ?? 0 }))
    .filter(({ now, before }) => isNotable(now, before));
  // A renamed consumer takes nothing over from its former self.
  const taker = shifts.find(({ node, now, before }) => now > before && without.kernel.world.nodeIndices.has(node));
  const giver = shifts.find(({ now, before }) => now < before);
  return taker && giver ? { key: 'answer.takeover', args: { node: taker.node, from: giver.node } } : null;
}

/** The running clients and producers. A service that publishes is none: it only passes on its clients' work. */
function listSenders({ world, folds }: Kernel): string[] {
  const counted = folds.accounts(world)[0]?.account.entry?.protocol.name;
  const processes = world.processes.filter(({ name }) => name === counted);
  return processes.flatMap(({ node, state, entry: { presenter } }) => {
    const { spec, isPaused } = world.nodes[node]!;
    const kind =
      state !== undefined && !isPaused && lookUp(presenter.nodes ?? {}, presenter.project(state).glyph ?? '');
    return kind && kind.offersWork ? spec.id : [];
  });
}

/** Names a client or producer that is stopped in only one run, if the amount of work differs. */
export function describeSender({ without, with: changed, until }: TwoRuns): AnswerSentence | null {
  if (without.workSince(until).offered === changed.workSince(until).offered) return null;
  const isStopped = ({ worldView }: Kernel, id: string): boolean =>
    worldView.nodes.includes(id) && (!worldView.isUp(id) || worldView.isPaused(id));
  const findStopped = (kernel: Kernel, other: Kernel) =>
    [...listSenders(other), ...listStreams(other).map(({ from }) => from)].find(
      (id) => isStopped(kernel, id) && !isStopped(other, id),
    );
  const down = findStopped(changed.kernel, without.kernel);
  const node = down ?? findStopped(without.kernel, changed.kernel);
  return node ? { key: down ? 'answer.sender.down' : 'answer.sender.back', args: { node } } : null;
}

/** Says so if writes fail or hang while the scenario sends them all to servers that do not lead. */
export function describeFixedServer({ with: changed, until }: TwoRuns): AnswerSentence | null {
  const { agreement, overdue } = changed.report(until).headline;
  if (overdue + changed.workSince(until).failed <= 0) return null;
  const { setup, folds } = changed.kernel;
  const servers = new Set(setup.scenario.workload.map((request) => request.node));
  const leader = agreement?.value ?? null;
  const hasOtherLeader = folds.subject.unit === 'entries' && leader !== null && !servers.has(leader);
  return servers.size > 0 && hasOtherLeader ? { key: 'answer.sender.fixed', args: { node: [...servers] } } : null;
}

/** Counts the losses of the leader, if there are several: the steps tell one election, and the result only the last. */
export function describeLostLeaders({ without, with: changed }: TwoRuns): AnswerSentence | null {
  const lossesOf = (run: RunWatch) => (readAgreement(run.kernel)?.losses ?? 0) - (run.agreementBefore?.losses ?? 0);
  const args = { count: lossesOf(changed), before: lossesOf(without) };
  const isUnsteady = readAgreement(changed.kernel)?.on === 'leader' && Math.max(args.count, args.before) > 1;
  return isUnsteady && args.count > 0 ? { key: 'answer.leader.lost', args } : null;
}

/** Each protocol's sentence on how the changed run ends, and whether it would be the same without the change. */
function listResults(changed: Kernel, unchanged: Kernel, until: Nanoseconds) {
  return listProtocolsWithResult(changed).map((entry) => {
    const without = endOf(unchanged, entry, until);
    const sentence = entry.result!(endOf(changed, entry, until), without);
    // `result` compares a run with a baseline. The baseline against itself gives the sentence for no change.
    const sentenceIfUnchanged = entry.result!(without, without);
    return { sentence, isUnchanged: isSameJson(sentence, sentenceIfUnchanged) };
  });
}

/**
 * The results that have changed, or else the unchanged one of the highest protocol, which is said to be unchanged.
 * @param onlyChanged leaves an unchanged result out, where it would be taken for this change's doing
 */
export function describeResults(runs: TwoRuns, onlyChanged = false): Statement[] {
  const results = listResults(runs.with.kernel, runs.without.kernel, runs.until);
  const differences = results.flatMap(({ sentence, isUnchanged }) => (sentence && !isUnchanged ? sentence : []));
  const member = describeNewMember(runs) ?? (differences.length === 0 && describeTakeover(runs));
  if (member) differences.unshift(member);
  if (differences.length > 0) return stateAbout('result', differences.slice(0, RESULTS_SHOWN));
  const node = findNewMember(runs);
  if (node) return [{ key: 'answer.joined', args: { node }, about: 'result' }];
  const unchanged = results[0]?.sentence;
  if (!unchanged) return stateAbout('result', describeRoutes(runs));
  if (onlyChanged) return [];
  return stateAbout('unchanged', [unchanged, unchanged.comparesRuns ? null : { key: 'answer.unchanged', args: {} }]);
}
