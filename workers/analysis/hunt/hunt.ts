/**
 * Tries a scenario with many seeds and random faults, and says what became of each. A seed determines both the run
 * and its faults, so a failure can be reproduced on any machine.
 */
import type { HuntOutcome } from '../../core/contract/types.ts';
import { protocolsOf } from '../../core/kernel/folds.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { World } from '../../core/kernel/world.ts';
import type { FaultKind } from '../../core/model/fault.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { compareAddresses, type AddressedIntervention } from '../../core/model/intervention.ts';
import type { ViolationPlace } from '../../core/model/invariant.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { judgeRun } from '../figures.ts';
import { measuredAt, nextEventBy, usualEnd } from '../run-to-end.ts';
import { calmAfter, drawFaults, horizonWithCalm, type FaultAction, type Step } from './faults.ts';

/** What is hunted in: the scenario with its settings and bug switches, and the kinds of fault that may be on. */
export type Hunt = { readonly scenario: Scenario; readonly registry: Registry; readonly faults: readonly FaultKind[] };

/** The outcome of a run, and its interventions grouped by fault, each with its repair. */
export type Trial = { readonly outcome: HuntOutcome; readonly faults: readonly (readonly AddressedIntervention[])[] };

/** Runs the scenario with one seed and the faults that it draws, up to the first violation, the horizon or rest. */
export function huntSeed(hunt: Hunt, seed: number): Trial {
  const course = new Course(hunt, seed);
  course.disturb();
  runOn(course.kernel, hunt.scenario.horizon, isBroken);
  return { outcome: outcomeOf(course.kernel, seed), faults: course.faults };
}

/** A step that is to be taken, of which fault. */
type Pending = { readonly step: Step; readonly fault: number };

/** One run, in which faults are chosen as it goes. */
class Course {
  readonly kernel: Kernel;
  /** The kernel reads its next intervention from this list, so interventions can be added while it runs. */
  readonly #interventions: AddressedIntervention[];
  readonly #calm: Nanoseconds;
  /** Nodes that no fault touches, and neither their packets. */
  readonly #spared: ReadonlySet<string>;
  /** In the order of their times. */
  readonly #pending: Pending[];
  /** Steps that are due, but still wait for a suitable event. */
  #waiting: Pending[] = [];
  readonly #done = new Map<number, AddressedIntervention[]>();
  #order: number;

  constructor({ scenario, registry, faults }: Hunt, seed: number) {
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
    this.#calm = calmAfter(exposed.horizon);
    this.#order = scenario.interventions.length;
    this.#pending = drawFaults(exposed, seed, faults).flatMap(({ steps }, fault) =>
      steps.map((step) => ({ step, fault })),
    );
    this.#pending.sort((a, b) => a.step.time - b.step.time || a.fault - b.fault);
  }

  /** The interventions of each fault, including its repair. */
  get faults(): readonly (readonly AddressedIntervention[])[] {
    return [...this.#done.values()];
  }

  /** Runs until all faults are over and repaired. */
  disturb(): void {
    const { kernel } = this;
    while (this.#pending.length > 0 || this.#waiting.length > 0) {
      const next = this.#pending[0];
      const event = kernel.step((next ? next.step.time : this.#calm) - 1);
      if (kernel.halt || isBroken(kernel.world)) return;
      if (event) this.#askAll(event);
      else if (next) this.#ask(this.#pending.shift()!);
      else return;
    }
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
    else if (step.time < this.#calm) this.#waiting.push(pending);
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
    const at = Math.max(this.kernel.world.time + 1, Math.min(this.#calm, time));
    insertBefore(this.#pending, { fault, step: { time: at, choose: () => action } }, (other) => other.step.time > at);
  }
}

/** Puts an item before the first that comes after it. */
function insertBefore<Item>(list: Item[], item: Item, comesAfter: (other: Item) => boolean): void {
  const at = list.findIndex(comesAfter);
  list.splice(at < 0 ? list.length : at, 0, item);
}

function isBroken(world: World): boolean {
  return world.violations.length > 0;
}

/** Runs to the horizon or to rest, or until `over`. */
export function runOn(kernel: Kernel, horizon: Nanoseconds, over: (world: World) => boolean): void {
  const { world, setup } = kernel;
  while (!over(world)) {
    // With only background work left the run ends where the settling time is full, and is judged there.
    const idle = world.foreground === 0 && world.intervention === setup.interventions.length;
    if (!kernel.step(idle ? Math.min(horizon, world.lastForeground + kernel.settling - 1) : horizon)) return;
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

function outcomeOf(kernel: Kernel, seed: number): HuntOutcome {
  const { world, halt } = kernel;
  const said = { seed, events: world.event };
  const violation = firstFailure(kernel);
  if (violation) return { ...said, result: 'violation', ...placeOf(violation) };
  if (halt) return { ...said, result: 'halted', problem: halt };
  const undecided = kernel.folds.invariants.find((invariant, index) => invariant.unknown?.(world.folds[index]!));
  return undecided ? { ...said, result: 'unknown', invariant: undecided.name } : { ...said, result: 'fine' };
}

function placeOf({ invariant, event, time }: ViolationPlace): ViolationPlace {
  return { invariant, event, time };
}
