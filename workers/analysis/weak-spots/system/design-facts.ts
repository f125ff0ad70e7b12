/** What the settings say about a failed instance or link: how it is called and checked, and what can take its place. */
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { objectIn } from '../../../core/util/json.ts';
import { grouped } from '../../../core/util/list.ts';
import { tableValues } from '../../../core/util/table.ts';
import { expansionOf } from '../../../io/scenarios/short/source.ts';
import { configOf } from '../../../protocols/shared/folds/access.ts';
import { settingOf } from '../../../protocols/systems/parts/part.ts';
import { isSilent } from '../../../protocols/systems/parts/reactions.ts';
import { CACHE_SET } from '../../../protocols/systems/service/cache.ts';
import { listSteps } from '../../../protocols/systems/service/endpoints.ts';
import type { CallCounts } from '../../../protocols/systems/service/load/counters.ts';
import { partName } from '../../../protocols/systems/service/load/locate.ts';
import { countInPeriod, type Part } from '../../../protocols/systems/service/load/parts.ts';
import { service } from '../../../protocols/systems/service/protocol.ts';
import { formatTime } from '../../runs/effect/words.ts';
import { isLoss, listHarmingAlone } from '../report/shares.ts';
import type { TrialState } from './counters.ts';
import { rateOfCalls } from './observation.ts';
import type { PartClause } from './words.ts';

/** One call of each caller's part, among those that the run has made. */
function listCalls({ during, worldView }: TrialState, isMeant: (call: CallCounts) => boolean): CallCounts[] {
  const calls = tableValues(during.last.calls).filter(isMeant);
  return [...grouped(calls, ({ from }) => partName(worldView, from)).values()].map(([first]) => first!);
}

/** Of a caller's several calls to a part, the longest timeout and the most retries count. */
function readCall({ from, to }: CallCounts, { worldView, failure }: TrialState) {
  const config = configOf(service, worldView, from)!;
  if (config.balancers.includes(from)) {
    const passesErrorsOn = failure.fault === 'errors' && !config.retryOn.includes('500');
    return { timeout: config.attemptTimeout || Infinity, retries: passesErrorsOn ? 0 : config.attempts - 1 };
  }
  const calls = config.calls.filter(({ part, endpoint }) => part === partName(worldView, to) && endpoint !== CACHE_SET);
  return {
    timeout: Math.max(0, ...calls.map(({ timeout = config.timeout }) => timeout || Infinity)),
    retries: Math.max(0, ...calls.map(({ retries = config.retries }) => retries)),
  };
}

function describeCall(call: CallCounts, state: TrialState): PartClause[] {
  const { failure, during, worldView, parts } = state;
  const { timeout, retries } = readCall(call, state);
  const part = partName(worldView, call.to);
  const slots = { caller: partName(worldView, call.from), node: call.to };
  const fails =
    failure.fault === 'errors' ||
    rateOfCalls(during, 'failed', ({ from, to }) => from === call.from && to === call.to) > 0;
  // A slow instance answers in the end, so only a timeout that has expired matters.
  const waits = isSilent(failure.fault) && timeout > 0 && (fails || failure.fault !== 'slow');
  const hasOthers = parts.some(({ name, nodes }) => name === part && nodes.length > 1);
  const wait: PartClause =
    timeout === Infinity
      ? { kind: 'no-timeout', key: 'reason.no-timeout', part, slots, label: 'no-timeout' }
      : { kind: 'timeout', key: 'reason.timeout', part, slots: { ...slots, time: formatTime(timeout / MILLISECOND) } };
  const noRetry: PartClause = { kind: 'no-retry', key: 'reason.no-retry', part, slots, label: 'down' };
  return [waits ? [wait] : [], fails && hasOthers && retries === 0 ? [noRetry] : []].flat();
}

function describeHealthCheck({ from, to: node }: CallCounts, { during, worldView }: TrialState): PartClause[] {
  const { balancers, servers, healthInterval, part } = configOf(service, worldView, from)!;
  if (!balancers.includes(from) || servers.length < 2) return [];
  if (healthInterval === 0) return [{ kind: 'unchecked', key: 'reason.no-check', part }];
  const isKept = countInPeriod(during, [node], 'takenOut') === 0;
  return isKept ? [{ kind: 'unchecked', key: 'reason.kept', part, slots: { node } }] : [];
}

