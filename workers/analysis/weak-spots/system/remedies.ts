/** The changes that are tried against a weak spot. One that changes what the system does says so in its note. */
import type { Spot } from '../../../core/contract/weak-spots.ts';
import { BUSY, SATURATED } from '../../../core/model/presentation/system.ts';
import { MILLISECOND, SECOND, writeDuration, type Nanoseconds } from '../../../core/model/time.ts';
import { objectIn, type JsonObject } from '../../../core/util/json.ts';
import { lookUp } from '../../../core/util/names.ts';
import { isBroker } from '../../../protocols/systems/parts/brokers.ts';
import { listCalls, listServing } from '../../../protocols/systems/parts/calls.ts';
import {
  callersOf,
  controlPlaneOf,
  endOf,
  endsOf,
  instancesOf,
  isReplicated,
  numberOf,
  settingOf,
  type Part,
  type PartCall,
} from '../../../protocols/systems/parts/part.ts';
import { isSilent } from '../../../protocols/systems/parts/reactions.ts';
import { formatTime } from '../../runs/effect/words.ts';
import { listHarmingAlone, lostShareOf } from '../report/shares.ts';
import type { HealthyRun } from './healthy-run.ts';
import type { Clause } from './words.ts';

type Key = Clause['key'];
/** As `--set` takes them. */
type Values = { readonly [name: string]: string | number };

export type Remedy = {
  readonly title: Clause;
  readonly note?: Clause | undefined;
  readonly set: Values;
  /** It changes or assumes what a part can do, and not how it is used. */
  readonly isFact?: true;
  /** The part that gets `factor` times as many instances. */
  readonly adds?: { readonly part: string; readonly factor: number };
  /** The part whose calls it has repeated. */
  readonly retried?: Part;
  /** It only takes retries away. */
  readonly limitsRetries?: true;
  /** It takes servers out of a balancer's rotation sooner. */
  readonly tightensCheck?: true;
};

/** `written` has the parts as the file gives them. */
export type Design = {
  readonly parts: readonly Part[];
  readonly written: JsonObject;
  readonly healthy: HealthyRun;
  /** The regions in which instances other than clients run. */
  readonly regions: readonly string[];
  readonly lateAfter: Nanoseconds;
};

/** A timeout is this multiple of the healthy p99, or down to half of that where a retry would otherwise be late. */
const TIMEOUT_MARGIN = 3;
/** A part that is sized for an overload is then this busy. */
const UTILISATION = 0.8;
/** Retries overstate an overload, and callers that wait hide one, so these multiples of the size are tried too. */
const GROWTH = [2, 4, 10];
const FAILURES_IN_A_ROW = 5;
/** Retries that go on for over a second, which outlasts a quick failover. */
const PATIENT = { retries: 6, backOff: '50ms' };
/** Kubernetes' default grace period, and its time for three probes. */
const PATIENCE_MIN = 30 * SECOND;
const MESSAGE_RETRIES = 100;
/** This also gives a part a control plane, which deploys it by a rolling update. */
const READINESS = { deregisterAfter: '2s' };
const QUICK_CHECK = { healthInterval: '1s', healthCheck: 'http', unhealthyAfter: 2 };
const NO_WAIT = { poolTimeout: '10ms' };
const EJECTION = { ejectAfter: FAILURES_IN_A_ROW, ejectMost: '50%' };
/** Kafka's health checks. 6 s is the shortest session that a broker allows a consumer by default. */
const BROKER_SESSION = { 'broker.session.timeout.ms': 2000, 'broker.heartbeat.interval.ms': 500 };
const CONSUMER_SESSION = { 'session.timeout.ms': 6000, 'heartbeat.interval.ms': 2000 };
/** The shortest that RabbitMQ's manual advises. */
const HEARTBEAT = 5 * SECOND;

/** The next of 10, 20, 30, 50, 100 ms and so on, or of 1, 2, 3, 5, 10 in another unit. */
function roundUp(time: number, unit = 10 * MILLISECOND): number {
  return [1, 2, 3, 5].map((digit) => digit * unit).find((each) => each >= time) ?? roundUp(time, 10 * unit);
}

const names = (parts: readonly Part[]): string => [...new Set(parts)].map(({ name }) => name).join(', ');

const prefixed = (prefix: string, set: Values) =>
  Object.entries(set).map(([key, value]) => [`${prefix}.${key}`, value] as const);

/** Null if there is nothing to set. */
function remedyOf(key: Key, slots: Values, settings: ReturnType<typeof prefixed>, note?: Key): Remedy | null {
  const set = Object.fromEntries(settings);
  return settings.length === 0 ? null : { title: { key, slots }, note: note && { key: note, slots }, set };
}

/**
 * The calls to a part, each with the `prefix` under which `--set` changes its options: that of a step, or else the
 * caller's name. A call `hasFallback` if it is optional or has an `otherwise`.
 */
