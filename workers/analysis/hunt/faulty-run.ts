/** One run of a hunt, whose faults are chosen as it goes. */
import { protocolsOf } from '../../core/kernel/protocols.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { copyWorld, type World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { FaultKind } from '../../core/model/fault.ts';
import { compareAddresses, inOrder, type AddressedIntervention } from '../../core/model/intervention.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { AimedFault, Rule } from './aimed-faults.ts';
import { calmAfter, horizonWithCalm, type Fault, type FaultAction, type FaultStep } from './faults.ts';
import { lateCopy, oldMessages, type Arrival } from './late-copies.ts';

/** The input of a hunt: the scenario with its settings and bug switches, and the allowed kinds of fault. */
export type Hunt = {
  readonly scenario: Scenario;
  readonly registry: Registry;
  readonly faults: readonly FaultKind[];
  /** The thousands of events that a seed may spend on runs with aimed faults. Default: none. */
  readonly effort?: number;
};

/** A pending step and its fault. `repairsAfter` marks a repair, with the duration that was drawn for its fault. */
type Pending = { readonly step: FaultStep; readonly fault: number; readonly repairsAfter?: Nanoseconds };

/** A moment of a run from which other runs can go on. */
export type Checkpoint = {
  readonly world: World;
  readonly interventions: readonly AddressedIntervention[];
  readonly pending: readonly Pending[];
  readonly done: ReadonlyMap<number, readonly AddressedIntervention[]>;
  readonly rules: readonly (Rule | null)[];
  readonly lastArrival: Arrival | null;
};

/** Late copies need the run's messages, and its replay. Beyond this many events, these cost too much memory and time. */
export const REPLAYED_MAX = 5000;

export class FaultyRun {
  readonly kernel: Kernel;
  /** The scenario with only the nodes and links that faults may touch. */
  readonly exposed: Scenario;
  /** When all faults are repaired. */
  readonly calm: Nanoseconds;
  /** Nodes that faults never affect, nor their packets. */
  readonly spared: ReadonlySet<NodeId>;
  /** The rule of each aimed fault so far; null for late copies. */
  readonly rules: (Rule | null)[];
  /** The kernel reads its next intervention from this list, so interventions can be added while it runs. */
  readonly #interventions: AddressedIntervention[];
  /** In the order of their times. */
  #pending: Pending[];
  /** Steps that are due, but still wait for a suitable event. */
  #waiting: Pending[] = [];
  readonly #done: Map<number, readonly AddressedIntervention[]>;
  #lastArrival: Arrival | null;

