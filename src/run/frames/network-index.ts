/**
 * Indexes a chunk of events to give the state of nodes, links and processes after any of them. Each value's history is
 * binary-searched, so stepping backward needs no undo.
 */
import type { ProcessPanels, EventChunk } from '../../../workers/service/contract.ts';
import { clockOf, isTrue, type Clock } from '../../../workers/core/model/clock.ts';
import type { Effect, LinkState, TapeEvent } from '../../../workers/core/model/event.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import type { View } from '../../../workers/core/model/presentation/view.ts';
import type { LinkAt, NodeAt } from '../state/types.ts';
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

export type NetworkIndex = {
  readonly epochs: readonly {
    readonly event: number;
    readonly nodes: Reading<NodeAt>;
    readonly links: Reading<LinkAt>;
  }[];
  /** For each process of the watched (inspected) node, the history of its inspector panels. */
  readonly panels: readonly Track<ProcessPanels | null>[];
};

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

function valueAt<Value>(track: Track<Value>, event: number): Value | undefined {
  return track.values[lastAtMost(track.events, event)];
}

function withView(node: NodeAt, process: string, view: View): NodeAt {
  const known = node.processes.some((entry) => entry.process === process);
  const processes = known
    ? node.processes.map((entry) => (entry.process === process ? { process, view } : entry))
    : [...node.processes, { process, view }];
  return { ...node, processes };
}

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
    if (event.node !== null && event.process !== null && event.view) {
      const track = this.nodes.get(event.node);
      if (track) record(track, event.event, withView(latest(track), event.process, event.view));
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
        return this.setLink(event, effect.link, effect.state);
      case 'node':
        return this.setUp(event, effect.node, effect.up);
      case 'paused':
        return this.setPaused(event, effect.node, effect.paused);
      case 'clock':
        return this.setClock(event, effect.node, effect.clock);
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

  private setLink(event: number, link: LinkId, state: LinkState): void {
    const track = this.links.get(link);
    if (track) record(track, event, { ...latest(track), state });
  }

  private setUp(event: number, node: NodeId, up: boolean): void {
    const track = this.nodes.get(node);
    // A crash erases the state of the node's processes; after a restart, their start events supply new state.
    if (track) record(track, event, { ...latest(track), up, ...(up ? {} : { processes: [] }) });
  }

  private setPaused(event: number, node: NodeId, paused: boolean): void {
    const track = this.nodes.get(node);
    if (!track) return;
    const { paused: _before, ...rest } = latest(track);
    record(track, event, paused ? { ...rest, paused } : rest);
  }

  private setClock(event: number, node: NodeId, clock: Clock): void {
    const track = this.nodes.get(node);
    if (track) record(track, event, withClock(latest(track), clock));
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

function indexPanels(chunk: EventChunk): Track<ProcessPanels | null>[] {
  const tracks = chunk.opening.panels.map((panels) => startTrack<ProcessPanels | null>(chunk.opening.event, panels));
  const trackOf = new Map(chunk.opening.panels.map(({ process }, at) => [process, tracks[at]!]));
  const changes = [...chunk.panels, ...endsOfWatched(chunk).map((event) => ({ event, panels: null }))].sort(
    (a, b) => a.event - b.event,
  );
  for (const { event, panels } of changes) {
    const track = panels && trackOf.get(panels.process);
    if (track) record(track, event, panels);
    else if (panels) {
      const started = startTrack<ProcessPanels | null>(event, panels);
      trackOf.set(panels.process, started);
      tracks.push(started);
    } else for (const each of tracks) record(each, event, null);
  }
  return tracks;
}

export function indexNetwork(chunk: EventChunk): NetworkIndex {
  const recorder = new NetworkRecorder();
  const { opening } = chunk;
  for (const node of opening.nodes) recorder.addNode(opening.event, node);
  for (const link of opening.links) recorder.addLink(opening.event, link);
  recorder.closeEpoch(opening.event);
  for (const event of chunk.events) recorder.event(event);
  return {
    epochs: recorder.epochs.map(({ event, nodes, links }) => ({
      event,
      nodes: readingOf(nodes),
      links: readingOf(links),
    })),
    panels: indexPanels(chunk),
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

function valuesAt<Value>(tracks: readonly Track<Value | null>[], event: number): Value[] {
  const values: Value[] = [];
  for (const track of tracks) {
    const value = valueAt(track, event);
    if (value !== undefined && value !== null) values.push(value);
  }
  return values;
}

/**
 * The nodes, links and inspector panels after `event`. Within a chunk, the number `topology` rises whenever a node or
 * link is added or removed.
 */
export function networkAfter(
  index: NetworkIndex,
  event: number,
): {
  readonly topology: number;
  readonly nodes: readonly NodeAt[];
  readonly links: readonly LinkAt[];
  readonly panels: ProcessPanels[];
} {
  const topology = lastIndexWhere(index.epochs, (epoch) => epoch.event <= event);
  const epoch = index.epochs[topology];
  return {
    topology,
    nodes: epoch?.nodes(event) ?? [],
    links: epoch?.links(event) ?? [],
    panels: valuesAt(index.panels, event),
  };
}
