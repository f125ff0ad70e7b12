/**
 * Coverage-guided search, as fuzzers do it. A step with a new feature (`coverage.ts`) becomes a checkpoint. Each further
 * run goes on from a checkpoint, adds a few aimed faults, and soon ends. So a bug that needs four faults does not wait
 * until all four are drawn at once.
 */
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { Aimer, drawRules, drawTakeover, NUMBERS_A_RUN, type Rule } from './aimed-faults.ts';
import { Corpus, type Entry, type ReachedStep, type Start } from './corpus.ts';
import { FeatureReader, isTransition } from './coverage.ts';
import { Dice } from './faults.ts';
import { FaultyRun, REPLAYED_MAX, type Hunt } from './faulty-run.ts';
import { hasLog } from './logs.ts';
import { outcomeOf, runOn, type Trial } from './outcome.ts';
import { processOf, StepShapes } from './steps.ts';

/** A known failure that is to be reached again with fewer faults. */
export type Goal = {
  readonly faultsMax: number;
  /** For each feature of the failure, how near to the violation it has first appeared: 1 at most. */
  readonly nearness: ReadonlyMap<string, number>;
  /** The rules of its last faults. */
  readonly rules: readonly Rule[];
};

/** The faults that a run adds to its checkpoint: at most `faults`, by these rules. It runs `watched` past the last. */
type Plan = { readonly rules: readonly Rule[]; readonly faults: number; readonly watched: Nanoseconds };

/** The numbers that key the search's draws lie beyond those of random faults. */
const FIRST_NUMBER = 1000;
/** The purposes of random draws; distinct from those of `drawRules`. */
const Slot = {
  start: 100,
  repairs: 101,
  atStart: 102,
  faults: 103,
  copies: 104,
  age: 105,
  transitions: 106,
  takeover: 107,
  repair: 1000,
} as const;

/** Setting a run up costs about as much as this many events. */
const EVENTS_MIN = 30;
/** A run is given up after this many events, and three times those of an ordinary run: its faults have caused a storm. */
const STORM_EVENTS = 20_000;
/** After its last fault a run goes on for at least this many events, and this fraction of the horizon. */
const WATCHED_EVENTS = 100;
const WATCHED_PART = 1 / 32;
/** The share of all events for runs that go on to a verdict on liveness and expectations. */
const FINISHING_SHARE = 0.2;
/** The share of runs that begin with the arrival of old messages. */
const LATE_COPIES_SHARE = 0.2;
/** From a node with a log, the share of runs whose only new fault is a takeover. They are watched `TAKEOVER_WATCH` times as long. */
const TAKEOVER_SHARE = 0.25;
const TAKEOVER_WATCH = 3;
/** The share of runs that go on from a transition. Among a thousand other features, a rare one would be tried once. */
const TRANSITIONS_SHARE = 0.6;
/** After this many runs without a new feature, a run has `DENSITY` times as many faults. */
const STALLED_RUNS = 3;
const DENSITY = 4;
/** By depth. Most features are shallow, and most bugs are not. */
const DEPTH_WEIGHTS = [1, 1.5, 2.25, 3.4, 5];
/** A checkpoint with at most this many faults is easily reached again. */
const SHALLOW_FAULTS = 2;
/** A checkpoint with more faults than these is chosen less often. */
const FAULTS_FREE = 6;
/** The nearness of a feature that the goal's failure does not have. */
const NEARNESS_MIN = 0.0004;

/** Prefers rare features, and checkpoints that were seldom used and have not needed many faults. */
function weighNovelty({ start, reached, uses }: Entry): number {
  const cost = (reached + 2 * uses) * Math.max(FAULTS_FREE, start.checkpoint.rules.length);
  return DEPTH_WEIGHTS[Math.min(start.depth, DEPTH_WEIGHTS.length - 1)]! / (cost * cost);
}

/** A rare transition is worth going on from, however many faults it has needed. */
function weighTransition({ feature, sources, uses }: Entry): number {
  return isTransition(feature) ? 1 / (sources.size + uses) ** 2 : 0;
}

/** Prefers checkpoints that are near the goal after few faults. */
function weighNearness({ feature, start, uses }: Entry, { faultsMax, nearness }: Goal): number {
  const faults = start.checkpoint.rules.length;
  return faults > faultsMax ? 0 : (nearness.get(feature) ?? NEARNESS_MIN) / (1 + uses) / (1 + faults);
}

/** Lets the faults of a checkpoint last as drawn, ends them at once, or gives them other lengths. */
function redrawRepairs(run: FaultyRun, dice: Dice, longestTimer: Nanoseconds): void {
  const how = dice.fraction(Slot.repairs);
  if (how < 0.3) return;
  const most = how < 0.55 ? 0 : 4 * longestTimer;
  const fractionOf = (fault: number): number =>
    dice.fraction(Slot.repair + 2 * fault) * dice.fraction(Slot.repair + 2 * fault + 1);
  // A restart that follows its crash at once stays so.
  run.moveRepairs(MILLISECOND, (fault) => Math.floor(most * fractionOf(fault)));
}

