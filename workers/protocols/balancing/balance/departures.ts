/** Warnings where a balancer differs from the real program that `like` names. */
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

export function departureWarnings(scenario: Scenario, protocol: string): readonly ProtocolWarning[] {
  const differs = [...configsOf(scenario, protocol, balancerSettings).values()].some(mayReorderQueue);
  return differs ? [{ key: 'warning.haproxy-queue', args: {} }] : [];
}
