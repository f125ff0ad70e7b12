/** The limits of a queue: its own rules, the settings that are a policy for all queues, and the version's defaults. */
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { lowest, type QueueRules } from '../definitions/definitions.ts';
import type { Overflow, Version } from '../definitions/keys.ts';
import type { CommonPolicy, Config } from '../state.ts';

/** Infinity: no limit. */
export type Limits = {
  readonly ttl: Nanoseconds;
  readonly length: number;
  readonly bytes: number;
  readonly overflow: Overflow;
  readonly deliveries: number;
};

const DEFAULT_DELIVERY_LIMIT = 20;
const MEBIBYTE = 1_048_576;

export function limitsOf(rules: QueueRules, policy: CommonPolicy, version: Version): Limits {
  const overflow = rules.overflow ?? policy.overflow;
  const deliveries =
    lowest([rules.deliveryLimit, policy['delivery-limit'] || null]) ??
    (version === '3.13' ? -1 : DEFAULT_DELIVERY_LIMIT);
  return {
    ttl: Math.min(rules.messageTtl ?? Infinity, policy['message-ttl'] || Infinity),
    length: Math.min(rules.maxLength ?? Infinity, policy['max-length'] || Infinity),
    bytes: rules.maxBytes ?? Infinity,
    overflow: rules.quorum && overflow === 'reject-publish-dlx' ? 'drop-head' : overflow,
    deliveries: rules.quorum && deliveries >= 0 ? deliveries : Infinity,
  };
}

export function largestMessage({ max_message_size: size, version }: Config): number {
  return size || (version === '3.13' ? 128 : 16) * MEBIBYTE;
}