/** Whether a check has no verdict on the run so far, as Maelstrom's has none before the test ends. */
const hasOpenCheck = ({ kernel }: FaultyRun): boolean => kernel.undecided.some(({ why }) => why === 'budget');

export class GuidedSearch {
  /** The events that the runs have computed. */
  events = 0;
  /** Without a goal, the search looks for any new feature. */
  goal: Goal | undefined;
  readonly #hunt: Hunt;
  readonly #seed: number;
  readonly #stormEvents: number;
  readonly #shapes = new StepShapes();
  readonly #corpus = new Corpus();
  #finishingEvents = 0;
  /** The runs since the last new feature. */
  #stalledRuns = 0;

  /** @param usualEvents the length of an ordinary run */
  constructor(hunt: Hunt, seed: number, usualEvents: number) {
    this.#hunt = hunt;
    this.#seed = seed;
    this.#stormEvents = STORM_EVENTS + 3 * usualEvents;
  }

  /**
   * The first run has no faults. The others spend at most `budget` events.
   * @param patience the search ends after this many events without a new feature
   */
  *runs(budget: number, patience = budget): Generator<Trial, undefined> {
    yield this.#runWithoutFaults();
    for (let [run, spent, lastNew] = [0, 0, 0]; spent < Math.min(budget, lastNew + patience); run++) {
      const [events, known] = [this.events, this.#corpus.size];
      const number = FIRST_NUMBER + run * NUMBERS_A_RUN;
      const entry = this.#pickEntry(new Dice(this.#seed, number));
      if (!entry) return;
      yield this.#runFrom(entry, number);
      spent += Math.max(EVENTS_MIN, this.events - events);
      if (this.#corpus.size > known) [lastNew, this.#stalledRuns] = [spent, 0];
      else this.#stalledRuns++;
    }
  }

  #pickEntry(dice: Dice): Entry | undefined {
    const [{ goal }, fraction] = [this, dice.fraction(Slot.start)];
    if (goal) return this.#corpus.pick(fraction, (entry) => weighNearness(entry, goal));
    const isOfTransitions = dice.fraction(Slot.transitions) < TRANSITIONS_SHARE;
    const transition = isOfTransitions ? this.#corpus.pick(fraction, weighTransition) : undefined;
    return transition ?? this.#corpus.pick(fraction, weighNovelty);
  }

  #runWithoutFaults(): Trial {
    const run = new FaultyRun(this.#hunt, this.#seed);
    const { world } = run.kernel;
    for (const { event } of this.#stepsOf(run, 0)) if (event.event > this.#stormEvents) break;
    if (hasOpenCheck(run)) this.#finish(run, () => world.violations.length > 0);
    this.events += world.event;
    return { outcome: outcomeOf(run.kernel, 'cut'), faults: [] };
  }

  /** @param number the key of the run's random draws */
  #runFrom(entry: Entry, number: number): Trial {
    const { start } = entry;
    const run = this.#resume(entry, new Dice(this.#seed, number));
    const { world } = run.kernel;
    const isStorm = (): boolean => world.event - start.event.event > this.#stormEvents;
    this.#addFaults(run, start, number, isStorm);
    const isFinished = this.#finishingEvents <= FINISHING_SHARE * this.events || hasOpenCheck(run);
    if (isFinished) this.#finish(run, () => isStorm() || world.violations.length > 0);
    this.events += world.event - start.checkpoint.world.event;
    const outcome = outcomeOf(run.kernel, isStorm() ? 'storm' : isFinished ? 'finished' : 'cut');
    return { outcome, faults: run.faults, aimedBy: run.aimedBy };
  }

  #resume(entry: Entry, dice: Dice): FaultyRun {
    const { checkpoint, event } = entry.start;
    const age = this.#drawCopiesAge(entry, dice);
    if (age === undefined) return new FaultyRun(this.#hunt, this.#seed, checkpoint);
    this.events += checkpoint.world.event;
    return FaultyRun.withLateCopies(this.#hunt, this.#seed, checkpoint, event.node!, age);
  }

  /** The minimum age of the messages whose copies begin a run; undefined for a run without copies. */
  #drawCopiesAge({ start: { checkpoint, event }, feature, uses }: Entry, dice: Dice): number | undefined {
    const { faults } = this.#hunt;
    const mayCopy = faults.includes('duplicate') && faults.includes('stale') && event.event < REPLAYED_MAX;
    if (!mayCopy || checkpoint.rules.length >= (this.goal?.faultsMax ?? Infinity)) return undefined;
    // A deep transition may never get a second run, and has the most past that old messages can contradict.
    if (!this.goal && uses === 1 && isTransition(feature) && checkpoint.rules.length > SHALLOW_FAULTS) return 0;
    return dice.fraction(Slot.copies) < LATE_COPIES_SHARE ? dice.fraction(Slot.age) : undefined;
  }

  /** Draws a run's rules, and how long the faults of its checkpoint last. */
  #planFaults(run: FaultyRun, start: Start, number: number, longestTimer: Nanoseconds): Plan {
    const [dice, allowed] = [new Dice(this.#seed, number), this.#hunt.faults];
    const watched = run.exposed.horizon * WATCHED_PART;
    const isTakeover =
      dice.fraction(Slot.takeover) < TAKEOVER_SHARE && hasLog(processOf(run.kernel.world, start.event).state);
    const takeover = isTakeover && drawTakeover(this.#seed, number, allowed, start.shape);
    if (takeover) {
      run.moveRepairs(MILLISECOND, () => 0);
      return { rules: [takeover], faults: 1, watched: TAKEOVER_WATCH * watched };
    }
    redrawRepairs(run, dice, longestTimer);
    const first = dice.fraction(Slot.atStart) < 0.5 ? start.shape : undefined;
    const material = { allowed, shapes: this.#shapes.all, first, known: this.goal?.rules ?? [] };
    // Where single faults reach nothing new, the features are too coarse to guide the search, and more faults at once must do.
    const density = !this.goal && this.#stalledRuns >= STALLED_RUNS ? DENSITY : 1;
    const rules = drawRules(this.#seed, number, material).map((rule) => ({ ...rule, most: density * rule.most }));
    return { rules, faults: density * dice.pick(Slot.faults, [1, 2, 4, 6]), watched };
  }

  /** @returns a function that aims the run's faults at a step, and tells whether one has begun there */
  #prepareFaults(run: FaultyRun, plan: Plan, timers: readonly Nanoseconds[]): (step: ReachedStep) => boolean {
    const aimer = new Aimer(this.#seed, plan.rules, run.exposed.topology.links, timers);
    const most = Math.min(this.goal?.faultsMax ?? Infinity, run.rules.length + plan.faults);
    return ({ event, shape }) => {
      const left = most - run.rules.length;
      const faults = left > 0 ? aimer.aim(run.kernel.world, event, shape).slice(0, left) : [];
      for (const fault of faults) run.inject(fault);
      return faults.length > 0;
    };
  }

  /** Adds faults, and runs on to observe the effect of the last one. */
  #addFaults(run: FaultyRun, start: Start, number: number, isStorm: () => boolean): void {
    const timers = this.#shapes.timers(run.exposed.topology.links, run.calm);
    const plan = this.#planFaults(run, start, number, timers.at(-1)!);
    const aimAt = this.#prepareFaults(run, plan, timers);
    const depth = start.depth + 1;
    let last = start.event;
    let afterFault = aimAt(start) ? { ...start, depth, checkpoint: run.checkpoint() } : undefined;
    for (const { newFeature, ...step } of this.#stepsOf(run, depth)) {
      if (afterFault && newFeature !== undefined) {
        this.#corpus.addEarlier(newFeature, afterFault);
        afterFault = undefined;
      }
      if (aimAt(step)) [last, afterFault] = [step.event, { ...step, checkpoint: run.checkpoint() }];
      const { event, time } = step.event;
      const isWatched = event - last.event > WATCHED_EVENTS && time - last.time > plan.watched;
      if (isWatched || isStorm()) return;
    }
  }

  /** Repairs everything, and waits for the verdict on liveness; without such a check, for the horizon. */
  #finish(run: FaultyRun, isOver: () => boolean): void {
    const { world, folds } = run.kernel;
    const before = world.event;
    run.finishFaults(isOver);
    runOn(
      run.kernel,
      folds.checks.liveness.length > 0 ? run.lastIntervention + MILLISECOND : this.#hunt.scenario.horizon,
      isOver,
    );
    this.#finishingEvents += world.event - before;
  }

  /** The run's further steps on nodes that faults may touch. Their features go into the corpus. */
  *#stepsOf(run: FaultyRun, depth: number): Generator<ReachedStep & { readonly newFeature: string | undefined }> {
    const { world } = run.kernel;
    const reader = new FeatureReader(world);
    for (let event = run.step(); event; event = run.step()) {
      if (event.process === null || run.spared.has(event.node!)) continue;
      const step = { event, shape: this.#shapes.add(world, event), depth };
      const features = reader.readNew(event, step.shape);
      const newFeature = this.#corpus.add(features, run.rules.length, () => ({
        ...step,
        checkpoint: run.checkpoint(),
      }));
      yield { ...step, newFeature };
    }
  }
}
