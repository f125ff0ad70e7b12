/** What the simulator's methods share. */
import type { Answer } from '../contract.ts';
import { InputError } from '../../io/text/input-error.ts';
import type { Follower } from '../tape-follower.ts';
import type { Jobs } from '../jobs.ts';
import type { Runs } from '../runs.ts';
import type { Tasks } from '../tasks.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import type { OperationsReader } from '../analyses.ts';
import type { TrafficReader } from '../packets.ts';

export type Service = {
  /** The handshake replaces the catalog by one that asks the page before any code runs. */
  catalog: Catalog;
  readonly jobs: Jobs;
  readonly tasks: Tasks;
  readonly runs: Runs;
  /** Each follower reads the branch whose client operations, or whose packets, the page shows. */
  readonly operationsFollower: Follower<OperationsReader>;
  readonly trafficFollower: Follower<TrafficReader>;
};

/** An `InputError` becomes the answer's problem; any other error is a bug, and is thrown on. */
export async function answerOrProblem<Value>(work: () => Value | Promise<Value>): Promise<Answer<Value>> {
  try {
    return { ok: true, value: await work() };
  } catch (error) {
    if (error instanceof InputError) return { ok: false, problem: error.problem };
    throw error;
  }
}