function listCallSites({ parts, written }: Design, callee: Part) {
  return callersOf(parts, callee).flatMap((caller) => {
    const { name, is, endpoints } = caller;
    const given = objectIn(written[name]);
    const siteAt = (prefix: string, options: JsonObject, hasFallback = false) => ({
      caller,
      callee,
      prefix,
      options,
      hasFallback,
      optionOf: (key: string) => Number(options[key] ?? settingOf(caller, key)),
    });
    if (!endpoints || is === 'clients') return [siteAt(name, {})];
    type Sites = ReturnType<typeof siteAt>[];
    const sitesOf = (
      { to, options, otherwise, undo }: PartCall,
      prefix: string,
      optional = options['optional'],
    ): Sites => [
      ...(endOf(to).part === callee.name ? [siteAt(prefix, options, Boolean(otherwise ?? optional))] : []),
      ...(otherwise ? sitesOf(otherwise, `${prefix}.otherwise`, optional) : []),
      // An undo cannot be made optional, and its failure fails no further request.
      ...(undo ? sitesOf(undo, `${prefix}.undo`, true) : []),
    ];
    return endpoints.flatMap((endpoint) =>
      endpoint.steps.flatMap((step, at) => {
        const isParallel =
          'parallel' in objectIn([given['steps'] ?? objectIn(given['endpoints'])[endpoint.name]].flat()[at]);
        const prefix = `${name}.${endpoint.name || 'steps'}.${at + 1}`;
        return 'calls' in step
          ? step.calls.flatMap((call, index) => sitesOf(call, isParallel ? `${prefix}.${index + 1}` : prefix))
          : [];
      }),
    );
  });
}

type Site = ReturnType<typeof listCallSites>[number];

/** The caller goes on if the call fails. */
const ignoresFailure = ({ hasFallback, optionOf }: Site): boolean => hasFallback || optionOf('async') > 0;

/** The calls that are steps, and so have options of their own. */
const listSteps = (design: Design, callee: Part): Site[] =>
  listCallSites(design, callee).filter(({ caller, prefix }) => prefix !== caller.name);

const callSlotsOf = (sites: readonly Site[], { name: part }: Part) => ({
  caller: names(sites.map(({ caller }) => caller)),
  part,
});

/** Sets a timeout, derived from the healthy p99, on the calls to a part that have none or a longer one. */
function timeout(design: Design, callee: Part): Remedy | null {
  const all = listCallSites(design, callee);
  const callees = all.flatMap(({ caller, prefix }) =>
    prefix === caller.name ? endsOf(design.parts, caller, 'calls') : callee,
  );
  const p99 = Math.max(0, ...callees.map(({ name }) => design.healthy.p99Of(name)));
  const time = Math.max(
    roundUp((TIMEOUT_MARGIN / 2) * p99),
    Math.min(roundUp(TIMEOUT_MARGIN * p99), roundUp(design.lateAfter / 4)),
  );
  const sites = all.filter(({ optionOf }) => (optionOf('timeout') || Infinity) > time);
  const settings = sites.flatMap(({ caller, prefix }) => {
    // A caller that is `like` a real product has a separate timeout for connecting.
    const isGeneric = (caller.settings['like'] ?? 'generic') === 'generic';
    const limit = writeDuration(time);
    return prefixed(prefix, { timeout: limit, ...(!isGeneric && { connectTimeout: limit }) });
  });
  const slots = { ...callSlotsOf(sites, callee), time: formatTime(time / MILLISECOND) };
  const note = sites.every(({ hasFallback }) => hasFallback) ? undefined : 'note.timeout';
  return remedyOf('fix.timeout', slots, settings, note);
}

/** Timeouts that outlast a slow answer, or a pause. */
function longerTimeout(design: Design, callee: Part): Remedy | null {
  const isHasty = ({ optionOf }: Site): boolean => optionOf('timeout') > 0 && optionOf('timeout') < PATIENCE_MIN;
  const sites = listCallSites(design, callee).filter(isHasty);
  const time = roundUp(
    Math.max(...GROWTH) * Math.min(PATIENCE_MIN, ...sites.map(({ optionOf }) => optionOf('timeout'))),
  );
  const shorter = sites.filter(({ optionOf }) => optionOf('timeout') < time);
  return setAtCalls(shorter, callee, 'fix.patience', { timeout: writeDuration(time) }, 'note.patience');
}

const limitingRetries = (remedy: Remedy | null): Remedy | null => remedy && { ...remedy, limitsRetries: true };

function noRetries(design: Design, callee: Part): Remedy | null {
  const sites = listCallSites(design, callee).filter(({ optionOf }) => optionOf('retries') > 0);
  return limitingRetries(setAtCalls(sites, callee, 'fix.no-retry', { retries: 0 }, 'note.fewer-retries'));
}

/** What a balancer lacks to retry every failure at another server. */
function retrySettings(balancer: Part): Values {
  const retryOn = [settingOf(balancer, 'retryOn')].flat().map(String);
  const wanted = new Set([...retryOn, 'reset', 'timeout', '500', '502', '503', '504']);
  return {
    ...(numberOf(balancer, 'retries') === 0 && { retries: 1 }),
    ...(settingOf(balancer, 'retryAt') === 'same' && { retryAt: 'other', redispatch: 1 }),
    ...(wanted.size > retryOn.length && { retryOn: [...wanted].join() }),
  };
}

