/**
 * The playback speed "Auto". It uses the scenario's speed while visible messages are in flight, fast-forwards while
 * only timers run, and plays from a fault to its outcome within a few seconds. It only moves the playhead; the
 * simulation is not affected.
 */
import { MILLISECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import { isPacketShown, isStep } from '../frames/hidden.ts';
import type { FollowedFault } from '../state/types.ts';
import { planHurry, runTimeAt, wallTimeAt } from './hurry.ts';
import { EVEN_INTERVAL, STILL_INTERVAL } from './motion.ts';
import type { PaceStep } from './pace.ts';
import type { TapePlayer } from './player.ts';
import type { Played } from './playing.ts';
import type { Screen } from './screen.ts';

/** While no message is in flight, the gap between two events takes at most this long to play (wall-clock ms). */
const IDLE_LONGEST = 1500;
/**
 * How long playing from a fault to its outcome takes (wall-clock ms). Time spent computing the outcome is subtracted,
 * down to `HURRY_SHORTEST`.
 */
const HURRY = 4000;
const HURRY_SHORTEST = 1500;
/** If events load too slowly and the playhead falls this far behind schedule (wall-clock ms), it jumps ahead. */
const LAG_MAX = 300;
/** After a gap between frames longer than this (ms), as in a hidden tab, playback resumes without catching up. */
const ABSENCE = 2000;
/**
 * At the speed "even" (equal time per event), a fault whose outcome is at most this many events later is played event
 * by event, without skipping.
 */
const FEW_EVENTS = 200;

type Ahead = { readonly run: Screen; readonly followed: FollowedFault };

/**
 * Finds a run whose playhead is between a fault and that fault's outcome. If there are several, returns the run whose
 * outcome is the latest.
 */
function findAhead(runs: readonly Screen[]): Ahead | undefined {
  return runs
    .flatMap((run): Ahead[] => {
      const { followed } = run.store.getState();
      const { event } = run.playhead;
      const isAhead = followed?.branch === run.branch && followed.fault.event <= event && event < followed.end.event;
      return isAhead ? [{ run, followed }] : [];
    })
    .toSorted((a, b) => b.followed.end.time - a.followed.end.time)[0];
}

/**
 * The idle period around the playhead: the times of the previous and the next visible event. Null while a visible
 * message is in flight.
 */
function findIdleTime(run: Screen): { readonly from: Nanoseconds; readonly to: Nanoseconds } | null {
  const { branch, chunks, playhead, store } = run;
  const state = store.getState();
  if (branch === null || run.frame()?.flights.some((flight) => isPacketShown(flight, state.hidden))) return null;
  const stepTime = (from: number, direction: 1 | -1): Nanoseconds | null => {
    const { event, found } = chunks.find(branch, (each, chunk) => isStep(chunk, each.event, state), from, direction);
    return direction === 1 && !found
      ? chunks.timeAfter(branch, event - 1)
      : chunks.timeOf(branch, found ? event : event + 1);
  };
  return { from: stepTime(playhead.event + 1, -1) ?? playhead.time, to: stepTime(playhead.event, 1) ?? Infinity };
}

export class AutoSpeed {
  readonly #player: TapePlayer;
  /**
   * The progress of fast-forwarding from a fault to its outcome, as of the animation frame at the wall-clock time `at`.
   * `wallTime` is how far into the fast-forward (ms) playback should be. `jumpedTo` is the simulated time to which the
   * playhead last jumped to catch up.
   */
  #due: { readonly wallTime: number; readonly at: number; readonly played: Played; jumpedTo?: number } | null = null;

  constructor(player: TapePlayer) {
    this.#player = player;
  }

  /**
   * The speed and elapsed time with which "Auto" mode plays this animation frame.
   * @param own the speed and elapsed time without fast-forwarding
   * @returns null if the playhead has jumped instead
   */
  pace(runs: readonly Screen[], played: Played, own: PaceStep): PaceStep | null {
    const ahead = findAhead(runs);
    if (!ahead) this.#due = null;
    const step = ahead ? this.#hurry(ahead, played, own) : skipIdleTime(runs, own);
    const skips = step === null || (step.speed !== 'even' && (own.speed === 'even' || step.speed > 2 * own.speed));
    for (const { store } of runs) if (store.getState().skips !== skips) store.setState({ skips });
    return step;
  }

  #hurry({ run, followed }: Ahead, played: Played, own: PaceStep): PaceStep | null {
    const { fault, end, isOwn, isOvertaken, delayedBy } = followed;
    const duration = isOvertaken ? HURRY_SHORTEST : Math.max(HURRY_SHORTEST, HURRY - delayedBy);
    const events = end.event - fault.event;
    if (own.speed === 'even' && !isOwn) return own;
    if (end.time === fault.time || (own.speed === 'even' && events <= FEW_EVENTS && !own.still)) {
      const quicker = Math.max(1, (events * EVEN_INTERVAL) / duration);
      return isOwn ? { ...own, speed: 'even', elapsed: own.elapsed * quicker } : own;
    }
    const plan = planHurry(followed, own.speed === 'even' ? 0 : own.speed, duration, !isOwn);
    const { time } = run.playhead;
    const here = wallTimeAt(plan, time);
    const last = this.#due;
    const goesOn = isOwn && last && (last.played === played || last.jumpedTo === time) && played.at - last.at < ABSENCE;
    const wallTime = goesOn ? Math.max(here, last.wallTime) + played.at - last.at : here + own.elapsed;
    this.#due = { wallTime, at: played.at, played };
    const target = runTimeAt(plan, wallTime) ?? end.time + 1;
    if (wallTime - here > (own.still ? STILL_INTERVAL : LAG_MAX) && this.#jump({ run, followed }, target)) return null;
    const elapsed = Math.max(1, own.elapsed);
    return { ...own, elapsed, speed: Math.max(0, target - time) / MILLISECOND / elapsed };
  }

  /**
   * Jumps towards the simulated time `target`, but never past an invariant violation, where playback must stop.
   * @returns whether the playhead has jumped
   */
  #jump({ run, followed }: Ahead, target: Nanoseconds): boolean {
    const { end, violation } = followed;
    const { event, time } = run.playhead;
    const wrong = [violation, ...(run.store.getState().index?.violations ?? [])].find(
      (each) => each && each.event > event,
    );
    const to = Math.floor(Math.min(target, (wrong?.time ?? Infinity) - 1));
    if (to <= time) return false;
    const { playback } = this.#player;
    if (to >= end.time) {
      playback.goTo(new Map([[run, { branch: run.branch!, ...end }]]));
    } else {
      this.#due!.jumpedTo = to;
      playback.seekTime(to);
    }
    return true;
  }
}

function skipIdleTime(runs: readonly Screen[], own: PaceStep): PaceStep {
  if (own.speed === 'even' || own.elapsed === 0) return own;
  const idle = runs.map(findIdleTime).filter((each) => each !== null);
  const to = Math.min(...idle.map((each) => each.to));
  if (idle.length < runs.length || to === Infinity) return own;
  const quick = (to - Math.max(...idle.map(({ from }) => from))) / IDLE_LONGEST;
  // Do not fast-forward past the next visible event, so that the messages it sends play at normal speed.
  const upToStep = (to - runs[0]!.playhead.time) / own.elapsed;
  return { ...own, speed: Math.max(own.speed, Math.min(quick, upToStep) / MILLISECOND) };
}
