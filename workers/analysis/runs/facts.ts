/** Judges the conditions of lessons on a run that is being computed. */
import type { PacketInFlight } from '../../core/contract/types.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { findLink, findNode, type NodeRecord, type World } from '../../core/kernel/world.ts';
import type { NoteArgs, TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import {
  isWithinBounds,
  type Fact,
  type LessonAction,
  type NotePattern,
} from '../../core/model/presentation/lesson.ts';
import type { ProcessView } from '../../core/model/presentation/process-view.ts';
import { writeDuration, type Nanoseconds } from '../../core/model/time.ts';
import { flightsOf } from '../../core/tape/event-chunk.ts';
import { isObject } from '../../core/util/json.ts';
import { lookUp } from '../../core/util/names.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { fileError } from '../../io/text/file-error.ts';
import { type InputError, shown } from '../../io/text/input-error.ts';
import { readFigures } from '../figures.ts';

/** The arguments of each note of an event that matches. */
export function notesOf({ effects }: TapeEvent, { note, slots = {} }: NotePattern): NoteArgs[] {
  return effects.flatMap((effect) => {
    if (effect.kind !== 'note' || effect.key !== note) return [];
    const matches = Object.entries(slots).every(([slot, value]) => isSameJson(lookUp(effect.args, slot), value));
    return matches ? [effect.args] : [];
  });
}

/** Whether later events can falsify a fact, so that it is decided only at the end of the run. */
export function isTotal(fact: Fact): boolean {
  return (
    fact.kind === 'metric' ||
    (fact.kind === 'check' && !fact.violated) ||
    (fact.kind === 'notes' && fact.to !== undefined)
  );
}

/** The packets in flight whose message is of this kind. */
export function underway(world: World, kind: string): PacketInFlight[] {
  return flightsOf(world).filter(({ message }) => (isObject(message) ? message['kind'] : message) === kind);
}

/** Resolves a lesson's action in the kernel's current state. @throws InputError if no such message is in flight */
export function resolveAction(
  action: LessonAction,
  { world }: Kernel,
  before: readonly Intervention[] = [],
): Intervention {
  if (action.kind !== 'drop-message') return action;
  const isDropped = (packet: string): boolean => before.some((each) => each.kind === 'drop' && each.packet === packet);
  const flight = underway(world, action.message).find(({ packet }) => !isDropped(packet));
  if (!flight) throw fileError('lesson.no-message', { message: shown(action.message) });
  return { kind: 'drop', packet: flight.packet };
}

export function viewsOf({ processes }: World, node: NodeRecord | undefined): ProcessView[] {
  if (!node?.up || node.removed) return [];
  return node.processes.flatMap((index) => {
    const { state, entry } = processes[index]!;
    return state === undefined ? [] : [entry.presenter.project(state)];
  });
}

function hasRole(world: World, node: NodeRecord | undefined, role: string): boolean {
  return viewsOf(world, node).some((view) => view.role === role);
}

/** Follows a run from the beginning of a step, and tells whether facts hold after the last event that it has seen. */
export class FactWatch {
  readonly #kernel: Kernel;
  readonly #counts = new Map<Extract<Fact, { kind: 'notes' }>, number>();
  #last: TapeEvent | null = null;

  /** @param facts all facts that will be queried: their notes are counted from here on */
  constructor(kernel: Kernel, facts: readonly Fact[]) {
    this.#kernel = kernel;
    for (const fact of facts) if (fact.kind === 'notes') this.#counts.set(fact, 0);
  }

  see(event: TapeEvent): void {
    this.#last = event;
    for (const [fact, count] of this.#counts) this.#counts.set(fact, count + notesOf(event, fact).length);
  }

  /** An empty list of facts is never met. */
  allHold(facts: readonly Fact[]): boolean {
    return facts.length > 0 && facts.every((fact) => this.#holds(fact));
  }

  /** The error that names the unmet condition, with a number or a name where that helps the learner. */
  shortfall(facts: readonly Fact[], deadline: Nanoseconds): InputError {
    const index = facts.findIndex((each) => !this.#holds(each));
    const fact = facts[index];
    if (fact?.kind === 'metric') {
      const value = this.#metric(fact.name);
      const rounded = typeof value === 'number' ? Number(value.toPrecision(6)) : '–';
      return fileError('lesson.metric-missed', {
        metric: fact.name,
        value: rounded,
        deadline: writeDuration(deadline),
      });
    }
    const check =
      fact?.kind === 'check' && !fact.violated && (fact.invariant ?? this.#kernel.world.violations[0]?.invariant);
    if (check) return fileError('lesson.check-failed', { check });
    const counted = fact?.kind === 'notes' && { count: this.#counts.get(fact) ?? 0 };
    return fileError('lesson.not-reached', { fact: index, ...counted });
  }

  #holds(fact: Fact): boolean {
    const { world } = this.#kernel;
    switch (fact.kind) {
      case 'link':
        return world.links[findLink(world, fact.link)]?.cut.every((place) => place !== null) === fact.cut;
      case 'node':
        return this.#node(fact.node)?.up === fact.up;
      case 'role':
        return hasRole(world, this.#node(fact.node), fact.role);
      case 'roles':
        return isWithinBounds(world.nodes.filter((node) => hasRole(world, node, fact.role)).length, fact);
      case 'number':
        return viewsOf(world, this.#node(fact.node)).some(({ numbers }) =>
          isWithinBounds(lookUp(numbers, fact.name), fact),
        );
      case 'underway':
        return underway(world, fact.message).some(({ flight }) => (fact.link ?? flight.link) === flight.link);
      case 'notes':
        return isWithinBounds(this.#counts.get(fact), fact);
      case 'metric':
        return isWithinBounds(this.#metric(fact.name), fact);
      case 'check':
        return this.#isViolated(fact.invariant) === fact.violated;
    }
  }

  #node(id = this.#last?.node ?? ''): NodeRecord | undefined {
    const { world } = this.#kernel;
    return world.nodes[findNode(world, id)];
  }

  #metric(name: string): number | null | undefined {
    const value = lookUp(readFigures(this.#kernel), name);
    return typeof value === 'string' ? null : value;
  }

  /** A loss that the protocol allows counts only where its check is named. */
  #isViolated(name: string | undefined): boolean {
    const { world, settled } = this.#kernel;
    // A task may ask for a fault that blocks an algorithm for as long as the fault lasts.
    const blocked = settled ? this.#kernel.undecided.filter(({ why }) => why === 'unrepaired') : [];
    if (name === undefined) return world.violations.length + blocked.length > 0;
    return [...world.violations, ...world.losses, ...blocked].some(({ invariant }) => invariant === name);
  }
}
