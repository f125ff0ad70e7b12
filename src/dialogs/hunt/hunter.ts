/** A hunt on the pool of workers: tries seeds until one fails, then shrinks the failure. */
import type { Result, Counterexample, HuntOutcome, HuntRequest, Problem } from '../../../workers/service/contract.ts';
import type { WorkerPool } from '../../run/worker/pool.ts';

export type Failure = Extract<HuntOutcome, { readonly result: 'violation' }>;

export type HuntState = {
  /** `over`: the hunt has finished or was stopped. */
  readonly phase: 'hunting' | 'shrinking' | 'over';
  /** The number of finished seeds, and of those with an undecided check or a halted run. */
  readonly done: number;
  readonly unknown: number;
  readonly halted: number;
  /** Why the first of those runs stopped, such as an error in a check. */
  readonly halt: Problem | null;
  /** The cases of `sometimes` that any seed has reached. */
  readonly reached: readonly string[];
  readonly seedsPerSecond: number;
  readonly failure: Failure | null;
  /** The counterexample: first as found, then shrunk. */
  readonly found: Counterexample | null;
  readonly problem: Problem | null;
};

export const initialHuntState: HuntState = {
  phase: 'hunting',
  done: 0,
  unknown: 0,
  halted: 0,
  halt: null,
  reached: [],
  seedsPerSecond: 0,
  failure: null,
  found: null,
  problem: null,
};

/** Each batch of seeds for a worker is sized to take about this long (ms). */
const PIECE_MILLISECONDS = 250;
const PIECE_MAX = 64;
const ALONE_MILLISECONDS = 2000;

type Hunting = {
  readonly pool: Pick<WorkerPool, 'size' | 'run'>;
  readonly request: HuntRequest;
  readonly first: number;
  readonly count: number;
  readonly now: () => number;
  readonly report: (state: HuntState) => void;
};

/** Hunts until a seed fails or all seeds are done. To stop the hunt, close its pool. */
export async function hunt({ pool, request, first, count, now, report }: Hunting): Promise<void> {
  let state = initialHuntState;
  const become = (change: Partial<HuntState>): void => {
    state = { ...state, ...change };
    report(state);
  };
  const start = now();
  let piece = 1;
  for (let next = first; next < first + count && !state.failure;) {
    const before = now();
    const batches: Promise<Result<readonly HuntOutcome[]>>[] = [];
    // Most bugs show within a few seeds, sooner than another worker would have started.
    const workers = before - start < ALONE_MILLISECONDS ? 1 : pool.size;
    while (batches.length < workers && next < first + count) {
      const seeds = Array.from({ length: Math.min(piece, first + count - next) }, (_, index) => next + index);
      batches.push(pool.run(async (simulator) => simulator.hunt(request, seeds)));
      next += seeds.length;
    }
    for (const answer of await Promise.all(batches)) {
      if (!answer.ok) return become({ phase: 'over', problem: answer.problem });
      become(added(state, answer.value, now() - start));
      if (state.failure) break;
    }
    const took = now() - before;
    piece =
      took < PIECE_MILLISECONDS / 2
        ? Math.min(PIECE_MAX, 2 * piece)
        : took > PIECE_MILLISECONDS
          ? Math.max(1, Math.floor(piece / 2))
          : piece;
  }
  if (!state.failure) return become({ phase: 'over' });
  const { seed } = state.failure;
  become({ phase: 'shrinking' });
  for (const small of [false, true]) {
    const answer = await pool.run(async (simulator) => simulator.counterexample(request, seed, small));
    if (!answer.ok) return become({ phase: 'over', problem: answer.problem });
    become({ found: answer.value });
  }
  become({ phase: 'over' });
}

function added(state: HuntState, outcomes: readonly HuntOutcome[], milliseconds: number): Partial<HuntState> {
  const failure = outcomes.find((outcome) => outcome.result === 'violation') ?? null;
  // Ignore seeds after the first failure, so that the result does not depend on the machine's speed.
  const counted = failure ? outcomes.filter(({ seed }) => seed <= failure.seed) : outcomes;
  const done = state.done + counted.length;
  return {
    failure,
    done,
    unknown: state.unknown + counted.filter(({ result }) => result === 'unknown').length,
    halted: state.halted + counted.filter(({ result }) => result === 'halted').length,
    halt: state.halt ?? counted.find((outcome) => outcome.result === 'halted')?.problem ?? null,
    reached: [...new Set([...state.reached, ...counted.flatMap(({ reached = [] }) => reached)])],
    seedsPerSecond: milliseconds > 0 ? (1000 * done) / milliseconds : 0,
  };
}