/** Whether a call may be or cause a write. A consumer's calls count as writes, and so does one that publishes. */
function mayWrite(parts: readonly Part[], { caller, callee, options }: Site): boolean {
  const downstream = new Set([callee]);
  const upstream = new Set([caller]);
  for (const part of downstream) endsOf(parts, part, 'calls').forEach((next) => downstream.add(next));
  for (const part of upstream) callersOf(parts, part).forEach((next) => upstream.add(next));
  const writes = (part: Part) => listCalls(part).some((call) => call.options['write']);
  const sendsWrites = (part: Part) =>
    settingOf(part, 'writes') || part.consumes?.length || (part !== caller && writes(part));
  const isWrite = Boolean(options['write'] ?? [...upstream].some(sendsWrites));
  return isWrite || [...downstream].some((part) => part.publishes?.length || writes(part));
}

/** Whether a change lets a call fail that would have waited or been retried. A limit of 0 is none. */
function failsSooner(was: Site, now: Site): boolean {
  const limitsOf = ({ optionOf, callee }: Site) => [
    ...['timeout', 'breaker', 'retryBudget', 'pool'].map(optionOf),
    optionOf('pool') && optionOf('poolTimeout'),
    optionOf('retries') + 1,
    ...['queueLimit', 'rateLimit'].map((setting) => numberOf(callee, setting)),
  ];
  return limitsOf(now).some((limit, at) => limit > 0 && limit < (limitsOf(was)[at] || Infinity));
}

/** Warnings of the work that the changed `parts` may lose or repeat, even if no trial has shown it. */
export function listRisks(design: Design, parts: readonly Part[], remedies: readonly Remedy[]): Clause[] {
  const before = design.parts.flatMap((callee) => listCallSites(design, callee));
  const after = parts.flatMap((callee) => listCallSites({ ...design, parts }, callee));
  const isStricter = (now: Site): boolean => {
    const was = before.find(({ prefix, callee }) => prefix === now.prefix && callee.name === now.callee.name);
    return was !== undefined && (now.hasFallback !== was.hasFallback || failsSooner(was, now));
  };
  const failing = new Set(after.filter(isStricter));
  for (const site of failing) {
    if (ignoresFailure(site)) continue;
    after.filter(({ callee }) => callee === site.caller).forEach((next) => failing.add(next));
  }
  const losses = [...failing].flatMap((site): Clause[] => {
    const slots = callSlotsOf([site], site.callee);
    const key = site.hasFallback && !mayWrite(parts, site) ? 'note.without' : 'note.drops';
    if (ignoresFailure(site)) return [{ key, slots }];
    return site.caller.consumes?.length ? [{ key: 'note.skips', slots: { part: slots.caller } }] : [];
  });
  const mayRepeat = (site: Site): boolean =>
    (failing.has(site) || remedies.some(({ retried }) => retried?.name === site.callee.name)) &&
    ['retries', 'messageRetries'].some(site.optionOf) &&
    !listServing(parts, site.callee).every((part) => settingOf(part, 'idempotent') && !endsOf(parts, part, 'calls')[0]);
  const repeats = after.some((site) => mayRepeat(site) && mayWrite(parts, site));
  const isSet = (name: string): boolean => remedies.some(({ set }) => name in set);
  const rearranged = parts.filter(({ name }) => ['count', 'failover', 'region'].some((key) => isSet(`${name}.${key}`)));
  const grown = design.parts.flatMap((part) => describeGrowth(design, part, remedies));
  return losses.concat(grown, rearranged.flatMap(describeFailover), repeats ? { key: 'note.twice' } : []);
}

/** Warns that a part which the remedies enlarge loads its callees more and, as a consumer, drops messages faster. */
function describeGrowth({ parts }: Design, part: Part, remedies: readonly Remedy[]): Clause[] {
  const raises = (key: string) => remedies.some(({ set }) => Number(set[`${part.name}.${key}`]) > numberOf(part, key));
  const callees = endsOf(parts, part, 'calls');
  const hasMore = part.is === 'service' && remedies.some(({ adds }) => adds?.part === part.name);
  if (callees.length === 0 || !(hasMore || ['pool', 'maxSurge'].some(raises))) return [];
  const load: Clause = { key: 'note.concurrency', slots: { part: names(callees) } };
  return hasMore && part.consumes?.length ? [{ key: 'note.skips-faster', slots: { part: part.name } }, load] : [load];
}

function describeFailover(part: Part): Clause[] {
  if (!isReplicated(part) || !settingOf(part, 'failover')) return [];
  const key = settingOf(part, 'replication') === 'synchronous' ? 'note.failover' : 'note.failover.loses';
  return [{ key, slots: { time: formatTime(numberOf(part, 'failover') / MILLISECOND) } }];
}

