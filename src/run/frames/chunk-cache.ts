/**
 * The page's LRU cache of chunks (blocks of consecutive events, fetched from the worker). It loads the chunk under the
 * playhead, and prefetches the next one in the direction of playback.
 */
import type { BranchId, EventChunk, ChunkRequest, RunId, Simulator } from '../../../workers/service/contract.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { assignGlyphs } from '../../base/protocols/appearance.ts';
import { eventInChunk, indexOf } from './frame.ts';
import { lastIndexWhere } from '../../../workers/core/util/binary-search.ts';

type Slot = 'current' | 'ahead';

export type ChunkCacheOptions = {
  readonly run: RunId;
  readonly ask: Simulator['chunk'];
  /**
   * The number of events in a chunk. Chunks begin at multiples of this number, so each event is in exactly one chunk.
   */
  readonly length: number;
  /** The number of chunks to keep; the least recently used is evicted first. */
  readonly keep: number;
  /** Called when a chunk has arrived, or is known not to exist. */
  readonly changed: () => void;
};

export class ChunkCache {
  private readonly options: ChunkCacheOptions;
  /** The loaded chunks by branch and number, least recently used first. */
  private readonly loaded = new Map<string, EventChunk>();
  private readonly asked: { [slot in Slot]: ChunkRequest | null } = { current: null, ahead: null };
  /** For each branch, the first event that is known not to exist. */
  private readonly ends = new Map<BranchId, number>();
  /** The pending `load` calls. All are woken by the worker's next answer, whichever chunk that answer holds. */
  private waiting: { readonly resolve: () => void; readonly reject: (reason: unknown) => void }[] = [];
  private run: RunId;
  private watch: NodeId | null = null;

  constructor(options: ChunkCacheOptions) {
    this.options = options;
    this.run = options.run;
  }

  /** Empties the cache, and switches it to the id that the run got when it was reopened in a new worker. */
  reopen(run: RunId): void {
    this.run = run;
    this.forget();
  }

  /** Drops all loaded chunks and pending requests. */
  forget(): void {
    this.loaded.clear();
    this.ends.clear();
    this.asked.current = null;
    this.asked.ahead = null;
  }

  /**
   * Abandons the pending request for the playhead's chunk. The worker answers a cancelled request with null, which
   * would otherwise be mistaken for the end of the run.
   */
  giveUp(): void {
    this.asked.current = null;
    for (const { resolve } of this.waiting.splice(0)) resolve();
  }

  /** The chunk that contains `event`; fetches it from the worker if it is not cached. */
  async load(branch: BranchId, event: number): Promise<EventChunk> {
    for (;;) {
      const chunk = this.get(branch, event);
      if (chunk) return chunk;
      this.request('current', branch, this.number(event));
      await new Promise<void>((resolve, reject) => this.waiting.push({ resolve, reject }));
    }
  }

  /**
   * Sets the node whose inspector panels the worker includes in each chunk. Chunks cached for another node stay usable
   * until they have been fetched again.
   */
  setWatch(node: NodeId | null): void {
    this.watch = node;
  }

  /** The loaded chunk that holds this event, if any. For event −1, the first chunk. */
  get(branch: BranchId, event: number): EventChunk | null {
    const key = this.key(branch, this.number(event));
    const chunk = this.loaded.get(key);
    if (!chunk || event > lastEvent(chunk)) return null;
    this.loaded.delete(key);
    this.loaded.set(key, chunk);
    return chunk;
  }

  /** The time of an event (0 for event −1, the start); null if the event is not loaded or does not exist. */
  timeOf(branch: BranchId, event: number): Nanoseconds | null {
    const chunk = this.get(branch, event);
    return chunk && (eventInChunk(chunk, event)?.time ?? chunk.opening.time);
  }

  /** The time of the event after this one; null if that event is not loaded or does not exist. */
  timeAfter(branch: BranchId, event: number): Nanoseconds | null {
    const chunk = this.get(branch, event);
    return chunk && (eventInChunk(chunk, event + 1)?.time ?? chunk.nextTime);
  }

  /**
   * Searches the cached chunks from event `from` (exclusive) in `direction` for an event that passes `isWanted`. If the
   * search reaches an event that is not cached, returns that event's number with `found: false`.
   */
  find(
    branch: BranchId,
    isWanted: (event: TapeEvent, chunk: EventChunk) => boolean,
    from: number,
    direction: 1 | -1,
  ): { readonly event: number; readonly found: boolean } {
    for (let event = from + direction; ; event += direction) {
      const chunk = event < 0 ? null : this.get(branch, event);
      if (!chunk) return { event, found: false };
      if (isWanted(eventInChunk(chunk, event)!, chunk)) return { event, found: true };
    }
  }

