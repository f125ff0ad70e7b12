/** What a load-balancing policy is: whom it sees, what it chooses, and the arithmetic that it shows. */
import { partitionPoint } from '../../../core/util/binary-search.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** Each name follows the real system whose rule the policy implements: see the policy's module. */
export const policyIds = [
  'round-robin',
  'random',
  'weighted-random',
  'wrr',
  'interleaved-wrr',
  'smooth-wrr',
  'edf',
  'fast-wrr',
  'static-rr',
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

/** The policies that treat all weights above 0 alike. */
export const unweighted: readonly PolicyId[] = ['round-robin', 'random', 'peak-ewma', 'shortest-queue', 'first'];

/** Hashing and fixed tables know no slow start, in Envoy and HAProxy either: each instant would need another table. */
export const withoutSlowStart: readonly PolicyId[] = ['source-hash', 'rehash', 'ring-hash', 'maglev', 'static-rr'];

/** What a policy sees of a server that may be chosen. `index` is its place among all servers, from 0. */
export type Candidate = {
  readonly index: number;
  readonly server: NodeId;
  /** Above 0: who has none is no candidate. Slow start lowers it. */
  readonly weight: number;
  /** Requests that this balancer has under way there, and how many it has ever sent there. */
  readonly active: number;
  readonly picked: number;
  /** What this server last said of its own line: requests waiting and in service. */
  readonly queue: number;
  /** Peak EWMA of its latency (ns) and when it was measured; 0 without a sample. */
  readonly latency: Nanoseconds;
  readonly latencyAt: Nanoseconds;
  readonly isBackup?: boolean;
  /** By how much failures have lowered its weight for the time being (nginx, `effective_weight`). */
  readonly penalty?: number;
  /** Requests that wait at the balancer for this very server: in its queue, or for a retry. */
  readonly bound?: number;
  /** Orders the servers by when their number of requests changed last. */
  readonly changed?: number;
};

/** The servers beyond the candidates, for the policies that pass over a server in its turn. */
export type Pool = {
  readonly all: readonly Candidate[];
  /** The servers that are up, including those that are full or have been tried. */
  readonly open: readonly Candidate[];
  /** The server with room that a retry should avoid, or −1. It is a candidate only if no other is. */
  readonly avoided: number;
};

/** What a policy may know of a request. `key` is what hashing goes by. */
export type PolicyRequest = {
  readonly client: NodeId;
  readonly request: number;
  readonly attempt: number;
  readonly key: string;
  /** When the choice is made. */
  readonly now: Nanoseconds;
  /** Absent: there are only the candidates. */
  readonly pool?: Pool;
};

/**
 * The arithmetic as the caption shows it, in the order in which it is done: each candidate's (`s2: 3 / 2 = 1.5`) and
 * the rule with its numbers (`i = (1 + 1) mod 3 = 2`), the last of which decides; and what is reckoned once it is
 * decided.
 */
export type Explanation = { readonly steps: readonly string[]; readonly after?: string };

export type Choice<State extends Json> = {
  /** Index of the server chosen. */
  readonly server: number;
  readonly state: State;
  readonly why: Explanation;
  /** Indices of those that were drawn to be compared, where a policy looks at a few alone. */
  readonly drawn?: readonly number[];
  /** The servers whose weight counted in this choice, which takes 1 off their `penalty`. */
  readonly weighed?: readonly Candidate[];
};

/**
 * A policy: a pure function from what it remembers and whom it may choose to its choice. `random(below)` is keyed by
 * the request (client, request, attempt) and by how often it was drawn for it, never by an order of requests.
 */
export interface Policy<State extends Json = Json> {
  readonly id: PolicyId;
  /** The real system or textbook whose rule it is. */
  readonly source: string;
  /** @param servers how many there are, whether they may be chosen or not */
  initial(servers: number): State;
  /** What is left of it when servers come or go, or weigh otherwise; without this, all. */
  anew?(state: State): State;
  /** For a policy that keeps a place for each server: these are up now, backups included. */
  follow?(state: State, usable: readonly Candidate[]): State;
  /** What a search leaves behind that finds all open servers full. */
  passOver?(state: State, pool: Pool): State;
  /** `candidates` are those that may be chosen now, in the order of their index, at least one. */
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

/** The most candidates that a caption lists. */
const TOLD_MAX = 12;

/** What is told of each candidate; nothing where they are too many. */
export function tellEach(candidates: readonly Candidate[], tell: (candidate: Candidate) => string): readonly string[] {
  return candidates.length > TOLD_MAX ? [] : candidates.map((candidate) => `${candidate.server}: ${tell(candidate)}`);
}

/** A number for reading: at most three decimals. */
export function decimal(value: number): string {
  return String(Math.round(value * 1000) / 1000);
}

/** Requests under way for its weight. */
export function loadOf({ active, weight }: Candidate): number {
  return active / weight;
}

/** The same as it is told: `2`, or with a weight `2 / 5 = 0.4`. */
export function tellLoad(candidate: Candidate): string {
  const { active, weight } = candidate;
  return weight === 1 ? String(active) : `${active} / ${decimal(weight)} = ${decimal(loadOf(candidate))}`;
}

/** The first candidate whose number is least. */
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
 * Where the first candidate stands that comes after a server in the order of all; as many as there are where none does.
 */
export function placeAfter(candidates: readonly Candidate[], last: number): number {
  // Mostly everybody may be chosen, and it stands at its own index.
  if (candidates[last + 1]?.index === last + 1) return last + 1;
  return partitionPoint(candidates, ({ index }) => index <= last);
}
