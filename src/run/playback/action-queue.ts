/** Runs a person's actions on the runs of one clock strictly one after the other, however slow the machine is. */
export class ActionQueue {
  private readonly arrived: () => Promise<void>;
  private last: Promise<void> = Promise.resolve();
  private waiting = 0;

  /** @param arrived resolves when every run has drawn the frame that was requested last */
  constructor(arrived: () => Promise<void>) {
    this.arrived = arrived;
  }

  /**
   * Runs `work` once the results of all earlier actions are on screen.
   * @returns resolves when its own result is on screen
   */
  take(work: () => Promise<void>): Promise<void> {
    const turn = this.inTurn(work);
    this.last = turn.catch(() => {});
    return turn;
  }

  /** Runs `work` at once if the queue is empty, and otherwise at its end. */
  now(work: () => void): void {
    if (this.waiting === 0) work();
    else void this.take(async () => work());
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
