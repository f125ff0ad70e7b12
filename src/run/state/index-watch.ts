/** Polls the worker for a run's index (its length, violations and timeline markers) while the run is being computed. */
import type { StoreApi } from 'zustand/vanilla';
import type { BranchId, Simulator, TapeIndex } from '../../../workers/service/contract.ts';
import { countWork, trackWork } from '../../base/util/pending-work.ts';
import type { SessionState } from './types.ts';

/**
 * The longest and the first polling interval (ms). Most runs are computed quickly, so polling starts fast and then
 * backs off.
 */
const INTERVAL = 250;
const FIRST_INTERVAL = 60;

export class IndexWatch {
  private readonly simulator: Pick<Simulator, 'index'>;
  private readonly store: StoreApi<SessionState>;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private interval = FIRST_INTERVAL;
  private isComputing = false;
  private closed = false;

  constructor(simulator: Pick<Simulator, 'index'>, store: StoreApi<SessionState>) {
    this.simulator = simulator;
    this.store = store;
  }

  /** Fetches the run's summary (`TapeIndex`) from the worker now. */
  poll(): void {
    this.interval = FIRST_INTERVAL;
    void trackWork('answers', this.ask());
  }

  /**
   * Fetches the run's summary (`TapeIndex`) again if the stored summary does not cover `event` of the current branch
   * yet.
   */
  async catchUp(branch: BranchId, event: number): Promise<void> {
    const { index, branch: current } = this.store.getState();
    if (branch === current && (index?.events ?? 0) <= event) await this.ask();
  }

  private async ask(): Promise<void> {
    this.cancelTimer();
    const { branch, stoppedAt, info } = this.store.getState();
    if (this.closed || stoppedAt !== null) return;
    // If the worker has died, the session tells the user, so the error is ignored here.
    const index = await this.simulator.index(info.run, branch).catch(() => null);
    const now = this.store.getState();
    if (!index || this.closed || now.branch !== branch) return;
    if (!sameIndex(now.index, index)) this.store.setState({ index });
    this.setComputing(index.computing);
    this.pollLater();
  }

  private setComputing(isComputing: boolean): void {
    if (isComputing !== this.isComputing) countWork('tapes', isComputing ? 1 : -1);
    this.isComputing = isComputing;
  }

  /** Schedules the next poll. It is skipped if by then nothing is playing, loading or being computed. */
  pollLater(): void {
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      this.interval = Math.min(INTERVAL, this.interval * 1.5);
      const { index, playing, idle } = this.store.getState();
      if (!idle || playing || index?.computing) void this.ask();
    }, this.interval);
  }

  /** Stops polling until the next `poll`. */
  rest(): void {
    this.cancelTimer();
    this.setComputing(false);
  }

  private cancelTimer(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  close(): void {
    this.closed = true;
    this.rest();
  }
}

/**
 * Whether a run's summary is unchanged. Its lists, such as the violations, need no comparing, because a branch's events
 * are only ever appended.
 */
function sameIndex(before: TapeIndex | null, now: TapeIndex): boolean {
  return (
    before !== null &&
    before.branch === now.branch &&
    before.events === now.events &&
    before.time === now.time &&
    before.computing === now.computing
  );
}
