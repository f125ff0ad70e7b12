/**
 * Applies interventions (crashes, link cuts and so on) to the simulation state. Each process that an intervention
 * starts or notifies gets an event of its own, at the same instant.
 */
import type { ClockError } from '../model/clock.ts';
import type { Effect } from '../model/event.ts';
import type { Cut, DiskAfterCrash, Intervention } from '../model/intervention.ts';
import { sortedEntries, type Json, type JsonObject } from '../util/json.ts';
import type { PacketId } from '../model/packet.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkDirection, LinkSpec, NodeId, NodeSpec } from '../model/topology.ts';
import { addCopy, addLink, addNode, settlingTime } from './create.ts';
import { crashDisk, syncDisk } from './disk.ts';
import type { Handlers } from './handlers.ts';
import { isDirectionUsable } from './network.ts';
import {
  damage,
  delay,
  duplicate,
  endOnLink,
  hold,
  putMessage,
  releasePacket,
  restage,
  silence,
  takeOff,
} from './packet-interventions.ts';
import { beginPause, endPause } from './pause.ts';
import { beginShutdown, endShutdown, stopLeavers } from './shutdown.ts';
import { forgetTimers, setNodeClock } from './timers.ts';
import {
  findLink,
  findNode,
  processNamed,
  schedule,
  scheduleRequest,
  type LinkRecord,
  type ProcessRecord,
  type Setup,
  type World,
  type Work,
} from './world.ts';
import { relisted } from '../model/members.ts';

/**
 * Applies one intervention, and collects the changes in `effects`. No effects means that nothing changed: the target no
 * longer exists, or is already in the wanted state.
 */
export class InterventionRunner {
  readonly effects: Effect[] = [];
  readonly #world: World;
  readonly #setup: Setup;
  readonly #by: string | null;
  readonly #handlers: Handlers;

  constructor(world: World, setup: Setup, by: string | null, handlers: Handlers) {
    this.#handlers = handlers;
    this.#world = world;
    this.#setup = setup;
    this.#by = by;
  }

  do(intervention: Intervention): void {
    switch (intervention.kind) {
      case 'cut':
        return this.#cut(intervention);
      case 'restore':
        return this.#restore(intervention.link);
      case 'partition':
        return intervention.cuts.forEach((cut) => this.#cut(cut));
      case 'heal':
        return intervention.links.forEach((link) => this.#restore(link));
      case 'set-link':
        return this.#setLink(intervention.link, intervention.from, intervention.set);
      case 'crash':
        this.#crash(intervention.node, intervention.disk ?? 'kept');
        return this.#removeIfDismissed(intervention.node);
      case 'stop':
        return this.#beginStop(intervention.node);
      case 'restart':
        return this.#restart(intervention.node);
      case 'pause':
        return this.#pause(intervention.node, intervention.for ?? Infinity);
      case 'resume':
        return this.#resume(intervention.node);
      case 'set-clock':
        return this.#setClock(intervention);
      case 'drop':
        return this.#note(takeOff(this.#world, intervention.packet));
      case 'drop-next':
        this.#world.awaitedDrops = [...this.#world.awaitedDrops, intervention];
        return this.#note({ kind: 'drop-next' });
      case 'delay':
        return this.#note(delay(this.#world, intervention.packet, intervention.by));
      case 'hold':
        return this.#note(hold(this.#world, intervention.packet));
      case 'release':
        return this.#note(releasePacket(this.#world, intervention.packet));
      case 'duplicate':
        return this.#note(duplicate(this.#world, intervention.packet, this.#by));
      case 'change':
        return this.#change(intervention.packet, intervention.message);
      case 'damage':
        return this.#note(damage(this.#world, intervention.packet, this.#by));
      case 'set-breakpoint':
        return this.#breakpoint(intervention.filter, true);
      case 'clear-breakpoint':
        return this.#breakpoint(intervention.filter, false);
      case 'add-node':
        return this.#addNode(intervention.node, intervention.like);
      case 'remove-node':
        return intervention.leaves ? this.#dismiss(intervention.node) : this.#removeNode(intervention.node);
      case 'add-link':
        return this.#addLink(intervention.link);
      case 'remove-link':
        return this.#removeLink(intervention.link);
      case 'redraw':
        return intervention.changes.forEach((change) => this.do(change));
      case 'request':
        return this.#request(intervention.node, intervention.process, intervention.request);
      case 'configure':
        return this.#configure(intervention.node, intervention.process, intervention.set);
    }
  }

  #note(effect: Effect | null): void {
    if (effect) this.effects.push(effect);
  }

  // ── packets ──

  #change(packet: PacketId, message: Json): void {
    const done = putMessage(this.#world, packet, message);
    if (done && 'path' in done) this.#world.halt = { key: 'kernel.misfit', args: { packet, ...done } };
    else this.#note(done);
  }

  #breakpoint(filter: string, on: boolean): void {
    const others = this.#world.breakpoints.filter((other) => other !== filter);
    if (others.length < this.#world.breakpoints.length === on) return;
    this.#world.breakpoints = on ? [...others, filter] : others;
    this.effects.push({ kind: 'breakpoint', filter, on });
  }

  // ── links ──

  #cut(cut: Cut): void {
    const index = findLink(this.#world, cut.link);
    if (index < 0) return;
    const link = this.#world.links[index]!;
    const position = cut.position ?? 0.5;
    const onlySide = cut.from === undefined ? null : link.spec.ends.indexOf(cut.from);
    if (onlySide === -1) return;
    const forward = onlySide === 1 ? link.cut[0] : position;
    const backward = onlySide === 0 ? link.cut[1] : 1 - position;
    this.#setCut(index, link, [forward, backward]);
  }

  #restore(id: string): void {
    const index = findLink(this.#world, id);
    if (index >= 0) this.#setCut(index, this.#world.links[index]!, [null, null]);
  }

  #setCut(index: number, link: LinkRecord, cut: readonly [number | null, number | null]): void {
    if (cut[0] === link.cut[0] && cut[1] === link.cut[1]) return;
    link.cut = cut;
    restage(this.#world, index);
    this.#linkEffect(link);
    this.#lightChanged(index);
  }

  #setLink(id: string, from: NodeId | undefined, set: Partial<LinkDirection>): void {
    const index = findLink(this.#world, id);
    const link = this.#world.links[index];
    if (!link) return;
    const change = (side: 0 | 1): LinkDirection => {
      const now = link.spec.directions[side];
      return from === undefined || link.spec.ends[side] === from ? { ...now, ...set } : now;
    };
    const before = link.spec.directions;
    const directions = [change(0), change(1)] as const;
    if (JSON.stringify(before) === JSON.stringify(directions)) return;
    link.spec = { ...link.spec, directions };
    for (const end of link.ends) this.#world.nodes[end]!.interfaces = null;
    this.#linkEffect(link);
    if (before[0].cost !== directions[0].cost) this.#tellEnd(index, 0);
    if (before[1].cost !== directions[1].cost) this.#tellEnd(index, 1);
    if (before[0].cost !== directions[0].cost || before[1].cost !== directions[1].cost) this.#tellMap(index);
  }

  #linkEffect(link: LinkRecord): void {
    this.effects.push({ kind: 'link', link: link.spec.id, state: { cut: link.cut, directions: link.spec.directions } });
  }

