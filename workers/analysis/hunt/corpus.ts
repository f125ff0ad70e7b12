/** The checkpoints from which a guided search goes on: for each feature, the one that has reached it with the fewest faults. */
import type { TapeEvent } from '../../core/model/event.ts';
import type { Checkpoint } from './faulty-run.ts';
import type { Shape } from './steps.ts';

/** `depth` counts the runs with faults that have led to the step. */
export type ReachedStep = { readonly event: TapeEvent; readonly shape: Shape; readonly depth: number };

/** A step, and the checkpoint right after it. */
export type Start = ReachedStep & { readonly checkpoint: Checkpoint };

export type Entry = {
  readonly feature: string;
  readonly start: Start;
  /** The runs that have had the feature. */
  reached: number;
  /** The features from whose checkpoints those runs went on. A feature that follows easily from a rare one is rare too. */
  readonly sources: Set<string>;
  /** The runs that have gone on from `start`. */
  uses: number;
};

/** A feature with this many sources is common, and further ones are not kept. */
const SOURCES_MAX = 100;
/** All checkpoints together copy at most this many processes and links, which bounds their memory. */
const RECORDS_MAX = 200_000;

export class Corpus {
  readonly #entries = new Map<string, Entry>();

  /** The feature that was picked last, from which the present run has gone on. */
  #source = '';

  get size(): number {
    return this.#entries.size;
  }

  /**
   * @param features those that a run has for the first time, after `faults` faults
   * @param startHere makes a checkpoint of the present step
   * @returns the first feature that no run has had before
   */
  add(features: readonly string[], faults: number, startHere: () => Start): string | undefined {
    const unknown = features.find((feature) => !this.#entries.has(feature));
    let start: Start | undefined;
    for (const feature of features) {
      const entry = this.#entries.get(feature);
      if (entry) entry.reached++;
      if (entry && entry.sources.size < SOURCES_MAX) entry.sources.add(this.#source);
      if (entry ? faults >= entry.start.checkpoint.rules.length : this.#isFull()) continue;
      start ??= startHere();
      this.#entries.set(feature, entry ? { ...entry, start, uses: 0 } : this.#newEntry(feature, start));
    }
    return this.#isFull() ? undefined : unknown;
  }

  /**
   * Keeps the checkpoint of the fault that has led to a feature. Further faults can then come between the two, such as an
   * election while a delayed vote is in flight.
   */
  addEarlier(feature: string, start: Start): void {
    this.#entries.set(`before ${feature}`, this.#newEntry(feature, start));
  }

  /** Draws an entry in proportion to its weight, and counts the use. */
  pick(fraction: number, weigh: (entry: Entry) => number): Entry | undefined {
    const entries = [...this.#entries.values()];
    let total = 0;
    const bounds = entries.map((entry) => (total += weigh(entry)));
    const entry = entries[bounds.findIndex((bound) => bound > fraction * total)];
    if (entry) entry.uses++;
    this.#source = entry?.feature ?? '';
    return entry;
  }

  #newEntry(feature: string, start: Start): Entry {
    return { feature, start, reached: 1, sources: new Set([this.#source]), uses: 0 };
  }

  #isFull(): boolean {
    const world = this.#entries.values().next().value?.start.checkpoint.world;
    return world !== undefined && this.size * (world.processes.length + world.links.length) >= RECORDS_MAX;
  }
}