  /** @param from without a world, the run begins anew with the checkpoint's faults */
  constructor(
    { scenario, registry }: Hunt,
    seed: number,
    from?: Omit<Checkpoint, 'world'> & { readonly world?: World },
  ) {
    this.#lastArrival = from?.lastArrival ?? null;
    this.#interventions = inOrder((from ?? scenario).interventions);
    this.#pending = [...(from?.pending ?? [])];
    this.#done = new Map(from?.done);
    this.rules = [...(from?.rules ?? [])];
    const setup = { scenario, seed, registry, interventions: this.#interventions, folds: foldsToHunt(scenario) };
    this.kernel = new Kernel(setup, from?.world && copyWorld(from.world));
    const scope = protocolsOf(scenario, registry)
      .find((entry) => entry.faultScope)
      ?.faultScope?.(scenario);
    this.exposed = scope ? { ...scenario, topology: scope.topology, horizon: horizonWithCalm(scope.until) } : scenario;
    const exposedNodes = new Set(this.exposed.topology.nodes.map(({ id }) => id));
    this.spared = new Set(scenario.topology.nodes.map(({ id }) => id).filter((id) => !exposedNodes.has(id)));
    this.calm = calmAfter(this.exposed.horizon);
  }

  /**
   * The run of a checkpoint, in which copies of old messages are about to reach `node`. It is played again from its start.
   * @param age how old the messages are at least, as a fraction of the run so far
   */
  static withLateCopies(
    hunt: Hunt,
    seed: number,
    { world, ...from }: Checkpoint,
    node: NodeId,
    age: number,
  ): FaultyRun {
    const run = new FaultyRun(hunt, seed, from);
    const old = oldMessages(from.lastArrival, node, world.time * (1 - age));
    for (const copy of old.flatMap((arrival) => lateCopy(world, arrival, from.interventions))) {
      run.#place({ do: copy.do }, from.rules.length, { time: copy.time, done: 0 });
    }
    run.rules.push(null);
    const replayed = run.kernel.world;
    while ((replayed.time < world.time || replayed.done < world.done) && run.kernel.step(world.time));
    return run;
  }

  /** The interventions of each fault, including its repair. */
  get faults(): readonly (readonly AddressedIntervention[])[] {
    return [...this.#done.values()];
  }

  /** The time of the last intervention that is known so far. */
  get lastIntervention(): Nanoseconds {
    return this.#interventions.at(-1)?.at.time ?? 0;
  }

  /** The rule of each aimed fault, by the id of the fault's first intervention. */
  get aimedBy(): ReadonlyMap<string, Rule> {
    return new Map(
      [...this.#done].flatMap(([fault, [first]]) => (this.rules[fault] ? [[first!.id, this.rules[fault]]] : [])),
    );
  }

  checkpoint(): Checkpoint {
    return {
      world: copyWorld(this.kernel.world),
      interventions: [...this.#interventions],
      pending: [...this.#pending],
      done: new Map(this.#done),
      rules: [...this.rules],
      lastArrival: this.#lastArrival,
    };
  }

  /** Adds faults that begin at their own times. */
  schedule(faults: readonly Fault[]): void {
    this.#pending = faults.flatMap(({ steps }, fault) => steps.map((step) => ({ step, fault })));
    this.#pending.sort((a, b) => a.step.time - b.step.time || a.fault - b.fault);
  }

  /** Begins a fault right after the last event. */
  inject({ actions, rule }: AimedFault): void {
    const { time, done } = this.kernel.world;
    for (const action of actions) this.#place(this.#overByCalm(action), this.rules.length, { time, done });
    this.rules.push(rule);
  }

  /** Gives the pending repairs of faults that last longer than `least` other times, counted from now. */
  moveRepairs(least: Nanoseconds, after: (fault: number) => Nanoseconds): void {
    const moved = this.#pending.filter(({ repairsAfter = 0 }) => repairsAfter > least);
    this.#pending = this.#pending.filter((pending) => !moved.includes(pending));
    for (const pending of moved) this.#postpone(pending, this.kernel.world.time + after(pending.fault));
  }

  /** @returns the next event; null at the end of the time for faults, and where the run has failed without an event */
  step(): TapeEvent | null {
    const { kernel } = this;
    for (;;) {
      const next = this.#pending[0];
      const event = kernel.step((next ? next.step.time : this.calm) - 1);
      if (kernel.halt || kernel.world.violations.length > 0) return null;
      if (event && event.event < REPLAYED_MAX) this.#noteArrival(event);
      if (event) this.#askAll(event);
      if (event || !next) return event;
      this.#ask(this.#pending.shift()!);
    }
  }

  /** Runs until all faults have happened and are repaired. */
  finishFaults(isOver: (world: World) => boolean): void {
    while (this.#pending.length + this.#waiting.length > 0 && !isOver(this.kernel.world) && this.step());
  }

  #noteArrival({ time, node, input }: TapeEvent): void {
    if (input.kind !== 'receive' || input.link === null) return;
    if (this.spared.has(node!) || this.spared.has(input.from)) return;
    this.#lastArrival = { time, node: node!, input, before: this.#lastArrival };
  }

  /** A packet that is in flight after the last repair would still be a fault. */
  #overByCalm(action: FaultAction): FaultAction {
    if (action.do.kind !== 'delay') return action;
    return { do: { ...action.do, by: Math.max(1, Math.min(action.do.by, this.calm - this.kernel.world.time)) } };
  }

  /** Offers each event to the waiting steps. */
  #askAll(event: TapeEvent): void {
    if (this.#waiting.length === 0 || this.spared.has(event.node ?? '')) return;
    const { world } = this.kernel;
    this.#waiting = this.#waiting.filter(({ step, fault }) => {
      const action = this.#unlessSpared(step.choose({ world, event }));
      if (action) this.#place(action, fault, { time: world.time, done: world.done });
      return action === null;
    });
  }

  /** Tries a step that is due, before any event of that instant. */
  #ask(pending: Pending): void {
    const { step, fault } = pending;
    const action = this.#unlessSpared(step.choose({ world: this.kernel.world, event: null }));
    if (action) this.#place(action, fault, { time: step.time, done: 0 });
    else if (step.time < this.calm) this.#waiting.push(pending);
  }

  #unlessSpared(action: FaultAction | null): FaultAction | null {
    if (!action || this.spared.size === 0 || !('packet' in action.do)) return action;
    const { packet } = action.do;
    const isSpared = this.kernel.world.eventQueue.entries().some(({ work }) => {
      if (work.kind !== 'transit' || work.packet.id !== packet) return false;
      return this.spared.has(work.flight.from) || this.spared.has(work.flight.to);
    });
    return isSpared ? null : action;
  }

  #place(
    { after = 0, ...action }: FaultAction,
    fault: number,
    { time, done }: { readonly time: Nanoseconds; readonly done: number },
  ): void {
    if (after > 0) return this.#postpone({ fault, step: { time, choose: () => action } }, time + after);
    const { mend } = action;
    const own = this.#done.get(fault) ?? [];
    const made = {
      id: `fault-${fault + 1}${own.length === 0 ? '' : `.${own.length}`}`,
      at: { time, done, order: this.#interventions.length },
      do: action.do,
    };
    this.#done.set(fault, [...own, made]);
    insertBefore(this.#interventions, made, (other) => compareAddresses(other.at, made.at) > 0);
    if (!mend) return;
    const step = { time, choose: () => ({ do: mend.do }) };
    this.#postpone({ fault, step, repairsAfter: mend.after }, time + mend.after);
  }

  /** Schedules a later intervention, at the latest for the end of all faults. */
  #postpone(pending: Pending, time: Nanoseconds): void {
    const at = Math.max(this.kernel.world.time + 1, Math.min(this.calm, time));
    insertBefore(this.#pending, { ...pending, step: { ...pending.step, time: at } }, (other) => other.step.time > at);
  }
}

/** Puts an item into a sorted list, before the first that comes after it. Its place is mostly near the end. */
function insertBefore<Item>(list: Item[], item: Item, comesAfter: (other: Item) => boolean): void {
  list.splice(list.findLastIndex((other) => !comesAfter(other)) + 1, 0, item);
}

export function foldsToHunt({ expect = [] }: Scenario): 'metrics' | 'invariants' {
  return expect.length > 0 ? 'metrics' : 'invariants';
}
