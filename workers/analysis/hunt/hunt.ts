/**
 * Tries a scenario with many seeds and random faults, and says what became of each. A seed determines both the run
 * and its faults, so a failure can be reproduced on any machine.
 */
import type { HuntOutcome } from '../../core/contract/types.ts';
import { protocolsOf } from '../../core/kernel/folds.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { Liveness } from '../../core/kernel/liveness.ts';
import type { World } from '../../core/kernel/world.ts';
import type { FaultKind } from '../../core/model/fault.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { compareAddresses, type Address, type AddressedIntervention } from '../../core/model/intervention.ts';
import type { ViolationPlace } from '../../core/model/invariant.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { judgeRun } from '../figures.ts';
import { measuredAt, nextEventBy, usualEnd } from '../run-to-end.ts';
import { Aimer, drawPlan, type Plan, type Rule } from './aimed-faults.ts';
import { Coverage } from './steps.ts';
import { calmAfter, drawFaults, horizonWithCalm, type FaultAction, type Step } from './faults.ts';

/** What is hunted in: the scenario with its settings and bug switches, and the kinds of fault that may be on. */
export type Hunt = {
  readonly scenario: Scenario;
  readonly registry: Registry;
  readonly faults: readonly FaultKind[];
  /** The thousands of events that a seed may spend on runs with aimed faults. Default: none. */
  readonly effort?: number;
};

/** The outcome of a run, and its interventions grouped by fault, each with its repair. */
export type Trial = {
  readonly outcome: HuntOutcome;
  readonly faults: readonly (readonly AddressedIntervention[])[];
  /** What has aimed the faults. */
  readonly plan?: Plan;
};

/** Setting a run up costs about as much as this many events. */
const EVENTS_MIN = 100;
/** An aimed run is given up after this many events, and three times those of the first run: its faults have caused a storm. */
const STORM_EVENTS = 20_000;

/**
 * Tries one seed: a run with faults at random times, and then runs with aimed faults for as long as they reach something
 * new. What is new is judged within the seed, so no seed depends on another.
 * @returns the first run that fails; or else the first without a verdict, or the last
 */
export function huntSeed(hunt: Hunt, seed: number): Trial {
  const { effort = 0, faults } = hunt;
  const coverage = new Coverage();
  let trial = tryFaults(hunt, seed, undefined, effort > 0 ? { coverage } : {});
  let { events } = trial.outcome;
  const reached = new Set(trial.outcome.reached);
  const isOpen = (): boolean => trial.outcome.result === 'fine' || trial.outcome.result === 'unknown';
  const [budget, eventsMax] = [1000 * effort, STORM_EVENTS + 3 * events];
  // Half of the budget without anything new ends the seed early.
  for (let [run, spent, lastNew] = [0, 0, 0]; spent < Math.min(budget, lastNew + budget / 2) && isOpen(); run++) {
    const [plan, known] = [drawPlan(seed, run, faults, coverage.shapes), coverage.size];
    if (!plan) break;
    const next = tryFaults(hunt, seed, plan, { coverage, eventsMax });
    if (next.outcome.result !== 'fine' || trial.outcome.result === 'fine') trial = next;
    events += next.outcome.events;
    spent += Math.max(EVENTS_MIN, next.outcome.events);
    for (const name of next.outcome.reached ?? []) reached.add(name);
    if (coverage.size > known) lastNew = spent;
  }
  return { ...trial, outcome: { ...trial.outcome, events, ...(reached.size > 0 && { reached: [...reached] }) } };
}

type Trying = {
  readonly coverage?: Coverage;
  /** Gives the run up where it has not failed by then. */
  readonly until?: Nanoseconds;
  readonly eventsMax?: number;
};

/** One run, up to the first violation, the horizon or rest. Without a plan, its faults come at random times. */
export function tryFaults(
  hunt: Hunt,
  seed: number,
  plan: Plan | undefined,
  { coverage, until = Infinity, eventsMax = Infinity }: Trying,
): Trial {
  const course = new Course(hunt, seed, plan, coverage);
  const isOver = (world: World): boolean =>
    world.violations.length > 0 || world.time > until || world.event > eventsMax;
  course.disturb(isOver);
  // The first run has watched the calm for its whole length; an aimed one only waits for the verdict on liveness.
  const { kernel } = course;
  runOn(kernel, plan && kernel.folds.liveness.length > 0 ? course.calm + MILLISECOND : hunt.scenario.horizon, isOver);
  return {
    outcome: outcomeOf(kernel, seed, kernel.world.event > eventsMax),
    faults: course.faults,
    ...(plan && { plan }),
  };
}

/** A step that is to be taken, of which fault. */
type Pending = { readonly step: Step; readonly fault: number };

