/**
 * A graceful stop. The processes of a node are stopped from the highest layer down, each after the one above has
 * exited, so that a program can still use its TCP and its Raft. Then the node is down.
 */
import { SECOND } from '../model/time.ts';
import { isDraining } from './connections.ts';
import { forgetTimers } from './timers.ts';
import { createQueueEntry, isRunning, schedule, type QueueEntry, type World } from './world.ts';

/** The time between SIGTERM and SIGKILL: the default of Kubernetes' `terminationGracePeriodSeconds`. */
export const GRACE_PERIOD = 30 * SECOND;

export function beginShutdown(world: World, node: number, by: string | null): void {
  const top = world.processes[world.nodes[node]!.processes.at(-1) ?? -1];
  const grace = top?.entry.protocol.gracePeriod?.(top.config) ?? GRACE_PERIOD;
  world.nodes[node]!.shutdown = { by, restarts: false };
  schedule(world, world.time + grace, { kind: 'exit', node }, world.event, false, by);
  stopNext(world, node, by);
}

/** Begins to stop the dismissed nodes that their protocols no longer need. */
export function stopLeavers(world: World): void {
  for (const index of world.leaving) {
    const { spec, processes, up, shutdown } = world.nodes[index]!;
    const mayLeave = processes.every((process) => {
      const { entry, cluster } = world.processes[process]!;
      const peers = world.processes.filter(
        (peer) => peer.entry === entry && peer.cluster === cluster && isRunning(peer),
      );
      return (
        entry.protocol.mayLeave?.(
          peers.map(({ state }) => state!),
          spec.id,
        ) ?? true
      );
    });
    if (up && !mayLeave) continue;
    world.leaving = world.leaving.filter((other) => other !== index);
    if (up && !shutdown) beginShutdown(world, index, null);
  }
}

/**
 * Ends a process that has called `self.exit`, once its sockets have drained, and then stops the protocol layer below.
 */
export function exitProcess(world: World, index: number): void {
  const process = world.processes[index]!;
  if (world.nodes[process.node]!.shutdown === null || process.hasExited) return;
  process.isExiting = isDraining(process);
  if (process.isExiting) return;
  process.hasExited = true;
  forgetTimers(world, process);
  stopNext(world, process.node, null);
}

function stopNext(world: World, node: number, by: string | null): void {
  for (const index of world.nodes[node]!.processes.toReversed()) {
    const process = world.processes[index]!;
    if (process.hasExited) continue;
    const { entry, state, config } = process;
    if (entry.protocol.stop && state !== undefined && (entry.protocol.needsStop?.(state, config) ?? true)) {
      schedule(world, world.time, { kind: 'stop', process: index }, world.event, false, by);
      return;
    }
    process.hasExited = true;
    forgetTimers(world, process);
  }
  world.eventQueue.rewrite((entry) =>
    isExitOf(entry, node) ? createQueueEntry(world, world.time, entry.work, world.event, false, by) : entry,
  );
}

/**
 * Clears a node's graceful-stop state when the node goes down, whether the stop has completed or the node has crashed.
 */
export function endShutdown(world: World, node: number): void {
  const record = world.nodes[node]!;
  if (record.shutdown === null) return;
  record.shutdown = null;
  for (const process of record.processes) {
    Object.assign(world.processes[process]!, { hasExited: false, isExiting: false });
  }
  const before = world.eventQueue.size;
  world.eventQueue.rewrite((entry) => (isExitOf(entry, node) ? null : entry));
  world.foreground -= before - world.eventQueue.size;
}

function isExitOf({ work }: QueueEntry, node: number): boolean {
  return work.kind === 'exit' && work.node === node;
}