  /**
   * After a link may have gone up or down, schedules a check of its state at both ends, after the detection delay.
   * Processes that see the whole topology (`seesMap`) are notified at once.
   */
  #lightChanged(index: number): void {
    const world = this.#world;
    const { detection } = world.links[index]!.spec;
    if (detection !== null) {
      for (const end of [0, 1] as const) {
        schedule(world, world.time + detection, { kind: 'carrier', link: index, end }, world.event, false, this.#by);
      }
    }
    this.#tellMap(index);
  }

  #tellEnd(link: number, end: 0 | 1): void {
    tellProcesses(this.#world, link, end, this.#world.time, this.#world.event, this.#by);
  }

  #tellMap(link: number): void {
    const world = this.#world;
    for (const [process, record] of world.processes.entries()) {
      if (record.entry.protocol.seesMap && record.state !== undefined) {
        schedule(world, world.time, { kind: 'link', process, link }, world.event, false, this.#by);
      }
    }
  }

  // ── nodes ──

  #crash(id: NodeId, disk: DiskAfterCrash): void {
    const world = this.#world;
    const index = findNode(world, id);
    const node = world.nodes[index];
    if (!node?.up) return;
    const last = disk === 'kept' ? node.processes.map((process) => world.processes[process]!.state) : [];
    this.#takeDown(index, disk);
    silence(world, index, this.#by);
    this.#closeConnections(index);
    for (const [at, state] of last.entries()) {
      if (state !== undefined) this.effects.push(...this.#handlers.onCrash(node.processes[at]!, state));
    }
    for (const link of node.links) this.#lightChanged(link);
  }

  #closeConnections(index: number): void {
    const { processes, answers } = this.#world.nodes[index]!;
    for (const process of processes) this.effects.push(...this.#handlers.closeConnections(process, answers));
  }

  /** Ends a node's processes: their states and timers are lost, and `disk` decides what remains on the disk. */
  #takeDown(index: number, disk: DiskAfterCrash): void {
    const world = this.#world;
    const node = world.nodes[index]!;
    endShutdown(world, index);
    endPause(world, index, this.effects);
    node.up = false;
    node.answers = disk === 'kept';
    node.lastRoutes = node.routes;
    node.routes = null;
    for (const process of node.processes) {
      const record = world.processes[process]!;
      forgetTimers(world, record);
      record.state = undefined;
      crashDisk(record, disk, world.time);
    }
    this.effects.push({ kind: 'node', node: node.spec.id, up: false });
  }