function retry(design: Design, callee: Part): Remedy | null {
  const retries = callee.is === 'database' ? PATIENT.retries : 1;
  const sites = listCallSites(design, callee);
  const set = sites.flatMap(({ caller, prefix, optionOf }) => {
    if (caller.is === 'balancer') return prefixed(prefix, retrySettings(caller));
    const backOff = retries > 1 && !('backOff' in caller.settings) ? { backOff: PATIENT.backOff } : {};
    return optionOf('retries') < retries ? [...prefixed(prefix, { retries }), ...prefixed(caller.name, backOff)] : [];
  });
  const title = retries > 1 ? 'fix.retries' : 'fix.retry';
  const remedy = remedyOf(title, { ...callSlotsOf(sites, callee), retries }, set, 'note.load');
  return remedy && { ...remedy, retried: callee };
}

/** A remedy that sets the same values at each of some parts. The title `fix.set` names only the first value. */
function setAtParts(parts: readonly Part[], key: Key, set: Values, note?: Key): Remedy | null {
  const settings = parts.flatMap(({ name }) => prefixed(name, set));
  const [setting = '', value = ''] = Object.entries(set)[0] ?? [];
  return remedyOf(key, { part: names(parts), setting, value, ...set }, settings, note);
}

/** Like `setAtParts`, at those parts that have the first of the settings, and have it off. */
function switchOn(parts: readonly Part[], key: Key, set: Values, note?: Key): Remedy | null {
  const isOff = (part: Part): boolean => !(settingOf(part, Object.keys(set)[0]!) ?? true);
  return setAtParts(parts.filter(isOff), key, set, note);
}

/** Like `setAtParts`, at those parts whose values are higher. */
function lowerAtParts(parts: readonly Part[], key: Key, set: Record<string, number>, note?: Key): Remedy | null {
  const isHigher = (part: Part): boolean => Object.entries(set).every(([name, value]) => numberOf(part, name) > value);
  return setAtParts(parts.filter(isHigher), key, set, note);
}

function setAtCalls(sites: readonly Site[], callee: Part, key: Key, set: Values, note?: Key): Remedy | null {
  const settings = sites.flatMap(({ prefix }) => prefixed(prefix, set));
  return remedyOf(key, { ...callSlotsOf(sites, callee), ...set }, settings, note);
}

const asFact = (remedy: Remedy | null): Remedy | null => remedy && { ...remedy, isFact: true };

/**
 * Lets calls to a cache fall back to its origin, or makes calls to another part optional. No call is made optional that
 * writes, or goes to a replicated store, to the caller's only callee or to its only database.
 */
function fallback(design: Design, callee: Part): Remedy | null {
  if (isReplicated(callee) || callee.is === 'raft') return null;
  const needed = listSteps(design, callee).filter(({ hasFallback }) => !hasFallback);
  const [origin] = callee.is === 'cache' ? (callee.calls ?? []) : [];
  if (origin) return setAtCalls(needed, callee, 'fix.otherwise', { otherwise: origin }, 'note.otherwise');
  const remains = (other: Part): boolean => other !== callee && (callee.is !== 'database' || other.is === 'database');
  const hasOthers = (caller: Part) => !caller.consumes?.length && endsOf(design.parts, caller, 'calls').some(remains);
  const dispensable = needed.filter(({ caller, options }) => !options['write'] && hasOthers(caller));
  return asFact(setAtCalls(dispensable, callee, 'fix.optional', { optional: 'true' }, 'note.optional'));
}

/** Limits the calls to a part by a pool that refuses quickly, so half of a blocking caller's workers stay free. */
function bulkhead(design: Design, callee: Part): Remedy | null {
  const sites = listSteps(design, callee).filter(({ caller }) => settingOf(caller, 'blocking'));
  const workers = Math.min(...sites.map(({ caller }) => numberOf(caller, 'workers')));
  const calleeCount = instancesOf(callee).length;
  // No check of the healthy run sees a refused call that its caller ignores, so those get room for their random peaks.
  const openCalls = (design.healthy.rateOf(callee.name) * design.healthy.p99Of(callee.name)) / SECOND / calleeCount;
  const peak = sites.some(ignoresFailure) ? Math.ceil(openCalls + 2 * Math.sqrt(openCalls + 1)) : 0;
  const pool = Math.max(peak, Math.ceil(workers / 2 / calleeCount));
  const settings = sites.flatMap(({ caller, prefix }) =>
    prefixed(prefix, { pool }).concat(prefixed(caller.name, NO_WAIT)),
  );
  return remedyOf('fix.bulkhead', { ...callSlotsOf(sites, callee), pool, ...NO_WAIT }, settings, 'note.bulkhead');
}

function releaseConnection(design: Design, callee: Part): Remedy | null {
  const holding = listSteps(design, callee).filter(({ options }) => options['hold']);
  return setAtCalls(holding, callee, 'fix.release', { hold: 'false' }, 'note.release');
}

