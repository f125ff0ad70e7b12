/** Clusters of Consul, and what happens to their machines, step by step. Times are seconds. */
import type { Random } from '../suite.ts';

export type ConsulStep = {
  /** `fail` and `recover` concern the service, the others the machine's processes. `freeze` cuts off all servers. */
  readonly kind: 'fail' | 'recover' | 'kill' | 'stop' | 'start' | 'freeze';
  readonly node: string;
};

export type Case = {
  readonly servers: readonly string[];
  readonly instances: readonly string[];
  readonly check: 'interval' | 'ttl';
  readonly checkStatus: 'critical' | 'passing';
  readonly checkInterval: number;
  readonly probeInterval: number;
  /** The instances compete for a lock; the first one begins. */
  readonly lock: { readonly sessionTtl: number; readonly lockDelay: number } | null;
  readonly steps: readonly ConsulStep[];
};

/** What holds at the end of a step, and how long after its beginning that last changed. */
export type Outcome = {
  /** The healthy instances, by a default, a consistent and a stale read; or `error`. */
  readonly reads: readonly string[];
  readonly readAfter: number | null;
  /** Who believes that it holds the lock. */
  readonly holders: string;
  readonly heldAfter: number | null;
};

export type Result = {
  /** The health with which each instance is registered at first. */
  readonly registered: readonly string[];
  readonly outcomes: readonly Outcome[];
};

export const modes = ['default', 'consistent', 'stale'] as const;

/** Time for all effects of a step. */
export function durationOf({ checkInterval, probeInterval, lock }: Case, { kind, node }: ConsulStep): number {
  if (kind === 'freeze') return 60;
  if (node.startsWith('S')) return 25;
  if (kind === 'kill') return 6 + 20 * probeInterval + (lock ? lock.lockDelay + 5 : 0);
  return 8 + checkInterval;
}

const pick = <Item>(random: Random, items: readonly Item[]): Item => items[random(items.length)]!;

function stepsOf(random: Random, servers: readonly string[], instances: readonly string[]): ConsulStep[] {
  const down = new Set<string>();
  const failed = new Set<string>();
  return Array.from({ length: 3 + random(2) }, (): ConsulStep => {
    const isServer = servers.length > 1 && random(4) === 0;
    // At most one server is down.
    const node = isServer ? (servers.find((each) => down.has(each)) ?? pick(random, servers)) : pick(random, instances);
    if (down.delete(node)) return { kind: 'start', node };
    if (!isServer && random(3) === 0) {
      if (failed.delete(node)) return { kind: 'recover', node };
      failed.add(node);
      return { kind: 'fail', node };
    }
    down.add(node);
    failed.delete(node);
    return { kind: pick(random, ['kill', 'stop']), node };
  });
}

export function generate(random: Random): Case {
  const servers = ['S1', 'S2', 'S3'].slice(0, pick(random, [1, 1, 3]));
  const lock = random(3) > 0 ? { sessionTtl: pick(random, [10, 15]), lockDelay: pick(random, [0, 3, 7]) } : null;
  // Among several that wait for a lock, chance decides.
  const instances = ['web1', 'web2', 'web3'].slice(0, lock ? 2 : 1 + random(3));
  const freezes = lock !== null && random(4) === 0;
  return {
    servers,
    instances,
    check: pick(random, ['interval', 'ttl']),
    checkStatus: pick(random, ['critical', 'critical', 'passing']),
    checkInterval: pick(random, [2, 3, 6]),
    probeInterval: pick(random, [0.5, 1]),
    lock,
    steps: [...stepsOf(random, servers, instances), ...(freezes ? [{ kind: 'freeze', node: 'S1' } as const] : [])],
  };
}
