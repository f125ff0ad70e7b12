import type { NoteKey, Notes } from '../../../core/model/note.ts';
import type { Self } from '../../../core/model/protocol.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { timersOf } from './connection-key.ts';
import type { Config, ConnectionEffects, Segment, State, Timer } from './state.ts';

export type Process = Self<Config, Segment, string>;

/** Turns the effects of one connection into effects of its node's TCP process. */
export class ProcessEffects implements ConnectionEffects {
  readonly #self: Process;
  readonly #peer: NodeId;

  readonly key: string;
  readonly reads: boolean;
  readonly initial: number;

  constructor(self: Process, key: string, peer: NodeId, { reads, initial }: State) {
    this.reads = reads;
    this.initial = initial;
    this.#self = self;
    this.key = key;
    this.#peer = peer;
  }

  get now(): Nanoseconds {
    return this.#self.monotonic;
  }

  get node(): NodeId {
    return this.#self.id;
  }

  get config(): Config {
    return this.#self.config;
  }

  bug(name: string): boolean {
    return this.#self.bug(name);
  }

  emit(segment: Segment, isBackground: boolean): void {
    this.#self.send(this.#peer, segment, undefined, isBackground);
  }

  arm(timer: Timer, delay: Nanoseconds, isBackground: boolean): void {
    this.#self.setTimer(timersOf(this.key)[timer], delay, isBackground);
  }

  disarm(timer: Timer): void {
    this.#self.clearTimer(timersOf(this.key)[timer]);
  }

  note<Key extends NoteKey>(key: Key, args: Notes[Key]): void {
    this.#self.note(key, args);
  }
}
