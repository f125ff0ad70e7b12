/**
 * The digest of a tape: SHA-256, chained over blocks of 1,024 events.
 *
 * An event's canonical line is the event's JSON with the keys in tape order, without notes, view and state. A block's
 * text is the canonical lines of its events, each ended by a newline. A block's digest is the SHA-256 of the previous
 * block's digest (64 hex digits; empty for the first block) followed by the block's text.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { TapeEvent } from '../model/event.ts';

export const BLOCK_EVENTS = 1024;

/** An event as the digest sees it. Written out key by key, because spreading costs as much as the JSON. */
export function canonicalLine({ event, time, cause, node, process, by, input, effects: all }: TapeEvent): string {
  const effects = all.filter((effect) => effect.kind !== 'note');
  // JSON leaves out a `by` that is undefined.
  return JSON.stringify({ event, time, cause, node, process, by, input, effects });
}

/** SHA-256 of a text's UTF-8, as 64 hex digits. */
type Hash = (text: string) => string;

const portableHash: Hash = (text) => bytesToHex(sha256(utf8ToBytes(text)));

/** A digest being built. `blocks` are the digests after each full block, so that branches can share them. */
export class Digest {
  readonly blocks: string[];
  readonly #hash: Hash;
  #text = '';
  #events = 0;

  /** @param blocks The digests of the full blocks from which to continue. */
  constructor(blocks: readonly string[] = [], hash: Hash = portableHash) {
    this.#hash = hash;
    this.blocks = blocks.slice();
  }

  /** The number of events added so far. */
  get events(): number {
    return this.blocks.length * BLOCK_EVENTS + this.#events;
  }

  add(event: TapeEvent): void {
    this.#text += `${canonicalLine(event)}\n`;
    if (++this.#events < BLOCK_EVENTS) return;
    this.blocks.push(this.#block());
    this.#text = '';
    this.#events = 0;
  }

  #block(): string {
    return this.#hash((this.blocks.at(-1) ?? '') + this.#text);
  }

  /** The digest of all events so far, as 64 hex digits. */
  value(): string {
    return this.#events > 0 || this.blocks.length === 0 ? this.#block() : this.blocks.at(-1)!;
  }
}