/** @param factor how many times the present instances are needed; at least one is added */
function moreInstances({ parts, healthy }: Design, part: Part, factor = 1): Remedy | null {
  const { is, name } = part;
  if (isBroker(part)) {
    const quorum = settingOf(part, 'default_queue_type') === 'classic' ? { default_queue_type: 'quorum' } : {};
    if (numberOf(part, 'brokers') >= 3) return setAtParts([part], 'fix.set', quorum, 'note.replicas');
    return setAtParts([part], 'fix.brokers', { brokers: 3, ...quorum }, 'note.brokers');
  }
  if (is === 'clients' || is === 'router') return null;
  const { max } = objectIn(part.settings['autoscaling']);
  const present = max ? healthy.instancesOf(name) : numberOf(part, 'count');
  if (is === 'database') {
    const lacksFailover = present > 1 && numberOf(part, 'failover') === 0;
    if (lacksFailover) return setAtParts([part], 'fix.failover', { failover: 'true' });
    return asFact(setAtParts([part], 'fix.replica', { count: present + 1 }));
  }
  const count = Math.max(present + (is === 'raft' ? 2 : 1), Math.ceil(factor * present));
  const set = max ? { 'count.min': count, ...(count > Number(max) && { 'count.max': count }) } : { count };
  const shortOfPartitions = endsOf(parts, part, 'consumes').filter((broker) => numberOf(broker, 'partitions') < count);
  const partitions = shortOfPartitions.flatMap((each) => prefixed(each.name, { partitions: count }));
  const settings = [...prefixed(name, set), ...partitions];
  const note = shortOfPartitions.length > 0 ? 'note.partitions' : undefined;
  const remedy = remedyOf(max ? 'fix.minimum' : 'fix.instances', { part: name, count }, settings, note)!;
  return { ...remedy, adds: { part: name, factor: count / present } };
}

/** Limits a part's queue to what one instance serves in about the time of a slow request. */
function boundedQueue({ parts, healthy }: Design, part: Part): Remedy | null {
  const rate = healthy.rateOf(part.name) / healthy.instancesOf(part.name);
  const queueLimit = roundUp((rate * TIMEOUT_MARGIN * healthy.p99Of(part.name)) / SECOND, 1);
  return callersOf(parts, part).length > 0 ? lowerAtParts([part], 'fix.queue', { queueLimit }, 'note.refused') : null;
}

/** A rate limit of which the usual load takes the share `used`. The rest is for its random peaks. */
function rateLimit({ healthy }: Design, part: Part, used: number): Remedy | null {
  const rate = healthy.rateOf(part.name) / (healthy.instancesOf(part.name) || numberOf(part, 'count'));
  const limit = Number(Math.ceil(rate / used).toPrecision(2));
  return switchOn([part], 'fix.rate-limit', { rateLimit: `${limit}/s`, rateBurst: 30 }, 'note.refused');
}

function readReplicas(database: Part): Remedy | null {
  const replicas = numberOf(database, 'count') + 1;
  const settings = prefixed(database.name, { count: replicas + 1, readFrom: 'replicas' });
  return asFact(remedyOf('fix.read-replicas', { part: database.name, replicas }, settings, 'note.stale'));
}

/** Detects a failed instance sooner: by a broker's heartbeats, a balancer's checks, or else a readiness check. */
function healthCheck({ parts }: Design, part: Part): Remedy | null {
  if (callersOf(parts, part).length === 0) {
    const brokers = [part, ...endsOf(parts, part, 'consumes')];
    const withSlowHeartbeat = brokers.filter((each) => numberOf(each, 'heartbeat') > HEARTBEAT);
    const shortSession = isBroker(part) ? BROKER_SESSION : CONSUMER_SESSION;
    const session = lowerAtParts(brokers, 'fix.set', shortSession, 'note.session');
    return session ?? setAtParts(withSlowHeartbeat, 'fix.set', { heartbeat: writeDuration(HEARTBEAT) }, 'note.session');
  }
  const balancers = callersOf(parts, part).filter(({ is }) => is === 'balancer');
  const isLax = (each: Part): boolean =>
    (numberOf(each, 'healthInterval') || Infinity) > SECOND || settingOf(each, 'healthCheck') === 'tcp';
  if (balancers.length === 0) return switchOn([part], 'fix.readiness', READINESS, 'note.check');
  const remedy = setAtParts(balancers.filter(isLax), 'fix.health-check', QUICK_CHECK, 'note.check');
  return remedy && { ...remedy, tightensCheck: true };
}

type Combination = readonly (Remedy | null)[];

const hasSeveral = (part: Part): boolean => instancesOf(part).length > 1;

/** The remedies at one part and its callers, alone and in the combinations that belong together. */
function listAt(design: Design, part: Part, timeouts: Remedy | null): Combination[] {
  const retries = retry(design, part);
  const more = moreInstances(design, part);
  // Only confirmations tell a publisher what to send again.
  const confirms = settingOf(part, 'confirms') === false && { confirms: 'true' };
  const resends = switchOn([part], 'fix.republish', { republish: 'true', ...confirms }, 'note.republish');
  return [
    ...[timeouts, retries, more, resends].map((remedy) => [remedy]),
    [hasSeveral(part) && !isBroker(part) ? null : more, healthCheck(design, part), resends],
    [timeouts, retries],
    [timeouts, switchOn(callersOf(design.parts, part), 'fix.breaker', { breaker: FAILURES_IN_A_ROW }, 'note.breaker')],
    [more, timeouts, retries, resends],
  ];
}

