/** Finds settings of a part that were given but have no effect. */
import { defaultsOf } from '../../../core/model/setting.ts';
import { listCalls, mayWriteAndPublish } from './calls.ts';
import { unweighted, withoutSlowStart } from '../../balancing/public.ts';
import { partKinds } from './kinds.ts';
import {
  callersOf,
  controlPlaneOf,
  endsOf,
  instancesOf,
  isReplicated,
  numberOf,
  settingOf,
  type Part,
} from './part.ts';

/** The settings `names` have an effect only if the part `has` their prerequisite, `needs`. */
type Rule = readonly [names: readonly string[], needs: string, has: boolean];

/** Whether a call to this part can carry a deadline. A balancer passes on that of its caller. */
function getsDeadline(parts: readonly Part[], part: Part): boolean {
  const passesOn = (caller: Part): boolean => caller.is === 'balancer' || settingOf(caller, 'deadlines') === true;
  const reached = new Set([part]);
  for (const callee of reached) for (const caller of callersOf(parts, callee).filter(passesOn)) reached.add(caller);
  return [...reached]
    .flatMap((callee) => callersOf(parts, callee))
    .some((caller) => caller.is !== 'balancer' && numberOf(caller, 'timeout') > 0);
}

function balancerRules(parts: readonly Part[], part: Part): readonly Rule[] {
  const policy = settingOf(part, 'policy');
  const servers = endsOf(parts, part, 'calls').flatMap(instancesOf).length;
  const isWeighted = unweighted.every((id) => id !== policy);
  const weights = new Set([settingOf(part, 'weights')].flat().filter((weight) => weight !== 0));
  const hasAny = (name: string): boolean => [settingOf(part, name)].flat().some(Boolean);
  return [
    [['weights'], 'policy: smooth-wrr', isWeighted || weights.size <= 1],
    [['slowStart'], 'policy: smooth-wrr', isWeighted && withoutSlowStart.every((id) => id !== policy)],
    [['choices'], 'policy: power-of-two', policy === 'power-of-two'],
    [['virtualNodes', 'loadBound'], 'policy: ring-hash', policy === 'ring-hash'],
    [['connectTimeout', 'healthTimeout'], 'like', settingOf(part, 'like') !== 'generic'],
    [['retriesMax', 'retryOn', 'retryAt', 'retryWrites', 'retryTime'], 'retries', numberOf(part, 'retries') > 0],
    [['retriesMax'], 'retryBudget: 0', numberOf(part, 'retryBudget') === 0],
    [['redispatch'], 'retryAt: other', settingOf(part, 'retryAt') === 'other'],
    [['failTimeout'], 'maxFails', hasAny('maxFails')],
    [['allBackups'], 'backups', hasAny('backups')],
    [['queueWhenFull'], 'requestsMax', hasAny('requestsMax') || hasAny('serverLimits')],
    [['queueTimeout'], 'queueWhenFull', hasAny('queueWhenFull')],
    [
      ['unhealthyAfter', 'healthyAfter', 'healthCheck', 'healthTimeout', 'closeOnDown'],
      'healthInterval',
      numberOf(part, 'healthInterval') > 0,
    ],
    [['ejectAfter'], 'ejectMost: 50%', servers * numberOf(part, 'ejectMost') >= 1],
    [['ejectTime', 'ejectMost'], 'ejectAfter', numberOf(part, 'ejectAfter') > 0],
  ];
}

/** A message is never refused, and has no deadline. */
function calleeRules(parts: readonly Part[], part: Part): readonly Rule[] {
  const callers = callersOf(parts, part);
  if (callers.length === 0) {
    return [[['queueLimit', 'rateLimit', 'deadlines'], `calls: ${part.name}`, !part.consumes?.length]];
  }
  const caller = callers[0]!.is === 'balancer' ? (callersOf(parts, callers[0]!)[0] ?? callers[0]!) : callers[0]!;
  return [[['deadlines'], `${caller.name}.timeout`, getsDeadline(parts, part)]];
}

/** Whether any service time is given as a mean, and not as measured percentiles. */
function hasMeanWork({ settings, endpoints }: Part): boolean {
  const works = endpoints?.flatMap(({ steps }) => steps.flatMap((step) => ('work' in step ? [step.work] : [])));
  return (works ?? [settings]).some((work) => !('percentiles' in work));
}

