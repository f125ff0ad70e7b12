/** The clauses of a reason: what becomes of the calls, what is lacking that would save them, and what spreads the harm. */
import type { Finding } from '../../../core/contract/effect.ts';
import type { Failure, Spot } from '../../../core/contract/weak-spots.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { objectIn } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isGrowing } from '../../../core/model/work/queue.ts';
import { configOf } from '../../../protocols/shared/folds/access.ts';
import { isSilent } from '../../../protocols/systems/parts/reactions.ts';
import { CACHE_SET } from '../../../protocols/systems/service/cache.ts';
import { listSteps } from '../../../protocols/systems/service/endpoints.ts';
import { partName, type RequestSite } from '../../../protocols/systems/service/load/locate.ts';
import { hasWorkers, type Part } from '../../../protocols/systems/service/load/parts.ts';
import { service } from '../../../protocols/systems/service/protocol.ts';
import { formatTime } from '../../runs/effect/words.ts';
import { rateOfCalls, rateOfJobs, type Stretch } from './observation.ts';
import type { Clause } from './words.ts';
import { isLoss, onlyFails } from '../report/shares.ts';
import { formatShare } from '../../../core/util/share.ts';

/** One trial: `stretch` is the period that is explained, and `usual` the time before the failure. */
export type Scene = {
  readonly failure: Failure & Pick<Spot, 'loss' | 'writesRepeated' | 'repeatedAt'>;
  readonly finding: Finding;
  readonly stretch: Stretch;
  readonly usual: Stretch;
  readonly worldView: WorldView;
  readonly parts: readonly Part[];
};

/** Calls fail at once there. */
const REFUSALS = ['down', 'not-ready', 'none-ready', 'erring'];

const rounded = (rate: number): number => Number(rate.toPrecision(2));

/** The timeout and retries of the last call on the way to a place. Of several calls, the least guarded counts. */
function findCall({ via, part, node }: RequestSite, { worldView }: Scene) {
  const config = configOf(service, worldView, via.at(-1) ?? '');
  if (!config) return null;
  const isBalancer = config.balancers.includes(via.at(-1)!);
  const about = { config, isBalancer, slots: { caller: config.part, part, node } };
  const attemptTimeout = config.attemptTimeout || Infinity;
  if (isBalancer) return { ...about, timeout: attemptTimeout, retries: config.attempts - 1, isNeeded: true };
  const calls = config.calls.filter((call) => call.part === part && call.endpoint !== CACHE_SET);
  if (calls.length === 0) return null;
  return {
    ...about,
    timeout: Math.max(...calls.map(({ timeout = config.timeout }) => timeout || Infinity)),
    retries: Math.min(...calls.map(({ retries = config.retries }) => retries)),
    isNeeded: calls.some(({ optional, otherwise }) => !optional && otherwise === undefined),
  };
}

type Call = NonNullable<ReturnType<typeof findCall>>;

export const isQueue = ({ caller, reason }: RequestSite): boolean =>
  caller === null && ['slow', 'waiting', 'refusing'].includes(reason);

/** The rates that a part gets and serves, if its queue grows. The failure's target is judged apart from the others. */
export function findOverload(place: RequestSite, { failure, stretch, parts }: Scene) {
  const { part, node } = place;
  const found = parts.find(({ name }) => name === part);
  if (!found || !hasWorkers(found) || !isQueue(place) || place.reason === 'slow') return null;
  const isTarget = node === failure.target;
  const nodes = isTarget ? [node] : found.nodes.filter((each) => each !== failure.target);
  const gets = rateOfCalls(stretch, 'calls', ({ to }) => nodes.includes(to));
  const serves = rateOfJobs(stretch, 'done', nodes);
  const seconds = (stretch.last.time - stretch.first.time) / SECOND;
  if (serves === 0 || !isGrowing((gets - serves) * seconds, gets * seconds)) return null;
  const who = isTarget || nodes.length === found.nodes.length ? 'all' : nodes.length === 1 ? 'other' : 'others';
  const slots = { part: isTarget ? node : part, gets: rounded(gets), serves: rounded(serves) };
  return { part, gets, serves, who, slots } as const;
}