/** What keeps requests away from an instance that still answers a plain health check. */
function listForBadInstance(design: Design, part: Part, fault: Spot['fault']): Combination[] {
  const balancers = callersOf(design.parts, part).filter(({ is }) => is === 'balancer');
  const roundRobin = balancers.filter((each) => fault === 'slow' && settingOf(each, 'policy') === 'round-robin');
  return [
    [switchOn(balancers, 'fix.ejection', EJECTION, 'note.ejection')],
    [setAtParts(roundRobin, 'fix.policy', { policy: 'least-connections' }, 'note.attracts')],
    [healthCheck(design, part), switchOn([part], 'fix.deep-probe', { probe: '/' }, 'note.deep-probe')],
  ];
}

function enlarged(design: Design, part: Part, factor: number): Remedy | null {
  if (part.is !== 'database') return moreInstances(design, part, factor);
  const connections = roundUp(numberOf(part, 'connections') * factor, 1);
  const workers = Math.ceil(numberOf(part, 'workers') * factor);
  const title = workers > 0 ? 'fix.larger' : 'fix.connections';
  return asFact(setAtParts([part], title, { connections, ...(workers > 0 && { workers }) }, 'note.larger'));
}

function listForPool(part: Part): Combination[] {
  const larger = GROWTH.map((growth) => [setAtParts([part], 'fix.pool', { pool: numberOf(part, 'pool') * growth })]);
  const limitedWait = setAtParts([part], 'fix.set', { poolTimeout: '1s' }, 'note.refused');
  return settingOf(part, 'pool') ? [...larger, [limitedWait]] : [];
}

/** Pools that fit into a database's connections, also with all instances of an autoscaler or an update. */
function smallerPools({ parts }: Design, database: Part, isUpdate: boolean): Remedy | null {
  const callers = callersOf(parts, database);
  const countOf = (part: Part) => instancesOf(part).length + (isUpdate ? numberOf(part, 'maxSurge') || 0 : 0);
  const pool = Math.floor(numberOf(database, 'connections') / callers.reduce((sum, each) => sum + countOf(each), 0));
  return pool > 0 ? lowerAtParts(callers, 'fix.pool', { pool }, 'note.pool') : null;
}

function listForOverload(design: Design, part: Part, factor: number, path: readonly Part[]): Combination[] {
  const retrying = path.filter(
    (each) => numberOf(each, 'retries') > 0 || listCalls(each).some(({ options }) => options['retries']),
  );
  const queue = boundedQueue(design, part);
  const budget = limitingRetries(switchOn(retrying, 'fix.budget', { retryBudget: '10%' }, 'note.fewer-retries'));
  const factors = [factor / UTILISATION, ...GROWTH].sort((a, b) => a - b);
  const sizes = factors.map((each) => [enlarged(design, part, each)]);
  const breaker = switchOn(retrying, 'fix.breaker', { breaker: FAILURES_IN_A_ROW }, 'note.breaker');
  return [[queue], ...sizes, [breaker], [budget], [queue, budget], part.is === 'database' ? [readReplicas(part)] : []];
}

/** Puts every second instance of a part into another region than the lost one. */
function listForRegion(design: Design, part: Part, lost: string): Combination[] {
  const other = design.regions.findLast((region) => region !== lost);
  if (other === undefined || isBroker(part)) return [];
  const inBothRegions = prefixed(part.name, { region: `${lost},${other}` });
  const spread = remedyOf('fix.regions', { part: part.name, other }, inBothRegions);
  const more = hasSeveral(part) ? null : moreInstances(design, part);
  return [
    [more, spread],
    [more, spread, retry(design, part)],
  ];
}

function listForUpdate({ parts }: Design, part: Part): Combination[] {
  if (controlPlaneOf(part) === null) return [[setAtParts([part], 'fix.rolling', READINESS, 'note.check')]];
  const isGentle = numberOf(part, 'maxUnavailable') === 0 && numberOf(part, 'maxSurge') === 1;
  const ramp = { slowStart: writeDuration(numberOf(part, 'warmUp')), policy: 'weighted-least-connections' };
  return [
    [isGentle ? null : setAtParts([part], 'fix.surge', { maxUnavailable: 0, maxSurge: 1 })],
    [prolonged(part, 'gracePeriod')],
    [switchOn(settingOf(part, 'warmUp') ? callersOf(parts, part) : [], 'fix.slow-start', ramp, 'note.attracts')],
  ];
}

/** Makes a duration several times as long; null unless the file states that setting. */
function prolonged(part: Part, setting: string, note?: Key): Remedy | null {
  const time = roundUp(Math.max(PATIENCE_MIN, TIMEOUT_MARGIN * numberOf(part, setting) || 0));
  return setting in part.settings ? setAtParts([part], 'fix.set', { [setting]: writeDuration(time) }, note) : null;
}

/** Idempotency keys at the parts that make writes twice. A key at a caller would not stop a failed attempt's retry. */
export function listIdempotent({ parts }: Design, { repeatedAt }: Spot): Remedy[] {
  const writers = parts.filter(({ name }) => repeatedAt?.includes(name));
  return [switchOn(writers, 'fix.idempotent', { idempotent: 'true' }, 'note.idempotent') ?? []].flat();
}