const checksByHttp = (part: Part): boolean =>
  numberOf(part, 'healthInterval') > 0 && settingOf(part, 'healthCheck') === 'http';

function commonRules(parts: readonly Part[], part: Part): readonly Rule[] {
  const hasCalls = (part.calls ?? []).length > 0;
  const hasShape = ['log-normal', 'pareto'].some((name) => name === settingOf(part, 'distribution'));
  const hasOption = (name: string) =>
    numberOf(part, name) > 0 || listCalls(part).some(({ options }) => name in options);
  const isAside = parts.flatMap(listCalls).some(({ to, otherwise }) => to === part.name && otherwise);
  const isRestarted = numberOf(part, 'restartBackOff') > 0;
  const isOpenLoop = !(numberOf(part, 'users') > 0);
  return [
    [['timeout', 'blocking'], 'calls', hasCalls || settingOf(part, 'waitForPublish') === true],
    [['retries', 'breaker', 'parallel', 'async', 'hedge', 'preferLocal'], 'calls', hasCalls],
    [['parallel', 'callShares'], 'calls: [A, B]', !part.endpoints],
    [['coalescing'], 'calls', hasCalls || isAside],
    [['pool'], 'calls: DATABASE', endsOf(parts, part, 'calls').some(({ is }) => is === 'database')],
    [['poolMin', 'poolTimeout', 'poolWaits', 'hold'], 'pool', hasOption('pool')],
    [['distribution', 'shape'], 'work: 10ms', hasMeanWork(part)],
    [['rate', 'arrivals'], 'trace: []', !isOpenLoop || [part.settings['trace'] ?? []].flat().length === 0],
    [['blocking'], 'async: false', settingOf(part, 'async') !== true],
    [['backOff', 'retryBudget'], 'retries', hasOption('retries')],
    [['breakerRate', 'breakerTime'], 'breaker', numberOf(part, 'breaker') > 0],
    [['rateBurst'], 'rateLimit', numberOf(part, 'rateLimit') > 0],
    [['burst'], 'arrivals: bursty', settingOf(part, 'arrivals') === 'bursty'],
    [['think'], 'users', numberOf(part, 'users') > 0],
    [['rate', 'arrivals', 'trace'], 'users: 0', isOpenLoop],
    [['killAfter', 'restartedBy'], 'restartBackOff', isRestarted],
    [['probe'], 'deregisterAfter', controlPlaneOf(part) !== null || callersOf(parts, part).some(checksByHttp)],
    [['readyAfter'], 'restartBackOff', controlPlaneOf(part) !== null],
    [['coldFactor'], 'warmUp', numberOf(part, 'warmUp') > 0],
    [['shape'], 'distribution: log-normal | pareto', hasShape],
    [['waitForPublish'], 'publishes', (part.publishes ?? []).length > 0],
    [['outbox'], 'steps: [{ call: DATABASE }, { publish: BROKER }]', mayWriteAndPublish(parts, part)],
    [['messageBackOff'], 'messageRetries', numberOf(part, 'messageRetries') > 0],
    [['group', 'messageRetries', 'deadLetter'], 'consumes', (part.consumes ?? []).length > 0],
    [['replication', 'readFrom', 'failover', 'stepDown'], 'count: 2', isReplicated(part)],
    [['fallback'], 'replication', settingOf(part, 'replication') !== 'asynchronous'],
  ];
}

/** The part's settings that have no effect, each with its missing prerequisite. */
export function ineffective(parts: readonly Part[], part: Part): readonly (readonly [name: string, needs: string])[] {
  const defaults = defaultsOf(partKinds[part.is].settings, part.settings);
  const holds = listCalls(part).some(({ options }) => options['hold']);
  const isGiven = (name: string): boolean =>
    name === 'hold' ? holds : name in part.settings && part.settings[name] !== defaults[name];
  return [...commonRules(parts, part), ...(part.is === 'balancer' ? balancerRules : calleeRules)(parts, part)].flatMap(
    ([names, needs, has]) => (has ? [] : names.filter(isGiven).map((name) => [name, needs] as const)),
  );
}
