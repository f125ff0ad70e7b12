/** Runs on from a fault until the run has settled, so that playback can hurry there. Knows no protocol. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { hasConsequence, type Consequence, type TimedEvent } from '../../core/model/consequence.ts';
import type { RunOutage, WorkReport } from '../../core/model/headline.ts';
import { listHit } from '../../core/model/intervention.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { joinOutages } from '../../core/model/work/outages.ts';
import { PAUSE_EVENTS, type Pausable, type Tape } from '../../core/tape/tape.ts';
import { isAboutRouting } from '../paths.ts';
import { findRecovery, outagesSince } from '../../core/model/work/recovery.ts';
import { NovelEvents } from './novel-events.ts';
import { RouteFollower } from './rerouting.ts';

/** The user is waiting, so a busy run is followed for at most this many events. */
const EVENTS_MAX = 60_000;
/** The work is sampled again when the time since the fault has grown by this fraction. */
const READING_STEP = 1 / 12;
/** A hanging unit of work is detected within this many deadlines. */
const DEADLINES_AWAITED = 3;

type Reading = TimedEvent & { readonly work: WorkReport };

type Observers = { readonly novel: NovelEvents; readonly routes: RouteFollower };

function readWork(kernel: Kernel): Reading {
  const { world, folds } = kernel;
  return { event: world.event - 1, time: world.time, work: folds.report(world, kernel.readingTime())! };
}

/** The outages that end after the fault, merged into one. */
function outageSince(reading: Reading, fault: Nanoseconds): RunOutage | null {
  const outages = outagesSince(reading.work, fault);
  return outages.length === 0 ? null : joinOutages(outages);
}

/** The ends of the links that the next intervention names, or that lead to the node that it names. */
function nodesAtFault({ setup, world, worldView }: Kernel): readonly NodeId[] {
  const action = setup.interventions[world.intervention]!.do;
  const hit = listHit(action);
  const isHit = ({ id, ends }: LinkSpec): boolean =>
    ('node' in action ? ends : [id]).some((name) => hit.includes(name));
  return [...new Set(worldView.links.filter(isHit).flatMap(({ ends }) => ends))];
}

function nextFaultTime({ setup }: Kernel, fault: TimedEvent): Nanoseconds {
  const next = setup.interventions.find(({ at, do: action }) => at.time > fault.time && hasConsequence(action));
  return next?.at.time ?? Infinity;
}

/** Runs until all has been quiet for a while, another fault comes, or the time or the events are used up. */
function* follow(kernel: Kernel, fault: TimedEvent, { novel, routes }: Observers): Pausable<readonly Reading[]> {
  const { world, setup, folds } = kernel;
  const { horizon } = setup.scenario;
  const limit = Math.min(nextFaultTime(kernel, fault) - 1, Math.max(horizon, fault.time + horizon / 2));
  const readings: Reading[] = [];
  let due = fault.time + 1;
  for (let event; world.event - fault.event < EVENTS_MAX && (event = kernel.step(limit));) {
    routes.see(event, novel.see(event));
    if (event.event % PAUSE_EVENTS === 0) yield;
    // The work is sampled at most once per instant, and before a long pause.
    if (event.time < due && kernel.nextTime! < 2 * event.time - fault.time) continue;
    if (kernel.nextTime === event.time) continue;
    const reading = readWork(kernel);
    readings.push(reading);
    due = event.time + Math.max(MILLISECOND, READING_STEP * (event.time - fault.time));
    const { overdueAfter, pending } = reading.work.headline;
    const timeToNoticeHanging = pending > 0 ? DEADLINES_AWAITED * (overdueAfter ?? 0) : 0;
    const quietNeeded = Math.max(world.settling, 2 * folds.subject.window, timeToNoticeHanging);
    const quietFor = event.time - Math.max(novel.lastTime, findRecovery(reading.work, fault.time).at);
    if (quietFor > quietNeeded && !routes.isBroken) break;
  }
  return [...readings, readWork(kernel)];
}

/**
 * The first reading that shows the result: the outage as it ends up, and the last change, which in a run with traffic
 * has had a window's time to show in the figures.
 */
function findResult(
  readings: readonly Reading[],
  fault: TimedEvent,
  changedAt: Nanoseconds,
  window: Nanoseconds,
): Reading {
  const last = readings.at(-1)!;
  const final = outageSince(last, fault.time);
  const shownAt = Math.max(fault.time, changedAt, final?.to ?? final?.from ?? 0) + window;
  const showsResult = (reading: Reading): boolean =>
    reading.time >= shownAt && outageSince(reading, fault.time)?.to === final?.to;
  return readings.find(showsResult) ?? last;
}

/**
 * @param event the number of the intervention's event; other faults of that instant count as part of it
 * @returns null if the tape ends earlier
 */
export function* findConsequence(tape: Tape, event: number): Pausable<Consequence | null> {
  const found = yield* tape.kernelAt(event);
  const time = found?.nextTime ?? null;
  if (!found || time === null) return null;
  const kernel = tape.readFrom(found.world);
  const { world, folds } = kernel;
  const fault = { event, time };
  const before = folds.report(world, time)!;
  const novel = new NovelEvents(tape.setup.registry);
  const routes = new RouteFollower(kernel, nodesAtFault(kernel));
  const readings = yield* follow(kernel, fault, { novel, routes });
  const hasTraffic = folds.subject.unit !== 'packets' && readings.at(-1)!.work.headline.recent.offered > 0;
  const result = findResult(readings, fault, novel.lastTime, hasTraffic ? folds.subject.window : 0);
  const end = { event: result.event, time: result.time };
  const ended = ({ headline }: WorkReport): number => headline.done + headline.failed;
  const wrong = [...world.violations, ...world.losses].filter((each) => each.event >= event && each.event <= end.event);
  return {
    fault,
    end,
    isOvertaken: !outageSince(result, time) && nextFaultTime(kernel, fault) < end.time + folds.subject.window,
    waits: novel.waits(time, end.event),
    hasTraffic: ended(result.work) > ended(before),
    rerouting: folds.subject.unit === 'packets' && !isAboutRouting(kernel) ? null : routes.read(end),
    violation: wrong.toSorted((a, b) => a.event - b.event)[0] ?? null,
  };
}
