/** How long the parts of a system take to react to a failure. */
import { cutsLinks, type SingleFault } from '../../../core/model/fault.ts';
import { objectIn } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { listCalls, withFallbacks } from './calls.ts';
import {
  callersOf,
  controlPlaneOf,
  endOf,
  endsOf,
  isReplicated,
  numberOf,
  settingOf,
  type Part,
  type PartCall,
} from './part.ts';
import { DEREGISTER_USUAL } from './services.ts';

/** 0 for a setting that the part's kind does not have. */
const valueOf = (part: Part, name: string): number => numberOf(part, name) || 0;

const ofAutoscaler = ({ settings }: Part, name: string): number => Number(objectIn(settings['autoscaling'])[name] ?? 0);

const timeToStart = (part: Part): Nanoseconds => Math.max(valueOf(part, 'readyAfter'), ofAutoscaler(part, 'startup'));

function timeToScale(part: Part): Nanoseconds {
  const period = ofAutoscaler(part, 'period');
  return period && period + ofAutoscaler(part, 'upStabilisation') + timeToStart(part) + valueOf(part, 'warmUp');
}

/** The times until probes take an instance out, and until it is restarted. A trial may have time for only the first. */
function timesToReplace(part: Part): Nanoseconds[] {
  if (controlPlaneOf(part) === null) return [];
  const kill = valueOf(part, 'killAfter') && valueOf(part, 'killAfter') + valueOf(part, 'gracePeriod');
  const restart = valueOf(part, 'restartBackOff') && kill + timeToStart(part) + valueOf(part, 'warmUp');
  return [Number(part.settings['deregisterAfter'] ?? DEREGISTER_USUAL), restart];
}

/** How long a rolling update takes. A control plane takes its next step once a second. */
function timeToUpdate(part: Part): Nanoseconds {
  const atOnce = valueOf(part, 'maxSurge') + valueOf(part, 'maxUnavailable') || 1;
  return Math.ceil(valueOf(part, 'count') / atOnce) * (timeToStart(part) + SECOND) + valueOf(part, 'warmUp');
}

function timeToFailOver(parts: readonly Part[], part: Part): Nanoseconds {
  const sessions = endsOf(parts, part, 'consumes').map((broker) => valueOf(broker, 'session.timeout.ms'));
  const session = MILLISECOND * Math.max(valueOf(part, 'broker.session.timeout.ms'), ...sessions);
  return Math.max(session, isReplicated(part) ? valueOf(part, 'failover') : 0, valueOf(part, 'electionTimeoutMax'));
}

/** RabbitMQ and its clients close a connection after two heartbeats of silence, and MQTT a little sooner. */
const timeToReconnect = (broker: Part): Nanoseconds =>
  2 * (valueOf(broker, 'heartbeat') + valueOf(broker, 'keepalive')) + valueOf(broker, 'networkRecoveryInterval');

/** RabbitMQ's brokers give up on a peer after `net_ticktime` of silence, and look four times in that time. */
const timeToLosePeer = (broker: Part): Nanoseconds =>
  valueOf(broker, 'brokers') > 1 ? 1.25 * valueOf(broker, 'net_ticktime') : 0;

/** The time until health checks take a server out. A real proxy begins each interval only after the check times out. */
function timeToCheck(part: Part): Nanoseconds {
  const interval = valueOf(part, 'healthInterval');
  const waits = settingOf(part, 'like') !== 'generic' && settingOf(part, 'healthCheck') === 'http';
  const timeout = waits ? valueOf(part, 'healthTimeout') || interval : 0;
  return interval && (interval + timeout) * valueOf(part, 'unhealthyAfter');
}

const timeToGiveUp = (part: Part): Nanoseconds => valueOf(part, 'messageRetries') * valueOf(part, 'messageBackOff');

/** The times until a slow part fails its probes, or overruns its poll interval after it has gathered a large batch. */
function timesToGiveWay(parts: readonly Part[], part: Part): Nanoseconds[] {
  // Kafka's default of five minutes would make every trial of a consumer long.
  const polls = endsOf(parts, part, 'consumes').map(({ settings }) => Number(settings['max.poll.interval.ms'] ?? 0));
  // The first probe to fail begins within a second, and has a second to pass.
  const probes = settingOf(part, 'probe') ? timesToReplace(part).map((time) => time + 2 * SECOND) : [];
  return [...probes, ...polls.map((poll) => 2 * MILLISECOND * poll)];
}

/** The timeouts of a part's calls whose expiry has a further effect, such as a retry, a fallback or a breaker. */
export function listTimeouts(part: Part): Nanoseconds[] {
  const reacts =
    part.consumes?.length || ['retries', 'breaker', 'blocking', 'pool'].some((name) => valueOf(part, name));
  return listCalls(part)
    .filter(({ options, otherwise }) => reacts || otherwise || options['retries'] || options['optional'])
    .map(({ options }) => Number(options['timeout'] ?? part.settings['timeout'] ?? 0));
}

