/** The state that all of the simulator's methods share. */
import type { Result } from '../contract.ts';
import { InputError } from '../../io/text/input-error.ts';
import type { Follower } from '../tape-follower.ts';
import type { Jobs } from '../jobs.ts';
import type { Runs } from '../runs.ts';
import type { Tasks } from '../tasks.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import type { OperationsReader } from '../analyses.ts';
import type { TrafficReader } from '../packets.ts';

export type Service = {
  /**
   * The available protocols and scenarios. The page's handshake replaces this by a catalog that asks the page for
   * consent before it runs a user's code.
   */
  catalog: Catalog;
  readonly jobs: Jobs;
  readonly tasks: Tasks;
  readonly runs: Runs;
  /** Incremental readers for the client operations and for the packets of the branch that the page shows. */
  readonly operationsFollower: Follower<OperationsReader>;
  readonly trafficFollower: Follower<TrafficReader>;
};

/** Calls `work`, and returns an `InputError` as a failed `Result`. Any other error is a bug, and is rethrown. */
export async function resultOf<Value>(work: () => Value | Promise<Value>): Promise<Result<Value>> {
  try {
    return { ok: true, value: await work() };
  } catch (error) {
    if (error instanceof InputError) return { ok: false, problem: error.problem };
    throw error;
  }
}