  #beginStop(id: NodeId): void {
    const index = findNode(this.#world, id);
    const node = this.#world.nodes[index];
    if (!node?.up || node.shutdown?.restarts === false) return;
    if (node.shutdown) node.shutdown = { ...node.shutdown, restarts: false };
    else beginShutdown(this.#world, index, this.#by);
    this.effects.push({ kind: 'stopping', node: id, restarts: false });
  }

  /**
   * Ends a graceful stop. If the grace period has run out (`killed`), the node crashes; otherwise it syncs its disk,
   * and the packets that it has queued are still sent.
   */
  exit(index: number, killed: boolean): void {
    const node = this.#world.nodes[index]!;
    const { restarts } = node.shutdown!;
    if (killed) this.#crash(node.spec.id, 'kept');
    else {
      this.#takeDown(index, 'kept');
      this.#closeConnections(index);
      for (const process of node.processes) syncDisk(this.#world.processes[process]!);
      for (const link of node.links) this.#lightChanged(link);
    }
    this.#removeIfDismissed(node.spec.id);
    if (restarts) this.#restart(node.spec.id);
  }

  #restart(id: NodeId): void {
    const world = this.#world;
    const index = findNode(world, id);
    const node = world.nodes[index];
    if (node?.shutdown?.restarts === false) {
      node.shutdown = { ...node.shutdown, restarts: true };
      this.effects.push({ kind: 'stopping', node: id, restarts: true });
    }
    if (!node || node.up) return;
    node.up = true;
    this.effects.push({ kind: 'node', node: id, up: true });
    node.interfaces = null;
    for (const link of node.links) {
      const record = world.links[link]!;
      if (record.spec.detection === null) continue;
      if (record.ends[0] === index) record.told[0] = isDirectionUsable(world, record, 1);
      if (record.ends[1] === index) record.told[1] = isDirectionUsable(world, record, 0);
    }
    for (const process of node.processes) {
      schedule(world, world.time, { kind: 'start', process, reason: 'restart' }, world.event, false, this.#by);
    }
    for (const link of node.links) this.#lightChanged(link);
  }

  #pause(id: NodeId, span: Nanoseconds): void {
    const index = findNode(this.#world, id);
    const node = this.#world.nodes[index];
    if (!node?.up || node.isPaused) return;
    beginPause(this.#world, index, span, this.#by);
    this.effects.push({ kind: 'paused', node: id, paused: true });
  }

  #resume(id: NodeId): void {
    const index = findNode(this.#world, id);
    if (index >= 0) endPause(this.#world, index, this.effects);
  }

  #setClock({ node, offset, drift }: { readonly node: NodeId } & Partial<ClockError>): void {
    const index = findNode(this.#world, node);
    if (index < 0) return;
    this.#note(
      setNodeClock(this.#world, index, {
        ...(offset !== undefined && { offset }),
        ...(drift !== undefined && { drift }),
      }),
    );
  }

  // ── adding and removing ──

  #addNode(spec: NodeSpec, like?: NodeId): void {
    const world = this.#world;
    if (findNode(world, spec.id) >= 0) return;
    const original = like === undefined ? undefined : world.nodeIndices.get(like);
    // Protocols remember their former members, so a copy cannot take the id of one.
    if (like !== undefined && (original === undefined || world.nodeIndices.has(spec.id))) return;
    const index =
      original === undefined ? addNode(world, this.#setup, spec) : addCopy(world, this.#setup, spec, original);
    world.nodeIndices = new Map(world.nodeIndices).set(spec.id, index);
    world.membership++;
    world.settling = settlingTime(world);
    this.effects.push({ kind: 'added-node', node: spec });
    for (const process of world.nodes[index]!.processes) {
      schedule(world, world.time, { kind: 'start', process, reason: 'boot' }, world.event, false, this.#by);
    }
    if (like === undefined) return;
    world.roster = { ...world.roster, joined: [...world.roster.joined, spec.id] };
    this.#tellMembers((config, { presenter }) => relisted(config, presenter.members?.(config), like, spec.id));
  }

  /** A node that does not run, or is dismissed a second time, goes at once. */
  #dismiss(id: NodeId): void {
    const world = this.#world;
    this.#removeIfDismissed(id);
    const index = findNode(world, id);
    const node = world.nodes[index];
    if (!node) return;
    world.roster = { ...world.roster, dismissed: [...world.roster.dismissed, id] };
    this.#tellMembers(() => ({}));
    if (!node.up || node.isPaused) return this.#removeNode(id);
    world.leaving = [...world.leaving, index];
    this.effects.push({ kind: 'stopping', node: id, restarts: false });
    stopLeavers(world);
  }

  #tellMembers(changeOf: (config: JsonObject, entry: ProcessRecord['entry']) => JsonObject): void {
    for (const { node, name, config, entry } of this.#world.processes) {
      const set = changeOf(config as JsonObject, entry);
      if (entry.protocol.mayLeave || sortedEntries(set).length > 0) {
        this.#configure(this.#world.nodes[node]!.spec.id, name, set);
      }
    }
  }

  #removeIfDismissed(id: NodeId): void {
    if (this.#world.roster.dismissed.includes(id)) this.#removeNode(id);
  }

  #removeNode(id: NodeId): void {
    const index = findNode(this.#world, id);
    const node = this.#world.nodes[index];
    if (!node) return;
    this.#crash(id, 'lost');
    for (const link of node.links) this.#removeLink(this.#world.links[link]!.spec.id);
    node.removed = true;
    this.#world.membership++;
    this.effects.push({ kind: 'removed-node', node: id });
  }

  #addLink(spec: LinkSpec): void {
    const world = this.#world;
    if (findLink(world, spec.id) >= 0 || spec.ends.some((end) => findNode(world, end) < 0)) return;
    // Without link-failure detection, a new interface is up at once.
    const index = addLink(world, spec, spec.detection === null);
    world.linkIndices = new Map(world.linkIndices).set(spec.id, index);
    world.membership++;
    this.effects.push({ kind: 'added-link', link: spec });
    if (spec.detection === null) for (const end of [0, 1] as const) this.#tellEnd(index, end);
    this.#lightChanged(index);
  }

