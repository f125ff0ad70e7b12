/**
 * A pause, as after SIGSTOP or in a long garbage collection. A node's programs take no input until it resumes. Its
 * clock and its operating system run on: links stay up, packets are forwarded, and TCP acknowledges.
 */
import type { Effect } from '../model/event.ts';
import { isAwaitingRelease } from '../model/packet.ts';
import { TIME_MAX, type Nanoseconds } from '../model/time.ts';
import { flightEffect, heldUntilReleased, releasedFlight } from './packet-interventions.ts';
import { SOCKET_TIMER } from './timers.ts';
import {
  processNamed,
  replacementEntry,
  schedule,
  transitWith,
  type QueueEntry,
  type Work,
  type World,
} from './world.ts';

/**
 * The due time of a queue entry that waits for a paused node: later than any event. Not Infinity, which marks a timer
 * that is not in the event queue.
 */
const WAITING = TIME_MAX + 1;
/**
 * Added to the sequence number of a queue entry that waits for a paused node, so that the entry runs before all others
 * when the node resumes. A lower number is no small integer to V8, which would then convert every entry of the queue.
 */
const FIRST = -(1 << 30);

/** Pauses a node for `span`. The scheduled resume is foreground work, so the run is not quiescent during the pause. */
export function beginPause(world: World, node: number, span: Nanoseconds, by: string | null): void {
  world.nodes[node]!.isPaused = true;
  world.pausedNodes++;
  schedule(world, world.time + span, { kind: 'resume', node }, world.event, false, by);
}

/**
 * The process that receives a queue entry's work as its input; undefined for the kernel's own work, such as forwarding.
 */
function findReceiver(world: World, work: Work): number | undefined {
  if ('process' in work) return work.process;
  if (work.kind === 'drop' || !('packet' in work)) return undefined;
  const { destination, process } = work.packet;
  const isOnItsWay =
    work.kind === 'transit' &&
    (work.stage !== 'arrive' || work.damaged || world.nodeIndices.get(work.flight.to) !== destination);
  return isOnItsWay ? undefined : processNamed(world, world.nodes[destination]!, process);
}

/** The index of the paused node for which a queue entry's work has to wait; −1 if the work can be done now. */
export function findPausedNode(world: World, work: Work): number {
  const process = world.processes[findReceiver(world, work) ?? -1];
  if (!process || !world.nodes[process.node]!.isPaused || process.entry.protocol.isOperatingSystem) return -1;
  return work.kind === 'timer' && process.sockets && work.timer.startsWith(SOCKET_TIMER) ? -1 : process.node;
}

/** Puts an entry back into the event queue until its paused node resumes. A packet is held at the end of its link. */
export function postponeUntilResume(world: World, entry: QueueEntry): readonly Effect[] {
  const { work, by } = entry;
  const inTurn = { ...entry, sequence: FIRST + world.postponed++ };
  // The ids of connections come from this counter, and recordings depend on them.
  world.sequence++;
  if (work.kind !== 'transit') {
    world.eventQueue.push(moved(world, entry, replacementEntry(inTurn, WAITING, work, by)));
    return [];
  }
  const held = transitWith(work, { flight: heldUntilReleased(work.flight, world.time) });
  world.eventQueue.push(replacementEntry(inTurn, Infinity, held, by));
  return [flightEffect(world, held)];
}

/**
 * Updates the process's timer map when the queue entry `entry` is replaced by `next`, and returns `next`. Without this,
 * a replaced timer entry would be taken for a stale one.
 */
function moved({ processes }: World, entry: QueueEntry, next: QueueEntry): QueueEntry {
  if (entry.work.kind !== 'timer') return next;
  const { timers } = processes[entry.work.process]!;
  if (timers.get(entry.work.timer) === entry) timers.set(entry.work.timer, next);
  return next;
}

export const wasPostponed = ({ sequence }: QueueEntry): boolean => sequence < 0;

/** Ends a node's pause. The entries that have waited become due now, in their original order. */
export function endPause(world: World, node: number, effects: Effect[]): void {
  const record = world.nodes[node]!;
  if (!record.isPaused) return;
  effects.push({ kind: 'paused', node: record.spec.id, paused: false });
  const packets: QueueEntry[] = [];
  world.eventQueue.rewrite((entry) => {
    const { work, by } = entry;
    if (work.kind === 'resume' && work.node === node) {
      world.foreground--;
      return null;
    }
    if (entry.sequence >= 0 || findPausedNode(world, work) !== node) return entry;
    if (work.kind !== 'transit') return moved(world, entry, replacementEntry(entry, world.time, work, by));
    if (!isAwaitingRelease(work.flight)) return entry;
    packets.push(
      replacementEntry(entry, world.time, transitWith(work, { flight: releasedFlight(work.flight, world.time) }), by),
    );
    return packets.at(-1)!;
  });
  for (const { work } of packets.sort((a, b) => a.sequence - b.sequence)) {
    if (work.kind === 'transit') effects.push(flightEffect(world, work));
  }
  record.isPaused = false;
  world.pausedNodes--;
}
