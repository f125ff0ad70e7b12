/** The outcomes of a call, and their HTTP statuses. */
import type { Status } from '../../balancing/balancer.ts';
import type { Outcome } from './state.ts';

export const statuses: { readonly [outcome in Outcome]: Status } = {
  ok: 200,
  miss: 404,
  'rate-limit': 429,
  error: 500,
  connection: 502,
  overload: 503,
  breaker: 503,
  timeout: 504,
};

/** The outcome of a call, given the response's HTTP status. */
export function outcomeOf(status: number): Outcome {
  if (status === statuses.ok) return 'ok';
  const known = ['miss', 'rate-limit', 'connection', 'overload', 'timeout'] as const;
  return known.find((outcome) => statuses[outcome] === status) ?? 'error';
}

/** A cache that lacks a key has served its caller too. */
export const isServed = (outcome: Outcome): outcome is 'ok' | 'miss' => outcome === 'ok' || outcome === 'miss';