  #removeLink(id: string): void {
    const world = this.#world;
    const index = findLink(world, id);
    const link = world.links[index];
    if (!link) return;
    for (const end of [0, 1] as const) {
      if (link.told[end]) {
        link.told[end] = false;
        this.#tellEnd(index, end);
      }
    }
    this.#tellMap(index);
    link.removed = true;
    for (const end of link.ends) {
      const node = world.nodes[end]!;
      node.links = node.links.filter((candidate) => candidate !== index);
      node.ways = null;
      node.interfaces = null;
    }
    world.membership++;
    endOnLink(world, index, this.#by);
    this.effects.push({ kind: 'removed-link', link: id });
  }

  // ── processes ──

  #request(id: NodeId, name: string, request: Json): void {
    const process = this.#processOn(id, name);
    if (process === undefined) return;
    const world = this.#world;
    scheduleRequest(world, world.time, process, request, world.event, this.#by);
    this.effects.push({ kind: 'requested', node: id, process: name });
  }

  #configure(id: NodeId | undefined, name: string, set: { readonly [key: string]: Json }): void {
    const world = this.#world;
    let found = false;
    for (const [process, record] of world.processes.entries()) {
      const node = world.nodes[record.node]!;
      if (record.name !== name || node.removed || (id !== undefined && node.spec.id !== id)) continue;
      found = true;
      record.config = { ...(record.config as { readonly [key: string]: Json }), ...set };
      if (record.state !== undefined) {
        const work: Work = { kind: 'told', process, layer: 'config', data: configOnTape(record) };
        schedule(world, world.time, work, world.event, false, this.#by);
      }
    }
    if (!found) return;
    world.settling = settlingTime(world);
    this.effects.push({ kind: 'configured', process: name, set });
  }

  #processOn(id: NodeId, name: string): number | undefined {
    const node = this.#world.nodes[findNode(this.#world, id)];
    return node?.up ? processNamed(this.#world, node, name) : undefined;
  }
}

function configOnTape({ entry: { settings }, config }: ProcessRecord): Json {
  const shown = { ...(config as JsonObject) };
  for (const name of Object.keys(settings).sort()) {
    if (settings[name]!.isAdded && shown[name] === settings[name]!.default) Reflect.deleteProperty(shown, name);
  }
  return shown;
}

/** Notifies each process at one end of a link that the link has changed, in one event for each process. */
export function tellProcesses(
  world: World,
  link: number,
  end: 0 | 1,
  time: Nanoseconds,
  cause: number | null,
  by: string | null,
): void {
  const { ends } = world.links[link]!;
  // A self-loop is not an interface.
  if (ends[0] === ends[1]) return;
  for (const process of world.nodes[ends[end]]!.processes) {
    const record = world.processes[process]!;
    if (record.state === undefined || record.entry.protocol.seesMap || !record.entry.protocol.linkChanged) continue;
    schedule(world, time, { kind: 'link', process, link }, cause, false, by);
  }
}
