/**
 * Visits every state that a small system can reach, whatever order its messages, timeouts and faults come in, breadth
 * first: the first state that violates an invariant is the nearest one.
 */
import type { Invariant, WorldView } from '../../core/model/invariant.ts';
import type { Json } from '../../core/util/json.ts';
import type { NoteArgs } from '../../core/model/event.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Allowance, Scenario } from '../../core/model/scenario.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { Explored } from '../../core/contract/search.ts';
import { Rows } from './rows.ts';
import type { Fixed } from './self.ts';
import { COMBINATIONS_MAX, System, type Outcome } from './system.ts';

/** One step of a path, with values instead of catalogue numbers. */
export type Step = Transition & {
  /** The values of `self.random` in this step, if they affected the outcome. */
  readonly draws?: readonly number[];
};

type Transition =
  | {
      readonly kind: 'receive' | 'lose' | 'duplicate';
      readonly process: string;
      readonly from: NodeId;
      readonly to: NodeId;
      readonly message: Json;
    }
  | { readonly kind: 'request'; readonly process: string; readonly node: NodeId; readonly request: Json }
  | { readonly kind: 'elapse'; readonly process: string; readonly node: NodeId; readonly timer: string }
  | { readonly kind: 'crash' | 'recover'; readonly node: NodeId };

export type Broken = {
  readonly invariant: string;
  readonly depth: number;
  readonly args: NoteArgs;
  readonly steps: readonly Step[];
  /** The values of `self.random` at each node's start, if they affected the outcome. */
  readonly drawsAtStart?: { readonly [node: NodeId]: readonly number[] };
};

/** Why states may be missing: a handler used a `Fixed` input, or the search stopped at a `limit`. */
export type Gap = Fixed | 'limit';

export type Exploration = Omit<Explored, 'gaps' | 'violations'> & {
  readonly gaps: readonly Gap[];
  /** The shortest path to a violation of each check. */
  readonly violations: readonly Broken[];
  /** The number of checks evaluated in each state. */
  readonly checks: number;
  /** The number of terminal states. */
  readonly ends: number;
};

/**
 * Layout of a state's row: this many fault counts, then each process's state number, then the pending inputs in
 * ascending order.
 */
const FAULTS = 3;
const faultKinds = ['losses', 'duplicates', 'crashes'] as const;

/** A step is decoded lazily, only for a reported path. */
type Visit = (step: () => Step, numbers: readonly number[], notes: readonly string[]) => void;

type Statement = { readonly name: string; readonly wrong: (worldView: WorldView) => NoteArgs | null };

const withDraws = (step: Step, { draws }: Outcome): Step => (draws ? { ...step, draws } : step);

export class Explorer {
  readonly #system: System;
  readonly #allowance: Allowance;
  readonly #always: readonly Statement[];
  /** The checks of terminal states. */
  readonly #atRest: readonly Statement[];
  readonly #sought: readonly Invariant[];
  readonly #reached = new Map<string, number>();
  /** For each initial state, the start outcome of each process. */
  readonly #beginnings: (readonly Outcome[])[] = [];
  readonly #states = new Rows();
  /** The state from which each state was first reached. The step between them is recomputed when needed. */
  readonly #parents: number[] = [];
  readonly #depths: number[] = [];
  readonly #broken = new Map<string, Broken>();
  readonly #first = new Map<string, number>();
  /** The state that `#worldView` shows. */
  #judged: readonly number[] = [];
  readonly #worldView: WorldView;
  #ends = 0;
  #next = 0;
  #transitions = 0;

