/**
 * Interns every process state and every pending message under a number. A state of the whole system is then a short row
 * of numbers, and a handler is called once for each pair of a process state and an input.
 */
import type { Json } from '../../core/util/json.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { getOrInsert } from '../../core/util/map.ts';

/** A process's whole state. `state` is null while its node is down. */
export type Figure = {
  readonly process: number;
  readonly state: Json;
  readonly disk: Json | undefined;
  readonly timers: readonly string[];
};

/** A pending input of a process: a message, or a request from the scenario. */
export type Pending =
  | { readonly kind: 'receive'; readonly process: number; readonly from: NodeId; readonly message: Json }
  | { readonly kind: 'request'; readonly process: number; readonly request: Json };

/** Gives equal values the same number. */
export class Catalogue<Value extends object> {
  readonly #numbers = new Map<string, number>();
  readonly #values: Value[] = [];

  numberOf(value: Value): number {
    return getOrInsert(this.#numbers, JSON.stringify(value), () => this.#values.push(value) - 1);
  }

  at(number: number): Value {
    return this.#values[number]!;
  }
}
