/** A case: requests reach one balancer a tick apart, and each stays at its server for some ticks. */
import { MILLISECOND } from '../../../core/model/time.ts';
import { notesOfRun, systemOf } from '../../../protocols/balancing/balance/testing/system.ts';
import type { PolicyId } from '../../../protocols/balancing/policies/policy.ts';
import type { Random, Simulated } from '../suite.ts';

export type Traffic = {
  readonly policy: PolicyId;
  readonly weights: readonly number[];
  /** The indexes of the servers that get no requests. */
  readonly draining: readonly number[];
  /** The most requests in progress at one server; 0: no limit. */
  readonly requestsMax: number;
  /** Of each request, how many later requests arrive before it is answered. */
  readonly holds: readonly number[];
};

/** Of each request, the index of its server, or `REFUSED`. */
export type Picks = readonly number[];
export const REFUSED = -1;

const REQUESTS = 40;
const TICK = 100 * MILLISECOND;

export const keyOf = (request: number): string => `user${request}`;

export function generate(random: Random, policy: PolicyId, requestsMax: number): Traffic {
  const weightMax = [1, 3, 10, 256][random(4)]!;
  const weights = Array.from({ length: 1 + random(8) }, () => 1 + random(weightMax));
  const spared = random(weights.length);
  const draining = [...weights.keys()].filter((server) => server !== spared && random(5) === 0);
  const holdMax = 1 + random(16);
  return { policy, weights, draining, requestsMax, holds: Array.from({ length: REQUESTS }, () => random(holdMax)) };
}

export function simulate({ policy, weights, draining, requestsMax, holds }: Traffic): Simulated<Picks> {
  const trace = holds.map((hold, at) => ({ time: (at + 1) * TICK, key: keyOf(at), work: (hold + 0.5) * TICK }));
  const scenario = systemOf(
    { clients: 1, servers: weights.length },
    {
      policy,
      weights,
      draining: draining.map((server) => `S${server + 1}`),
      requestsMax,
      workers: REQUESTS,
      // Panic mode is Envoy's.
      panicThreshold: 0,
      arrivals: 'trace',
      trace,
      requests: 0,
    },
  );
  const { notes } = notesOfRun(scenario, 'balance.pick');
  const picked = new Map(notes.map(({ args }) => [args['key'], Number(args['server'])]));
  return { result: trace.map(({ key }) => picked.get(key) ?? REFUSED), warnings: [] };
}

export function differences(_traffic: Traffic, real: Picks, simulated: Picks): string[] {
  const at = real.findIndex((server, request) => server !== simulated[request]);
  return at < 0 ? [] : [`request ${at} goes to server ${simulated[at]} instead of ${real[at]}`];
}
