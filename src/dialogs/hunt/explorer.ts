/** Explores states in a dedicated worker until a check is violated, no state is left, or the limit is reached. */
import {
  CONTRACT_VERSION,
  type Counterexample,
  type Explored,
  type ExploreRequest,
  type Problem,
  type Simulator,
} from '../../../workers/service/contract.ts';

export type ExploreState = {
  /** `over`: the exploration has finished or was stopped. */
  readonly phase: 'exploring' | 'telling' | 'over';
  readonly explored: Explored | null;
  readonly statesPerSecond: number;
  /** The shortest path to a violation, if it can be replayed as a run. */
  readonly found: Counterexample | null;
  readonly problem: Problem | null;
};

export const unexplored: ExploreState = {
  phase: 'exploring',
  explored: null,
  statesPerSecond: 0,
  found: null,
  problem: null,
};

/** Each request to the worker is sized to take about this long (ms). */
const PIECE_MILLISECONDS = 250;
const PIECE_FIRST = 500;

type Exploring = {
  readonly simulator: Pick<Simulator, 'hello' | 'explore' | 'exploredWay'>;
  readonly request: ExploreRequest;
  /** The maximum number of states. */
  readonly most: number;
  readonly now: () => number;
  readonly report: (state: ExploreState) => void;
};

/** To stop the exploration, terminate its worker. */
export async function explore({ simulator, request, most, now, report }: Exploring): Promise<void> {
  let state = unexplored;
  const become = (change: Partial<ExploreState>): void => {
    state = { ...state, ...change };
    report(state);
  };
  // Exclude the worker's start-up from the measured time.
  await simulator.hello(CONTRACT_VERSION);
  const start = now();
  let wanted = Math.min(PIECE_FIRST, most);
  for (let asked: ExploreRequest | null = request; ; asked = null) {
    const before = now();
    const result = await simulator.explore(asked, wanted);
    if (!result.ok) return become({ phase: 'over', problem: result.problem });
    const explored = result.value;
    const fresh = explored.states - (state.explored?.states ?? 0);
    become({ explored, statesPerSecond: now() > start ? (1000 * explored.states) / (now() - start) : 0 });
    if (explored.violations.length > 0) break;
    if (!explored.gaps.includes('limit') || explored.states >= most) return become({ phase: 'over' });
    const piece = Math.max(1, Math.round((fresh * PIECE_MILLISECONDS) / Math.max(1, now() - before)));
    wanted = Math.min(most, explored.states + piece);
  }
  become({ phase: 'telling' });
  become({ phase: 'over', found: await simulator.exploredWay() });
}
