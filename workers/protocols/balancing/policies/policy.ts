/**
 * The interface of a load-balancing policy: its candidates, its choice, and the arithmetic that explains the choice.
 */
import { partitionPoint } from '../../../core/util/binary-search.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';

const weightedTurns = ['wrr', 'interleaved-wrr', 'smooth-wrr', 'edf', 'fast-wrr', 'static-rr'] as const;

/**
 * The ids of all policies. Each is named after the real system's rule that it implements; the policy's module gives the
 * source.
 */
export const policyIds = [
  'round-robin',
  'random',
  'weighted-random',
  ...weightedTurns,
  'least-connections',
  'weighted-least-connections',
  'leastconn',
  'first',
  'peak-ewma',
  'power-of-two',
  'shortest-queue',
  'source-hash',
  'rehash',
  'ring-hash',
  'maglev',
] as const;

export type PolicyId = (typeof policyIds)[number];

/** The policies that rotate through the servers: their choice does not depend on the request. */
export const inTurn: readonly PolicyId[] = ['round-robin', ...weightedTurns];

/** The policies that treat all weights above 0 alike. */
export const unweighted: readonly PolicyId[] = ['round-robin', 'random', 'peak-ewma', 'shortest-queue', 'first'];

/** The policies that are chosen for their weights: with equal ones, each acts like a simpler policy. */
export const madeForWeights: readonly PolicyId[] = [...weightedTurns, 'weighted-random', 'weighted-least-connections'];

/**
 * The policies that ignore slow start, as they do in Envoy and HAProxy: a weight that changes continuously would need a
 * new hash ring or table at every instant.
 */
export const withoutSlowStart: readonly PolicyId[] = ['source-hash', 'rehash', 'ring-hash', 'maglev', 'static-rr'];

/** What a policy sees of a server that may be chosen. `index` is its position among all servers, from 0. */
export type Candidate = {
  readonly index: number;
  readonly server: NodeId;
  /** The server's weight, above 0: a server of weight 0 is no candidate. Slow start lowers it. */
  readonly weight: number;
  /**
   * The number of this balancer's requests in flight at the server. `picked` counts all that it has ever sent there.
   */
  readonly active: number;
  readonly picked: number;
  /** The server's last reported queue length: requests waiting and in service. */
  readonly queue: number;
  /** Peak EWMA of its latency (ns) and when it was measured; 0 without a sample. */
  readonly latency: Nanoseconds;
  readonly latencyAt: Nanoseconds;
  readonly isBackup?: boolean;
  /** By how much failures have temporarily lowered the server's weight (nginx, `effective_weight`). */
  readonly penalty?: number;
  /** Requests that wait at the balancer for this very server: in its queue, or for a retry. */
  readonly bound?: number;
  /**
   * A stamp of when the server's number of requests last changed; higher is more recent. `leastconn` breaks ties by it.
   */
  readonly changed?: number;
};

/**
 * All servers, including those that cannot be chosen now. Needed by policies in which an unavailable server still uses
 * up its turn.
 */
export type Pool = {
  readonly all: readonly Candidate[];
  /**
   * The servers that are up, including those that are at their request limit or that this request has already tried.
   */
  readonly open: readonly Candidate[];
  /**
   * The index of the server that a retry should avoid although it has room, or −1. That server is a candidate only if
   * no other is.
   */
  readonly avoided: number;
};

/** What a policy may know of a request. Hashing policies hash its `key`. */
export type PolicyRequest = {
  readonly client: NodeId;
  readonly request: number;
  readonly attempt: number;
  readonly key: string;
  /** When the choice is made. */
  readonly now: Nanoseconds;
  /** All servers, including unavailable ones. If absent, the policy assumes that the candidates are all there is. */
  readonly pool?: Pool;
};

/**
 * The calculation behind a choice, as lines for the page to show. `steps` has each candidate's value (`s2: 3 / 2 =
 * 1.5`) or the policy's formula with its numbers (`i = (1 + 1) mod 3 = 2`); the last line decides the choice. `after`
 * shows how the policy's state is then updated.
 */
export type Explanation = { readonly steps: readonly string[]; readonly after?: string };