/** The part on the way whose calls are most often retries, if those are a third or more. */
function describeRetries({ via }: RequestSite, { stretch, worldView }: Scene): Clause[] {
  const shares = via.map((node) => {
    const rate = (count: 'calls' | 'retries') => rateOfCalls(stretch, count, ({ from }) => from === node);
    return { caller: partName(worldView, node), share: rate('retries') / (rate('calls') || 1) };
  });
  const [most] = shares.sort((a, b) => b.share - a.share);
  return most && most.share >= 1 / 3
    ? [{ key: 'reason.retries', slots: { ...most, share: formatShare(most.share) }, kind: 'retries' }]
    : [];
}

/** Names the timeout of the call at this place, if calls to its node fail during the failure. */
function describeGivingUp(place: RequestSite, scene: Scene): Clause | null {
  const call = findCall(place, scene);
  const fails = rateOfCalls(scene.stretch, 'failed', ({ to }) => to === place.node) > 0;
  if (!call || !fails || call.timeout === Infinity) return null;
  return { key: 'reason.gives-up', slots: { ...call.slots, time: formatTime(call.timeout / MILLISECOND) } };
}

/** In a burst: names the caller whose calls have risen most, and the others that share a part's workers with it. */
function describeCrowding({ node, via, reason }: RequestSite, scene: Scene): Clause | null {
  const { failure, parts, stretch, usual, worldView } = scene;
  if (failure.fault !== 'burst' || reason === 'refusing') return null;
  // Their ways may join earlier, as at a balancer.
  for (const part of [node, ...via.toReversed()].map((each) => partName(worldView, each))) {
    const rateOf = ({ nodes }: Part, period: Stretch): number =>
      rateOfCalls(period, 'calls', ({ from, to }) => nodes.includes(from) && partName(worldView, to) === part);
    const riseOf = (caller: Part): number => rateOf(caller, stretch) / rateOf(caller, usual);
    const [first, ...rest] = parts.filter((each) => rateOf(each, usual) > 0).sort((a, b) => riseOf(b) - riseOf(a));
    if (!first || rest.length === 0) continue;
    const endpoints = new Set(first.config.calls.flatMap((call) => (call.part === part && call.group) || []));
    const called = [...endpoints].join(', ') || part;
    const others = rest.map(({ name }) => name).join(', ');
    return { key: 'reason.crowded', slots: { caller: first.name, called, others }, kind: 'crowded' };
  }
  return null;
}

/** Names a cache in front of the place if it lets at least twice its usual share of the calls through. */
function describeColdCache({ part, via }: RequestSite, { parts, stretch, usual, worldView }: Scene): Clause[] {
  const { part: caller, calls = [] } = configOf(service, worldView, via.at(-1) ?? '') ?? {};
  const inFront = [
    caller,
    ...calls.filter(({ otherwise = -1 }) => calls[otherwise]?.part === part).map((call) => call.part),
  ];
  const cache = parts.find(({ name, config }) => inFront.includes(name) && config.caches.length > 0)?.name;
  const rateTo = (name: string, period: Stretch): number => {
    const rate = (count: 'calls' | 'retries') =>
      rateOfCalls(period, count, ({ to }) => partName(worldView, to) === name);
    return rate('calls') - rate('retries');
  };
  const riseAt = (name: string): number => rateTo(name, stretch) / rateTo(name, usual);
  return cache && riseAt(part) >= 2 * riseAt(cache)
    ? [{ key: 'reason.cold-cache', slots: { part: cache }, kind: 'cache' }]
    : [];
}

