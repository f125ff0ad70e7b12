/**
 * A tape gives random access to the events of a run. It stores keyframes (simulation snapshots) instead of events, and
 * replays the events in between. Long operations are generators, so that the caller decides when to pause.
 */
import type { BranchEdit, Mark, Problem, TapeIndex } from '../contract/types.ts';
import type { Check } from '../contract/tape.ts';
import type { TapeEvent } from '../model/event.ts';
import type { WorkReport } from '../model/headline.ts';
import {
  actionIdOf,
  compareAddresses,
  inOrder,
  withFollowUps,
  withoutTarget,
  type Address,
  type AddressedIntervention,
} from '../model/intervention.ts';
import { isSameAction } from '../model/same-action.ts';
import type { Nanoseconds } from '../model/time.ts';
import { BLOCK_EVENTS, Digest } from './digest.ts';
import { Kernel } from '../kernel/kernel.ts';
import { protocolsOf } from '../kernel/protocols.ts';
import type { Keyframe, KeyframeStore, Strip } from './keyframes.ts';
import { markEvent } from './marks.ts';
import { Moments } from './moments.ts';
import { HeadlineHistory } from './headlines.ts';
import { TapeRates } from './rates.ts';
import { copyWorld, type Setup, type World } from '../kernel/world.ts';

/** Long work as a generator. Each `yield` is a point at which the caller may pause. */
export type Pausable<Result> = Generator<void, Result, void>;

/** The number of events between two yields of long work. */
export const PAUSE_EVENTS = 16;

/**
 * The number of events between waypoints: temporary snapshots near the playhead, kept so that stepping back need not
 * replay from a distant keyframe.
 */
const WAYPOINT_GAP = 512;
const WAYPOINTS_MAX = 4;

function checksOff({ folds, worldView }: Kernel): readonly boolean[] {
  return folds.checks.invariants.map((invariant) => invariant.isOff?.(worldView) ?? false);
}

/** The fewest folds that give the same events: a user's code needs its invariants, whose mistakes halt the run. */
export function leastFolds({ scenario, registry }: Setup): 'invariants' | 'none' {
  return protocolsOf(scenario, registry).some(({ code }) => code) ? 'invariants' : 'none';
}

/** The events of one branch, computed on demand from keyframes. */
export class Tape {
  readonly setup: Setup;
  /** The number of events that seeks have recomputed so far. */
  replayed = 0;
  readonly #store: KeyframeStore;
  readonly #strip: Strip;
  /** The simulation kernel, positioned at the furthest event computed so far. */
  #head: Kernel;
  /** Whether the run had come to rest before the current step. */
  #hadRested = false;
  #rates: TapeRates;
  #headlines: HeadlineHistory;
  #endReport: { readonly key: string; readonly report: WorkReport | null } | undefined;
  #marks: Mark[] = [];
  #moments: Moments;
  /** The digest after each block of events hashed so far. A forked branch inherits those before the fork. */
  #blocks: readonly string[] = [];
  /** Temporary snapshots from where recent reads ended, latest last: the next read often begins nearby. */
  #waypoints: Keyframe[] = [];
  /** The kernel at the end of the last replay without metrics. Its folds are stale, so it cannot be a waypoint. */
  #replay: Kernel | null = null;
  /** Which checks were off before the first event. Found when it is first needed. */
  #offAtStart: readonly boolean[] | undefined;
  /** For each change of settings, which checks were off after it. */
  #configured: { readonly event: number; readonly off: readonly boolean[] }[] = [];