export type Choice<State extends Json> = {
  /** Index of the server chosen. */
  readonly server: number;
  readonly state: State;
  /** Called only when the run is displayed. */
  readonly why: () => Explanation;
  /** The indices of the servers that were sampled, if the policy compares only a few. */
  readonly drawn?: readonly number[];
  /**
   * The servers whose weights the policy compared. In nginx, failures lower a server's weight (`penalty`), and each
   * such comparison restores 1 of it.
   */
  readonly weighed?: readonly Candidate[];
};

/**
 * A policy is a pure function from its state and the candidates to a choice. The result of `random(below)` depends on
 * the request (client, request, attempt) and on the number of the draw, never on the order of requests.
 */
export interface Policy<State extends Json = Json> {
  readonly id: PolicyId;
  /** The real system or publication that the policy follows. */
  readonly source: string;
  /** The policy's initial state. @param servers the number of all servers, available or not */
  initial(servers: number): State;
  /** The policy's new state after servers have come, gone or changed weight. Default: unchanged. */
  anew?(state: State): State;
  /**
   * The policy's new state, given the servers that are up now, backups included. Only for a policy that keeps state for
   * each server.
   */
  follow?(state: State, usable: readonly Candidate[]): State;
  /** The policy's new state when a request finds every available server full, so that nothing is picked. */
  passOver?(state: State, pool: Pool): State;
  /** Chooses a server. `candidates` are the servers that may be chosen now: at least one, sorted by index. */
  pick(
    state: State,
    candidates: readonly Candidate[],
    asked: PolicyRequest,
    random: (below: number) => number,
    settings: PolicySettings,
  ): Choice<State>;
}

/** The settings of a balancer that policies read. `balance/settings.ts` declares their ranges. */
export type PolicySettings = {
  readonly choices: number;
  readonly tableSize: number;
  readonly virtualNodes: number;
  readonly loadBound: number;
  readonly decay: Nanoseconds;
  readonly like?: string;
};

/** The maximum number of candidates that the explanation of a choice lists. */
const EXPLAINED_MAX = 12;

/** One explanation for each candidate; none if there are more than `EXPLAINED_MAX` candidates. */
export function explainEach(
  candidates: readonly Candidate[],
  explain: (candidate: Candidate) => string,
): readonly string[] {
  return candidates.length > EXPLAINED_MAX
    ? []
    : candidates.map((candidate) => `${candidate.server}: ${explain(candidate)}`);
}

/** Formats a number for display, with at most three decimals. */
export function decimal(value: number): string {
  return String(Math.round(value * 1000) / 1000);
}

/** A server's active requests divided by its weight. */
export function loadOf({ active, weight }: Candidate): number {
  return active / weight;
}

/** A server's load as text: `2`, or with a weight `2 / 5 = 0.4`. */
export function formatLoad(candidate: Candidate): string {
  const { active, weight } = candidate;
  return weight === 1 ? String(active) : `${active} / ${decimal(weight)} = ${decimal(loadOf(candidate))}`;
}

/** The first candidate with the least load. */
export function leastOf(candidates: readonly Candidate[], load: (candidate: Candidate) => number): Candidate {
  let least = candidates[0]!;
  let lowest = load(least);
  for (let at = 1; at < candidates.length; at++) {
    const number = load(candidates[at]!);
    if (number >= lowest) continue;
    lowest = number;
    least = candidates[at]!;
  }
  return least;
}

export function commonDivisor(a: number, b: number): number {
  return b === 0 ? a : commonDivisor(b, a % b);
}

export function greatestOf(candidates: readonly Candidate[], numberOf: (candidate: Candidate) => number): number {
  let greatest = 0;
  for (const candidate of candidates) greatest = Math.max(greatest, numberOf(candidate));
  return greatest;
}

export function findCandidate(candidates: readonly Candidate[], index: number): Candidate | undefined {
  const found = candidates[placeAfter(candidates, index - 1)];
  return found?.index === index ? found : undefined;
}

/**
 * The position of the first candidate whose server index is above `last`; the number of candidates if there is none.
 */
export function placeAfter(candidates: readonly Candidate[], last: number): number {
  // Usually all servers are candidates, so a server's position equals its index.
  if (candidates[last + 1]?.index === last + 1) return last + 1;
  return partitionPoint(candidates, ({ index }) => index <= last);
}