  /** The number of the last event at or before `time`: −1 if there is none, null if no cached chunk covers `time`. */
  locate(branch: BranchId, time: Nanoseconds): number | null {
    for (const chunk of this.loaded.values()) {
      if (chunk.branch !== branch || !covers(chunk, time)) continue;
      return chunk.opening.event + 1 + lastIndexWhere(chunk.events, (event) => event.time <= time);
    }
    return null;
  }

  /**
   * Requests the chunk that contains `event`; once that is cached, prefetches the next chunk in `direction`, if any.
   * @returns whether the chunk of `event` is cached, with the panels of the node that is now watched
   */
  want(branch: BranchId, event: number, direction: 1 | 0 | -1): boolean {
    const number = this.number(event);
    if (!this.fresh(branch, number)) {
      this.request('current', branch, number);
      return false;
    }
    const ahead = number + direction;
    if (ahead >= 0 && !this.isBeyondEnd(branch, ahead * this.options.length) && !this.fresh(branch, ahead)) {
      this.request('ahead', branch, ahead);
    }
    return true;
  }

  /**
   * Requests the chunk of `event + 1`, but only once the chunk of `event` is cached: otherwise the two requests would
   * cancel each other in every animation frame.
   */
  wantNext(branch: BranchId, event: number): void {
    this.want(branch, this.fresh(branch, this.number(event)) ? event + 1 : event, 1);
  }

  /**
   * The number of events in a branch (so the first event number that does not exist); null while its end is unknown.
   */
  end(branch: BranchId): number | null {
    return this.ends.get(branch) ?? null;
  }

  /** Whether the branch is known to end before `event`. */
  isBeyondEnd(branch: BranchId, event: number): boolean {
    const end = this.end(branch);
    return end !== null && event >= end;
  }

  private number(event: number): number {
    return Math.floor(Math.max(0, event) / this.options.length);
  }

  private key(branch: BranchId, number: number): string {
    return `${branch}:${number}`;
  }

  private fresh(branch: BranchId, number: number): boolean {
    const chunk = this.loaded.get(this.key(branch, number));
    return chunk !== undefined && chunk.watch === this.watch;
  }

  private isAsked(slot: Slot, branch: BranchId, number: number): boolean {
    const asked = this.asked[slot];
    return asked?.branch === branch && asked.first === number * this.options.length && asked.watch === this.watch;
  }

  private request(slot: Slot, branch: BranchId, number: number): void {
    // A chunk that has already been requested, for the playhead or as a prefetch, is not requested again.
    if (this.isAsked('current', branch, number) || this.isAsked('ahead', branch, number)) return;
    const { length, ask } = this.options;
    const request: ChunkRequest = { run: this.run, branch, first: number * length, length, watch: this.watch };
    this.asked[slot] = request;
    ask(request, slot).then(
      (chunk) => this.receive(slot, request, chunk),
      // The worker has failed. `worker/client.ts` tells the user; here, only the pending `load` calls are rejected.
      (reason: unknown) => {
        for (const { reject } of this.waiting.splice(0)) reject(reason);
      },
    );
  }

  private receive(slot: Slot, request: ChunkRequest, chunk: EventChunk | null): void {
    // A newer request has replaced this one, so its answer is ignored.
    if (this.asked[slot] !== request) return;
    this.asked[slot] = null;
    if (chunk) {
      // Indexed now, the chunk's first frame takes no longer than the others.
      indexOf(chunk);
      assignGlyphs(chunk.events);
      const key = this.key(chunk.branch, this.number(request.first));
      this.loaded.delete(key);
      this.loaded.set(key, chunk);
      // A chunk with no event after it, or with fewer events than requested, is the last of its branch.
      if (chunk.nextTime === null || chunk.events.length < request.length) {
        this.ends.set(chunk.branch, lastEvent(chunk) + 1);
      }
    } else {
      this.ends.set(request.branch, Math.min(request.first, this.ends.get(request.branch) ?? Infinity));
    }
    for (const key of [...this.loaded.keys()].slice(0, Math.max(0, this.loaded.size - this.options.keep))) {
      this.loaded.delete(key);
    }
    for (const { resolve } of this.waiting.splice(0)) resolve();
    this.options.changed();
  }
}

/** The number of the last event that a chunk holds. */
export function lastEvent(chunk: EventChunk): number {
  return chunk.opening.event + chunk.events.length;
}

/**
 * Whether the last event at or before `time` is in this chunk. The first chunk also covers the time before any event.
 */
function covers(chunk: EventChunk, time: Nanoseconds): boolean {
  const first = chunk.events[0];
  const from = chunk.opening.event === -1 ? 0 : (first?.time ?? Infinity);
  return time >= from && (chunk.nextTime === null || time < chunk.nextTime);
}
