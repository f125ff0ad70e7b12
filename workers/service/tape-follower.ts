import type { Tape } from '../core/tape/tape.ts';
import type { Setup } from '../core/kernel/world.ts';

/**
 * Caches one incremental reader of events, for the most recently queried branch. Queries are serialised, because they
 * share the reader's position in the events.
 */
export class Follower<Reader> {
  readonly #readerOf: (setup: Setup) => Promise<Reader>;
  #following: { readonly tape: Tape; readonly reader: Promise<Reader>; last: Promise<unknown> } | null = null;

  constructor(readerOf: (setup: Setup) => Promise<Reader>) {
    this.#readerOf = readerOf;
  }

  async ask<Result>(tape: Tape, question: (reader: Reader) => Promise<Result>): Promise<Result> {
    if (this.#following?.tape !== tape) {
      this.#following = { tape, reader: this.#readerOf(tape.setup), last: Promise.resolve() };
    }
    const following = this.#following;
    const answer = following.last.then(() => following.reader).then(question);
    following.last = answer.catch(() => undefined);
    return answer;
  }

  /**
   * Discards the cached incremental reader if it reads one of `tapes`, the events of branches that have been closed.
   */
  leave(tapes: readonly Tape[]): void {
    if (this.#following && tapes.includes(this.#following.tape)) this.#following = null;
  }
}
