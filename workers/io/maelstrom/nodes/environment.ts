/** The environment of every sandboxed node: randomness, a clock, and output streams. */
import { sha256 } from '@noble/hashes/sha2.js';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeFailure, NodeOutput } from '../../../protocols/maelstrom/node.ts';

/** Characters that a node may print after one input, on stdout and on stderr each. */
export const OUTPUT_MAX = 8_000_000;
/** Lines on stdout after one input. */
export const LINES_MAX = 50_000;
/** The wall clock at the start of a run: 1 January 2025, UTC (ns). */
const EPOCH = 1_735_689_600_000_000_000n;

/** The block of 32 random bytes with this number. */
export function randomBlock(seed: number, index: number): Uint8Array {
  const input = new DataView(new ArrayBuffer(8));
  input.setUint32(0, seed);
  input.setInt32(4, index);
  return sha256(new Uint8Array(input.buffer));
}

/**
 * The offset from a node's time to its wall clock (ns). Real processes never start in the same nanosecond, and many
 * seed their random numbers with that time. So each wall clock is ahead by a different fraction of a millisecond.
 */
export function wallClockOffset(seed: number): bigint {
  return EPOCH + BigInt(new DataView(randomBlock(seed, -1).buffer).getUint32(0) % MILLISECOND);
}

/** Splits a program's output into lines. */
class LineBuffer {
  lines: string[] = [];
  /** Characters since the lines were last taken. */
  written = 0;
  unfinished = '';

  write(text: string): void {
    this.written += text.length;
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.lines.push(this.unfinished + text.slice(start, end));
      this.unfinished = '';
      start = end + 1;
    }
    this.unfinished += text.slice(start);
  }

  take(): string[] {
    const { lines } = this;
    this.lines = [];
    this.written = this.unfinished.length;
    return lines;
  }
}

/** Collects a node's output until it is taken. Nothing counts after the first failure. */
export class Output {
  failure: NodeFailure | undefined;
  private readonly stdout = new LineBuffer();
  private readonly stderr = new LineBuffer();

  write(stream: 'stdout' | 'stderr', text: string): void {
    if (this.failure) return;
    const buffer = this[stream];
    buffer.write(text);
    const hasTooManyLines = this.stdout.lines.length > LINES_MAX;
    if (!hasTooManyLines && buffer.written <= OUTPUT_MAX) return;
    this.fail({ kind: 'flood', what: hasTooManyLines ? `${LINES_MAX} lines` : `${OUTPUT_MAX / 1_000_000} MB` });
    buffer.lines = [];
    buffer.unfinished = '';
  }

  fail(failure: NodeFailure): void {
    if (this.stderr.unfinished && !this.failure) this.stderr.write('\n');
    this.failure ??= failure;
  }

  take(timer: number | null): NodeOutput {
    const [lines, log] = [this.stdout.take(), this.stderr.take()];
    return this.failure ? { lines, log, timer: null, failure: this.failure } : { lines, log, timer };
  }
}
