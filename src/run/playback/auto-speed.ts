/**
 * The speed "Auto": the scenario's own speed while messages of the shown layers are in flight, fast while only timers
 * run, and from a fault to its result within a few seconds. It moves the playhead, never the run.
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

/** The longest that the gap between two steps plays while no message is in flight (ms). */
const IDLE_LONGEST = 1500;
/** The playing time from a fault to its result (ms), and its minimum if the result took long to compute. */
const HURRY = 4000;
const HURRY_SHORTEST = 1500;
/** Where chunks come more slowly than they are played, the playhead jumps once it is this far behind (ms). */
const LAG_MAX = 300;
/** A tab that was hidden for longer than this (ms) resumes where it was left. */
const ABSENCE = 2000;
/** At the speed "even", a fault's result that is at most this many events away is reached without skipping events. */
const FEW_EVENTS = 200;

type Ahead = { readonly run: Screen; readonly followed: FollowedFault };

const pauses = ({ isOwn, isOvertaken }: FollowedFault): boolean => isOwn && !isOvertaken;

/** Among the faults whose result lies after the playhead, the fault with the latest result. */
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

/** The time between the visible steps before and after the playhead; null while a visible message is in flight. */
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
  /** The playhead's planned position (ms) as of a frame, and the target of its last jump. */
  #due: { readonly wallTime: number; readonly at: number; readonly played: Played; jumpedTo?: number } | null = null;

  constructor(player: TapePlayer) {
    this.#player = player;
  }

  /** @returns how far this frame plays; null where the playhead jumps instead */
  pace(runs: readonly Screen[], played: Played, own: PaceStep): PaceStep | null {
    const ahead = findAhead(runs);
    for (const run of runs) run.pausesAt = null;
    if (ahead && pauses(ahead.followed)) ahead.run.pausesAt = ahead.followed.end.event;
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
   * Jumps towards the target, but never past a violation, at which playing stops.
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
      if (pauses(followed)) playback.pause();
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
  // Fast-forwarding ends at the next step, so that the step's messages play at normal speed.
  const upToStep = (to - runs[0]!.playhead.time) / own.elapsed;
  return { ...own, speed: Math.max(own.speed, Math.min(quick, upToStep) / MILLISECOND) };
}
