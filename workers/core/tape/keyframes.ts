/** Stores the keyframes (simulation snapshots to seek from) of all branches of a run, within one memory budget. */
import { worldBytes } from './keyframe-size.ts';
import { copyWorld, type World } from '../kernel/world.ts';

/**
 * The number of events between two keyframes (simulation snapshots). A multiple of `BLOCK_EVENTS`, the number of events
 * that the run's digest hashes at a time.
 */
export const KEYFRAME_GAP = 2048;
/**
 * A keyframe copies a record for each node and link, so a network with more nodes and links than this gets keyframes
 * half as often.
 */
const SMALL_NETWORK_MAX = 256;
/** The default memory budget for keyframes, in bytes. */
export const KEYFRAME_BUDGET = 256 * 1024 * 1024;

/** A snapshot of the whole simulation state before event `event`. Never modified: replay continues from a copy. */
export type Keyframe = Readonly<World>;

/** The keyframes of one branch, in event order. */
export type Strip = { keyframes: Keyframe[] };

/**
 * A keyframe's estimated memory in bytes: what it `added` on top of the previous keyframe, and what is `freed` if it is
 * dropped.
 */
type Cost = { added: number; freed: number };

/**
 * Stores keyframes (simulation snapshots) within a memory budget. It evicts the keyframe that frees the most memory per
 * event that a seek must then replay. With equal sizes, every second keyframe is evicted; in practice, most evictions
 * happen where the state changes fastest, as when a network starts.
 */
export class KeyframeStore {
  #budget: number;
  readonly #gap: number;
  readonly #strips = new Set<Strip>();
  readonly #costs = new Map<Keyframe, Cost>();
  #bytes = 0;

  /**
   * @param budget The memory budget, in estimated bytes.
   * @param gap The number of events between two keyframes in a small network.
   */
  constructor(budget: number = KEYFRAME_BUDGET, gap: number = KEYFRAME_GAP) {
    this.#budget = budget;
    this.#gap = gap;
  }

  /** Estimated bytes of all keyframes. */
  get bytes(): number {
    return this.#bytes;
  }

  get count(): number {
    return this.#costs.size;
  }

  /** Creates the keyframe list of a new branch, starting with the keyframes that the branch shares with its parent. */
  open(keyframes: readonly Keyframe[]): Strip {
    const strip = { keyframes: keyframes.slice() };
    this.#strips.add(strip);
    return strip;
  }

  /** Drops the keyframes of a branch, except those that another branch shares. */
  close(strip: Strip): void {
    this.#strips.delete(strip);
    const shared = new Set([...this.#strips].flatMap(({ keyframes }) => keyframes));
    for (const keyframe of strip.keyframes.filter((each) => !shared.has(each))) {
      this.#bytes -= this.#costs.get(keyframe)?.added ?? 0;
      this.#costs.delete(keyframe);
    }
  }

  /**
   * Snapshots the simulation state if its event number is a multiple of the keyframe interval and has no keyframe yet.
   */
  keep(strip: Strip, world: World): void {
    const last = strip.keyframes.at(-1);
    const gap = world.nodes.length + world.links.length > SMALL_NETWORK_MAX ? 2 * this.#gap : this.#gap;
    if (world.event % gap !== 0 || (last && last.event >= world.event) || !this.#strips.has(strip)) return;
    const keyframe = copyWorld(world);
    strip.keyframes.push(keyframe);
    this.#costs.set(keyframe, { added: 0, freed: 0 });
    this.#measure(keyframe, last);
    this.#dropBeyondBudget(keyframe);
  }

  /** Sets the memory budget (estimated bytes), and drops keyframes to meet it. Each branch keeps its first and last. */
  limit(budget: number): void {
    this.#budget = budget;
    this.#dropBeyondBudget();
  }

  #dropBeyondBudget(newest?: Keyframe): void {
    while (this.#bytes > this.#budget && this.#dropOne(newest)) continue;
  }

  /**
   * Estimates the bytes that a keyframe adds to the previous one, and the bytes that dropping the previous one would
   * free.
   */
  #measure(keyframe: Keyframe, before: Keyframe | undefined): void {
    const { added, replaced } = worldBytes(keyframe, before);
    const cost = this.#costs.get(keyframe)!;
    this.#bytes += added - cost.added;
    cost.added = added;
    const costBefore = before && this.#costs.get(before);
    if (costBefore) costBefore.freed = Math.min(costBefore.added, replaced);
  }

  /**
   * Drops the least useful keyframe, but never the first or last of a branch.
   * @param newest A keyframe that must stay too.
   * @returns whether a keyframe could be dropped
   */
  #dropOne(newest: Keyframe | undefined): boolean {
    let worst: { readonly before: Keyframe; readonly keyframe: Keyframe; readonly after: Keyframe } | null = null;
    let worstScore = 0;
    for (const { keyframes } of this.#strips) {
      for (let at = 1; at < keyframes.length - 1; at++) {
        const before = keyframes[at - 1]!;
        const keyframe = keyframes[at]!;
        const after = keyframes[at + 1]!;
        const score = this.#costs.get(keyframe)!.freed / (after.event - before.event);
        if (score <= worstScore || keyframe === newest) continue;
        worstScore = score;
        worst = { before, keyframe, after };
      }
    }
    if (!worst) return false;
    const { before, keyframe, after } = worst;
    for (const strip of this.#strips) strip.keyframes = strip.keyframes.filter((candidate) => candidate !== keyframe);
    this.#bytes -= this.#costs.get(keyframe)!.added;
    this.#costs.delete(keyframe);
    this.#measure(after, before);
    return true;
  }
}