/** All timeouts of a part and its calls. */
export function listAllTimeouts(part: Part): Nanoseconds[] {
  const settings = [part.settings, ...listCalls(part).map(({ options }) => options)];
  return settings.map(({ timeout }) => Number(timeout ?? 0)).filter((timeout) => timeout > 0);
}

/** Whether calls wait, instead of failing at once. */
export const isSilent = (fault: SingleFault): boolean => fault === 'pause' || fault === 'slow' || cutsLinks(fault);

export function listTransitiveCallers(parts: readonly Part[], failed: readonly Part[]): Part[] {
  const above = new Set(failed.flatMap((part) => callersOf(parts, part)));
  for (const part of above) callersOf(parts, part).forEach((caller) => above.add(caller));
  return [...above];
}

/** How many calls to some parts can wait before a caller runs out of workers or connections. */
export function countSlots(parts: readonly Part[], failed: readonly Part[]): number {
  const slotsOf = (part: Part) => valueOf(part, settingOf(part, 'blocking') ? 'workers' : 'pool');
  return Math.max(0, ...listTransitiveCallers(parts, failed).map((part) => slotsOf(part) * valueOf(part, 'count')));
}

/** How often the parts further up send a failed request through the callers of some parts again. */
export function countRetriesAbove(parts: readonly Part[], failed: readonly Part[]): number {
  const callers = failed.flatMap((part) => callersOf(parts, part));
  const retriesOf = (part: Part) =>
    Math.max(valueOf(part, 'retries'), ...listCalls(part).map(({ options }) => Number(options['retries'] ?? 0)));
  return listTransitiveCallers(parts, callers).reduce((attempts, part) => attempts * (1 + retriesOf(part)), 1) - 1;
}

/** The brokers at which messages pile up while some parts fail. */
const listBacklogged = (parts: readonly Part[], failed: readonly Part[]): Part[] =>
  [...failed, ...listTransitiveCallers(parts, failed)].flatMap((part) => endsOf(parts, part, 'consumes'));

/** The largest stated limit on the messages that wait for some parts at their brokers; 0 if none is stated. */
export function countBacklogMax(parts: readonly Part[], failed: readonly Part[]): number {
  const limits = listBacklogged(parts, failed).flatMap((broker) => [
    valueOf(broker, 'vm_memory_high_watermark.absolute') / (valueOf(broker, 'messageBytes') || 1),
    Number(broker.settings['max-length'] ?? broker.settings['max_queued_messages'] ?? 0),
  ]);
  return Math.max(0, ...limits);
}

/**
 * The timers that a fault of some parts sets off, at them and at all that depend on them.
 * @param isInternal the fault is the cut of a link between two instances of a part, and no caller loses its connection
 */
export function listTimers(
  parts: readonly Part[],
  failed: readonly Part[],
  fault: SingleFault,
  isInternal = false,
): Nanoseconds[] {
  // One decision of an autoscaler at most doubles its instances, so a tripled load takes two.
  const timesInBurst = (part: Part) => [timeToScale(part), 2 * timeToScale(part), ...timesToGiveWay(parts, part)];
  if (fault === 'burst') return [...parts.flatMap(timesInBurst), ...parts.map(timeToCheck)];
  if (fault === 'deploy') return failed.filter(controlPlaneOf).map(timeToUpdate);
  const above = listTransitiveCallers(parts, failed);
  return [
    ...(fault === 'errors' ? [] : failed).flatMap((part) => [...timesToReplace(part), timeToFailOver(parts, part)]),
    ...failed.map(timeToScale),
    ...(isSilent(fault) ? failed : []).map(timeToLosePeer),
    ...(isSilent(fault) && !isInternal ? failed : []).map(timeToReconnect),
    ...(fault === 'pause' ? failed : []).flatMap((part) => endsOf(parts, part, 'consumes')).map(timeToReconnect),
    ...(fault === 'errors' ? failed : []).map(timeToGiveUp),
    ...[...failed, ...above].flatMap((part) => timesToGiveWay(parts, part)),
    ...listBacklogged(parts, failed).map((broker) => valueOf(broker, 'message-ttl')),
    ...above.map(timeToCheck),
    ...(isSilent(fault) ? above.flatMap(listTimeouts) : above.map(timeToGiveUp)),
  ];
}

/**
 * The times until the cached entries expire that may hide a failure.
 * @param callers the parts whose calls to the `failed` ones go wrong
 */
export function timesToExpire(parts: readonly Part[], callers: readonly Part[], failed: readonly Part[]) {
  const above = [...callers, ...listTransitiveCallers(parts, callers)];
  const isAffected = ({ to }: PartCall): boolean => [...failed, ...above].some(({ name }) => name === endOf(to).part);
  const lookups = above.flatMap(listCalls).filter(({ otherwise }) => withFallbacks(otherwise).some(isAffected));
  const lookedUp = parts.filter(({ name }) => lookups.some(({ to }) => endOf(to).part === name));
  return [...above, ...lookedUp].map((cache): Nanoseconds => valueOf(cache, 'ttl'));
}
