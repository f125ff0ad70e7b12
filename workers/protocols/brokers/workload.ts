/** The workload that all brokers share: producers that send messages, and consumers that take time for each. */
import { poissonGap } from '../shared/requests/arrivals.ts';
import type { DrawKey } from '../../core/model/protocol.ts';
import type { ConfigOf, Settings } from '../../core/model/setting.ts';
import { DAY, HOUR, MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { variate } from '../shared/variates.ts';

const workload = { group: 'workload' } as const;

/**
 * Settings of every broker's protocol: `{ ...workloadSettings, … }`. Their names on the page are in this family's
 * texts.
 */
export const workloadSettings = {
  producers: { type: 'node', list: true, default: [], fixed: true },
  consumers: { type: 'node', list: true, default: [], fixed: true },
  /** Messages of each producer; 0: no end. */
  messages: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000, ...workload, limitsLoad: true },
  /** Messages a second of each producer. */
  publishRate: {
    type: 'number',
    default: 10,
    minimum: 0.001,
    maximum: 1_000_000,
    ...workload,
    live: { at: 'producers', step: 'tenth' },
  },
  spacing: { type: 'text', choices: ['even', 'poisson'], default: 'even', ...workload },
  /** A message's payload in bytes, without headers. */
  messageBytes: { type: 'integer', default: 200, minimum: 0, maximum: 100_000_000, ...workload },
  /** The key of each message, in turn: a routing key, a key that chooses the partition, a topic. */
  messageKeys: { type: 'text', list: true, default: [], ...workload },
  /** Each consumer's handling time per message, in order; the last value applies to the remaining consumers. */
  handling: {
    type: 'duration',
    list: true,
    default: [100 * MILLISECOND],
    maximum: HOUR,
    ...workload,
    live: { at: 'consumers', each: 'consumers', repeats: true, step: 'double' },
  },
  handlingSpread: { type: 'text', choices: ['constant', 'exponential'], default: 'constant', ...workload },
  /** When the first message is sent. */
  publishFrom: { type: 'duration', default: 0, maximum: DAY, ...workload },
} as const satisfies Settings;

/** Settings of brokers whose clients can serve an application layer (`shared/layers/application.ts`). */
export const applicationSettings = {
  /** The protocol that makes and handles the messages, in the place of the workload; empty: none. */
  application: { type: 'text', default: '', fixed: true },
  /** The application is told the result of each publish. */
  reportsPublishes: { type: 'boolean', default: false, fixed: true, isAdded: true },
} as const satisfies Settings;

export type Workload = ConfigOf<typeof workloadSettings>;

/** The part of a process that the workload needs; `self` of any broker's protocol fits. */
type Worker = {
  readonly id: NodeId;
  readonly config: Workload & { readonly application?: string };
  draw(of: DrawKey, below: number): number;
};

/**
 * How long a producer waits before its next message; null: it has sent its last one. It depends on nothing but the
 * seed, so all brokers are given the same work.
 * @param sent how many it has sent
 */
export function gapAfter(self: Worker, sent: number): Nanoseconds | null {
  const { messages, publishRate, spacing, publishFrom } = self.config;
  if (self.config.application || (messages > 0 && sent >= messages)) return null;
  if (sent === 0) return publishFrom;
  const mean = Math.round(SECOND / publishRate);
  return spacing === 'poisson' ? poissonGap(self, mean, sent) : mean;
}

/** Sets the timer for a producer's next message, if it has one. */
export function planPublish(
  self: Worker & { setTimer(timer: 'publish', after: Nanoseconds): void },
  sent: number,
): void {
  const gap = gapAfter(self, sent);
  if (gap !== null) self.setTimer('publish', gap);
}

/** The key of a producer's message of that number, counted from 1; empty where there are none. */
export function keyAt({ messageKeys }: Workload, number: number): string {
  return messageKeys[(number - 1) % messageKeys.length] ?? '';
}

/** How long a consumer needs for a message: the same on every try. */
export function timeFor(self: Worker, origin: NodeId, number: number): Nanoseconds {
  const { consumers, handling, handlingSpread } = self.config;
  const mean = handling[Math.min(Math.max(0, consumers.indexOf(self.id)), handling.length - 1)] ?? 0;
  return variate(handlingSpread, mean, 0, (n, below) => self.draw(['handling', origin, number, n], below));
}
