/** Compares the logs of nodes, without knowledge of the protocol: any list of records in a state counts as a log. */
import { isObject, hasSameJsonText, type Json, type JsonObject } from '../../core/util/json.ts';

/** The states of a node's peers by their ids; undefined for a peer that is down. */
export type Peers = ReadonlyMap<string, JsonObject | undefined>;

export const isLog = (value: Json | undefined): value is readonly Json[] =>
  Array.isArray(value) && typeof value[0] === 'object';

export const hasLog = (state: Json | undefined): boolean => isObject(state) && Object.values(state).some(isLog);

/** Whether the owner of a log has an entry at `position`, counted from 1, that is not in the other log. */
function isLacking(log: Json | undefined, position: Json | undefined, other: Json | undefined): boolean {
  if (!isLog(log) || typeof position !== 'number' || position < 1 || position > log.length) return false;
  return !Array.isArray(other) || !hasSameJsonText(log[position - 1], other[position - 1]);
}

/**
 * Any number may be a position in a log. These features record which nodes lack the entry there: "most peers lack the
 * entry at `commit`", "a peer lacks the entry at its `match`", "a leader lacks the entry at a peer's `commit`".
 */
export function lackingEntries(fields: readonly string[], state: JsonObject, peers: Peers): string[] {
  const features: string[] = [];
  for (const log of fields) {
    if (!isLog(state[log])) continue;
    for (const field of fields) {
      const value = state[field];
      let [lacking, isBehind] = [0, false];
      for (const [node, peer] of peers) {
        if (!peer) continue;
        if (isLacking(state[log], isObject(value) ? value[node] : value, peer[log])) lacking++;
        isBehind ||= isLacking(peer[log], peer[field], state[log]);
      }
      if (lacking > (isObject(value) ? 0 : peers.size / 2)) features.push(`others lack ${log} ${field}`);
      if (isBehind) features.push(`lacks ${log} ${field}`);
    }
  }
  return features;
}

/** How many entries of the first state's logs the second has at the same indexes. A node that is down has none. */
export function countSharedEntries(state: Json | undefined, other: Json | undefined): number {
  if (!isObject(state) || !isObject(other)) return 0;
  let count = 0;
  for (const [field, log] of Object.entries(state)) {
    const copy = other[field];
    if (isLog(log) && isLog(copy)) count += log.filter((entry, at) => hasSameJsonText(entry, copy[at])).length;
  }
  return count;
}
