/**
 * Serialises the user's actions (such as cut or undo): each starts only when the previous one's result is on screen.
 */
export class ActionQueue {
  private readonly arrived: () => Promise<void>;
  private last: Promise<void> = Promise.resolve();
  private waiting = 0;

  /** @param arrived resolves when no run has a seek pending, and every run has a frame to show */
  constructor(arrived: () => Promise<void>) {
    this.arrived = arrived;
  }

  /**
   * Calls `work` once the results of all earlier actions are on screen.
   * @returns a promise that resolves when the result of `work` is on screen
   */
  take(work: () => Promise<void>): Promise<void> {
    const turn = this.inTurn(work);
    this.last = turn.catch(() => {});
    return turn;
  }

  /** Calls `work` synchronously if the queue is empty; otherwise appends it to the queue. */
  now(work: () => void): void {
    if (this.waiting === 0) work();
    else void this.take(async () => work());
  }

  /**
   * Like `now`, for a move of the playhead, which a pending action would take back. A move takes no turn, so the next
   * one can replace it.
   */
  after(move: () => void): void {
    if (this.waiting === 0) move();
    else void this.last.then(move);
  }

  private async inTurn(work: () => Promise<void>): Promise<void> {
    const { last } = this;
    this.waiting++;
    try {
      await last;
      await this.arrived();
      await work();
      await this.arrived();
    } finally {
      this.waiting--;
    }
  }
}