/** One run, in which faults are chosen as it goes. */
class Course {
  readonly kernel: Kernel;
  /** The kernel reads its next intervention from this list, so interventions can be added while it runs. */
  readonly #interventions: AddressedIntervention[];
  /** When all faults are repaired. */
  readonly calm: Nanoseconds;
  /** Nodes that no fault touches, and neither their packets. */
  readonly #spared: ReadonlySet<string>;
  /** In the order of their times. */
  readonly #pending: Pending[];
  /** Steps that are due, but still wait for a suitable event. */
  #waiting: Pending[] = [];
  readonly #done = new Map<number, AddressedIntervention[]>();
  readonly #aimer: Aimer | undefined;
  readonly #coverage: Coverage | undefined;
  /** The last fault of each rule whose faults move. */
  readonly #moving = new Map<Rule, number>();
  #aimed = 0;
  #order: number;

  constructor(
    { scenario, registry, faults }: Hunt,
    seed: number,
    plan: Plan | undefined,
    coverage: Coverage | undefined,
  ) {
    this.#coverage = coverage ?? (plan && new Coverage());
    this.#interventions = scenario.interventions.toSorted((a, b) => compareAddresses(a.at, b.at));
    this.kernel = new Kernel({
      scenario,
      seed,
      registry,
      interventions: this.#interventions,
      folds: foldsToHunt(scenario),
    });
    const scope = protocolsOf(scenario, registry)
      .find((entry) => entry.faultScope)
      ?.faultScope?.(scenario);
    const exposed = scope ? { ...scenario, topology: scope.topology, horizon: horizonWithCalm(scope.until) } : scenario;
    const exposedNodes = new Set(exposed.topology.nodes.map(({ id }) => id));
    this.#spared = new Set(scenario.topology.nodes.map(({ id }) => id).filter((id) => !exposedNodes.has(id)));
    this.calm = calmAfter(exposed.horizon);
    this.#order = scenario.interventions.length;
    this.#aimer = plan && new Aimer(seed, plan, exposed.topology.links, this.calm);
    this.#pending = (plan ? [] : drawFaults(exposed, seed, faults)).flatMap(({ steps }, fault) =>
      steps.map((step) => ({ step, fault })),
    );
    this.#pending.sort((a, b) => a.step.time - b.step.time || a.fault - b.fault);
  }

  /** The interventions of each fault, including its repair. */
  get faults(): readonly (readonly AddressedIntervention[])[] {
    return [...this.#done.values()];
  }

  /** Runs until all faults are over and repaired. */
  disturb(isOver: (world: World) => boolean): void {
    const { kernel } = this;
    while (this.#aimer || this.#pending.length > 0 || this.#waiting.length > 0) {
      const next = this.#pending[0];
      const event = kernel.step((next ? next.step.time : this.calm) - 1);
      if (kernel.halt || isOver(kernel.world)) return;
      if (event) this.#follow(event);
      else if (next) this.#ask(this.#pending.shift()!);
      else return;
    }
  }

  #follow(event: TapeEvent): void {
    const { node, process } = event;
    this.#askAll(event);
    if (node === null || process === null || this.#spared.has(node) || !this.#coverage) return;
    const { world } = this.kernel;
    const shape = this.#coverage.add(world, event);
    const now = { time: world.time, done: world.done };
    for (const { actions, moves } of this.#aimer?.aim(world, event, shape) ?? []) {
      if (moves) this.#endNow(this.#moving.get(moves), now);
      if (moves) this.#moving.set(moves, this.#aimed);
      for (const action of actions) this.#place(this.#overByCalm(action), this.#aimed, now);
      this.#aimed++;
    }
  }

  /** Takes the step that a fault still has to take, which mostly is its repair. */
  #endNow(fault: number | undefined, now: Omit<Address, 'order'>): void {
    const at = this.#pending.findIndex((pending) => pending.fault === fault);
    if (at < 0) return;
    const [{ step }] = this.#pending.splice(at, 1) as [Pending];
    this.#place(step.choose({ world: this.kernel.world, event: null })!, fault!, now);
  }

  /** A packet that is under way after the last repair would still be a fault. */
  #overByCalm(action: FaultAction): FaultAction {
    if (action.do.kind !== 'delay') return action;
    return { do: { ...action.do, by: Math.max(1, Math.min(action.do.by, this.calm - this.kernel.world.time)) } };
  }

  /** What waits is asked after every event. */
  #askAll(event: TapeEvent): void {
    if (this.#waiting.length === 0 || this.#spared.has(event.node ?? '')) return;
    const { world } = this.kernel;
    this.#waiting = this.#waiting.filter(({ step, fault }) => {
      const action = this.#unlessSpared(step.choose({ world, event }));
      if (action) this.#place(action, fault, { time: world.time, done: world.done });
      return action === null;
    });
  }

  /** Its time has come, before whatever happens at that time. */
  #ask(pending: Pending): void {
    const { step, fault } = pending;
    const action = this.#unlessSpared(step.choose({ world: this.kernel.world, event: null }));
    if (action) this.#place(action, fault, { time: step.time, done: 0 });
    else if (step.time < this.calm) this.#waiting.push(pending);
  }

  #unlessSpared(action: FaultAction | null): FaultAction | null {
    if (!action || this.#spared.size === 0 || !('packet' in action.do)) return action;
    const { packet } = action.do;
    const isSpared = this.kernel.world.eventQueue.entries().some(({ work }) => {
      if (work.kind !== 'transit' || work.packet.id !== packet) return false;
      return this.#spared.has(work.flight.from) || this.#spared.has(work.flight.to);
    });
    return isSpared ? null : action;
  }

  #place(
    { after = 0, ...action }: FaultAction,
    fault: number,
    { time, done }: { readonly time: Nanoseconds; readonly done: number },
  ): void {
    if (after > 0) {
      this.#plan(action, fault, time + after);
      return;
    }
    const { mend } = action;
    const own = this.#done.get(fault) ?? [];
    const made = {
      id: `fault-${fault + 1}${own.length === 0 ? '' : `.${own.length}`}`,
      at: { time, done, order: this.#order++ },
      do: action.do,
    };
    this.#done.set(fault, [...own, made]);
    insertBefore(this.#interventions, made, (other) => compareAddresses(other.at, made.at) > 0);
    if (mend) this.#plan({ do: mend.do }, fault, time + mend.after);
  }

  /** Schedules a later intervention, at the latest for the end of all faults. */
  #plan(action: FaultAction, fault: number, time: Nanoseconds): void {
    const at = Math.max(this.kernel.world.time + 1, Math.min(this.calm, time));
    insertBefore(this.#pending, { fault, step: { time: at, choose: () => action } }, (other) => other.step.time > at);
  }
}

/** Puts an item into a sorted list, before the first that comes after it. Its place is mostly near the end. */
function insertBefore<Item>(list: Item[], item: Item, comesAfter: (other: Item) => boolean): void {
  list.splice(list.findLastIndex((other) => !comesAfter(other)) + 1, 0, item);
}

/** Runs to the horizon or to rest, or until `over`. */
export function runOn(kernel: Kernel, horizon: Nanoseconds, over: (world: World) => boolean): void {
  const { world, setup } = kernel;
  while (!over(world)) {
    // With only background work left the run ends where the settling time is full, and is judged there.
    const idle = world.foreground === 0 && world.intervention === setup.interventions.length;
    if (!kernel.step(idle ? Math.min(horizon, world.lastForeground + kernel.settling - 1) : horizon)) break;
  }
  // A seed whose liveness was never judged would say nothing, so the run goes on to a verdict.
  const isOpen = (property: Liveness): boolean => property.undecided(world, kernel.nextTime ?? Infinity) === 'early';
  for (const property of kernel.folds.liveness) {
    while (!over(world) && isOpen(property) && kernel.step(property.decidedBy(world)));
  }
}

export function foldsToHunt({ expect = [] }: Scenario): 'metrics' | 'invariants' {
  return expect.length > 0 ? 'metrics' : 'invariants';
}

/** The first violation of a run that has ended, or else its first missed expectation, under the expectation's text. */
export function firstFailure(kernel: Kernel): ViolationPlace | undefined {
  const { world, setup, halt } = kernel;
  if (world.violations[0] || halt || !setup.scenario.expect) return world.violations[0];
  // Expectations are judged where `run` ends, which may be after the rest at which a hunt stops.
  const end = usualEnd(setup.scenario);
  while (kernel.step(nextEventBy(kernel, end)));
  const time = measuredAt(kernel, end);
  const missed = judgeRun(kernel, time).find(({ met }) => !met);
  return missed && { invariant: missed.text, event: world.event - 1, time: world.time };
}

function outcomeOf(kernel: Kernel, seed: number, isGivenUp: boolean): HuntOutcome {
  const { world, halt } = kernel;
  const reached = Object.entries(kernel.folds.reached(world)).flatMap(([name, time]) => (time === null ? [] : name));
  const said = { seed, events: world.event, ...(reached.length > 0 && { reached }) };
  const violation = firstFailure(kernel);
  const details = world.violations[0] && { args: world.violations[0].args };
  if (violation) return { ...said, result: 'violation', ...placeOf(violation), ...details };
  if (halt) return { ...said, result: 'halted', problem: halt };
  const [undecided] = kernel.undecided;
  const open = undecided?.invariant ?? kernel.folds.invariants[0]?.name;
  if (isGivenUp && open !== undefined) return { ...said, result: 'unknown', invariant: open, why: 'budget' };
  return undecided ? { ...said, result: 'unknown', ...undecided } : { ...said, result: 'fine' };
}

function placeOf({ invariant, event, time }: ViolationPlace): ViolationPlace {
  return { invariant, event, time };
}
