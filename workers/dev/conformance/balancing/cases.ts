/**
 * A case: a configuration file, requests, and faults of the servers. Times are in milliseconds. Health checks, faults,
 * requests and answers each have their own place within a tick, so that few of them race.
 */
import type { Random } from '../suite.ts';
import { requestsFor, simulateWithLatency } from './simulate.ts';

export const TICK = 200;
const TICKS = 50;
export const END = TICKS * TICK;

/** `off`: the machine loses power. `hang`: the process is paused. `return` ends the server's fault. */
export type Fault = {
  readonly at: number;
  readonly server: number;
  readonly kind: 'kill' | 'off' | 'hang' | 'error' | 'slow' | 'return';
};

export type CaseRequest = { readonly at: number; readonly key: string; readonly write: boolean };

/** Where the program draws at random or has a hash of its own, only `shares` or `keys` can be compared. */
export type Comparison = 'exact' | 'shares' | 'keys';

export type ProxyCase = {
  readonly program: 'nginx' | 'haproxy';
  /** With the addresses `FRONT`, `SERVER0`, `SERVER1` and so on. */
  readonly config: string;
  readonly comparison: Comparison;
  /** The time of a request at each server, and at one that is slow. */
  readonly works: readonly number[];
  readonly slowWork: number;
  readonly faults: readonly Fault[];
  readonly requests: readonly CaseRequest[];
};

/** `server` has answered, −1: the proxy itself. Only nginx tells which servers it has `tried`. */
export type Answer = {
  readonly status: number;
  readonly server: number;
  readonly at: number;
  readonly tried: readonly number[];
};
/** A health check has taken a server out, or brought it back. */
export type Change = { readonly server: number; readonly up: boolean; readonly at: number };
export type Outcome = { readonly answers: readonly Answer[]; readonly changes: readonly Change[] };

export const anyOf = <Item>(random: Random, items: readonly Item[]): Item => items[random(items.length)]!;

/** The text in one case out of `cases`, and otherwise nothing. */
export const sometimes = (random: Random, cases: number, text: string): string => (random(cases) === 0 ? text : '');

export const drawTimeout = (random: Random): string => `${(1 + random(4)) * TICK + 70}ms`;

/** Each fault lasts 1 to 5 s, or to the end. */
function drawFaults(random: Random, servers: number): readonly Fault[] {
  const freeAt = Array.from({ length: servers }, () => 1);
  const faults = Array.from({ length: 1 + random(4) }).flatMap((): Fault[] => {
    const server = random(servers);
    const from = freeAt[server]! + random(20);
    const to = from + 5 + random(21);
    freeAt[server] = to + 1;
    const kind = anyOf(random, ['kill', 'kill', 'off', 'hang', 'error', 'slow'] as const);
    return [
      { at: from * TICK + 50, server, kind },
      { at: to * TICK + 50, server, kind: 'return' },
    ];
  });
  return faults.filter(({ at }) => at < END).toSorted((a, b) => a.at - b.at);
}

const SHIFT_MAX = 15;
/** In nanoseconds. Like a real proxy's own delays, latency adds up along a queue or a series of checks. */
const LATENCY_MAX = 600_000;
const SHIFTED_RUNS = 6;

/** Whether the outcome changes when requests, faults and answers come a little earlier or later. */
function hasRace(random: Random, given: ProxyCase): boolean {
  const shifted = (time: number): number => time + random(2 * SHIFT_MAX + 1) - SHIFT_MAX;
  const outcomeOf = (one: ProxyCase, latency?: number): string =>
    JSON.stringify(simulateWithLatency(one, latency), (key, value) => (key === 'at' ? undefined : value));
  const usual = outcomeOf(given);
  return Array.from({ length: SHIFTED_RUNS }).some(() => {
    const faults = given.faults.map((fault) => ({ ...fault, at: shifted(fault.at) }));
    const requests = given.requests.map((request) => ({ ...request, at: shifted(request.at) }));
    return outcomeOf({ ...given, faults, requests, works: given.works.map(shifted) }, random(LATENCY_MAX)) !== usual;
  });
}

/** Shares need many requests. */
const DENSE_GAP = 25;

/** @param drawConfig the configuration for so many servers. Cases with a race are drawn again. */
export function generate(
  random: Random,
  { program, comparison }: Pick<ProxyCase, 'program' | 'comparison'>,
  drawConfig: (servers: number) => string,
): ProxyCase {
  const isExact = comparison === 'exact';
  const gap = isExact ? TICK : DENSE_GAP;
  const times = Array.from({ length: END / gap }, (_, at) => at * gap + Math.floor(gap / 2));
  for (;;) {
    const servers = isExact ? anyOf(random, [1, 2, 2, 3, 3, 3, 4, 5]) : 2 + random(3);
    const ticksMax = isExact ? anyOf(random, [1, 1, 3, 6]) : 1;
    const draft: ProxyCase = {
      program,
      comparison,
      config: drawConfig(servers),
      works: Array.from({ length: servers }, () => random(ticksMax) * TICK + 35),
      slowWork: (2 + random(6)) * TICK + 35,
      faults: drawFaults(random, servers),
      requests: times.map((at) => ({ at, key: '', write: false })),
    };
    const given = { ...draft, requests: requestsFor(draft) };
    if (!isExact || !hasRace(random, given)) return given;
  }
}