function hasOnlyClassicQueues(node: NodeId, { worldView }: TrialState): boolean {
  const { brokers = [], queues = [], default_queue_type: type } = objectIn(worldView.config(node, 'rabbitmq'));
  const types = [type, ...[queues].flat().map((queue) => objectIn(queue)['type'])];
  return [brokers].flat().includes(node) && !types.includes('quorum');
}

/** What takes the place of an instance that has stopped. */
function describeRedundancy(state: TrialState): PartClause[] {
  const { failure, worldView, before } = state;
  const {
    fault,
    target: node,
    parts: [part = node],
  } = failure;
  if (fault !== 'crash' && fault !== 'pause') return [];
  // A part's only instance has the name of the part.
  if (node === part) {
    const isDatabase = configOf(service, worldView, node)?.databases.includes(node);
    return [{ kind: 'alone', key: isDatabase ? 'reason.no-replica' : 'reason.alone', part, label: 'alone' }];
  }
  if (hasOnlyClassicQueues(node, state)) return [{ kind: 'classic', key: 'reason.classic', part }];
  if (!before.last.primaries.some(({ id }) => id === node)) return [];
  const { monitor, misses, checking } = objectIn(worldView.config(node, 'replication'));
  const time = formatTime((Number(misses) * Number(checking)) / MILLISECOND);
  return [{ kind: 'failover', key: monitor ? 'reason.failover' : 'reason.no-failover', part, slots: { time } }];
}

function describePublishers({ failure, subject: { scenario, registry } }: TrialState): PartClause[] {
  if (!failure.findings.some((finding) => finding.group.unit === 'messages' && isLoss(finding))) return [];
  const hit = [...failure.parts, ...listHarmingAlone(failure)];
  return (expansionOf(scenario, registry)?.parts ?? [])
    .filter((part) => hit.includes(part.name) && settingOf(part, 'republish') === false)
    .map(({ name: part }) => ({ kind: 'no-republish', key: 'reason.no-republish', part, label: 'lost' }));
}

function describeDualWrites({ failure: { unpublishedAt = [] }, parts }: TrialState): PartClause[] {
  return parts
    .filter(({ name, config }) => unpublishedAt.includes(name) && !config.outbox)
    .map(({ name: part }) => ({ kind: 'dual-write', key: 'reason.dual-write', part, label: 'lost' }));
}

/** The other parts whose probes call the failed one. */
function describeProbes({ failure, parts }: TrialState): PartClause[] {
  const callee = failure.parts.at(-1) ?? '';
  const callsIt = ({ config }: Part): boolean =>
    config.probe !== '' &&
    listSteps(config, config.probe).some(({ calls = [] }) => calls.some((at) => config.calls[at]!.part === callee));
  return parts
    .filter(callsIt)
    .map(({ name: part }) => ({ kind: 'probes', key: 'reason.deep-probe', part, slots: { callee } }));
}

function describeWarmUp({ failure, parts }: TrialState): PartClause[] {
  const { warmUp = 0 } = parts.find(({ name }) => name === failure.target)?.config ?? {};
  const slots = { time: formatTime(warmUp / MILLISECOND) };
  return warmUp > 0 ? [{ kind: 'warm-up', key: 'reason.warm-up', part: failure.target, slots }] : [];
}

export const listDesignFacts = (state: TrialState): PartClause[] => [
  ...describeDualWrites(state),
  ...describeTarget(state),
];

function describeTarget(state: TrialState): PartClause[] {
  const { kind, target } = state.failure;
  if (kind === 'region') return describePublishers(state);
  if (kind === 'part') return describeWarmUp(state);
  const nodes = kind === 'link' ? state.worldView.links.find(({ id }) => id === target)!.ends : [target];
  const isToFailed = ({ to }: CallCounts): boolean => nodes.includes(to);
  const hit = listCalls(state, (call) => isToFailed(call) && (kind !== 'link' || nodes.includes(call.from)));
  return [
    ...hit.flatMap((call) => describeCall(call, state)),
    ...listCalls(state, isToFailed).flatMap((call) => describeHealthCheck(call, state)),
    ...describeProbes(state),
    ...describePublishers(state),
    ...describeRedundancy(state),
  ];
}
