/** Moves the playhead from key step to key step: on Next and Back, and by itself at the speed "Auto". */
import { shallow } from 'zustand/shallow';
import type { KeySteps } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Driver, Playback } from '../playback/playback.ts';
import type { Screen } from '../playback/screen.ts';
import type { KeyStepControls, Playhead, SessionState } from '../state/types.ts';
import { placeAt, type Passage } from './passage.ts';
import {
  findDeparture,
  findStart,
  hasMoreToShow,
  isReached,
  listStops,
  runOf,
  standsAt,
  type KeyStop,
} from './stops.ts';

/** The longest that the wait before a step takes (ms): after a press, after an action, and as a scenario opens. */
const LONGEST_WAIT = { pressed: 500, answered: 1500, opened: 6000 };
/** "Auto" stands at each step for this long, so that the step can be read (ms). */
const READING = 1800;
/** A longer frame counts as this long, so that a hidden tab resumes where it was left (ms). */
const LONGEST_FRAME = 250;

type Move = { readonly to: number; readonly passage: Passage; elapsed: number; hasArrived: boolean };

export class KeyStepPlayer implements Driver, KeyStepControls {
  readonly #playback: Playback;
  readonly #runs: readonly Screen[];
  #stops: readonly KeyStop[] = [];
  /** The time of the action that the answer is about; null without an answer. */
  #actedAt: Nanoseconds | null = null;
  #move: Move | null = null;
  /** The stop to which the playhead was last brought. Two stops may have the same place. */
  #visited = -1;
  /** How much longer "Auto" stands still (ms). */
  #hold = 0;
  #lastFrame: number | null = null;
  /** The run has paused by itself at the last stop. */
  #rests = false;
  /** The user has gone to a step of this list. */
  #wasPressed = false;
  #awaitsSteps = false;
  /** A slider has brought the playhead here, which may be to a step of the list that is yet to come. */
  #wasSlid = false;

  constructor(playback: Playback, runs: readonly Screen[]) {
    this.#playback = playback;
    this.#runs = runs;
  }

  /** @returns a function that gives the playhead back */
  attach(): () => void {
    this.#playback.driver = this;
    const stops = this.#runs.flatMap((run) => [
      run.onFrame(() => this.#publish()),
      run.store.subscribe((now, before) => now.branch === before.branch || this.#leaveBranch(now, before)),
    ]);
    return () => {
      for (const stop of stops) stop();
      this.#playback.driver = null;
      this.#clear();
    };
  }

  /** Holds "Auto" still while the worker computes the steps, or playback might pass the first one. */
  awaitSteps(arePending: boolean): void {
    this.#awaitsSteps = arePending;
  }