function messageRetries(path: readonly Part[]): Remedy | null {
  const consumers = path.filter((part) => part.consumes?.length && numberOf(part, 'messageRetries') < MESSAGE_RETRIES);
  return setAtParts(consumers, 'fix.message-retries', { messageRetries: MESSAGE_RETRIES }, 'note.waits');
}

/** One copy more than a write needs, and at least the usual three. */
function moreCopies(kafka: Part): Remedy | null {
  const copies = Math.max(3, numberOf(kafka, 'min.insync.replicas') + 1);
  const brokers = numberOf(kafka, 'brokers') < copies && { brokers: copies };
  const isEnough = !brokers && numberOf(kafka, 'default.replication.factor') >= copies;
  const settings = prefixed(kafka.name, isEnough ? {} : { 'default.replication.factor': copies, ...brokers });
  return remedyOf('fix.copies', { part: kafka.name, copies }, settings, 'note.brokers');
}

function morePartitions({ parts }: Design, kafka: Part): Remedy | null {
  const consumers = parts.filter((part) => endsOf(parts, part, 'consumes').includes(kafka));
  const partitions = Math.max(0, ...consumers.map((part) => instancesOf(part).length));
  const isShort = numberOf(kafka, 'partitions') < partitions;
  return isShort ? setAtParts([kafka], 'fix.set', { partitions }, 'note.repartition') : null;
}

/** The values that are tried for the settings which a condition names, unless the table of `listRemedies` has some. */
const BY_SETTING: Record<string, (part: Part, design: Design) => Remedy | null> = {
  prefetch: (part) =>
    numberOf(part, 'prefetch') === 1 ? null : setAtParts([part], 'fix.set', { prefetch: 1 }, 'note.prefetch'),
  'default.replication.factor': moreCopies,
  partitions: (part, design) => morePartitions(design, part),
  'max.poll.records': (part) => lowerAtParts([part], 'fix.set', { 'max.poll.records': 10 }),
};

function listForConditions(design: Design, { conditions = [] }: Spot): Combination[] {
  return conditions.flatMap(({ part: name, settings }) => {
    const part = design.parts.find((each) => each.name === name);
    return part ? settings.map((setting) => [lookUp(BY_SETTING, setting)?.(part, design) ?? null]) : [];
  });
}

/** The order of trying: the settings of a deployed part, then those that a condition names, then the others. */
function rankOf(remedies: readonly Remedy[], { fault, target, conditions = [] }: Spot): number {
  const changed = remedies.flatMap(({ set }) => Object.keys(set));
  const isOfRollout = changed.every((name) => name.startsWith(`${target}.`)) && !remedies.some(({ adds }) => adds);
  if (fault === 'deploy' && isOfRollout) return 0;
  return conditions.some(({ part, settings }) => settings.some((name) => changed.includes(`${part}.${name}`))) ? 1 : 2;
}

const countsFails = (part: Part): boolean => [settingOf(part, 'maxFails')].flat().some(Boolean);

const when = (applies: boolean, parts: readonly Part[]): readonly Part[] => (applies ? parts : []);

/** For a run that has an outage without any failure, at the part at which its requests wait or fail. */
export function listForOutage(design: Design, part: Part): Remedy[][] {
  const remedies = [...GROWTH.map((growth) => enlarged(design, part, growth)), retry(design, part)];
  return remedies.flatMap((remedy) => (remedy ? [[remedy]] : []));
}

