import { isSameSequence } from '../../../core/util/counts.ts';
import { joinNames, splitNames } from '../../../core/util/names.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Choice, Config, Neighbour, Offer } from './state.ts';

/** The business relationship with a neighbour: a customer pays, a provider is paid, and a peer is neither. */
export type Relation = 'customer' | 'peer' | 'provider' | 'any';

export function relationOf({ providers }: Pick<Config, 'providers'>, self: NodeId, neighbour: NodeId): Relation {
  if (providers.length === 0) return 'any';
  if (providers.includes(joinNames([self, neighbour], '>'))) return 'customer';
  return providers.includes(joinNames([neighbour, self], '>')) ? 'provider' : 'peer';
}

/** Customer routes earn money, so they are preferred (Gao & Rexford 2001). */
const preferences: { readonly [relation in Relation]: number } = { customer: 3, peer: 2, provider: 1, any: 0 };

/** The local preference of a path; higher is better. Null: the policy rejects the path. */
export function preferenceOf(config: Config, self: NodeId, neighbour: NodeId, path: readonly NodeId[]): number | null {
  const { rankings } = config;
  const ranked =
    rankings.length === 0 ? [] : rankings.map((each) => splitNames(each)).filter(([first]) => first === self);
  if (ranked.length === 0) return preferences[relationOf(config, self, neighbour)];
  const place = ranked.findIndex((ranking) => isSameSequence(ranking, path));
  return place < 0 ? null : ranked.length - place;
}

/** The export rule: routes learnt from peers and providers are announced only to customers (Gao & Rexford 2001). */
export function exports(config: Config, self: NodeId, { path }: Offer, neighbour: Neighbour): boolean {
  if (path.includes(neighbour.node)) return false;
  const next = path[1];
  if (next === undefined || config.leaks.includes(self)) return true;
  const from = relationOf(config, self, next);
  return from === 'any' || from === 'customer' || relationOf(config, self, neighbour.node) === 'customer';
}

/** The cost of a route over a link: with AIGP the sum of the link costs, else the length of the AS path. */
export function costVia({ path, cost }: Offer, linkCost: number): number {
  return cost === undefined ? path.length : cost + linkCost;
}

/** A route with its local preference. */
export type Candidate = { readonly choice: Choice; readonly neighbour: NodeId; readonly preference: number };

/** Whether two routes are equal for multipath: the same preference and cost, whatever their AS paths. */
export function isAsGood(a: Candidate, b: Candidate): boolean {
  return a.preference === b.preference && a.choice.cost === b.choice.cost;
}

/**
 * Orders routes by the decision process (RFC 4271, section 9.1.2): preference, then AIGP if it is on, then the length
 * of the AS path. Below 0: the first one is better.
 */
export function compareWays(a: Candidate, b: Candidate): number {
  return b.preference - a.preference || a.choice.cost - b.choice.cost || a.choice.path.length - b.choice.path.length;
}
