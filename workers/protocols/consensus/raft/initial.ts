/** A server's disk contents at its first start, in a scenario that begins with existing logs. */
import type { NodeId } from '../../../core/model/topology.ts';
import { isObject, sortedEntries, type Json } from '../../../core/util/json.ts';
import { lookUp } from '../../../core/util/names.ts';

export type Initial = {
  readonly currentTerm?: number;
  readonly votedFor?: NodeId | null;
  readonly terms: readonly number[];
  readonly commands?: readonly string[];
};

const initialIn = (log: Json): Initial => (isObject(log) ? log : { terms: log }) as Initial;

export const highestTerm = (terms: readonly number[]): number => terms.reduce((most, term) => Math.max(most, term), 0);

/**
 * A server of `logs` is in the highest term that any of them has seen, unless its own is given: an election among
 * given logs is then decided by the logs alone.
 */
export function initialOf(
  { initial, logs }: { readonly initial: Initial | null; readonly logs: Json },
  server: NodeId,
): Initial {
  if (initial || !isObject(logs)) return initial ?? { terms: [] };
  const seen = sortedEntries(logs).map(([, log]) => initialIn(log));
  const currentTerm = highestTerm(seen.flatMap((log) => [log.currentTerm ?? 0, ...log.terms]));
  return { currentTerm, ...initialIn(lookUp(logs, server) ?? []) };
}