function describeQueue(place: RequestSite, scene: Scene): Clause[] {
  const { failure, worldView, parts } = scene;
  const overload = findOverload(place, scene);
  const { part, node, reason } = place;
  const { controlPlane, rateLimit, warmUp } = configOf(service, worldView, node)!;
  const cache = parts.find(
    ({ name, config }) => name === failure.parts.at(-1) && name !== part && config.caches.length > 0,
  );
  const queueing = reason === 'slow' ? 'slow' : reason === 'refusing' ? 'refusing' : 'queue';
  const { autoscaling, maxUnavailable = 0 } = configOf(service, worldView, controlPlane) ?? {};
  const isUpdated = failure.fault === 'deploy' && failure.parts.includes(part);
  const isCold = warmUp > 0 && (failure.fault === 'deploy' || (reason === 'slow' && failure.fault !== 'slow'));
  const clauses: (Clause | false | null | undefined)[] = [
    overload
      ? { key: `reason.overload.${overload.who}`, slots: overload.slots, label: 'overload', kind: 'capacity' }
      : { key: `reason.${queueing}`, slots: { part, node }, label: queueing },
    describeCrowding(place, scene),
    cache && { key: 'reason.cache', slots: { part: cache.name }, kind: 'cache' },
    isUpdated && maxUnavailable > 0 && { key: 'reason.unavailable', slots: { maxUnavailable } },
    isCold && { key: 'reason.cold', slots: { time: formatTime(warmUp / MILLISECOND) } },
    reason === 'slow' && describeGivingUp(place, scene),
    reason === 'refusing' && rateLimit > 0 && { key: 'reason.rate-limit', slots: { rate: rateLimit } },
    overload && autoscaling && { key: 'reason.autoscaler' },
  ];
  return [...clauses.flatMap((clause) => clause || []), ...describeRetries(place, scene)];
}

/** What a database lacks when its primary fails. */
function describeFailover({ node, part, caller, reason }: RequestSite, { worldView }: Scene): Clause[] {
  if (caller !== null || reason === 'erring') return [];
  const { servers, monitor, misses, checking } = objectIn(worldView.config(node, 'replication'));
  if (!servers) return [{ key: 'reason.no-replica', slots: { part } }];
  const time = formatTime((Number(misses) * Number(checking)) / MILLISECOND);
  return [servers].flat()[0] === node
    ? [{ key: monitor ? 'reason.failover' : 'reason.no-failover', slots: { part, time }, kind: 'failover' }]
    : [];
}

/** What a failover has cost: writes that were not replicated, and a primary that is now in another region. */
export function describeNewPrimary({ failure, usual, stretch, worldView }: Omit<Scene, 'finding'>): Clause[] {
  const promoted = stretch.last.primaries.filter(({ id }) => !usual.last.primaries.some((old) => old.id === id));
  return promoted.flatMap(({ id, region }): Clause[] => {
    const part = partName(worldView, id);
    const wasThere = usual.last.primaries.some((old) => old.region === region && partName(worldView, old.id) === part);
    const lost: Clause[] = failure.loss ? [{ key: 'reason.unreplicated', slots: { part } }] : [];
    return region && !wasThere ? [...lost, { key: 'reason.moved', slots: { part, region }, kind: 'failover' }] : lost;
  });
}

function describeLostRegion({ part }: RequestSite, { failure, parts, stretch }: Scene): Clause[] | null {
  const isAllDown = parts.find(({ name }) => name === part)?.nodes.every((node) => stretch.last.down.includes(node));
  return failure.kind === 'region' && isAllDown
    ? [{ key: 'reason.one-region', slots: { part, region: failure.name } }]
    : null;
}

/** Why no other instance has answered. */
function describeMissingRedundancy(
  place: RequestSite,
  { config, slots, isBalancer, isNeeded, retries, timeout }: Call,
  scene: Scene,
): Clause[] {
  const callee = scene.parts.find(({ name }) => name === place.part);
  if (!callee || !isNeeded) return [];
  const isRefused = REFUSALS.includes(place.reason);
  const endsInTime = isRefused || timeout < scene.finding.lateAfterMs * MILLISECOND;
  const isCalled = (node: NodeId): boolean => rateOfCalls(scene.usual, 'calls', ({ to }) => to === node) > 0;
  const instances = isBalancer ? config.servers : callee.nodes;
  if (callee.config.databases.length > 0) return describeFailover(place, scene);
  if (callee.config.caches.length > 0) return [{ key: 'reason.no-fallback', slots }];
  if (instances.filter((node) => isCalled(node) || !callee.config.standby.includes(node)).length === 1) {
    return [{ key: 'reason.alone', slots }];
  }
  const unchecked: Clause[] =
    isBalancer && config.healthInterval === 0 ? [{ key: 'reason.no-check', slots, kind: 'unchecked' }] : [];
  if (!endsInTime) return isBalancer || callee.config.controlPlane ? unchecked : [{ key: 'reason.stays', slots }];
  const failure = place.reason === 'erring' ? '500' : isRefused ? 'refused' : 'timeout';
  if (retries === 0 || (isBalancer && !config.retryOn.includes(failure))) {
    return [{ key: 'reason.no-retry', slots }, ...unchecked];
  }
  return isBalancer && config.retryAt === 'same' ? [{ key: 'reason.same-server', slots }] : [];
}