/** Each entry is one change to try, the smallest first. */
export function listRemedies(design: Design, spot: Spot): Remedy[][] {
  const { cause, fault, kind, target } = spot;
  const named = (...some: readonly (string | undefined)[]) => design.parts.filter(({ name }) => some.includes(name));
  const having = (setting: string) => design.parts.filter((part) => settingOf(part, setting));
  const states = (meant: string): boolean => cause?.statements?.some((each) => each.kind === meant) ?? false;
  const { part: queueing, factor = 1 } = cause?.overload ?? {};
  const isWaiting = isSilent(fault) || fault === 'burst' || queueing !== undefined;
  const harming = listHarmingAlone(spot);
  const path = named(...(cause?.path ?? []), ...spot.parts, ...harming);
  const failing = named(spot.parts.at(-1), cause?.path.at(-1), ...harming);
  const callees = path.flatMap((part) => endsOf(design.parts, part, 'calls'));
  const entrances = named(target).flatMap((part) => endsOf(design.parts, part, 'calls'));
  // Against calls that fail at once a timeout does nothing.
  const timeoutIfWaiting = (part: Part) => (isWaiting ? timeout(design, part) : null);
  const isRetried = states('retries') || queueing !== undefined || Boolean(spot.writesRepeated);
  const dispensable = path.filter((part) => fallback(design, part));
  const redundant = when(kind === 'region' || named(...spot.parts).some(hasSeveral), path.filter(hasSeveral));
  const isLosing = lostShareOf(spot) > 0;
  // By cause: the parts at which it lies, and what is tried at each of them.
  const table: Record<string, readonly [at: readonly Part[], remedies: (part: Part) => Combination[]]> = {
    'no free connection': [callees, (part) => [[smallerPools(design, part, fault === 'deploy')]]],
    'a connection is held during a call': [when(isWaiting, callees), (part) => [[releaseConnection(design, part)]]],
    'one callee blocks all workers': [when(isWaiting, path), (part) => [[bulkhead(design, part)]]],
    'a call has no fallback': [dispensable, (part) => [[timeoutIfWaiting(part), fallback(design, part)]]],
    'a bad instance passes its checks': [
      when(['slow', 'errors', 'cut'].includes(fault), named(spot.parts[0]).filter(hasSeveral)),
      (part) => listForBadInstance(design, part, fault),
    ],
    'reads wait for a failover': [
      failing.filter((part) => isReplicated(part) && settingOf(part, 'readFrom') === 'primary'),
      (part) => [[timeoutIfWaiting(part), setAtParts([part], 'fix.read', { readFrom: 'any' }, 'note.stale')]],
    ],
    'a batch outlasts the poll interval': [
      when(
        isWaiting,
        path.flatMap((part) => endsOf(design.parts, part, 'consumes')),
      ),
      (part) => [[lowerAtParts([part], 'fix.set', { 'max.poll.records': 10 })]],
    ],
    'an update takes instances out': [
      when(fault === 'deploy', named(...spot.parts)),
      (part) => listForUpdate(design, part),
    ],
    'calls fail or wait': [failing, (part) => listAt(design, part, timeoutIfWaiting(part))],
    'a balancer marks all its servers as down': [
      when(isRetried || states('no-server'), path.filter(countsFails)),
      (part) => [[setAtParts([part], 'fix.set', { maxFails: 0 }, 'note.stays')]],
    ],
    'another instance could answer': [redundant, (part) => [[timeoutIfWaiting(part), retry(design, part)]]],
    'a queue grows': [named(queueing), (part) => listForOverload(design, part, factor, path)],
    'clients send too much': [
      when(fault === 'burst', entrances),
      (part) => [BUSY, SATURATED].map((used) => [rateLimit(design, part, used)]),
    ],
    'misses pile up behind a cache': [
      when(queueing !== undefined, design.parts),
      (part) => [[switchOn([part], 'fix.coalescing', { coalescing: 'true' }, 'note.shared')]],
    ],
    'retries add load, or write twice': [when(isRetried, path), (part) => [[noRetries(design, part)]]],
    'a timeout is too short': [when(isRetried || fault === 'slow', failing), (part) => [[longerTimeout(design, part)]]],
    'a failover loses writes': [
      when(spot.loss !== null, failing.filter(isReplicated)),
      (part) => [[setAtParts([part], 'fix.set', { replication: 'synchronous' }, 'note.replicas')]],
    ],
    'callers keep to one instance': [
      path.filter((part) => settingOf(part, 'perConnection')),
      (part) => [[setAtParts([part], 'fix.set', { perConnection: 'false' })]],
    ],
    'a pool runs out': [when(isWaiting, path), listForPool],
    'a consumer gives up': [
      when(isLosing && !path.some(isBroker), failing),
      (part) => [[messageRetries(path)], [messageRetries(path), moreInstances(design, part)]],
    ],
    'messages die with their consumer': [
      when(isLosing, having('no-ack')),
      (part) => [[setAtParts([part], 'fix.acknowledge', { 'no-ack': 'false' }, 'note.republish')]],
    ],
    'a slow callee holds workers': [
      when(
        fault === 'slow',
        path.filter((part) => part.consumes?.length || settingOf(part, 'blocking')),
      ),
      (part) => GROWTH.map((growth) => [moreInstances(design, part, growth)]),
    ],
    'a region is lost': [when(kind === 'region', failing), (part) => listForRegion(design, part, target)],
    'writes are made twice': [when(Boolean(spot.writesRepeated), failing), () => [listIdempotent(design, spot)]],
    'writes are never published': [
      named(...(spot.unpublishedAt ?? [])).slice(0, 1),
      () => [[switchOn(named(...spot.unpublishedAt!), 'fix.outbox', { outbox: 'true' }, 'note.outbox')]],
    ],
    'probes fail': [
      having('probe'),
      (part) => [
        [setAtParts([part], 'fix.probe', { probe: '' }, 'note.stays')],
        [prolonged(part, 'killAfter', 'note.stays')],
      ],
    ],
  };
  const combinations = [
    ...listForConditions(design, spot),
    ...Object.values(table).flatMap(([parts, list]) => parts.flatMap(list)),
  ]
    // Retries and stricter checks only add to too much load.
    .filter((each) => fault !== 'burst' || !each.some((one) => one?.retried || one?.tightensCheck))
    .map((each) => each.filter((remedy) => remedy !== null));
  const distinct = new Map(combinations.map((each) => [JSON.stringify(each.map(({ set }) => set)), each]));
  // A slow instance keeps its share of the calls, so more instances alone only dilute it, unless it has a queue.
  const dilutes = ({ adds }: Remedy) =>
    fault === 'slow' && adds?.part === spot.parts[0] && adds?.part !== spot.growingQueue;
  return [...distinct.values()]
    .filter((each) => !each.every(dilutes))
    .sort((a, b) => a.length - b.length || rankOf(a, spot) - rankOf(b, spot));
}
