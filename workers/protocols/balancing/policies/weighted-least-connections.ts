import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { decimal, leastOf, explainEach, type Candidate, type Policy } from './policy.ts';

/** The time for which IPVS keeps a closed connection (ip_vs_proto_tcp.c, timeout of TIME_WAIT). */
const KEPT = 120 * SECOND;

/** A snapshot of how many connections each server had been given by the time `at`, by server index. */
type Mark = { readonly at: Nanoseconds; readonly picked: readonly number[] };

/**
 * Takes a new snapshot of the connection counts if the last one is a second old. Drops snapshots older than the
 * TIME_WAIT period, except the newest of them, which is the baseline.
 */
function markedAt(marks: readonly Mark[], candidates: readonly Candidate[], now: Nanoseconds): readonly Mark[] {
  const last = marks.at(-1);
  if (last && now - last.at < SECOND) return marks;
  const picked = last?.picked.slice() ?? [];
  for (const one of candidates) {
    while (picked.length < one.index) picked.push(0);
    picked[one.index] = one.picked;
  }
  const old = marks.findLastIndex(({ at }) => now - at >= KEPT);
  return [...marks.slice(Math.max(0, old)), { at: now, picked }];
}

/**
 * Picks the server with the fewest connections for its weight, and the first on a tie. Connections closed in the last
 * two minutes count too, at 1/256 of an open one, so that requests are spread even when all servers are idle.
 */
export const weightedLeastConnections: Policy<{ readonly marks: readonly Mark[] }> = {
  id: 'weighted-least-connections',
  source: 'Linux IPVS, net/netfilter/ipvs/ip_vs_wlc.c and ip_vs_dest_conn_overhead',
  initial: () => ({ marks: [] }),
  pick(state, candidates, { now }) {
    const marks = markedAt(state.marks, candidates, now);
    const before = marks[0] && now - marks[0].at >= KEPT ? marks[0].picked : [];
    const closed = ({ index, picked, active }: Candidate): number =>
      Math.max(0, picked - active - (before[index] ?? 0));
    const load = (one: Candidate): number => (256 * one.active + closed(one)) / one.weight;
    const explain = (one: Candidate): string =>
      `(256 · ${one.active} + ${closed(one)}) / ${decimal(one.weight)} = ${decimal(load(one))}`;
    const least = leastOf(candidates, load);
    return {
      server: least.index,
      state: marks === state.marks ? state : { marks },
      why: () => ({ steps: [...explainEach(candidates, explain), `min = ${decimal(load(least))}`] }),
    };
  },
};
