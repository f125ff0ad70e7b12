/**
 * What a process may use and do while every order of events is tried: no time passes, and its effects are only
 * collected.
 */
import type { Json } from '../../core/util/json.ts';
import type { DrawKey, Interface, Self } from '../../core/model/protocol.ts';
import type { LinkId, NodeId, Topology } from '../../core/model/topology.ts';

export type Sent = { readonly to: NodeId; readonly message: Json };

export class ExploringSelf implements Self<Json, Json, string> {
  readonly id: NodeId;
  readonly config: Json;
  readonly links: readonly Interface[];
  readonly peers: readonly NodeId[];
  readonly #topology: Topology;
  readonly #bugs: ReadonlySet<string>;
  // A timer can elapse at any moment, so no reading of a clock tells anything.
  readonly now = 0;
  readonly monotonic = 0;
  readonly followers = [];
  sent: Sent[] = [];
  /** Keys of what it has said of itself. */
  notes: string[] = [];
  timers = new Set<string>();
  disk: Json | undefined;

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

  /** Before each handler: what the process has set and written so far. */
  begin(timers: readonly string[], disk: Json | undefined): void {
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
  // How long something waits changes nothing here; a draw that decides anything else is explored for its lowest outcome
  // only.
  random(): number {
    return 0;
  }
  draw(_of: DrawKey, _below: number): number {
    return 0;
  }
  send(to: NodeId, message: Json, _link?: LinkId): void {
    this.sent.push({ to, message });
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
