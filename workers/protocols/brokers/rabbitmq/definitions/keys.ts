/** The keys of queue arguments (with the prefix `x-`) and of policies, and the values that RabbitMQ accepts. */
import type { Json } from '../../../../core/util/json.ts';
import { lookUp } from '../../../../core/util/names.ts';

export const versions = ['4.2', '3.13'] as const;
export type Version = (typeof versions)[number];
export const queueTypes = ['classic', 'quorum'] as const;
export type QueueType = (typeof queueTypes)[number];
export const overflows = ['drop-head', 'reject-publish', 'reject-publish-dlx'] as const;
export type Overflow = (typeof overflows)[number];

type Key = {
  readonly takes: (value: Json, version: Version) => boolean;
  /** Queues of the other type refuse the argument, and skip a policy that has the key. */
  readonly only?: QueueType;
  /** The kind of policy that also allows the key. Operator policy keys are valid in user policies too. */
  readonly policy?: 'user' | 'operator';
};

const between =
  (least: number, most = Infinity) =>
  (value: Json): boolean =>
    typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most;
const oneOf = (choices: readonly Json[]) => (value: Json) => choices.includes(value);
const isText = (value: Json): boolean => typeof value === 'string';
const TEN_YEARS_MS = 315_360_000_000;

/** The keys that are simulated. */
const keys: { readonly [name: string]: Key } = {
  'queue-type': { takes: oneOf(queueTypes) },
  'message-ttl': { takes: between(0, TEN_YEARS_MS), policy: 'operator' },
  expires: { takes: between(1, TEN_YEARS_MS), policy: 'operator' },
  'max-length': { takes: between(0), policy: 'operator' },
  'max-length-bytes': { takes: between(0), policy: 'operator' },
  overflow: { takes: oneOf(overflows), policy: 'operator' },
  'dead-letter-exchange': { takes: isText, policy: 'user' },
  'dead-letter-routing-key': { takes: isText, policy: 'user' },
  'max-priority': { takes: between(0, 255), only: 'classic' },
  'delivery-limit': {
    takes: (value, version) => between(version === '3.13' ? 0 : -Infinity)(value),
    only: 'quorum',
    policy: 'operator',
  },
  'single-active-consumer': { takes: oneOf([true, false]) },
};

export const keyOf = (name: string): Key | undefined => lookUp(keys, name);

/** Keys that are not simulated, and for which a queue of the type skips the whole policy. */
const foreignKeys: { readonly [Type in QueueType]: readonly string[] } = {
  classic: ['dead-letter-strategy', 'max-in-memory-length', 'max-in-memory-bytes', 'target-group-size', 'max-age'],
  quorum: ['queue-mode', 'ha-mode', 'ha-params', 'ha-sync-mode', 'queue-master-locator', 'max-age'],
};

export function isForeign(name: string, type: QueueType): boolean {
  return foreignKeys[type].includes(name) || (keyOf(name)?.only ?? type) !== type;
}
