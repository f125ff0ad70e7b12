/**
 * The digest of a run's events: SHA-256, chained over blocks of 1,024 events.
 *
 * An event's canonical line is its JSON with the keys in the order of `canonicalEvent`, without notes, display
 * data (`view`) and process state. A block's text is the canonical lines of its events, each ended by a newline. A
 * block's digest is the SHA-256 of the previous block's digest (64 hex digits; empty for the first block) followed by
 * the block's text.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { TapeEvent } from '../model/event.ts';

export const BLOCK_EVENTS = 1024;

/** The fields of an event that the digest covers. Avoids object spread, which would cost as much as the serialising. */
export function canonicalEvent({ event, time, cause, node, process, by, input, effects }: TapeEvent): object {
  // If `by` is undefined, `JSON.stringify` omits the key, so the hashed text does not contain it.
  return { event, time, cause, node, process, by, input, effects: effects.filter(({ kind }) => kind !== 'note') };
}

/** Accumulates and hashes the text of one block of events. The command line uses a faster, Node-only implementation. */
export interface BlockText {
  /** Appends the value's JSON and a newline. */
  add(value: object): void;
  /** SHA-256 of `previous` followed by the text, as 64 hex digits. */
  hash(previous: string): string;
  clear(): void;
}

function portableText(): BlockText {
  let text = '';
  return {
    add: (value) => void (text += `${JSON.stringify(value)}\n`),
    hash: (previous) => bytesToHex(sha256(utf8ToBytes(previous + text))),
    clear: () => void (text = ''),
  };
}

/**
 * Computes a run's digest, a hash chained over blocks of events, one event at a time. `blocks` has the digest after
 * each full block, so that a forked branch can resume from there.
 */
export class Digest {
  readonly blocks: string[];
  readonly #text: BlockText;
  #events = 0;

  /** @param blocks The digests of the full blocks from which to continue. */
  constructor(blocks: readonly string[] = [], text = portableText()) {
    this.#text = text;
    this.blocks = blocks.slice();
  }

  /** The number of events hashed so far. */
  get events(): number {
    return this.blocks.length * BLOCK_EVENTS + this.#events;
  }

  add(event: TapeEvent): void {
    this.#text.add(canonicalEvent(event));
    if (++this.#events < BLOCK_EVENTS) return;
    this.blocks.push(this.#block());
    this.#text.clear();
    this.#events = 0;
  }

  #block(): string {
    return this.#text.hash(this.blocks.at(-1) ?? '');
  }

  /** The digest of all events so far, as 64 hex digits. */
  value(): string {
    return this.#events > 0 || this.blocks.length === 0 ? this.#block() : this.blocks.at(-1)!;
  }
}
