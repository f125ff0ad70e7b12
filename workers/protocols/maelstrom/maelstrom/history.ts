/** The history of a test, as a fold over the clients' notes: a fold knows the numbers of events, and a process does not. */
import { isNote } from '../../../core/model/note.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Fold, WorldView } from '../../../core/model/invariant.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { emptyTable, tableGet, tableSet, tableValues, type Table } from '../../../core/util/table.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { sharedStep } from '../../shared/folds/shared-step.ts';
import { numberKey } from '../../shared/streams/message-id.ts';
import { judge, type Verdict } from '../workloads/judge.ts';
import type { Operation } from '../workloads/workload.ts';
import { workloads } from '../workloads/workloads.ts';
import { isClient } from './message.ts';
import { protocolOf } from './protocol.ts';

export type History = {
  /** By their number. */
  readonly operations: Table<Operation>;
  /** By client, the key of its last operation. */
  readonly last: Table<string>;
  /** By the event of an invocation, the event in which the node received the request. */
  readonly arrivals: Table<number>;
  /** By the event in which a client got an answer, the event in which the node sent it. */
  readonly departures: Table<number>;
  /** The node of the clients, set once the test has ended. */
  readonly endedAt: string | null;
  readonly endTime: Nanoseconds | null;
};

const phases: readonly Operation['phase'][] = ['setup', 'main', 'follow-up', 'final'];

const bodyOf = (message: Json): JsonObject => (isObject(message) && isObject(message['body']) ? message['body'] : {});

function withUnaddressed(operations: Table<Operation>, number: string | undefined, unaddressed: JsonObject) {
  if (number === undefined) return operations;
  return tableSet(operations, number, { ...tableGet(operations, number)!, unaddressed });
}

function withNotes(history: History, { event, time, cause, node, input, effects }: TapeEvent): History {
  let { operations, last, departures, endedAt } = history;
  for (const [at, effect] of effects.entries()) {
    if (!isNote(effect)) continue;
    const { key, args } = effect;
    // An invocation's note directly precedes its message among the effects.
    const sent = effects[at + 1];
    if (key === 'maelstrom.invoke' && sent?.kind === 'send') {
      const { msg_id: _id, ...fields } = bodyOf(sent.message);
      const request = Object.assign(fields, { type: typeof fields['type'] === 'string' ? fields['type'] : '' });
      const phase = phases.find((name) => name === args.phase) ?? 'main';
      const invoked = { event, time };
      const number = numberKey(operations.size);
      last = tableSet(last, String(args.worker), number);
      const operation = { client: args.worker, node: sent.to, phase, request, answer: null, invoked, returned: null };
      operations = tableSet<Operation>(operations, number, operation);
    } else if (key === 'maelstrom.complete') {
      const number = tableGet(last, String(args.worker))!;
      const answer = input.kind === 'receive' ? bodyOf(input.message) : null;
      if (answer && cause !== null) departures = tableSet(departures, numberKey(event), cause);
      operations = tableSet(operations, number, {
        ...tableGet(operations, number)!,
        answer,
        returned: { event, time },
      });
    } else if (key === 'maelstrom.ignored' && args.form === 'unaddressed' && input.kind === 'receive') {
      operations = withUnaddressed(operations, tableGet(last, String(args.worker)), bodyOf(input.message));
    } else if (key === 'maelstrom.end') endedAt = node;
  }
  return { operations, last, arrivals: history.arrivals, departures, endedAt, endTime: endedAt === null ? null : time };
}

function withEvent(history: History, event: TapeEvent): History {
  if (history.endedAt !== null) return history;
  const { input, effects, cause } = event;
  const first = effects.find((effect) => isNote(effect));
  if (first?.key !== 'maelstrom.step') return withNotes(history, event);
  if (input.kind !== 'receive' || cause === null || !isClient(first.args.from ?? '')) return history;
  return { ...history, arrivals: tableSet(history.arrivals, numberKey(cause), event.event) };
}

/** The event in which the node began to work on an operation, or else the invocation. */
export function arrivalOf({ arrivals }: History, { invoked }: Operation): number {
  return tableGet(arrivals, numberKey(invoked.event)) ?? invoked.event;
}

/** The event in which the node answered an operation, or else received it. */
export function departureOf(history: History, operation: Operation): number {
  const { returned } = operation;
  return (returned && tableGet(history.departures, numberKey(returned.event))) ?? arrivalOf(history, operation);
}

export const historyFold: Fold<History> = {
  on: ['maelstrom.invoke', 'maelstrom.complete', 'maelstrom.ignored', 'maelstrom.end', 'maelstrom.step'],
  initial: {
    operations: emptyTable(),
    last: emptyTable(),
    arrivals: emptyTable(),
    departures: emptyTable(),
    endedAt: null,
    endTime: null,
  },
  step: sharedStep(withEvent),
};

const maelstrom = protocolOf(() => null);

/** Checks and metrics share one history, and judging it may take seconds. */
const verdicts = new WeakMap<History, Verdict>();

/** The verdict that was reached at the end of the test; null before that. */
export function verdictOf(history: History, worldView: WorldView): Verdict | null {
  const known = verdicts.get(history);
  if (known || history.endedAt === null) return known ?? null;
  const config = configOf(maelstrom, worldView, history.endedAt);
  const state = stateOf(maelstrom, worldView, history.endedAt);
  if (!config || state?.role !== 'clients') return null;
  const verdict = judge(workloads[config.workload], tableValues(history.operations), state.options);
  verdicts.set(history, verdict);
  return verdict;
}
