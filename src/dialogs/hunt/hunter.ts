/** A hunt in a dedicated worker: tries seeds until one fails, then shrinks the failure. */
import type {
  Answer,
  Counterexample,
  HuntOutcome,
  HuntRequest,
  Problem,
  Simulator,
} from '../../../workers/service/contract.ts';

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

/** Each batch of seeds for the worker is sized to take about this long (ms). */
const PIECE_MILLISECONDS = 250;
const PIECE_MAX = 64;

type Hunting = {
  readonly simulator: Pick<Simulator, 'hunt' | 'counterexample'>;
  readonly request: HuntRequest;
  readonly first: number;
  readonly count: number;
  readonly now: () => number;
  readonly tell: (state: HuntState) => void;
};

/** Hunts until a seed fails or all seeds are done. To stop the hunt, terminate its worker. */
export async function hunt({ simulator, request, first, count, now, tell }: Hunting): Promise<void> {
  let state = initialHuntState;
  const become = (change: Partial<HuntState>): void => {
    state = { ...state, ...change };
    tell(state);
  };
  const start = now();
  let piece = 1;
  for (let next = first; next < first + count && !state.failure;) {
    const seeds = Array.from({ length: Math.min(piece, first + count - next) }, (_, index) => next + index);
    const before = now();
    const answer = await simulator.hunt(request, seeds);
    if (!answer.ok) return become({ phase: 'over', problem: answer.problem });
    const took = now() - before;
    next += seeds.length;
    piece =
      took < PIECE_MILLISECONDS / 2
        ? Math.min(PIECE_MAX, 2 * piece)
        : took > PIECE_MILLISECONDS
          ? Math.max(1, Math.floor(piece / 2))
          : piece;
    become(added(state, answer.value, now() - start));
  }
  if (!state.failure) return become({ phase: 'over' });
  become({ phase: 'shrinking' });
  for (const small of [false, true]) {
    const answer: Answer<Counterexample | null> = await simulator.counterexample(request, state.failure.seed, small);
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