function describeCall(place: RequestSite, scene: Scene): Clause[] {
  const call = findCall(place, scene);
  if (!call) return [{ key: 'reason.waits', slots: { node: place.node } }];
  const { slots, timeout } = call;
  const lacking = describeLostRegion(place, scene) ?? describeMissingRedundancy(place, call, scene);
  if (place.reason === 'down' || place.reason === 'not-ready' || place.reason === 'erring') {
    return [{ key: `reason.${place.reason}`, slots, label: place.reason }, ...lacking];
  }
  const dispensable = !call.isNeeded && ({ kind: 'optional' } as const);
  if (timeout === Infinity) {
    return [{ key: 'reason.no-timeout', slots, label: 'no-timeout', ...dispensable }, ...lacking];
  }
  return [
    { key: 'reason.timeout', slots: { ...slots, time: formatTime(timeout / MILLISECOND) }, ...dispensable },
    ...lacking,
  ];
}

/** Messages that wait at a broker or a consumer, or are lost there. */
function describeMessages({ node, part, reason }: RequestSite, { failure, finding, parts }: Scene): Clause[] {
  const isLost = isLoss(finding) || onlyFails(finding);
  const isConsumer = parts.some(({ name }) => name === part);
  const slots = { node, part };
  const isErring = reason === 'erring' || (failure.fault === 'errors' && node === failure.target);
  if (isErring) return [{ key: 'reason.messages.errors', slots, label: 'erring' }];
  if (failure.kind === 'link') {
    return [{ key: isLost ? 'reason.messages.lost' : 'reason.messages.link', slots: { node: failure.name } }];
  }
  if (reason !== 'down' && reason !== 'paused') {
    // The backlog of an outage has moved on to the consumers by its end.
    // `parts` has no brokers.
    const isAtBroker = !parts.some(({ name }) => failure.parts.includes(name));
    const isStopped = failure.fault === 'crash' || failure.fault === 'pause';
    if (isStopped && !isLost && isAtBroker) {
      return [{ key: 'reason.messages.wait', slots: { node: failure.name } }];
    }
    return isConsumer
      ? [{ key: 'reason.messages.backlog', slots: { node: node === failure.target ? node : part }, label: 'queue' }]
      : [];
  }
  return [isLost ? { key: 'reason.messages.lost', slots, label: 'lost' } : { key: 'reason.messages.wait', slots }];
}

/** Instances that work, but that a health check has taken out. */
function describeTakenOut(place: RequestSite, { failure, stretch, parts }: Scene): Clause[] {
  if (failure.kind === 'link' || failure.kind === 'region') return [];
  const expected = [failure.target, ...stretch.last.standby];
  const isOut = (node: NodeId): boolean => !expected.includes(node) && rateOfJobs(stretch, 'takenOut', [node]) > 0;
  const mayFail = ({ name, config }: Part): boolean => config.probe !== '' || (isQueue(place) && name === place.part);
  const part = parts.find((each) => each.name !== failure.target && mayFail(each) && each.nodes.some(isOut));
  if (!part) return [];
  const { name, config } = part;
  const probed = config.probe === '' ? [] : listSteps(config, config.probe).flatMap(({ calls = [] }) => calls);
  const callee = probed
    .map((at) => config.calls[at]!.part)
    .find((each) => [place.part, ...failure.parts].includes(each));
  const needs: Clause[] = callee ? [{ key: 'reason.deep-probe', slots: { callee } }] : [];
  return [{ key: 'reason.probes', slots: { part: name }, kind: 'probes' }, ...needs];
}

