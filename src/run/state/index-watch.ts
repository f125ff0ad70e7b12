/** Keeps the index of a run's tape up to date as long as it grows. */
import type { StoreApi } from 'zustand/vanilla';
import type { Simulator, TapeIndex } from '../../../workers/service/contract.ts';
import { trackWork } from '../../base/util/pending-work.ts';
import type { SessionState } from './types.ts';

/** While the worker computes or the run plays, the index of the tape is asked for so often (ms). */
const INTERVAL = 250;

export class IndexWatch {
  private readonly simulator: Pick<Simulator, 'index'>;
  private readonly store: StoreApi<SessionState>;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private closed = false;

  constructor(simulator: Pick<Simulator, 'index'>, store: StoreApi<SessionState>) {
    this.simulator = simulator;
    this.store = store;
  }

  /** Asks at once. */
  poll(): void {
    void trackWork('answers', this.ask());
  }

  /** Asks at once if the index may lack something that has happened up to an event. */
  catchUp(event: number): void {
    if ((this.store.getState().index?.events ?? -1) <= event) this.poll();
  }

  private async ask(): Promise<void> {
    this.rest();
    const { branch, stoppedAt, info } = this.store.getState();
    if (this.closed || stoppedAt !== null) return;
    await this.simulator.index(info.run, branch).then(
      (index) => {
        const now = this.store.getState();
        if (this.closed || now.branch !== branch) return;
        if (!sameIndex(now.index, index)) this.store.setState({ index });
        this.pollLater();
      },
      () => {},
    );
  }

  /** Asks again after a while, if the tape may have grown by then. */
  pollLater(): void {
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      const { index, playing, idle } = this.store.getState();
      if (!idle || playing || index?.computing) void this.ask();
    }, INTERVAL);
  }

  /** Asks no more until it is told to. */
  rest(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  close(): void {
    this.closed = true;
    this.rest();
  }
}

/** Whether nothing has come to the index: a tape only grows. */
function sameIndex(before: TapeIndex | null, now: TapeIndex): boolean {
  return (
    before !== null &&
    before.branch === now.branch &&
    before.events === now.events &&
    before.time === now.time &&
    before.computing === now.computing
  );
}
