/**
 * Long work in short slices, so that new requests are answered soon. A job is a generator that pauses often; the most
 * urgent one goes first, and of equally urgent ones the newest.
 */

/** Priorities: the picture that is wanted now, other requests, and computing ahead. */
export const Urgency = { picture: 0, answer: 1, ahead: 2, background: 3 } as const;

const SLICE_MILLISECONDS = 10;

type Job = {
  readonly urgency: number;
  readonly number: number;
  /** Advances the work. @returns whether it is done. */
  readonly step: () => boolean;
  readonly cancel: () => void;
};

export class Jobs {
  #jobs: Job[] = [];
  readonly #named = new Map<string, { cancel(): void }>();
  #count = 0;
  #running = false;

  /**
   * Queues the work as a job.
   * @returns the result, and a function that cancels the job; the result is then null
   */
  run<Result>(
    urgency: number,
    work: Iterator<void, Result, void>,
  ): { readonly done: Promise<Result | null>; cancel(): void } {
    const { promise, resolve, reject } = withResolvers<Result | null>();
    const step = (): boolean => {
      try {
        const next = work.next();
        if (next.done === true) resolve(next.value);
        return next.done === true;
      } catch (error) {
        reject(error);
        return true;
      }
    };
    const cancel = (): void => {
      // Runs the generator's `finally`.
      work.return?.();
      resolve(null);
    };
    const job: Job = { urgency, number: this.#count++, step, cancel };
    this.#jobs.push(job);
    if (!this.#running) void this.#loop();
    return { done: promise, cancel: () => this.#remove(job) };
  }

  /** Does work that cannot be cancelled. */
  async finish<Result>(urgency: number, work: Iterator<void, Result, void>): Promise<Result> {
    const result = await this.run(urgency, work).done;
    if (result === null) throw new Error('The work was called off');
    return result;
  }

  /** Does the work, and cancels older work of the same name. @returns null if it is cancelled itself */
  async newest<Result>(name: string, urgency: number, work: Iterator<void, Result, void>): Promise<Result | null> {
    this.#named.get(name)?.cancel();
    const job = this.run(urgency, work);
    this.#named.set(name, job);
    return job.done;
  }

  /**
   * Queues a job that `callOff` can cancel by its name. Unlike with `newest`, a later job of that name does not cancel
   * it.
   * @returns null if the job is cancelled
   */
  async named<Result>(prefix: string, urgency: number, work: Iterator<void, Result, void>): Promise<Result | null> {
    const name = `${prefix}${this.#count}`;
    return this.newest(name, urgency, work).finally(() => this.#named.delete(name));
  }

  /** Cancels all work whose name has this prefix. */
  callOff(name: string): void {
    for (const [known, job] of this.#named) {
      if (!known.startsWith(name)) continue;
      job.cancel();
      this.#named.delete(known);
    }
  }

  /** Advances every job by one step, so that stopped work can end even though newer work has priority. */
  advanceAll(): void {
    for (const job of this.#jobs) if (job.step()) this.#jobs = this.#jobs.filter((candidate) => candidate !== job);
  }

  #remove(job: Job): void {
    this.#jobs = this.#jobs.filter((candidate) => candidate !== job);
    job.cancel();
  }

  async #loop(): Promise<void> {
    this.#running = true;
    while (this.#jobs.length > 0) {
      await pause();
      const end = performance.now() + SLICE_MILLISECONDS;
      while (this.#jobs.length > 0 && performance.now() < end) this.#advance();
    }
    this.#running = false;
  }

  #advance(): void {
    const job = this.#jobs.reduce((best, other) =>
      other.urgency < best.urgency || (other.urgency === best.urgency && other.number > best.number) ? other : best,
    );
    if (job.step()) this.#jobs = this.#jobs.filter((candidate) => candidate !== job);
  }
}

/** The longest pause between two slices (ms). */
const PAUSE_MAX = 4;

/**
 * Yields, so that messages can arrive. Unlike a timer, a message channel is not throttled. But WebKit passes a
 * channel's messages through the page's thread, which may be busy drawing, so a timer ends the pause at the latest.
 */
function pause(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    const resume = (): void => {
      clearTimeout(timer);
      port1.close();
      resolve();
    };
    const timer = setTimeout(resume, PAUSE_MAX);
    port1.onmessage = resume;
    port2.postMessage(null);
  });
}

function withResolvers<Value>(): {
  promise: Promise<Value>;
  resolve: (value: Value) => void;
  reject: (reason: unknown) => void;
} {
  let resolve!: (value: Value) => void;
  let reject!: (reason: unknown) => void;
  const promise = new Promise<Value>((accept, refuse) => {
    resolve = accept;
    reject = refuse;
  });
  return { promise, resolve, reject };
}
