/**
 * Indexes a chunk of events to give the state of nodes, links and processes after any of them. Each value's history is
 * binary-searched, so stepping backward needs no undo.
 */
import type { ProcessPanels, EventChunk } from '../../../workers/service/contract.ts';
import { clockOf, isTrue, type Clock } from '../../../workers/core/model/clock.ts';
import type { Effect, TapeEvent } from '../../../workers/core/model/event.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import type { ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import type { Frame, LinkAt, NodeAt } from '../state/types.ts';
import { lastAtMost, lastIndexWhere } from '../../../workers/core/util/binary-search.ts';

/** A value's history: the events that changed it, oldest first, and the value after each. */
type Track<Value> = { readonly events: number[]; readonly values: Value[] };

/** The nodes and links that exist from `event` until a node or link is next added or removed. */
type Epoch = {
  readonly event: number;
  readonly nodes: readonly Track<NodeAt>[];
  readonly links: readonly Track<LinkAt>[];
};

/** Returns the state of each node, or of each link, after `event`. */
type Reading<Value> = (event: number) => readonly Value[];

/** The network after an event. Within a chunk, the number `topology` rises whenever a node or link comes or goes. */
export type NetworkIndex = (event: number) => Pick<Frame, 'topology' | 'nodes' | 'links' | 'panels'>;

function startTrack<Value>(event: number, value: Value): Track<Value> {
  return { events: [event], values: [value] };
}

function latest<Value>(track: Track<Value>): Value {
  return track.values[track.values.length - 1]!;
}

function record<Value>(track: Track<Value>, event: number, value: Value): void {
  // If one event changes the value twice, keep only the last value: the playhead never stops inside an event.
  if (track.events[track.events.length - 1] === event) track.values[track.values.length - 1] = value;
  else {
    track.events.push(event);
    track.values.push(value);
  }
}

function update<Value>(track: Track<Value> | undefined, event: number, change: (value: Value) => Value): void {
  if (track) record(track, event, change(latest(track)));
}

function valueAt<Value>(track: Track<Value>, event: number): Value | undefined {
  return track.values[lastAtMost(track.events, event)];
}

function withView(node: NodeAt, process: string, view: ProcessView): NodeAt {
  const known = node.processes.some((entry) => entry.process === process);
  const processes = known
    ? node.processes.map((entry) => (entry.process === process ? { process, view } : entry))
    : [...node.processes, { process, view }];
  return { ...node, processes };
}

/** A crash erases the state of the node's processes; after a restart, their start events supply new state. */
const withUp = (node: NodeAt, up: boolean): NodeAt => ({ ...node, up, processes: up ? node.processes : [] });

const withPaused = ({ paused: _before, ...node }: NodeAt, paused: boolean): NodeAt =>
  paused ? { ...node, paused } : node;

/** Sets a node's `clock`, or omits the field if the clock has neither offset nor drift. */
function withClock(node: NodeAt, clock: Clock): NodeAt {
  const { clock: _before, ...rest } = node;
  return isTrue(clock) ? rest : { ...rest, clock };
}

/** Reads a chunk's events in order, and records the history of every node and link. */
class NetworkRecorder {
  private readonly nodes = new Map<NodeId, Track<NodeAt>>();
  private readonly links = new Map<LinkId, Track<LinkAt>>();
  readonly epochs: Epoch[] = [];
  private changed = true;

  addNode(event: number, node: NodeAt): void {
    this.nodes.set(node.spec.id, startTrack(event, node));
    this.changed = true;
  }

  addLink(event: number, link: LinkAt): void {
    this.links.set(link.spec.id, startTrack(event, link));
    this.changed = true;
  }

  event(event: TapeEvent): void {
    for (const effect of event.effects) this.effect(effect, event.event, event.time);
    const { node, process, view } = event;
    if (node !== null && process !== null && view) {
      update(this.nodes.get(node), event.event, (at) => withView(at, process, view));
    }
    this.closeEpoch(event.event);
  }

