/** Timers of processes, which run by the clock of their node. */
import { clockOffset, ownTime, setClock, whenOwnTime, type ClockError } from '../model/clock.ts';
import type { Effect } from '../model/event.ts';
import { TIME_MAX, type Nanoseconds } from '../model/time.ts';
import {
  SWEEP_MIN,
  createQueueEntry,
  enqueueEntry,
  replacementEntry,
  type QueueEntry,
  type ProcessRecord,
  type Work,
  type World,
} from './world.ts';

/**
 * The prefix of the names of socket timers. These timers model the network's round trips, so a node's clock skew does
 * not affect them.
 */
export const SOCKET_TIMER = 'connection:';

/**
 * Sets or moves a timer. `delay` is measured by the node's own clock.
 * @returns the virtual time of expiry if the clock keeps its rate; null if the clock is stopped
 * @throws Error if the expiry is not a whole number of nanoseconds below 2^53
 */
export function setTimer(
  world: World,
  index: number,
  timer: string,
  delay: Nanoseconds,
  background: boolean,
  clock = world.nodes[world.processes[index]!.node]!.clock,
): Nanoseconds | null {
  const process = world.processes[index]!;
  const before = process.timers.get(timer);
  if (before && counts(before)) world.foreground--;
  const setAt = ownTime(clock, world.time);
  const due = setAt + Math.max(0, delay);
  if (!Number.isInteger(due) || due > TIME_MAX) {
    throw new Error(`The timer ${timer} is set to ${due} ns; expected a whole number up to ${TIME_MAX}`);
  }
  const at = whenOwnTime(clock, due, world.time);
  const alarm = alarmFor(before, at);
  const entry = createQueueEntry(
    world,
    at ?? Infinity,
    { kind: 'timer', process: index, timer, setAt, due, alarm },
    world.event,
    background,
    null,
  );
  // Overwrite the timer's map entry instead of deleting and adding it, which is slower: V8 rehashes a map after a few
  // deletions.
  process.timers.set(timer, entry);
  if (!before) renewNowAndThen(process, entry.sequence);
  if (alarm === null && at !== null) enqueueEntry(world, entry);
  else if (counts(entry)) world.foreground++;
  return at;
}

/**
 * Copies a process's timers into a new map, once in many times its size. V8 rehashes a map that has reached the old
 * generation into that generation again, where the discarded tables keep all their timers alive until a full collection.
 */
function renewNowAndThen(process: ProcessRecord, sequence: number): void {
  if (sequence % (32 * process.timers.size + 1) === 0) process.timers = new Map(process.timers);
}

/**
 * When a timer is postponed, returns its old queue entry if that can be reused; null if a new entry is needed.
 *
 * Most timers are postponed again and again, as an election timeout is by every heartbeat. To save queue operations,
 * the old entry (the "alarm") stays in the queue. When the alarm is due, the timer is queued with its latest expiry.
 */
function alarmFor(before: QueueEntry | undefined, at: Nanoseconds | null): QueueEntry | null {
  if (at === null || before?.work.kind !== 'timer') return null;
  const alarm = before.work.alarm ?? before;
  return alarm.time <= at ? alarm : null;
}

/**
 * Handles a timer's old queue entry that has come due. Postponing a timer leaves its old entry in the queue; if this is
 * such an entry, the timer is now queued with its new time.
 */
export function passAlarm({ processes, eventQueue }: World, entry: QueueEntry): void {
  if (entry.work.kind !== 'timer') return;
  const { timers } = processes[entry.work.process]!;
  const waiting = timers.get(entry.work.timer);
  if (waiting?.work.kind !== 'timer' || waiting.work.alarm !== entry) return;
  const due = withoutAlarm(waiting, waiting.time, waiting.work);
  timers.set(entry.work.timer, due);
  eventQueue.push(due);
}

function withoutAlarm(
  entry: QueueEntry,
  time: Nanoseconds,
  { kind, process, timer, setAt, due }: Extract<Work, { kind: 'timer' }>,
): QueueEntry {
  return replacementEntry(entry, time, { kind, process, timer, setAt, due, alarm: null }, entry.by);
}

