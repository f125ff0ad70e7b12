/** Ensembles, and what their clients do and suffer, step by step. Times are milliseconds, as in `zoo.cfg`. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Random } from '../suite.ts';

export type ZookeeperStep =
  | { readonly kind: 'requests'; readonly client: number; readonly requests: readonly JsonObject[] }
  /** `kill` and `cut` last until the session has expired; after `heal` the client opens a new one. */
  | { readonly kind: 'close' | 'kill' | 'cut' | 'heal'; readonly client: number }
  | { readonly kind: 'kill-server' | 'start-server'; readonly server: number };

export type Case = {
  readonly servers: number;
  readonly observers: number;
  readonly clients: number;
  readonly settings: {
    readonly tickTime: number;
    readonly minSessionTimeout?: number;
    readonly maxSessionTimeout?: number;
  };
  readonly sessionTimeout: number;
  readonly steps: readonly ZookeeperStep[];
};

/** What each client was told at the start and in each step. */
export type Logs = readonly (readonly (readonly string[])[])[];

const pick = <Item>(random: Random, items: readonly Item[]): Item => items[random(items.length)]!;

const usualPaths = ['/a', '/a', '/a', '/b', '/b', '/a/x', '/a/x', '/a/y', '/a/x/z', '/b/x', '/a/n-0000000000', '/é'];
const specialPaths = ['/', '/zookeeper', '/zookeeper/quota', '/a/.x'];
const invalidPaths = ['', 'a', '/a/', '/a//x', '/a/.', '/a/../b', '/a\u0001'];

function writeOf(random: Random, type: string, path: string): JsonObject {
  const data = pick(random, ['', 'one', 'two', '三']);
  const version = pick(random, [-1, -1, -1, 0, 0, 1, 2]);
  if (type === 'setData') return { path, data, version };
  if (type !== 'create') return { path, version };
  const sequential = random(5) === 0;
  const prefix = sequential ? pick(random, [path, '/a/n-', '/a/']) : path;
  return { path: prefix, data, ephemeral: random(path.length > 2 ? 2 : 6) === 0, sequential };
}

function requestOf(random: Random, paths: readonly string[]): JsonObject {
  const writes = ['create', 'create', 'create', 'setData', 'setData', 'delete'];
  const kind = pick(random, [...writes, 'exists', 'exists', 'getData', 'getChildren', 'getChildren', 'multi', 'sync']);
  const path = pick(random, paths);
  if (writes.includes(kind)) return { kind, ...writeOf(random, kind, path) };
  if (kind !== 'multi') return { kind, path, ...(kind !== 'sync' && { watch: random(4) > 0 }) };
  const operations = Array.from({ length: 1 + random(3) }, () => {
    const type = pick(random, ['create', 'setData', 'delete', 'check']);
    return { type, ...writeOf(random, type, random(2) === 0 ? path : pick(random, paths)) };
  });
  return { kind, operations };
}

/** The library itself answers an empty `multi` or an invalid path, racing with the server: such a request goes alone. */
function requestsOf(random: Random): JsonObject[] {
  if (random(60) === 0) return [{ kind: 'multi', operations: [] }];
  if (random(10) === 0) return [requestOf(random, ['/a', ...invalidPaths])];
  const paths = random(6) === 0 ? [...usualPaths, ...specialPaths, ...specialPaths] : usualPaths;
  return Array.from({ length: 1 + random(5) }, () => requestOf(random, paths));
}

/** A client pauses up to 2 s before each attempt to connect: with a shorter session, chance decides what survives. */
const SAFE_TIMEOUT = 10_000;

function stepsOf(random: Random, ensemble: Omit<Case, 'steps'>): ZookeeperStep[] {
  const { servers, observers, clients, sessionTimeout, settings } = ensemble;
  const survives = Math.min(sessionTimeout, settings.maxSessionTimeout ?? 20 * settings.tickTime) >= SAFE_TIMEOUT;
  const lastFaults = Array.from({ length: clients }, (): ZookeeperStep['kind'] => 'heal');
  const down = new Set<number>();
  const steps: ZookeeperStep[] = [];
  for (let left = 15 + random(20); left > 0; left--) {
    const client = random(clients);
    const hasQuorum = 2 * [...down].filter((server) => server < servers).length < servers;
    const server = hasQuorum ? random(servers + observers) : pick(random, [...down]);
    if (survives && random(hasQuorum ? 7 : 2) === 0) {
      const wasDown = down.delete(server);
      if (!wasDown) down.add(server);
      steps.push({ kind: wasDown ? 'start-server' : 'kill-server', server });
    } else if (hasQuorum && lastFaults[client] === 'heal' && steps.length > 6 && random(8) === 0) {
      const kind = pick(random, ['close', 'kill', 'cut'] as const);
      lastFaults[client] = kind;
      steps.push({ kind, client });
    } else if (hasQuorum && lastFaults[client] === 'cut' && random(2) === 0) {
      lastFaults[client] = 'heal';
      steps.push({ kind: 'heal', client });
    } else if (lastFaults[client] !== 'kill') steps.push({ kind: 'requests', client, requests: requestsOf(random) });
  }
  return steps;
}

export function generate(random: Random): Case {
  const servers = pick(random, [1, 3, 3, 3, 5]);
  const ensemble = {
    servers,
    observers: servers === 3 && random(3) === 0 ? 1 : 0,
    clients: 2 + random(2),
    settings: {
      tickTime: pick(random, [500, 1000, 2000]),
      ...(random(4) === 0 && { minSessionTimeout: 6000 }),
      ...(random(4) === 0 && { maxSessionTimeout: pick(random, [8000, 12_000]) }),
    },
    sessionTimeout: pick(random, [3000, 5000, 10_000, 12_000, 15_000]),
  };
  return { ...ensemble, steps: stepsOf(random, ensemble) };
}
