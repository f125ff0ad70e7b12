import { decimal, explainEach, type Candidate, type Policy } from './policy.ts';

/** A server's deadline, and its order of joining the schedule, which breaks ties. */
type Due = { readonly deadline: number; readonly order: number };

function isBefore(a: Due, b: Due): boolean {
  return a.deadline < b.deadline || (a.deadline === b.deadline && a.order < b.order);
}

/**
 * The earliest-deadline-first schedule: each server's deadline, by server index. It is unsorted, because a linear scan
 * costs less than keeping it sorted. `size` counts the scheduled servers.
 */
export type Line = {
  readonly now: number;
  readonly joined: number;
  readonly size: number;
  readonly line: readonly (Due | null)[];
};

/**
 * Earliest deadline first: picks the server with the earliest deadline, and makes it due again 1 / weight later; on a
 * tie, the server that has waited longest wins. Weights 1,2 → b a b b a b. The schedule is rebuilt when servers come or
 * go. A server that is merely at its request limit drops out, and rejoins at now + 1 / weight.
 */
export const edf: Policy<Line> = {
  id: 'edf',
  source: 'Envoy, EdfScheduler and EdfLoadBalancerBase::refresh (ROUND_ROBIN with weights)',
  initial: (servers) => ({ now: 0, joined: 0, size: 0, line: Array.from({ length: servers }, () => null) }),
  anew: ({ line }) => ({ now: 0, joined: 0, size: 0, line: line.map(() => null) }),
  pick(state, candidates) {
    const { now } = state;
    let { joined } = state;
    const line = state.line.slice();
    let known = 0;
    let first: Due | null = null;
    let chosen = candidates[0]!;
    for (const candidate of candidates) {
      let due = line[candidate.index] ?? null;
      if (due) known++;
      else {
        due = { deadline: now + 1 / candidate.weight, order: joined++ };
        line[candidate.index] = due;
      }
      if (first !== null && !isBefore(due, first)) continue;
      first = due;
      chosen = candidate;
    }
    const { deadline } = first!;
    const again = deadline + 1 / chosen.weight;
    const deadlineOf = ({ index }: Candidate): number => (index === chosen.index ? deadline : line[index]!.deadline);
    const why = () => ({
      steps: [...explainEach(candidates, (one) => decimal(deadlineOf(one))), `min = ${decimal(deadline)}`],
      after: `${chosen.server}: ${decimal(deadline)} + 1 / ${decimal(chosen.weight)} = ${decimal(again)}`,
    });
    line[chosen.index] = { deadline: again, order: joined++ };
    return {
      server: chosen.index,
      state: {
        now: deadline,
        joined,
        size: candidates.length,
        line: known < state.size ? only(line, candidates) : line,
      },
      why,
    };
  },
};

/** A copy of the schedule in which servers that are no longer candidates have no deadline (null). */
function only(line: readonly (Due | null)[], candidates: readonly Candidate[]): readonly (Due | null)[] {
  const present = new Set(candidates.map(({ index }) => index));
  return line.map((due, index) => (present.has(index) ? due : null));
}
