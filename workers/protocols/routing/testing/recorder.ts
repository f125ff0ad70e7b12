import type { Json, JsonObject } from '../../../core/util/json.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import type { Interface, Routes, Self } from '../../../core/model/protocol.ts';
import { emptyTable } from '../../../core/util/table.ts';
import type { Topology } from '../../../core/model/topology.ts';

export type Sent<Message> = {
  readonly to: string;
  readonly message: Message;
  readonly link: string | null;
  readonly background: boolean;
};

/** A fake `Self` for tests: it records the process's effects, and the test advances the clock. */
export class Recorder<Config, Message, Timer extends string> implements Self<Config, Message, Timer> {
  readonly id: string;
  config: Config;
  links: readonly Interface[];
  readonly peers: readonly string[] = [];
  readonly topology: Topology;
  now = 0;
  sent: Sent<Message>[] = [];
  notes: { readonly key: string; readonly args: NoteArgs }[] = [];
  readonly timers = new Map<Timer, number>();
  routes: Routes = emptyTable();

  constructor(
    id: string,
    config: Config,
    links: readonly Interface[] = [],
    topology: Topology = { nodes: [], links: [] },
  ) {
    this.id = id;
    this.config = config;
    this.links = links;
    this.topology = topology;
  }

  readonly followers = [];
  get monotonic(): number {
    return this.now;
  }
  map(): Topology {
    return this.topology;
  }
  isLinkUsable(): boolean {
    return true;
  }
  bug(): boolean {
    return false;
  }
  random(): number {
    return 0;
  }
  draw(): number {
    return 0;
  }
  send(to: string, message: Message, link?: string, background = false): void {
    this.sent.push({ to, message, link: link ?? null, background });
  }
  sendInBackground(to: string, message: Message): void {
    this.send(to, message, undefined, true);
  }
  setTimer(timer: Timer, delay: number): void {
    this.timers.set(timer, this.now + delay);
  }
  clearTimer(timer: Timer): void {
    this.timers.delete(timer);
  }
  persist(_disk: Json): void {}
  sync(): void {}
  exit(): void {}
  tell(_layer: string, _data: JsonObject): void {}
  deliver(): void {}
  abandon(): void {}
  installRoutes(routes: Routes): void {
    this.routes = routes;
  }
  note(key: string, args: NoteArgs): void {
    this.notes.push({ key, args });
  }

  /** The messages sent since the last call. */
  takeSent(): Sent<Message>[] {
    const { sent } = this;
    this.sent = [];
    return sent;
  }

  /** The keys of the notes since the last call. */
  takeNotes(): string[] {
    const keys = this.notes.map((note) => note.key);
    this.notes = [];
    return keys;
  }
}
