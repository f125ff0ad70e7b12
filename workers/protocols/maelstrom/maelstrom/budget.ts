/** The memory of a run's transcripts. A keyframe can be dropped and computed again; a node's inputs cannot. */
import type { NodeOutput } from '../node.ts';

/** Estimated bytes, for all nodes and branches of a run. */
export const TRANSCRIPT_BUDGET = 500_000_000;

// Sizes in V8 on 64 bits. Parsed JSON is larger than its text.
const STEP_BYTES = 400;
const LINE_BYTES = 40;
const PARSED_BYTES_PER_CHARACTER = 2;

const bytesOf = (lines: readonly string[], perCharacter: number): number =>
  lines.reduce((bytes, line) => bytes + LINE_BYTES + perCharacter * line.length, 0);

export class Budget {
  /** The nodes that have started. One that starts again without a crash belongs to the next run. */
  readonly nodes = new Set<string>();
  readonly #limit: number;
  #bytes = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  get isHalfSpent(): boolean {
    return this.#bytes > this.#limit / 2;
  }

  spend({ lines, log }: NodeOutput): void {
    this.#bytes += STEP_BYTES + bytesOf(lines, PARSED_BYTES_PER_CHARACTER) + bytesOf(log, 1);
  }

  /** @throws an error with which the kernel halts the run: the node is not at fault, so there is no verdict */
  check(): void {
    if (this.#bytes <= this.#limit) return;
    const halt = { key: 'code.transcript', args: { megabytes: this.#limit / 1e6 } };
    throw Object.assign(new Error(halt.key), halt);
  }
}
