/**
 * A cooperative scheduler: runs long work in short slices, so that the worker keeps answering requests. A job is a
 * generator that yields often. The most urgent job runs first; among equally urgent jobs, the newest.
 */

/**
 * Job priorities, most urgent first: the frame that the page is waiting for, other requests, prefetching and slow
 * analyses, key steps, the routes that a fault breaks, comparing two runs, following a fault, simulating ahead of the
 * playhead, and answers that nobody has asked for yet. From `routes` on, a job may take as long as a whole run.
 */
export const Urgency = {
  picture: 0,
  answer: 1,
  ahead: 2,
  keySteps: 3,
  routes: 4,
  comparison: 5,
  consequence: 6,
  background: 7,
  idle: 8,
} as const;

const SLICE_MILLISECONDS = 10;

type Job = {
  readonly urgency: number;
  /**
   * Runs the job's generator to its next `yield`.
   * @returns whether the job is done
   */
  readonly step: () => boolean;
};

export class Jobs {
  /** The oldest first. */
  readonly #jobs = new Set<Job>();
  readonly #named = new Map<string, { cancel(): void }>();
  /** The last ticket that `reserve` has given out for each name. */
  readonly #tickets = new Map<string, number>();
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
    let cancel!: () => void;
    const done = new Promise<Result | null>((resolve, reject) => {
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
      const job = { urgency, step };
      this.#jobs.add(job);
      cancel = () => {
        this.#jobs.delete(job);
        // End the generator, so that its `finally` blocks run.
        work.return?.();
        resolve(null);
      };
    });
    if (!this.#running) void this.#loop();
    return { done, cancel };
  }

  /** Queues the work as a job that callers cannot cancel, and returns its result. */
  async finish<Result>(urgency: number, work: Iterator<void, Result, void>): Promise<Result> {
    const result = await this.run(urgency, work).done;
    if (result === null) throw new Error('The work was called off');
    return result;
  }

  /**
   * Queues the work as a job, and cancels the previous job of the same name.
   * @returns null if this job is cancelled in turn
   */
  async newest<Result>(name: string, urgency: number, work: Iterator<void, Result, void>): Promise<Result | null> {
    this.#named.get(name)?.cancel();
    const job = this.run(urgency, work);
    this.#named.set(name, job);
    return job.done;
  }

  /**
   * Queues a job that `callOff(prefix)` can cancel. Unlike with `newest`, later jobs do not cancel it.
   * @returns null if the job is cancelled
   */
  async named<Result>(prefix: string, urgency: number, work: Iterator<void, Result, void>): Promise<Result | null> {
    const name = `${prefix}${this.#count++}`;
    return this.newest(name, urgency, work).finally(() => this.#named.delete(name));
  }

  /**
   * Announces a job whose code has yet to load. Loads end in any order, and an older job must not cancel a newer one.
   * @returns a test of whether this is still the latest job of its name, and has not been called off
   */
  reserve(name: string): () => boolean {
    const ticket = this.#count++;
    this.#tickets.set(name, ticket);
    return () => this.#tickets.get(name) === ticket;
  }

  has(...urgencies: readonly number[]): boolean {
    return [...this.#jobs].some((job) => urgencies.includes(job.urgency));
  }

  /** Cancels all jobs whose name starts with `prefix`. */
  callOff(prefix: string): void {
    for (const name of [...this.#named.keys(), ...this.#tickets.keys()]) {
      if (!name.startsWith(prefix)) continue;
      this.#named.get(name)?.cancel();
      this.#named.delete(name);
      this.#tickets.delete(name);
    }
  }

  /** Advances every job by one step, so that a stopped job notices the stop even while more urgent jobs are queued. */
  advanceAll(): void {
    for (const job of this.#jobs) if (job.step()) this.#jobs.delete(job);
  }

  async #loop(): Promise<void> {
    this.#running = true;
    while (this.#jobs.size > 0) {
      await pause();
      const end = performance.now() + SLICE_MILLISECONDS;
      while (this.#jobs.size > 0 && performance.now() < end) this.#advance();
    }
    this.#running = false;
  }

  #advance(): void {
    const job = [...this.#jobs].reduce((best, other) => (other.urgency <= best.urgency ? other : best));
    if (job.step()) this.#jobs.delete(job);
  }
}

/** The longest pause between two slices (ms). */
const PAUSE_MAX = 4;

/**
 * Yields to the event loop, so that messages can arrive. It uses a message channel, which unlike a timer is not
 * throttled. WebKit routes channel messages through the page's thread, which may be busy, so a timer is the fallback.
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