  /** If a node or link was added or removed since the last call, records the new set of nodes and links. */
  closeEpoch(event: number): void {
    if (!this.changed) return;
    this.epochs.push({ event, nodes: [...this.nodes.values()], links: [...this.links.values()] });
    this.changed = false;
  }

  private effect(effect: Effect, event: number, time: Nanoseconds): void {
    switch (effect.kind) {
      case 'link':
        return update(this.links.get(effect.link), event, (link) => ({ ...link, state: effect.state }));
      case 'node':
        return update(this.nodes.get(effect.node), event, (node) => withUp(node, effect.up));
      case 'paused':
        return update(this.nodes.get(effect.node), event, (node) => withPaused(node, effect.paused));
      case 'clock':
        return update(this.nodes.get(effect.node), event, (node) => withClock(node, effect.clock));
      case 'added-node':
        return this.addNode(
          event,
          withClock({ spec: effect.node, up: true, processes: [] }, clockOf(effect.node.clock, time)),
        );
      case 'added-link':
        return this.addLink(event, {
          spec: effect.link,
          state: { cut: [null, null], directions: effect.link.directions },
        });
      case 'removed-node':
        return this.removeNode(effect.node);
      case 'removed-link':
        this.links.delete(effect.link);
        this.changed = true;
        return;
      default:
    }
  }

  private removeNode(node: NodeId): void {
    this.nodes.delete(node);
    for (const [link, track] of this.links) if (latest(track).spec.ends.includes(node)) this.links.delete(link);
    this.changed = true;
  }
}

/** The events at which the watched (inspected) node crashed or was removed, and so lost its processes. */
function endsOfWatched({ watch, events }: EventChunk): readonly number[] {
  const ends = (effect: Effect): boolean =>
    effect.kind === 'node' && !effect.up
      ? effect.node === watch
      : effect.kind === 'removed-node' && effect.node === watch;
  return events.filter(({ effects }) => effects.some(ends)).map(({ event }) => event);
}

/** For each process of the watched (inspected) node, the history of its inspector panels. */
function indexPanels(chunk: EventChunk): Track<ProcessPanels | null>[] {
  const { opening } = chunk;
  const tracks = new Map<string, Track<ProcessPanels | null>>();
  const changes = [
    ...opening.panels.map((panels) => ({ event: opening.event, panels })),
    ...chunk.panels,
    ...endsOfWatched(chunk).map((event) => ({ event, panels: null })),
  ];
  for (const { event, panels } of changes.sort((a, b) => a.event - b.event)) {
    if (panels && !tracks.has(panels.process)) tracks.set(panels.process, startTrack(event, panels));
    for (const track of panels ? [tracks.get(panels.process)!] : tracks.values()) record(track, event, panels);
  }
  return [...tracks.values()];
}

export function indexNetwork(chunk: EventChunk): NetworkIndex {
  const recorder = new NetworkRecorder();
  const { opening } = chunk;
  for (const node of opening.nodes) recorder.addNode(opening.event, node);
  for (const link of opening.links) recorder.addLink(opening.event, link);
  recorder.closeEpoch(opening.event);
  for (const event of chunk.events) recorder.event(event);
  const { epochs } = recorder;
  const readings = epochs.map(({ nodes, links }) => ({ nodes: readingOf(nodes), links: readingOf(links) }));
  const panels = indexPanels(chunk);
  return (event) => {
    const topology = lastIndexWhere(epochs, (epoch) => epoch.event <= event);
    return {
      topology,
      nodes: readings[topology]?.nodes(event) ?? [],
      links: readings[topology]?.links(event) ?? [],
      panels: panels.flatMap((track) => valueAt(track, event) ?? []),
    };
  };
}

/**
 * Returns a function that gives every track's value after an event. Most of a large network does not change within a
 * chunk, so only the tracks with several values are searched.
 */
function readingOf<Value>(tracks: readonly Track<Value>[]): Reading<Value> {
  const last = tracks.map(latest);
  const changing = [...tracks.keys()].filter((at) => tracks[at]!.values.length > 1);
  return (event) => {
    const values = changing.length === 0 ? last : [...last];
    for (const at of changing) values[at] = valueAt(tracks[at]!, event)!;
    return values;
  };
}