/** Why a balancer's health check has let requests through to the failed instance. */
function describeHealthCheck(place: RequestSite, { failure, stretch, worldView }: Scene): Clause[] {
  const node = place.caller ?? failure.target;
  const way = [...place.via, place.node];
  const caller = way[way.indexOf(node) - 1] ?? '';
  const check = configOf(service, worldView, caller);
  if (!check?.balancers.includes(caller) || check.healthInterval === 0 || check.servers.length < 2) return [];
  const timeout = check.like !== 'generic' && isSilent(failure.fault) ? check.healthTimeout || check.healthInterval : 0;
  const time = formatTime(((check.healthInterval + timeout) * check.unhealthyAfter) / MILLISECOND);
  const slots = { caller: check.part, node, time };
  if (rateOfJobs(stretch, 'takenOut', [node]) > 0) return [{ key: 'reason.slow-check', slots, kind: 'slow-check' }];
  // Otherwise the trial may just have been too short for the check.
  const isAnswering =
    check.healthCheck === 'tcp' || (failure.fault !== 'pause' && !configOf(service, worldView, node)!.probe);
  return isAnswering && failure.fault !== 'crash' ? [{ key: 'reason.blind-check', slots, kind: 'unchecked' }] : [];
}

/** Whether a primary only seems slow, because it waits for a failed replica to confirm its writes. */
function awaitsReplica({ node, part, reason }: RequestSite, { failure, usual, worldView }: Scene): boolean {
  const { mode = 'asynchronous' } = objectIn(worldView.config(node, 'replication'));
  const hitsOther = failure.kind === 'node' && failure.target !== node && failure.parts.includes(part);
  return (
    reason === 'slow' && mode !== 'asynchronous' && hitsOther && usual.last.primaries.some(({ id }) => id === node)
  );
}

/** What happens to the work at the place itself. The reason begins with these clauses. */
function describeDirectCause(place: RequestSite, scene: Scene): Clause[] {
  const { part, node, reason, via } = place;
  if (hasSteppedDown(place, scene)) return [{ key: 'reason.steps-down', slots: { part }, kind: 'step-down' }];
  if (awaitsReplica(place, scene)) return [{ key: 'reason.replica', slots: { node } }];
  if (reason === 'pool') return [{ key: 'reason.blocked.pool', slots: { part }, label: 'pool', kind: 'blocked' }];
  if (reason === 'connections') {
    return [{ key: 'reason.connections', slots: { part }, label: 'refusing', kind: reason }];
  }
  if (reason === 'none-ready') return [{ key: 'reason.none-ready', slots: { part }, label: 'not-ready' }];
  // The backlog of a broker's outage goes on to queue at whatever the consumers call.
  const isAtBroker = scene.failure.parts.some((failed) => !scene.parts.some(({ name }) => name === failed));
  const isBacklog = via.length === 0 || (isAtBroker && isQueue(place) && !isLoss(scene.finding));
  if (isBacklog && scene.finding.group.unit === 'messages') return describeMessages(place, scene);
  if (!configOf(service, scene.worldView, node)) {
    const slots = { part, caller: partName(scene.worldView, via.at(-1) ?? node) };
    return [{ key: findCall(place, scene) ? 'reason.store' : 'reason.publish', slots }];
  }
  return isQueue(place) ? describeQueue(place, scene) : describeCall(place, scene);
}

/** Names the callers on the way that have run out of workers, connections or servers, the innermost first. */
function describeBlocked({ blocked, via, reason, part: callee }: RequestSite, { worldView, stretch }: Scene): Clause[] {
  const isStuck = (node: NodeId) =>
    !REFUSALS.includes(reason) && stretch.last.full.includes(node) && configOf(service, worldView, node)?.blocking;
  const stuck = via.filter((node) => isStuck(node) || (node === blocked?.node && blocked.what === 'workers'));
  const names = stuck
    .map((node) => partName(worldView, node))
    .toReversed()
    .join(', ');
  const workers: Clause[] = names ? [{ key: 'reason.blocked.workers', slots: { part: names }, kind: 'blocked' }] : [];
  if (!blocked || blocked.what === 'workers') return workers;
  const { calls = [] } = configOf(service, worldView, blocked.node) ?? {};
  const isHeld = blocked.what === 'pool' && calls.some(({ hold, part }) => hold && part !== callee);
  const slots = { part: partName(worldView, blocked.node) };
  return [{ key: `reason.blocked.${isHeld ? 'held' : blocked.what}`, slots, kind: 'blocked' }, ...workers];
}