/**
 * Whether a queue entry is a leftover of a cleared or moved timer. An entry that stands in for a postponed timer (its
 * `alarm`) is not stale.
 */
function isStale({ processes }: World, entry: QueueEntry): boolean {
  if (entry.work.kind !== 'timer') return false;
  const current = processes[entry.work.process]!.timers.get(entry.work.timer);
  return current !== entry && !(current?.work.kind === 'timer' && current.work.alarm === entry);
}

/**
 * The placeholder in a process's timer map while that timer's handler runs. It is never queued, and the timer counts as
 * not set.
 */
const expiring: QueueEntry = {
  time: Infinity,
  sequence: 0,
  cause: null,
  by: null,
  background: true,
  work: { kind: 'resume', node: 0 },
};

/**
 * Runs the handler of a timer that is due. The timer's key stays in the `timers` map while the handler runs, because
 * many handlers set the timer again, and deleting and re-adding a key is slow: V8 scans every slot from which that key
 * was deleted, and a map of 10,000 timers has thousands of such slots.
 */
export function expireTimer<Result>(process: ProcessRecord, timer: string, handle: () => Result): Result {
  process.timers.set(timer, expiring);
  const result = handle();
  if (process.timers.get(timer) === expiring) process.timers.delete(timer);
  return result;
}

/**
 * Clears a timer. The timer's entry stays in the event queue and becomes stale.
 * @returns whether the timer was set
 */
export function forgetTimer(world: World, process: ProcessRecord, timer: string): boolean {
  const entry = process.timers.get(timer);
  if (!entry || entry === expiring) return false;
  if (counts(entry)) world.foreground--;
  return process.timers.delete(timer);
}

/** Forgets all timers of a process that stops. */
export function forgetTimers(world: World, process: ProcessRecord): void {
  for (const entry of process.timers.values()) if (counts(entry)) world.foreground--;
  process.timers = new Map();
}

/**
 * Removes stale timers once the event queue has doubled since the last sweep. A router that resets a timer for every
 * LSA would otherwise leave tens of thousands of them. The run is unaffected, because stale timers produce no events.
 */
export function sweepTimers(world: World): void {
  const { eventQueue } = world;
  if (eventQueue.size < world.sweepAt) return;
  eventQueue.rewrite((entry) => (isStale(world, entry) ? null : entry));
  world.sweepAt = SWEEP_MIN + 2 * eventQueue.size;
}

/** Whether a timer entry counts as foreground work, which keeps the run from being quiescent. */
function counts(entry: QueueEntry): boolean {
  return !entry.background && entry.time !== Infinity;
}

/**
 * Sets a node's clock. The node's timers keep their remaining time by that clock.
 * @returns the effect; null if nothing changes
 */
export function setNodeClock(world: World, index: number, set: Partial<ClockError>): Effect | null {
  const node = world.nodes[index]!;
  const clock = setClock(node.clock, world.time, set);
  if (clock.drift === node.clock.drift && clock.offset === clockOffset(node.clock, world.time)) return null;
  const runsOtherwise = clock.drift !== node.clock.drift;
  node.clock = clock;
  if (runsOtherwise) for (const process of node.processes) retime(world, world.processes[process]!);
  return { kind: 'clock', node: node.spec.id, clock };
}

/**
 * Reschedules the timers of a process after its clock's drift has changed. Timers of a stopped clock are not in the
 * event queue.
 */
function retime(world: World, process: ProcessRecord): void {
  const { clock } = world.nodes[process.node]!;
  const moved = new Map<QueueEntry, QueueEntry>();
  for (const [timer, entry] of process.timers) {
    if (entry.work.kind !== 'timer' || (process.sockets && timer.startsWith(SOCKET_TIMER))) continue;
    const next = withoutAlarm(entry, whenOwnTime(clock, entry.work.due, world.time) ?? Infinity, entry.work);
    process.timers.set(timer, next);
    if (counts(entry)) world.foreground--;
    moved.set(entry, next);
  }
  world.eventQueue.rewrite((entry) => (moved.has(entry) ? null : entry));
  for (const next of moved.values()) if (next.time !== Infinity) enqueueEntry(world, next);
}
