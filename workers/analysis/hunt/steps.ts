/** Classifies steps without knowledge of their protocol. */
import { findNode, processNamed, type ProcessRecord, type World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { LinkSpec } from '../../core/model/topology.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import { getOrInsert } from '../../core/util/map.ts';

/** A step without its values: `name` has its process, its input, whether it writes, and what it sends. */
export type Shape = {
  readonly name: string;
  /** Whether it writes to a disk. A client's disk holds no promise, and does not count. */
  readonly writes: boolean;
  /** 0, 1, or 2 for more. */
  readonly sends: number;
  readonly isTimeout: boolean;
  readonly isOfWorkload: boolean;
};

/** A message's `kind` or `type`; empty if it has none. */
export function kindOf(message: Json): string {
  const kind = isObject(message) ? (message['kind'] ?? message['type']) : message;
  return typeof kind === 'string' ? kind : '';
}

export function processOf(world: World, { node, process }: TapeEvent): ProcessRecord {
  return findProcess(world, node!, process!)!;
}

export function findProcess(world: World, node: string, process: string): ProcessRecord | undefined {
  const record = world.nodes[findNode(world, node)];
  const index = record && processNamed(world, record, process);
  return index === undefined ? undefined : world.processes[index];
}

/** When the first timer of a process expires; Infinity without one. */
export function nextTimerOf(world: World, node: string, process: string): number {
  const timers = [...(findProcess(world, node, process)?.timers.values() ?? [])];
  return Math.min(...timers.map(({ time }) => time));
}

/** The role that the page would draw for the process of an event. */
export function roleAfter(world: World, event: TapeEvent): string {
  const { state, entry } = processOf(world, event);
  return (state !== undefined && entry.presenter.project(state).role) || '';
}

/** The shapes of the steps, and the lengths of the timers, that a seed's runs have had. */
export class StepShapes {
  readonly #shapes = new Map<string, Shape>();
  /** The length of each timer when it was last set. */
  readonly #timers = new Map<string, Nanoseconds>();

  get all(): readonly Shape[] {
    return [...this.#shapes.values()];
  }

  /** The timers below `limit` in ascending order, with a few round trips among them for a run without timers. */
  timers(links: readonly LinkSpec[], limit: Nanoseconds): readonly Nanoseconds[] {
    const latency = links.reduce((most, { directions }) => Math.max(most, directions[0].latency), MILLISECOND);
    return [4 * latency, ...[...this.#timers.values()].filter((length) => length < limit)].sort((a, b) => a - b);
  }

  /** @param event a step of a process */
  add(world: World, event: TapeEvent): Shape {
    for (const effect of event.effects) {
      if (effect.kind !== 'timer' || effect.at === null || effect.at <= event.time) continue;
      // Timers whose names differ only by a number, such as one for each request, count as one.
      this.#timers.set(`${event.process} ${effect.timer.replace(/\d+/g, '')}`, effect.at - event.time);
    }
    return this.#shapeOf(world, event);
  }

  #shapeOf(world: World, event: TapeEvent): Shape {
    const { process, input, effects } = event;
    let [writes, sends, sent] = [false, 0, ''];
    for (const effect of effects) {
      if (effect.kind === 'persist') writes = true;
      else if (effect.kind === 'tell' && sent === '') sent = effect.layer;
      else if (effect.kind === 'send' && effect.flight && sends++ === 0) sent = kindOf(effect.message);
    }
    sends = Math.min(sends, 2);
    const name = `${process} ${input.kind === 'receive' ? kindOf(input.message) : input.kind} ${writes} ${sends} ${sent}`;
    return getOrInsert(this.#shapes, name, () => {
      const isOfWorkload = processOf(world, event).entry.presenter.workload === true;
      return { name, writes: writes && !isOfWorkload, sends, isTimeout: input.kind === 'timer', isOfWorkload };
    });
  }
}
