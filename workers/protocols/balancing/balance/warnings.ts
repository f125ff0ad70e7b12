/** Warnings about settings of clients, servers and balancers that conflict or have no effect. */
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import { findConflicts, type Conflicts } from '../../shared/scenarios/conflicts.ts';
import { unweighted, withoutSlowStart } from '../policies/policy.ts';
import { balanceSettings } from './settings.ts';

type Config = ConfigOf<typeof balanceSettings>;
type Rules = (config: Config, conflicts: Conflicts<keyof Config>) => readonly (readonly ProtocolWarning[])[];

const hasShape = (distribution: string): boolean => distribution === 'log-normal' || distribution === 'pareto';

const ofPolicies: Rules = ({ policy, weights, servers }, conflicts) => {
  const isWeighted = !unweighted.includes(policy);
  return [
    conflicts.needs(['choices'], 'policy: power-of-two', policy === 'power-of-two'),
    conflicts.needs(['virtualNodes', 'loadBound'], 'policy: ring-hash', policy === 'ring-hash'),
    conflicts.needs(['decay'], 'policy: peak-ewma', policy === 'peak-ewma'),
    conflicts.needs(['weights'], 'policy: smooth-wrr', isWeighted || new Set(weights.filter(Boolean)).size <= 1),
    conflicts.needs(['slowStart'], 'policy: smooth-wrr', isWeighted && !withoutSlowStart.includes(policy)),
    conflicts.when(weights.length > 0 && weights.length < servers.length, 'weights-missing', 'weights', 'servers'),
  ];
};

const ofWork: Rules = (config, conflicts) => [
  conflicts.needs(['serviceShape'], 'service: log-normal | pareto', hasShape(config.service)),
  conflicts.needs(['sizesShape'], 'sizes: log-normal | pareto', hasShape(config.sizes)),
  conflicts.needs(['coldFactor'], 'warmUp', config.warmUp > 0),
  conflicts.needs(['discipline'], 'queueLimit', config.queueLimit > 0),
  conflicts.needs(['burst'], 'arrivals: bursty', config.arrivals === 'bursty'),
  conflicts.needs(['trace'], 'arrivals: trace', config.arrivals === 'trace'),
  conflicts.needs(['think'], 'loop: closed', config.loop === 'closed'),
  conflicts.outlasts('timeout', 'serviceMean'),
  conflicts.outlasts('attemptTimeout', 'serviceMean'),
  config.attempts > 1 ? conflicts.outlasts('timeout', 'attemptTimeout') : [],
];

const ofHealth: Rules = (config, conflicts) => [
  conflicts.needs(['backOff', 'retryBudget'], 'attempts: 2', config.attempts > 1),
  conflicts.needs(
    ['unhealthyAfter', 'healthyAfter', 'checksWait', 'closeOnDown'],
    'healthInterval',
    config.healthInterval > 0,
  ),
  conflicts.needs(['ejectTime', 'ejectMost', 'sweepInterval'], 'ejectAfter', config.ejectAfter > 0),
  conflicts.needs(['aggression'], 'slowStart', config.slowStart > 0),
  conflicts.needs(['rateBurst'], 'rateLimit', config.rateLimit > 0),
  conflicts.needs(['pendingMax'], 'connectionsMax', config.connectionsMax > 0),
];

const ofScaling: Rules = ({ scaleTarget, scaleMin, scaleMax }, conflicts) => [
  conflicts.needs(
    ['scaleInterval', 'scaleTolerance', 'scaleDownWindow', 'scaleMin', 'scaleMax', 'bootTime'],
    'scaleTarget',
    scaleTarget > 0,
  ),
  conflicts.when(scaleMax > 0 && scaleMin > scaleMax, 'setting-too-large', 'scaleMin', 'scaleMax'),
];

export function balanceWarnings(scenario: Scenario): ProtocolWarning[] {
  return findConflicts(scenario, 'balance', balanceSettings, (config, conflicts) => [
    conflicts.when(
      config.balancers.some((node) => config.servers.includes(node)),
      'roles-overlap',
      'balancers',
      'servers',
    ),
    ...[ofPolicies, ofWork, ofHealth, ofScaling].flatMap((rules) => rules(config, conflicts)),
  ]);
}