/** What a broker does when a consumer falls behind. */
function describeBacklog({ via, node }: RequestSite, { stretch, parts, worldView }: Scene): Clause[] {
  const broker = worldView.nodes.find((each) => rateOfJobs(stretch, 'alarms', [each]) > 0);
  if (broker) return [{ key: 'reason.alarm', slots: { node: broker }, kind: 'alarm' }];
  const { name: part = '', nodes = [] } = parts.find((each) => each.nodes.includes(via[0] ?? node)) ?? {};
  return rateOfJobs(stretch, 'expelled', nodes) > 0 ? [{ key: 'reason.expelled', slots: { part }, kind: 'poll' }] : [];
}

/** Whether the failure cuts a primary off from its failover monitor, and the primary is set to step down then. */
function hasSteppedDown({ node }: RequestSite, { failure, worldView }: Scene): boolean {
  const { monitor, stepDown } = objectIn(worldView.config(node, 'replication'));
  const isCutOff = worldView.links.some(({ id, ends }) => id === failure.target && ends.some((end) => end === monitor));
  return isCutOff && Boolean(stepDown);
}

/** Says so if the failed broker is in a RabbitMQ cluster without quorum queues, the only ones that are replicated. */
function describeClassicQueue(_place: RequestSite, { failure, worldView }: Scene): Clause[] {
  const {
    brokers = [],
    queues = [],
    default_queue_type: type,
  } = objectIn(worldView.config(failure.target, 'rabbitmq'));
  const types = [type, ...[queues].flat().map((queue) => objectIn(queue)['type'])];
  const nodes = [brokers].flat();
  return nodes.length > 1 && nodes.includes(failure.target) && !types.includes('quorum')
    ? [{ key: 'reason.classic' }]
    : [];
}

/** A consumer that goes on retrying a message. */
function describeMessageRetries({ via, node }: RequestSite, { failure: { fault }, worldView }: Scene): Clause[] {
  const { part = '', messageRetries: retries } = configOf(service, worldView, via[0] ?? node) ?? {};
  return retries && fault === 'errors' ? [{ key: 'reason.stuck', slots: { part, retries }, kind: 'retries' }] : [];
}

/** The clauses for one place: what happens there, how the harm spreads, and how the system reacts. */
export function describePlace(place: RequestSite, scene: Scene): Clause[] {
  const { kind, group } = scene.finding;
  const { via, node, reason } = place;
  const origin = { part: partName(scene.worldView, via[0] ?? node) };
  const isLost =
    kind === 'lost' && group.unit === 'messages' && (via.length > 0 || ['erring', 'waiting'].includes(reason));
  const givesUp = rateOfJobs(scene.stretch, 'failed', [via[0] ?? node]) > 0;
  const { fault, parts, target } = scene.failure;
  if (isLost && !givesUp && fault === 'crash' && parts.includes(origin.part)) {
    return [{ key: 'reason.messages.lost', slots: { node: target }, label: 'lost' }];
  }
  const spread: Clause[] = isLost
    ? [{ key: givesUp ? 'reason.skips' : 'reason.expires', slots: origin }]
    : describeBlocked(place, scene);
  const ofChecks = [describeTakenOut, describeHealthCheck];
  const ofMessaging = [describeBacklog, describeMessageRetries, describeClassicQueue];
  const reacted = [...ofChecks, ...ofMessaging].flatMap((describe) => describe(place, scene));
  return [...describeDirectCause(place, scene), ...spread, ...reacted, ...describeNewPrimary(scene)];
}

/** What requests still meet after the repair. */
export function describeAftermath(place: RequestSite, scene: Scene): Clause[] {
  const { reason, part, node } = place;
  if (reason === 'connections' || reason === 'not-ready' || reason === 'none-ready') {
    return [{ key: `reason.afterwards.${reason}`, slots: { part, node } }];
  }
  const overload = findOverload(place, { ...scene, failure: { ...scene.failure, target: '' } });
  const retries = describeRetries(place, scene);
  const cold = describeColdCache(place, scene);
  if (overload) return [{ key: 'reason.afterwards', slots: overload.slots }, ...cold, ...retries];
  // Blocking callers keep the queue that retries feed away from the part itself.
  if (retries.length > 0) return [{ key: 'reason.afterwards.waiting', slots: { part } }, ...cold, ...retries];
  return isQueue(place) && reason === 'waiting' ? [{ key: 'reason.afterwards.backlog', slots: { part } }, ...cold] : [];
}