  load(found: KeySteps, actedAt: Nanoseconds | null): void {
    const wasAtAnswer = this.#stops[this.#shown]?.step === null;
    this.#awaitsSteps = false;
    this.#actedAt = actedAt;
    this.#stops = listStops(this.#runs, found, actedAt !== null);
    if (this.#move && !this.#stops[this.#move.to]) this.#move = null;
    if (this.#wasSlid) this.#visited = this.#stops.findIndex(standsAt);
    const { steps, followsAction = false } = found;
    for (const { store } of this.#runs) store.setState({ keySteps: { steps, followsAction, controls: this } });
    // The answer may come after the user has gone to it, and then has another place.
    const end = this.#stops.at(-1);
    if (wasAtAnswer && end?.step === null && !standsAt(end) && !this.#state.playing) this.goTo(found.steps.length);
    this.#publish();
  }

  step(direction: 1 | -1): void {
    const current = this.#current;
    const stop = this.#stops[current];
    // Back first returns to the current step, if the playhead has gone beyond it.
    const isPast = stop && isReached(stop) && !standsAt(stop) && !(this.#move && !this.#state.playing);
    this.goTo(direction === -1 && isPast ? current : current + direction);
  }

  goTo(at: number, atOnce = false): void {
    const [first] = this.#stops;
    if (!first || at >= this.#stops.length) return;
    this.#playback.pause();
    if (at < 0) return this.#playback.goTo(new Map([[first.run, findStart(first, this.#actedAt ?? 0)]]));
    // The inspector of what the user has acted on gives way to the list, once.
    const reveal = { hasKeyStepped: true, ...(!this.#wasPressed && { asksOnly: true }) };
    for (const { store } of this.#runs) store.setState(reveal);
    this.#wasPressed = true;
    this.#begin(at, LONGEST_WAIT.pressed).elapsed = atOnce ? Infinity : 0;
    this.#publish();
    this.#playback.drive();
  }

  get isMoving(): boolean {
    return this.#move !== null;
  }

  interrupt(): void {
    this.#move = null;
    this.#lastFrame = null;
    this.#rests = false;
    this.#hold = 0;
    this.#publish();
  }

  advance(now: number, still: boolean): boolean {
    const elapsed = Math.min(LONGEST_FRAME, now - (this.#lastFrame ?? now));
    this.#lastFrame = now;
    const { playing, isAuto } = this.#state;
    if (playing && !isAuto) this.#move = null;
    const isDriving = this.#move !== null || (playing && isAuto === true && this.#playOn(elapsed));
    if (this.#move) this.#moveOn(this.#move, still ? Infinity : elapsed);
    this.#publish();
    return isDriving;
  }

  get #state(): SessionState {
    return this.#runs[0]!.store.getState();
  }

  /** The stop that is being shown; −1 if none is. "Auto" does not show a step during the wait before it. */
  get #shown(): number {
    const move = this.#move;
    const visited = this.#stops[this.#visited];
    if (!move) return visited && standsAt(visited) ? this.#visited : -1;
    return this.#state.playing && this.#runs[0]!.playhead.time < move.passage.departure ? -1 : move.to;
  }

  /** The stop that is being shown, or else the last one that the playhead has passed. */
  get #current(): number {
    return this.#shown >= 0 ? this.#shown : this.#stops.findLastIndex(isReached);
  }

  /** @returns false after the last stop, from where the run plays as usual */
  #playOn(elapsed: number): boolean {
    // A search that has failed brings no steps.
    if (this.#runs.some(({ store }) => store.getState().problem)) this.#awaitsSteps = false;
    if (this.#awaitsSteps) return true;
    const current = this.#current;
    // An action is its own first step, and has to be shown too.
    const isUnread = current === 0 && this.#visited < 0 && standsAt(this.#stops[0]!);
    const next = isUnread ? current : current + 1;
    if (this.#hold > 0) this.#hold -= elapsed;
    else if (next < this.#stops.length) this.#begin(next, LONGEST_WAIT[this.#actedAt === null ? 'opened' : 'answered']);
    else return false;
    return true;
  }

  #begin(at: number, longestWait: number): Move {
    const to = this.#stops[at]!;
    const { speed } = this.#state.info.scenario.opening;
    const passage = { from: to.run.playhead, to, departure: findDeparture(to), speed, longestWait };
    this.#move = { to: at, passage, elapsed: 0, hasArrived: false };
    return this.#move;
  }

  #moveOn(move: Move, elapsed: number): void {
    if (move.hasArrived) return this.#arrive(move.to);
    const stop = this.#stops[move.to]!;
    move.elapsed += elapsed;
    const place = placeAt(move.passage, move.elapsed);
    const { event, time } = place ?? stop;
    if (this.#state.playing && this.#pauseAtViolation(stop.run, move.passage.from, time)) return;
    move.hasArrived = place === null;
    // B follows A only up to the instant before, but a step of both runs has to show in both.
    const runs = move.hasArrived && !stop.step?.run && stop.run === this.#runs[0] ? this.#runs : [stop.run];
    const placeOf = (run: Screen) => ({
      branch: run.store.getState().branch,
      event: run === stop.run ? event : null,
      time,
    });
    this.#playback.slideTo(new Map(runs.map((run) => [run, placeOf(run)])));
  }

  /** As at any other speed, playing pauses where an invariant is first violated, unless the steps tell it and go on. */
  #pauseAtViolation(lead: Screen, from: Playhead, until: Nanoseconds): boolean {
    for (const run of this.#runs) {
      const { index, branch } = run.store.getState();
      const isAhead = ({ event, time }: Playhead): boolean => (run === lead ? event > from.event : time > from.time);
      const told = this.#stops.filter((stop, at) => stop.run === run && this.#stops[at + 1]?.step);
      const pausesAt = (event: number): boolean => run.stopsAt(event) && !told.some((stop) => stop.event === event);
      const found = index?.violations.find((each) => isAhead(each) && each.time <= until && pausesAt(each.event));
      if (!found) continue;
      this.#playback.goTo(new Map([[run, { branch, event: found.event, time: null }]]));
      this.#playback.pause();
      return true;
    }
    return false;
  }

  #arrive(at: number): void {
    this.#move = null;
    this.#visited = at;
    this.#wasSlid = false;
    if (!this.#state.playing) return;
    this.#hold = READING;
    const { time } = this.#stops[at]!;
    if (at < this.#stops.length - 1 || this.#runs.some(({ store }) => hasMoreToShow(store.getState(), time))) return;
    this.#playback.pause();
    this.#rests = true;
  }

  /** An action on a run that rests plays on. */
  #leaveBranch(now: SessionState, before: SessionState): void {
    const playsOn = this.#rests && now.branch > before.branch && !now.isSliding;
    this.#clear();
    this.#wasSlid = now.isSliding === true;
    this.#awaitsSteps = true;
    if (playsOn) this.#playback.play();
  }

  #clear(): void {
    this.#stops = [];
    this.#visited = -1;
    this.#wasPressed = false;
    for (const { store } of this.#runs) store.setState({ keySteps: null });
    this.interrupt();
  }

  /** Writes the current step into each run's store, if that changes anything. */
  #publish(): void {
    const keyStep = this.#current;
    const shown = this.#stops[this.#shown];
    const isPassing = this.isMoving;
    for (const run of this.#runs) {
      const litStep = shown?.step && runOf(this.#runs, shown.step) === run ? shown.step : null;
      const state = run.store.getState();
      const next = { ...state, keyStep, litStep, isPassing, showsKeyStep: shown !== undefined };
      if (!shallow(state, next)) run.store.setState({ ...next, skips: false });
    }
  }
}