  private constructor(head: Kernel, store: KeyframeStore, keyframes: readonly Keyframe[]) {
    const { setup, world } = head;
    this.setup = setup;
    this.#store = store;
    this.#strip = store.open(keyframes);
    this.#head = head;
    this.#rates = new TapeRates(setup.scenario.horizon);
    this.#headlines = new HeadlineHistory(setup.scenario.horizon);
    this.#moments = new Moments(setup.registry);
    store.keep(this.#strip, world);
  }

  static start(setup: Setup, store: KeyframeStore): Tape {
    return new Tape(new Kernel(setup), store, []);
  }

  /**
   * A branch of this tape with other interventions. The branch shares all keyframes before the first intervention that
   * differs.
   */
  fork(interventions: readonly AddressedIntervention[]): Tape {
    const at = firstDifference(this.setup.interventions.map(withoutTarget), interventions.map(withoutTarget));
    const isShared = (keyframe: Keyframe): boolean =>
      at === null || (keyframe.intervention <= at.index && isBefore(keyframe, at.address));
    const kept = this.#strip.keyframes.filter(isShared);
    const last = this.#latest(isShared);
    const fork = new Tape(new Kernel({ ...this.setup, interventions }, copyWorld(last)), this.#store, kept);
    // The new branch inherits the timeline markers from before the snapshot at which it resumes. The exception is a
    // `settled` (quiescence) marker on the last event before the snapshot: the new branch will add that marker itself.
    fork.#marks = this.#marks.filter((mark) => (mark.kind === 'settled' ? mark.event + 1 : mark.event) < last.event);
    fork.#moments = new Moments(this.setup.registry, this.#moments.before(last.event));
    fork.#blocks = this.#blocks.slice(0, Math.floor(last.event / BLOCK_EVENTS));
    fork.#rates = this.#rates.copyTo(last);
    fork.#waypoints = this.#waypoints.filter(isShared);
    fork.#configured = this.#configured.filter(({ event }) => event < last.event);
    fork.#headlines = this.#headlines.copyTo(last.event);
    return fork;
  }

  /** Events computed so far. */
  get events(): number {
    return this.#head.world.event;
  }

  /** Time of the last event computed. */
  get time(): Nanoseconds {
    return this.#head.world.time;
  }

  /** Time of the next event that has not been computed; null when there is none. */
  get nextTime(): Nanoseconds | null {
    return this.#head.halt ? null : this.#head.nextTime;
  }

  get settled(): boolean {
    return this.#head.settled;
  }

  /** The simulation kernel, positioned at the furthest event computed so far. Callers must not step or modify it. */
  get head(): Kernel {
    return this.#head;
  }

  /**
   * Computes one more event.
   * @returns the event, or null if no event is due by `until`
   */
  advance(until: Nanoseconds = Infinity): TapeEvent | null {
    this.#takeHeadBack();
    this.#beginStep(this.#head, until);
    const event = this.#head.step(until);
    this.#record(event);
    return event;
  }

  /** If the head is a kernel of `readFrom`, goes on with a copy, so that its reader misses no event. */
  #takeHeadBack(): void {
    if (this.#head.observer) this.#head = new Kernel(this.setup, copyWorld(this.#head.world));
  }

  /**
   * A kernel with metrics, for a long read from a state of this tape. Once it has caught up with the tape, its events
   * become the tape's, up to the horizon. That takes the charts too, which is not worth it from far behind.
   */
  readFrom(world: World): Kernel {
    const { horizon } = this.setup.scenario;
    const next = this.nextTime ?? Infinity;
    if (next - world.time > horizon - next) return new Kernel({ ...this.setup, folds: 'metrics' }, world);
    const reader = new Kernel(this.setup, world);
    reader.observer = {
      before: (until) => {
        const isNew = world.event === this.events && (reader.nextTime ?? Infinity) <= Math.min(until, horizon);
        if (isNew) this.#beginStep(reader, until);
        else if (this.#head === reader) this.#takeHeadBack();
      },
      after: (event) => {
        if (this.#head === reader) this.#record(event);
      },
    };
    return reader;
  }

  /** Makes a kernel at the tape's end its head, and samples the live metrics that are due before the next event. */
  #beginStep(head: Kernel, until: Nanoseconds): void {
    const { world, folds } = head;
    this.#hadRested = this.#head.world.rested;
    this.#head = head;
    // Sparklines are drawn only where charts are.
    if (folds.charts.length === 0) return;
    const next = this.nextTime;
    // After the last event, the figures still change until the sliding window is empty.
    const due = next ?? world.time + 2 * folds.subject.window;
    if (next === null ? !head.halt : next <= until) {
      this.#headlines.addBefore(world.event, due, (time) => folds.headline(world, time));
    }
  }

  #record(event: TapeEvent | null): void {
    const { world, rest } = this.#head;
    const previous = (event ?? world).event - 1;
    if (!this.#hadRested && rest?.event === previous) this.#marks.push({ kind: 'settled', ...rest, id: 'settled' });
    if (!event) return;
    const mark = markEvent(event, this.#marks, this.setup);
    if (mark) this.#marks.push(mark);
    if (mark?.do?.kind === 'configure') this.#configured.push({ event: event.event, off: checksOff(this.#head) });
    this.#moments.add(event);
    this.#rates.add(event.time, world);
    this.#store.keep(this.#strip, world);
  }

  /** Seeks: returns a new simulation kernel whose next event is number `event`; null if the run ends earlier. */
  *kernelAt(event: number): Pausable<Kernel | null> {
    if (!(yield* this.#reach(event))) return null;
    const from = this.events === event ? this.#head.world : this.#latest((each) => each.event <= event);
    const kernel = new Kernel(this.setup, copyWorld(from));
    while (kernel.world.event < event) {
      if (!kernel.step()) return null;
      if (++this.replayed % PAUSE_EVENTS === 0) yield;
      this.#leaveOnWay(kernel.world, event - kernel.world.event);
    }
    return kernel;
  }

  /** Like `kernelAt`, for a reader of events and states alone. */
  *replayFrom(event: number): Pausable<Kernel | null> {
    const left = this.#replay;
    if (left?.world.event === event) {
      this.#replay = null;
      return (yield* this.#reach(event)) ? left : null;
    }
    const kernel = yield* this.kernelAt(event);
    return kernel && new Kernel({ ...this.setup, folds: leastFolds(this.setup), isUnwatched: false }, kernel.world);
  }

  /** Keeps a kernel from `replayFrom`, so that the next read can continue with it. */
  leaveReplay(kernel: Kernel): void {
    this.#replay = kernel;
  }

  /** Computes the events before this one. @returns false if the run ends earlier */
  *#reach(event: number): Pausable<boolean> {
    while (this.events < event) {
      if (!this.advance()) return false;
      if (this.events % PAUSE_EVENTS === 0) yield;
    }
    return true;
  }

  /** The latest snapshot, permanent (keyframe) or temporary (waypoint), that is early enough. */
  #latest(isEarly: (snapshot: Keyframe) => boolean): Keyframe {
    const { keyframes } = this.#strip;
    const keyframe = keyframes.findLast(isEarly) ?? keyframes[0]!;
    return this.#waypoints.filter(isEarly).reduce((best, each) => (each.event > best.event ? each : best), keyframe);
  }

  /** Leaves waypoints just before the end of a seek, because the caller is about to show those events. */
  #leaveOnWay(world: World, eventsLeft = 0): void {
    if (world.event % WAYPOINT_GAP === 0 && eventsLeft < WAYPOINTS_MAX * WAYPOINT_GAP) this.leave(copyWorld(world));
  }

  /** Frees the temporary snapshots, for when this branch is no longer being read. */
  rest(): void {
    this.#waypoints = [];
    this.#replay = null;
  }

  /** Gives the keyframes' memory back to the store. A reader that is still at work can finish. */
  close(): void {
    this.#store.close(this.#strip);
  }

  /**
   * Caches a simulation state as a temporary snapshot for later seeks. The caller must not change the state afterwards.
   */
  leave(world: World): void {
    if (this.#strip.keyframes.some(({ event }) => event === world.event)) return;
    const others = this.#waypoints.filter((waypoint) => waypoint.event !== world.event);
    this.#waypoints = [...others.slice(-WAYPOINTS_MAX + 1), world];
  }

  /** The last event at or before a time; −1 when there is none. */
  *locate(time: Nanoseconds): Pausable<number> {
    while (this.nextTime !== null && this.nextTime <= time && this.advance(time)) {
      this.#leaveOnWay(this.#head.world, (this.events * (time - this.time)) / this.time);
      if (this.events % PAUSE_EVENTS === 0) yield;
    }
    if (this.time <= time) return this.events - 1;
    const kernel = new Kernel(this.setup, copyWorld(this.#latest((each) => each.time <= time)));
    // Call `step` only if an event is due by `time`. Otherwise `step` would check for quiescence and missed deadlines
    // in the time up to the next event, and a branch that forks here may intervene within that time.
    while ((kernel.nextTime ?? Infinity) <= time && kernel.step()) {
      if (++this.replayed % PAUSE_EVENTS === 0) yield;
    }
    this.leave(kernel.world);
    return kernel.world.event - 1;
  }

  /** The digest of the first `events` events. Blocks that are already known are not computed again. */
  *digest(events: number): Pausable<string> {
    const wanted = Math.floor(events / BLOCK_EVENTS);
    const digest = new Digest(this.#blocks.slice(0, wanted));
    const kernel = yield* this.kernelAt(digest.events);
    while (digest.events < events) {
      const event = kernel?.step();
      if (!event) break;
      digest.add(event);
      // Save the progress after each block, so that an interrupted computation of the digest can resume here.
      if (digest.blocks.length > this.#blocks.length) this.#blocks = digest.blocks;
      if (event.event % PAUSE_EVENTS === 0) yield;
    }
    return digest.value();
  }

  /** How many events are covered by the block digests that are already computed. */
  get digested(): number {
    return this.#blocks.length * BLOCK_EVENTS;
  }

  /** The live metrics at the last computed event, or at a playhead beyond it. */
  reportAtEnd(playhead = 0): WorkReport | null {
    const { world, folds } = this.#head;
    const time = Math.max(playhead, this.#head.readingTime());
    const key = `${world.event} ${time}`;
    if (this.#endReport?.key !== key) this.#endReport = { key, report: folds.report(world, time) };
    return this.#endReport.report;
  }

  /**
   * A summary of the branch as far as it has been simulated, for the timeline and the list of checks.
   * @param computing whether the worker is still simulating ahead
   */
  index(branch: number, computing: boolean): TapeIndex {
    const { world, worldView, folds, halt } = this.#head;
    const violations = world.violations.map((violation): Mark => ({
      kind: 'violation',
      event: violation.event,
      time: violation.time,
      id: violation.invariant,
    }));
    const [{ undecided }, reached] = [this.#head, folds.checks.reached(world)];
    const report = this.reportAtEnd();
    return {
      branch,
      events: world.event,
      time: world.time,
      steps: { ...world.steps },
      storyEnd: world.storyEnd,
      computing,
      ended: this.nextTime === null,
      ...this.#rates.read(),
      headlines: this.#headlines.read(),
      outages: report?.outages ?? [],
      periods: report?.periods ?? [],
      marks: [...this.#marks, ...violations].sort((a, b) => a.event - b.event),
      moments: this.#moments.all,
      violations: world.violations,
      losses: world.losses,
      invariants: folds.checks.invariants.map((invariant, at) => {
        const { name, source, on, sense } = invariant;
        const liveness = folds.checks.liveness.find((property) => property.invariant === invariant);
        const why = undecided.find((check) => check.invariant === name)?.why;
        const lapsedAt = invariant.lapsedAt?.(world.folds[at]!) ?? null;
        const isOff = invariant.isOff?.(worldView) ?? false;
        return {
          name,
          source,
          atRest: on.length === 0,
          broken: world.violations.some((violation) => violation.invariant === name),
          ...(lapsedAt !== null && { lapsedAt }),
          ...(!isOff && invariant.isUntried?.(world.folds[at]!) && { offFrom: -1, isUntried: true }),
          ...this.#whenOff(at, isOff),
          ...(why && { undecided: why }),
          ...(invariant.judgedAt && { since: invariant.judgedAt(world.folds[at]!) }),
          ...(liveness && { within: liveness.within, since: why ? null : liveness.since(world) }),
          ...(sense === 'sometimes' && { isSometimes: true, since: reached[name] ?? null }),
        };
      }),
      problem: halt satisfies Problem | null,
    };
  }

  /** The ranges of events in which the settings had a check switched off. */
  #whenOff(check: number, isOffNow: boolean): Pick<Check, 'offFrom' | 'offDuring'> {
    if (this.#configured.length === 0) return isOffNow ? { offFrom: -1 } : {};
    this.#offAtStart ??= checksOff(new Kernel(this.setup));
    const offDuring: [number, number][] = [];
    let from = this.#offAtStart[check] ? -1 : null;
    for (const { event, off } of this.#configured) {
      if (from !== null && !off[check]) offDuring.push([from, event]);
      from = off[check] ? (from ?? event) : null;
    }
    return {
      ...(isOffNow && { offFrom: from ?? this.#configured.at(-1)!.event }),
      ...(offDuring.length > 0 && { offDuring }),
    };
  }

  /**
   * The event number at which an intervention is applied, simulating as far as needed; null if that is not by `until`.
   */
  *eventOf(id: string, until: Nanoseconds): Pausable<number | null> {
    for (;;) {
      const mark = this.#marks.find((candidate) => candidate.kind === 'intervention' && candidate.id === id);
      if (mark) return mark.event;
      if (!this.advance(until)) return null;
      this.#leaveOnWay(this.#head.world);
      if (this.events % PAUSE_EVENTS === 0) yield;
    }
  }
}

/**
 * Applies an edit to a list of interventions sorted by position. A new intervention goes after existing ones at the
 * same position.
 */
export function interventionsAfterEdit(
  interventions: readonly AddressedIntervention[],
  edit: BranchEdit,
  id: string,
): readonly AddressedIntervention[] {
  switch (edit.kind) {
    case 'draw':
      return interventions;
    case 'add':
      return inOrder([...interventions, ...withFollowUps({ ...edit, id })]);
    case 'remove': {
      const removed = interventions.find((each) => each.id === edit.id);
      const left = interventions.filter((each) => each !== removed && actionIdOf(each) !== edit.id);
      // The rest of an action no longer hits its whole target.
      return left.map((each) => (removed?.target && isSameAction(each, removed) ? withoutTarget(each) : each));
    }
    case 'replace':
      return interventions.map((intervention) =>
        intervention.id === edit.id ? { ...intervention, do: edit.do } : intervention,
      );
  }
}

/**
 * Where two lists of interventions first differ: the list index, and the position in the run. Null if they are equal.
 */
export function firstDifference(
  a: readonly AddressedIntervention[],
  b: readonly AddressedIntervention[],
  isSame = (one: AddressedIntervention, other: AddressedIntervention) => JSON.stringify(one) === JSON.stringify(other),
): { readonly index: number; readonly address: Address } | null {
  for (let index = 0; index < Math.max(a.length, b.length); index++) {
    const left = a[index];
    const right = b[index];
    if (left && right && isSame(left, right)) continue;
    const address = !left ? right!.at : !right || compareAddresses(left.at, right.at) < 0 ? left.at : right.at;
    return { index, address };
  }
  return null;
}

/** Whether a keyframe was taken before an intervention scheduled at `address` would be applied. */
function isBefore(keyframe: Keyframe, address: Address): boolean {
  if (keyframe.passedUntil >= address.time) return false;
  return (
    keyframe.time < address.time ||
    (keyframe.time === address.time && keyframe.done <= address.done) ||
    keyframe.event === 0
  );
}
