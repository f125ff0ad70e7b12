/** Warnings where a balancer differs from the real program that `like` names, or from an earlier release. */
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { hasLimits } from './balancer/available.ts';
import { goesByKey } from './balancer/choosing.ts';
import { balancerSettings } from './settings.ts';
import type { BalancerConfig } from './state.ts';

/**
 * Whether queued requests may be served in another order than in the real HAProxy. That happens only if servers have
 * connection limits, and there are backups or certain kinds of retry.
 */
function mayReorderQueue(config: BalancerConfig): boolean {
  const { like, attempts, retryOn, retryAt, backups, policy } = config;
  const losesPlace = attempts > 1 && (retryOn.includes('reset') || (retryAt === 'other' && goesByKey(policy)));
  return like === 'haproxy' && hasLimits(config) && (losesPlace || backups.length > 0);
}

/** `retryBudget: 0` used to allow three retries at once. No warning if `like` or `retriesMax` shows the intent. */
function budgetWarnings({ processes }: Scenario, protocol: string): readonly ProtocolWarning[] {
  return processes.flatMap(({ protocol: name, config }) => {
    const { retryBudget, attempts = 1, balancers = [], like = 'generic' } = config;
    const isOpen = retryBudget === 0 && attempts !== 1 && like === 'generic' && !('retriesMax' in config);
    const node = [config['part'], balancers].flat().find((each) => typeof each === 'string') ?? name;
    return name === protocol && isOpen ? [{ key: 'warning.no-retry-budget', args: { node } } as const] : [];
  });
}

export function departureWarnings(scenario: Scenario, protocol: string): readonly ProtocolWarning[] {
  const differs = [...configsOf(scenario, protocol, balancerSettings).values()].some(mayReorderQueue);
  return [
    ...(differs ? [{ key: 'warning.haproxy-queue', args: {} } as const] : []),
    ...budgetWarnings(scenario, protocol),
  ];
}