  constructor(scenario: Scenario, registry: Registry, allowance: Allowance) {
    this.#system = new System(scenario, registry);
    this.#worldView = this.#system.worldView((process) => this.#judged[FAULTS + process]!);
    this.#allowance = allowance;
    const invariants = protocolsOf(scenario, registry)
      .flatMap((entry) => entry.invariants)
      .filter((each) => each.concerns?.(scenario) ?? true);
    this.#sought = invariants.filter(({ sense }) => sense === 'sometimes');
    this.#always = invariants.flatMap((each) =>
      each.wrong ? [{ name: each.name, wrong: (worldView) => each.wrong!(worldView) }] : [],
    );
    this.#atRest = invariants.flatMap((each) =>
      each.settled ? [{ name: each.name, wrong: (worldView) => each.settled!(worldView, undefined) }] : [],
    );
    for (const started of this.#starts()) {
      this.#beginnings[this.#states.size] = started;
      this.#reach(this.#beginning(scenario, started), -1);
    }
  }

  /** The combinations of the ways in which the processes can start. */
  #starts(): readonly (readonly Outcome[])[] {
    let combinations: (readonly Outcome[])[] = [[]];
    for (const [process, { self }] of this.#system.members.entries()) {
      const outcomes = this.#system.start(process, undefined, 'boot');
      combinations = combinations.flatMap((before) => outcomes.map((outcome) => [...before, outcome]));
      if (combinations.splice(COMBINATIONS_MAX).length > 0) self.fixed.add('random');
    }
    return combinations;
  }

  #beginning({ workload }: Scenario, started: readonly Outcome[]): readonly number[] {
    const system = this.#system;
    const requests = workload.flatMap(({ node, process, request }) => {
      const receiver = system.processOf(node, process);
      return receiver < 0 ? [] : [system.pending.numberOf({ kind: 'request', process: receiver, request })];
    });
    return [
      0,
      0,
      0,
      ...started.map(({ figure }) => figure),
      ...[...requests, ...started.flatMap(({ sent }) => sent)].sort((a, b) => a - b),
    ];
  }

  /** Explores until one limit is reached: the number of states, the depth, or the number of violated checks. */
  explore({
    states,
    depth,
    violations = Infinity,
  }: {
    readonly states: number;
    readonly depth: number;
    readonly violations?: number;
  }): Exploration {
    while (
      this.#next < this.#states.size &&
      this.#states.size < states &&
      this.#depths[this.#next]! < depth &&
      this.#broken.size < violations
    ) {
      this.#leave(this.#next++);
    }
    const gaps = [...(this.#next < this.#states.size ? ['limit' as const] : []), ...this.#system.fixed];
    return {
      states: this.#states.size,
      transitions: this.#transitions,
      depth: this.#depths.at(-1)!,
      complete: gaps.length === 0,
      gaps,
      checks: this.#always.length + this.#atRest.length,
      always: this.#always.map(({ name }) => name),
      eventually: this.#atRest.map(({ name }) => name),
      sometimes: Object.fromEntries(this.#sought.map(({ name }) => [name, this.#reached.get(name) ?? null])),
      ends: this.#ends,
      violations: [...this.#broken.values()],
      first: Object.fromEntries([...this.#first].sort(([, a], [, b]) => a - b)),
    };
  }

  /** Visits all successors of a state. */
  #leave(from: number): void {
    const before = this.#transitions;
    const depth = this.#depths[from]! + 1;
    const numbers = this.#states.at(from);
    this.#expand(numbers, (_step, after, notes) => {
      this.#transitions++;
      for (const note of notes) if (!this.#first.has(note)) this.#first.set(note, depth);
      this.#reach(after, from);
    });
    if (this.#transitions > before) return;
    this.#ends++;
    this.#judge(this.#atRest, numbers, from);
  }

  #reach(numbers: readonly number[], from: number): void {
    const state = this.#states.size;
    if (!this.#states.add(numbers)) return;
    this.#parents.push(from);
    this.#depths.push(from < 0 ? 0 : this.#depths[from]! + 1);
    this.#judge(this.#always, numbers, state);
    for (const sought of this.#sought) {
      if (!this.#reached.has(sought.name) && sought.isReached!(this.#worldView)) {
        this.#reached.set(sought.name, this.#depths[state]!);
      }
    }
  }

  #judge(statements: readonly Statement[], numbers: readonly number[], state: number): void {
    this.#judged = numbers;
    for (const { name, wrong } of statements) {
      const args = this.#broken.has(name) ? null : wrong(this.#worldView);
      if (args) {
        this.#broken.set(name, { invariant: name, depth: this.#depths[state]!, args, ...this.#wayTo(state) });
      }
    }
  }

  /** The steps from the beginning to a state. */
  #wayTo(state: number): Pick<Broken, 'steps' | 'drawsAtStart'> {
    const steps: Step[] = [];
    let at = state;
    for (; this.#parents[at]! >= 0; at = this.#parents[at]!) {
      const found: Step[] = [];
      this.#expand(this.#states.at(this.#parents[at]!), (step, numbers) => {
        if (found.length === 0 && this.#states.is(at, numbers)) found.push(step());
      });
      steps.unshift(...found);
    }
    const drawn = this.#beginnings[at]!.flatMap(({ draws }, process) =>
      draws ? [[this.#system.members[process]!.node, draws] as const] : [],
    );
    return { steps, ...(drawn.length > 0 && { drawsAtStart: Object.fromEntries(drawn) }) };
  }

  /** Enumerates the enabled steps. */
  #expand(numbers: readonly number[], visit: Visit): void {
    const { members } = this.#system;
    const under = FAULTS + members.length;
    for (let at = under; at < numbers.length; at++) {
      if (numbers[at] !== numbers[at - 1] || at === under) this.#arrive(numbers, at, visit);
    }
    for (let process = 0; process < members.length; process++) this.#elapse(numbers, process, visit);
    if (this.#allowance.crashes > 0) this.#fail(numbers, visit);
  }

  /** The pending message at this index arrives, is lost, or is duplicated. */
  #arrive(numbers: readonly number[], at: number, visit: Visit): void {
    const system = this.#system;
    const pending = numbers[at]!;
    const { process, kind } = system.pending.at(pending);
    const outcomes = system.happen(numbers[FAULTS + process]!, pending);
    // With unlimited duplicates, a received message stays pending.
    const stays = this.#allowance.duplicates === 'any' && kind === 'receive';
    const without = stays ? numbers : numbers.toSpliced(at, 1);
    for (const outcome of outcomes) {
      const step = () => withDraws(system.stepOf(pending, 'receive'), outcome);
      visit(step, this.#after(without, process, outcome), outcome.notes);
    }
    if (kind === 'request' || stays) return;
    const lost = this.#withFault(without, 0);
    if (lost) visit(() => system.stepOf(pending, 'lose'), lost, []);
    const twice = this.#withFault(numbers.toSpliced(at, 0, pending), 1);
    if (twice) visit(() => system.stepOf(pending, 'duplicate'), twice, []);
  }

  #elapse(numbers: readonly number[], process: number, visit: Visit): void {
    const figure = numbers[FAULTS + process]!;
    const { node, name } = this.#system.members[process]!;
    for (const timer of this.#system.figures.at(figure).timers) {
      for (const outcome of this.#system.happen(figure, timer)) {
        visit(
          () => withDraws({ kind: 'elapse', process: name, node, timer }, outcome),
          this.#after(numbers, process, outcome),
          outcome.notes,
        );
      }
    }
  }

  /** A node crashes with its process, or restarts from its disk. */
  #fail(numbers: readonly number[], visit: Visit): void {
    for (const [process, { node }] of this.#system.members.entries()) {
      const { state, disk } = this.#system.figures.at(numbers[FAULTS + process]!);
      if (state === null) {
        for (const back of this.#system.start(process, disk, 'restart')) {
          visit(() => withDraws({ kind: 'recover', node }, back), this.#after(numbers, process, back), back.notes);
        }
        continue;
      }
      const down = this.#withFault(numbers, 2);
      if (down) {
        visit(
          () => ({ kind: 'crash', node }),
          down.with(FAULTS + process, this.#system.figures.numberOf({ process, state: null, disk, timers: [] })),
          [],
        );
      }
    }
  }

  /** Counts one more fault; null if the limit for its kind is reached. */
  #withFault(numbers: readonly number[], kind: number): readonly number[] | null {
    const count = numbers[kind]! + 1;
    const most = this.#allowance[faultKinds[kind]!];
    return most === 'any' || count > most ? null : numbers.with(kind, count);
  }

  #after(numbers: readonly number[], process: number, { figure, sent }: Outcome): readonly number[] {
    const changed = numbers.slice();
    changed[FAULTS + process] = figure;
    const under = FAULTS + this.#system.members.length;
    for (const pending of sent) {
      if (this.#allowance.duplicates === 'any' && changed.includes(pending, under)) continue;
      let at = changed.length;
      for (; at > under && changed[at - 1]! > pending; at--) changed[at] = changed[at - 1]!;
      changed[at] = pending;
    }
    return changed;
  }
}
