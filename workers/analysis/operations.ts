/** The clients' requests and responses, read from a run's tape. */
import {
  History,
  historyEventOf,
  judgeHistory,
  type HistoryOperation,
  type KeyJudgement,
} from '../core/linearizability/history.ts';
import type { Linearization } from '../core/linearizability/register-search.ts';
import type { ClientOperation, OperationHistory, OperationOrder } from '../core/contract/types.ts';
import type { Kernel } from '../core/kernel/kernel.ts';
import type { Pausable } from '../core/tape/tape.ts';
import type { Setup } from '../core/kernel/world.ts';
import type { TapeEvent } from '../core/model/event.ts';
import { replayTo } from '../core/tape/replay.ts';
import type { Json } from '../core/util/json.ts';
import { kernelWithoutFolds } from './runs/run.ts';

/** The maximum number of operations reported. */
const OPERATIONS_MAX = 2000;
/** The search's step limit for each key, which takes under a second. */
const STEPS_MAX = 200_000;

/** Reads a tape once, from its beginning, and goes on where it stopped. */
export class OperationsReader {
  readonly #kernel: Kernel;
  readonly #history = new History();
  /** The event number of each position in the history. */
  readonly #events: number[] = [];
  readonly #hasClients: boolean;

  constructor(setup: Setup) {
    this.#hasClients = setup.scenario.processes.some(({ protocol }) =>
      setup.registry.some((entry) => entry.protocol.name === protocol && 'client.invoke' in entry.presenter.notes),
    );
    // No folds: the tape has already evaluated the checks.
    this.#kernel = kernelWithoutFolds(setup);
  }

  /** @param end The first event that is not read. */
  *read(end: number): Pausable<OperationHistory> {
    if (this.#hasClients) yield* replayTo(this.#kernel, end, (event) => this.#take(event));
    return this.#listed();
  }

  #take(event: TapeEvent): void {
    for (const effect of event.effects) {
      const said = effect.kind === 'note' ? historyEventOf(effect.key, effect.args, event.time) : null;
      if (!said) continue;
      if (said.type === 'invoke') this.#history.forget(said);
      if (this.#history.add(said) === null) this.#events.push(event.event);
    }
  }

  #listed(): OperationHistory {
    const { operations } = this.#history;
    const first = Math.max(0, operations.length - OPERATIONS_MAX);
    const keys = judgeHistory(operations, STEPS_MAX);
    const orders = new Orders(first);
    const orderOf = new Map(
      keys.flatMap((key) =>
        key.operations.flatMap((index, place) =>
          index < first ? [] : [[index, orders.add(key, key.judgement.longestWith(place))] as const],
        ),
      ),
    );
    return {
      operations: operations
        .slice(first)
        .map((operation, at) => this.#summarise(operation, orderOf.get(first + at) ?? null)),
      before: first,
      orders: orders.all,
      keys: keys.map(({ key, judgement }) => ({ key, verdict: judgement.verdict })),
    };
  }

  #summarise(operation: HistoryOperation, order: number | null): ClientOperation {
    const { client, request, key, outcome, invoked, returned, invokedAt, returnedAt } = operation;
    return {
      client,
      request,
      key,
      text: textOf(operation),
      outcome,
      invokedAt: invokedAt ?? 0,
      returnedAt,
      invokedEvent: this.#events[invoked] ?? 0,
      returnedEvent: returned === null ? null : (this.#events[returned] ?? null),
      order,
    };
  }
}

/** Distinct orders of operations, with positions relative to the reported part of the history. */
class Orders {
  readonly all: OperationOrder[] = [];
  readonly #first: number;
  readonly #known = new Map<Linearization, number>();

  constructor(first: number) {
    this.#first = first;
  }

  /** @returns the order's index */
  add({ key, operations }: KeyJudgement, linearization: Linearization): number {
    const known = this.#known.get(linearization);
    if (known !== undefined) return known;
    const { order, value, blocked } = linearization;
    const places = order.map((index) => operations[index]! - this.#first);
    const listed = places.filter((place) => place >= 0);
    this.#known.set(linearization, this.all.length);
    return (
      this.all.push({
        key,
        operations: listed,
        before: places.length - listed.length,
        value: valueText(value),
        blocked: blocked === null ? null : Math.max(-1, operations[blocked]! - this.#first),
      }) - 1
    );
  }
}

function valueText(value: Json): string {
  return value === null ? '∅' : typeof value === 'string' ? value : JSON.stringify(value);
}

/** As the store writes it: `x ?`, `x = 3`, `x ← 3`, `x: 1 → 2`. */
function textOf({ op, key, value, outcome }: HistoryOperation): string {
  if (op === 'get') return outcome === 'ok' ? `${key} = ${valueText(value)}` : `${key} ?`;
  if (op === 'put') return `${key} ← ${valueText(value)}`;
  const [expected, written] = Array.isArray(value) ? (value as readonly Json[]) : [];
  return `${key}: ${valueText(expected ?? null)} → ${valueText(written ?? null)}`;
}
