/**
 * A few Raft servers without a network, for tests: messages stay in flight until the test delivers or drops them, and
 * time passes only on request.
 */
import type { NoteArgs } from '../../../../core/model/event.ts';
import type { Json } from '../../../../core/util/json.ts';
import type { Interface, Self } from '../../../../core/model/protocol.ts';
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId, Topology } from '../../../../core/model/topology.ts';
import type { LogNotification } from '../../../shared/layers/replicated-log.ts';
import { raft } from '../protocol.ts';
import type { Config, Disk, Message, Request, State, Timer } from '../state.ts';

export type Flying = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly sentAt: Nanoseconds;
};

/** One recorded result of a step. */
export type Outcome =
  | { readonly kind: 'note'; readonly node: NodeId; readonly key: string; readonly args: NoteArgs }
  | { readonly kind: 'send'; readonly from: NodeId; readonly to: NodeId; readonly message: Message }
  | { readonly kind: 'tell'; readonly node: NodeId; readonly told: LogNotification };

/** One server's fake `Self`. */
class Surroundings implements Self<Config, Message, Timer> {
  readonly links: readonly Interface[] = [];
  readonly timers = new Map<Timer, { readonly at: Nanoseconds; readonly order: number }>();
  readonly id: NodeId;
  config: Config;
  readonly #cluster: Cluster;
  written: Disk | undefined;
  synced: Disk | undefined;
  #draws = 0;

  constructor(id: NodeId, config: Config, cluster: Cluster) {
    this.id = id;
    this.config = config;
    this.#cluster = cluster;
  }

  get now(): Nanoseconds {
    return this.#cluster.now;
  }
  readonly followers = [];
  get monotonic(): Nanoseconds {
    return this.#cluster.now;
  }
  get peers(): readonly NodeId[] {
    return this.#cluster.ids;
  }
  map(): Topology {
    return { nodes: [], links: [] };
  }
  isLinkUsable(): boolean {
    return true;
  }
  bug(name: string): boolean {
    return this.#cluster.bugs.has(name);
  }
  /**
   * Deterministic draws: of n servers the first draws 0, the second 1/n of the range, and so on. Each further draw
   * moves on by 1/n.
   */
  random(below: number): number {
    const place = this.#cluster.ids.indexOf(this.id) + this.#draws++;
    return Math.floor((below * (place % this.#cluster.ids.length)) / this.#cluster.ids.length);
  }
  /** Raft uses only `random`, never keyed draws. */
  draw(): number {
    return 0;
  }
  send(to: NodeId, message: Message): void {
    this.#cluster.sent(this.id, to, message);
  }
  sendInBackground(to: NodeId, message: Message): void {
    this.send(to, message);
  }
  setTimer(timer: Timer, delay: Nanoseconds): void {
    this.timers.set(timer, { at: this.now + delay, order: this.#cluster.nextOrder() });
  }
  clearTimer(timer: Timer): void {
    this.timers.delete(timer);
  }
  persist(disk: Json, synced = true): void {
    this.written = disk as Disk;
    if (synced) this.synced = this.written;
  }
  exit(): void {}

  sync(): void {
    this.synced = this.written;
  }
  tell(_layer: string, data: Json): void {
    this.#cluster.happened({ kind: 'tell', node: this.id, told: data as LogNotification });
  }
  installRoutes(): void {}
  deliver(): void {}
  abandon(): void {}
  note(key: string, args: NoteArgs): void {
    this.#cluster.happened({ kind: 'note', node: this.id, key, args });
  }
}

export type Server = { readonly self: Surroundings; state: State | null };

/** How long a message takes when time runs (`run`). */
const LATENCY = MILLISECOND;

export class Cluster {
  now: Nanoseconds = 0;
  flying: Flying[] = [];
  readonly bugs = new Set<string>();
  readonly servers = new Map<NodeId, Server>();
  /** Pairs of servers between which nothing gets through. */
  readonly apart = new Set<string>();
  readonly #outcomes: Outcome[] = [];
  #order = 0;

  get ids(): readonly NodeId[] {
    return [...this.servers.keys()];
  }

  server(id: NodeId): Server {
    const server = this.servers.get(id);
    if (!server) throw new Error(`There is no server ${id}`);
    return server;
  }

  nextOrder(): number {
    return this.#order++;
  }
  happened(outcome: Outcome): void {
    this.#outcomes.push(outcome);
  }
  sent(from: NodeId, to: NodeId, message: Message): void {
    this.flying.push({ from, to, message, sentAt: this.now });
    this.happened({ kind: 'send', from, to, message });
  }

  /** The outcomes since the last call. */
  takeOutcomes(): Outcome[] {
    return this.#outcomes.splice(0);
  }

  /** Servers that know of each other when they start. */
  add(ids: readonly NodeId[], config: (id: NodeId) => Config): void {
    for (const id of ids) this.servers.set(id, { self: new Surroundings(id, config(id), this), state: null });
    for (const id of ids) this.start(id);
  }

  start(id: NodeId): void {
    const server = this.server(id);
    server.state = raft.start(server.self, server.self.config, server.self.synced);
  }

  /** Loses the volatile state and all unsynced writes. */
  crash(id: NodeId): void {
    const server = this.server(id);
    server.state = null;
    server.self.timers.clear();
  }

  request(id: NodeId, request: Request): void {
    const server = this.server(id);
    if (!server.state) return;
    // A snapshot's content comes from the state machine.
    server.state =
      request.kind === 'snapshot'
        ? raft.told!(server.self, server.state, 'kv', request)
        : raft.request!(server.self, server.state, request);
  }

  /** @returns whether the message arrived */
  deliver(flying: Flying): boolean {
    this.flying = this.flying.filter((other) => other !== flying);
    const server = this.servers.get(flying.to);
    if (!server?.state || this.apart.has(`${flying.from} ${flying.to}`)) return false;
    server.state = raft.receive(server.self, server.state, flying.from, flying.message, null);
    return true;
  }

  expire(id: NodeId, timer: Timer): void {
    const server = this.server(id);
    server.self.timers.delete(timer);
    if (server.state) server.state = raft.expire!(server.self, server.state, timer);
  }

  /** The next timer that runs out, the earliest first, then the one that was set first. */
  nextTimer(): { readonly id: NodeId; readonly timer: Timer; readonly at: Nanoseconds } | null {
    const timers = [...this.servers].flatMap(([id, { self }]) =>
      [...self.timers].map(([timer, { at, order }]) => ({ id, timer, at, order })),
    );
    return timers.sort((a, b) => a.at - b.at || a.order - b.order)[0] ?? null;
  }

  /** When a message arrives if time runs. */
  arrival(flying: Flying): Nanoseconds {
    return flying.sentAt + LATENCY;
  }
}
