/** The `self` of a process during exploration: no time passes, and effects are only collected. */
import type { Json } from '../../core/util/json.ts';
import type { DrawKey, Interface, Self } from '../../core/model/protocol.ts';
import type { LinkId, NodeId, Topology } from '../../core/model/topology.ts';

export type Sent = { readonly to: NodeId; readonly message: Json };

/** A random choice among so many values is tried with each; a wider one with its lowest and highest value. */
export const CHOICES_MAX = 16;

/** The inputs of a handler that exploration cannot enumerate in full. */
export type Fixed = 'random' | 'clock';

/** A handler's draw: the value that it got, and the next one to try, if there is one. */
export type Draw = { readonly value: number; readonly next: number | null };

export class ExploringSelf implements Self<Json, Json, string> {
  readonly id: NodeId;
  readonly config: Json;
  readonly links: readonly Interface[];
  readonly peers: readonly NodeId[];
  readonly #topology: Topology;
  readonly #bugs: ReadonlySet<string>;
  // A timer can fire at any moment, so clock readings carry no information.
  readonly now = 0;
  readonly monotonic = 0;
  readonly followers = [];
  readonly isUnwatched = true;
  sent: Sent[] = [];
  /** The keys of the notes that the process has written. */
  notes: string[] = [];
  timers = new Set<string>();
  disk: Json | undefined;
  draws: Draw[] = [];
  readonly fixed = new Set<Fixed>();
  /** The values of the first draws; all later ones give 0. */
  #given: readonly number[] = [];

  constructor(id: NodeId, config: Json, peers: readonly NodeId[], topology: Topology, bugs: ReadonlySet<string>) {
    this.id = id;
    this.config = config;
    this.peers = peers;
    this.#topology = topology;
    this.#bugs = bugs;
    this.links = topology.links.flatMap(({ id: link, ends, directions }) => {
      const side = ends.indexOf(id);
      return side < 0
        ? []
        : [{ link, neighbour: ends[1 - side]!, cost: directions[side === 0 ? 0 : 1].cost, up: true }];
    });
  }

  /** Called before each handler with the process's current timers and disk. */
  begin(timers: readonly string[], disk: Json | undefined, given: readonly number[]): void {
    this.#given = given;
    this.draws = [];
    this.sent = [];
    this.notes = [];
    this.timers = new Set(timers);
    this.disk = disk;
  }

  map(): Topology {
    return this.#topology;
  }
  isLinkUsable(): boolean {
    return true;
  }
  bug(name: string): boolean {
    return this.#bugs.has(name);
  }
  dependOnClock(): void {
    this.fixed.add('clock');
  }
  random(below: number): number {
    const value = this.#given[this.draws.length] ?? 0;
    if (below > CHOICES_MAX) this.fixed.add('random');
    this.draws.push({ value, next: value >= below - 1 ? null : below > CHOICES_MAX ? below - 1 : value + 1 });
    return value;
  }
  draw(_of: DrawKey, below: number): number {
    return this.random(below);
  }
  send(to: NodeId, message: Json, _link?: LinkId): void {
    this.sent.push({ to, message });
  }
  sendInBackground(to: NodeId, message: Json): void {
    this.send(to, message);
  }
  setTimer(timer: string): void {
    this.timers.add(timer);
  }
  clearTimer(timer: string): void {
    this.timers.delete(timer);
  }
  persist(disk: Json): void {
    this.disk = disk;
  }
  sync(): void {}
  exit(): void {}
  // There is no other process on the node: `explore` takes one protocol.
  tell(): void {}
  deliver(): void {}
  abandon(): void {}
  installRoutes(): void {}
  note(key: string): void {
    this.notes.push(key);
  }
}
