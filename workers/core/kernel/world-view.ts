import { ownTime } from '../model/clock.ts';
import type { WorldView } from '../model/invariant.ts';
import type { CarriedMessage, ConnectionCounts } from '../model/packet.ts';
import { isObject, type Json } from '../util/json.ts';
import type { Routes } from '../model/protocol.ts';
import { lookUp } from '../util/names.ts';
import { emptyTable } from '../util/table.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId, LinkSpec, NodeId } from '../model/topology.ts';
import { isDirectionUsable, isUp, trafficOf } from './network.ts';
import { findLink, findNode, processNamed, type Packet, type ProcessRecord, type World } from './world.ts';

/** The read-only view of the simulation state that invariants, metrics and charts are given. */
export class KernelWorldView implements WorldView {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  get time(): Nanoseconds {
    return this.#world.time;
  }

  get event(): number {
    return this.#world.event;
  }

  get nodes(): readonly NodeId[] {
    return this.#world.nodes.filter((node) => !node.removed).map((node) => node.spec.id);
  }

  get links(): readonly LinkSpec[] {
    return this.#world.links.filter((link) => !link.removed).map((link) => link.spec);
  }

  get traffic(): WorldView['traffic'] {
    return this.#world.links.filter((link) => !link.removed).map((link) => trafficOf(link));
  }

  get connections(): ConnectionCounts {
    return this.#world.connectionCounts;
  }

  get lastDropped(): Packet | undefined {
    return this.#world.lastDropped?.packet;
  }

  isUp(node: NodeId): boolean {
    const index = findNode(this.#world, node);
    return index >= 0 && isUp(this.#world, index);
  }

  isPaused(node: NodeId): boolean {
    return this.#world.nodes[findNode(this.#world, node)]?.isPaused === true;
  }

  ownTime(node: NodeId, time: Nanoseconds): Nanoseconds {
    return ownTime(this.#world.nodes[findNode(this.#world, node)]!.clock, time);
  }

  isLinkUsable(link: LinkId, from: NodeId): boolean {
    const index = findLink(this.#world, link);
    if (index < 0) return false;
    const record = this.#world.links[index]!;
    return isDirectionUsable(this.#world, record, record.spec.ends[0] === from ? 0 : 1);
  }

  state(node: NodeId, process: string): Json | undefined {
    return this.#process(node, process)?.state;
  }

  disk(node: NodeId, process: string): Json | undefined {
    return this.#process(node, process)?.disk;
  }

  messages(process: string, senders?: ReadonlySet<NodeId>): readonly Json[] {
    const { eventQueue, processes, nodes } = this.#world;
    const queued = eventQueue.entries().flatMap(({ work }): readonly (Packet | CarriedMessage)[] => {
      if ('packet' in work) return [work.packet];
      // A message that a process has just passed to its transport (such as TCP) counts as in flight, unless the
      // transport's process has crashed since.
      const isHandedDown = work.kind === 'told' && isObject(work.data) && 'message' in work.data;
      return isHandedDown && processes[work.process]!.state !== undefined ? [work.data as CarriedMessage] : [];
    });
    const buffered = processes.flatMap(({ entry, state }) =>
      state === undefined ? [] : (entry.protocol.buffered?.(state) ?? []),
    );
    return [...queued, ...buffered]
      .filter(
        (held) =>
          held.process === process &&
          (!senders || senders.has('from' in held ? held.from : nodes[held.source]!.spec.id)),
      )
      .map(({ message }) => message);
  }

  config(node: NodeId, process: string): Json | undefined {
    return this.#process(node, process)?.config;
  }

  #process(node: NodeId, name: string): ProcessRecord | undefined {
    const index = this.#world.nodeIndices.get(node);
    if (index === undefined) return undefined;
    const found = processNamed(this.#world, this.#world.nodes[index]!, name);
    return found === undefined ? undefined : this.#world.processes[found];
  }

  routes(node: NodeId): Routes {
    const index = findNode(this.#world, node);
    return (index < 0 ? null : this.#world.nodes[index]!.routes) ?? emptyTable();
  }
}

/** The running nodes that believe that they lead. */
export function leadersOf({ processes, nodes }: World): NodeId[] {
  return processes.flatMap(({ entry: { presenter }, state, node }) => {
    const role = state === undefined || !presenter.roles ? undefined : presenter.project(state).role;
    return role !== undefined && lookUp(presenter.roles!, role)?.leads ? [nodes[node]!.spec.id] : [];
  });
}
