/** Builds the event chunks that the page plays: a snapshot of the network, and the events that follow it. */
import type {
  LinkFrame,
  NodeFrame,
  Opening,
  PacketInFlight,
  ProcessPanels,
  EventChunk,
  ChunkRequest,
} from '../contract/types.ts';
import { isTrue } from '../model/clock.ts';
import type { TapeEvent } from '../model/event.ts';
import type { StepLayer } from '../model/presentation/layers.ts';
import type { NodeId } from '../model/topology.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { PAUSE_EVENTS, type Pausable, type Tape } from './tape.ts';
import { processView } from '../kernel/process-view.ts';
import { findNode, type World } from '../kernel/world.ts';
import { flightEffect } from '../kernel/packet-interventions.ts';

/**
 * Replays the requested range of events, and returns them as a chunk for the page.
 * @returns null if the run ends before the first requested event
 */
export function* recordChunk(tape: Tape, request: ChunkRequest): Pausable<EventChunk | null> {
  const kernel = yield* tape.replayFrom(request.first);
  if (!kernel) return null;
  const { watch } = request;
  const opening = openingOf(kernel, watch);
  kernel.detail = { views: true, states: false };
  const events: TapeEvent[] = [];
  const layers: StepLayer[] = [];
  const panels: { event: number; panels: ProcessPanels }[] = [];
  while (events.length < request.length) {
    const event = kernel.step();
    if (!event) break;
    events.push(event);
    layers.push(kernel.layer);
    if (watch !== null && event.node === watch && event.process !== null) {
      for (const shown of panelsOf(kernel.world, watch, event.process)) {
        panels.push({ event: event.event, panels: shown });
      }
    }
    if (events.length % PAUSE_EVENTS === 0) yield;
  }
  const nextTime = kernel.halt ? null : kernel.nextTime;
  tape.leaveReplay(kernel);
  return { run: request.run, branch: request.branch, opening, events, layers, panels, watch, nextTime };
}

function openingOf(kernel: Kernel, watch: NodeId | null): Opening {
  const { world } = kernel;
  return {
    event: world.event - 1,
    time: world.time,
    steps: { ...world.steps },
    nodes: world.nodes
      .filter((node) => !node.removed)
      .map((node): NodeFrame => ({
        spec: node.spec,
        up: node.up,
        ...(node.isPaused && { paused: true }),
        ...(!isTrue(node.clock) && { clock: node.clock }),
        processes: viewsOf(world, node.processes),
      })),
    links: world.links
      .filter((link) => !link.removed)
      .map((link): LinkFrame => ({ spec: link.origin, state: { cut: link.cut, directions: link.spec.directions } })),
    flights: flightsOf(world),
    panels: watch === null ? [] : panelsOf(world, watch),
  };
}

function viewsOf(world: World, processes: readonly number[]): NodeFrame['processes'] {
  return processes.flatMap((index) => {
    const process = world.processes[index]!;
    const view = processView(process);
    return view === null ? [] : [{ process: process.name, view }];
  });
}

/** All packets that are on a link, in the order in which they were sent. */
export function flightsOf(world: World): PacketInFlight[] {
  const flights: { readonly sequence: number; readonly packet: PacketInFlight }[] = [];
  for (const { sequence, work } of world.eventQueue.entries()) {
    const transit = work.kind === 'transit' ? work : work.kind === 'drop' ? work.transit : null;
    if (!transit) continue;
    const { kind: _kind, ...flying } = flightEffect(world, transit);
    flights.push({ sequence, packet: { ...flying, sent: transit.sent } });
  }
  return flights.sort((a, b) => a.packet.sent - b.packet.sent || a.sequence - b.sequence).map(({ packet }) => packet);
}

/**
 * The inspector panels of a node's processes, lowest protocol layer first.
 * @param only restricts the result to the process with this name
 */
function panelsOf(world: World, id: NodeId, only: string | null = null): ProcessPanels[] {
  const node = world.nodes[findNode(world, id)];
  if (!node) return [];
  return node.processes.flatMap((index) => {
    const process = world.processes[index]!;
    if (process.state === undefined || (only !== null && process.name !== only)) return [];
    return [{ node: id, process: process.name, panels: process.entry.presenter.panels(process.state) }];
  });
}
