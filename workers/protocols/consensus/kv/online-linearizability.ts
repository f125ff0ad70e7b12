/**
 * Checks linearizability during a run. For each key it keeps the possible values at the last moment without pending
 * operations, and the operations since. At each response it searches for a linearization; if no operation is pending
 * then, the possible values replace the operations.
 */
import type { Trigger } from '../../../core/model/invariant.ts';
import { isNote } from '../../../core/model/note.ts';
import {
  historyEventOf,
  toSearchOperation,
  type HistoryEvent,
  type HistoryOperation,
} from '../../../core/linearizability/history.ts';
import { configurationsAfter, checkFromConfigurations } from '../../../core/linearizability/linearizability.ts';
import type { Configuration, Operation } from '../../../core/linearizability/register-search.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import { appended } from '../../../core/util/list.ts';
import { sharedStep } from '../../shared/folds/shared-step.ts';

/**
 * Limits on the steps of one search, and on one key's operations and configurations: far above a correct store's needs.
 */
const STEPS_MAX = 100_000;
const OPERATIONS_MAX = 400;
const CONFIGURATIONS_MAX = 200;
/** The maximum number of values that a sentence names. */
const VALUES_MAX = 5;

export type KeyHistory = {
  readonly key: string;
  readonly from: readonly Configuration[];
  readonly operations: readonly HistoryOperation[];
  /** The key is no longer checked: the search took too long, or a violation was reported. */
  readonly closed: 'unknown' | 'violation' | null;
};

/** The newest violation: the operation whose result no linearization explains, and its key's possible values. */
export type Broken = { readonly event: number; readonly args: NoteArgs };

export type Live = {
  /** The position of the next event in the history. */
  readonly position: number;
  readonly keys: readonly KeyHistory[];
  readonly broken: Broken | null;
};

export const emptyLive: Live = { position: 0, keys: [], broken: null };

export const liveEvents: readonly Trigger[] = [
  'client.invoke',
  'client.ok',
  'client.fail',
  'client.info',
  'intervention',
];

export const advance = sharedStep((live: Live, event): Live => {
  let after = live;
  for (const effect of event.effects) {
    if (isNote(effect)) {
      const said = historyEventOf(effect.key, effect.args, event.time);
      if (said) after = take(after, said, event.event, effect.args);
    } else if (effect.kind === 'node' && !effect.up) after = forget(after, effect.node);
    else if (effect.kind === 'removed-node') after = forget(after, effect.node);
  }
  return after;
});

/** A client that crashed waits for no answer any more. */
function forget(live: Live, client: string): Live {
  const isOpen = (operation: HistoryOperation): boolean => operation.client === client && operation.outcome === 'open';
  if (!live.keys.some(({ operations }) => operations.some(isOpen))) return live;
  const keys = live.keys.map((history) =>
    withOperations(
      history,
      history.operations.map((operation) => (isOpen(operation) ? ended(operation, 'info') : operation)),
    ),
  );
  return { position: live.position, keys, broken: live.broken };
}

function take(live: Live, said: HistoryEvent, event: number, args: NoteArgs): Live {
  const position = live.position + 1;
  const before = live.keys.find(({ key }) => key === said.key) ?? {
    key: said.key,
    from: [{ value: null, used: [] }],
    operations: [],
    closed: null,
  };
  if (before.closed !== null) return { ...live, position };
  const { history, possible } = judged(changed(before, said, live.position), said);
  const keys = live.keys.some(({ key }) => key === said.key)
    ? live.keys.map((other) => (other.key === said.key ? history : other))
    : [...live.keys, history];
  if (history.closed !== 'violation') return { position, keys, broken: live.broken };
  const { client = null, request = null, op = null, key = null, value = null, text = null } = args;
  const details = { client, request, op, key, value, text, values: possible };
  return { position, keys, broken: { event, args: said.type === 'fail' ? { ...details, form: 'failed' } : details } };
}

/** The key's history with one event more. */
function changed(history: KeyHistory, said: HistoryEvent, position: number): KeyHistory {
  const { client, request, op, key, value, time } = said;
  if (said.type === 'invoke') {
    const operation: HistoryOperation = {
      client,
      request,
      op,
      key,
      value,
      outcome: 'open',
      invoked: position,
      returned: null,
      invokedAt: time,
      returnedAt: null,
    };
    return withOperations(history, appended(history.operations, operation));
  }
  const { operations } = history;
  const place = operations.findIndex(
    (operation) => operation.outcome === 'open' && operation.client === client && operation.request === request,
  );
  if (place < 0) return history;
  if (said.type === 'fail' || (said.type === 'info' && op === 'get')) {
    return withOperations(history, operations.toSpliced(place, 1));
  }
  const open = operations[place]!;
  const result = op === 'get' ? value : open.value;
  const closed = said.type === 'info' ? ended(open, 'info') : ended(open, 'ok', position, result);
  return withOperations(history, operations.with(place, closed));
}

/** Built field by field, so that all operations share one hidden class. */
function ended(
  open: HistoryOperation,
  outcome: 'ok' | 'info',
  returned: number | null = null,
  value = open.value,
): HistoryOperation {
  const { client, request, op, key, invoked, invokedAt, returnedAt } = open;
  return { client, request, op, key, value, outcome, invoked, returned, invokedAt, returnedAt };
}

function withOperations({ key, from, closed }: KeyHistory, operations: readonly HistoryOperation[]): KeyHistory {
  return { key, from, operations, closed };
}

type Judged = { readonly history: KeyHistory; readonly possible: readonly string[] };

function judged(history: KeyHistory, { type, op }: HistoryEvent): Judged {
  if (type === 'invoke') return { history, possible: [] };
  const { operations } = history;
  if (!operations.some(({ outcome }) => outcome === 'open')) return cut(history);
  // The failure of an operation may contradict values that others have read.
  if (type === 'info') return { history, possible: [] };
  if (operations.length > OPERATIONS_MAX) return { history: close(history, 'unknown'), possible: [] };
  // A put that returns contradicts nothing: it can always be the last operation so far.
  if (type === 'ok' && op === 'put') return { history, possible: [] };
  const { operations: telling, from: begin } = searchable(history);
  const verdict = checkFromConfigurations(telling, begin, STEPS_MAX);
  return verdict === 'linearizable'
    ? { history, possible: [] }
    : { history: close(history, verdict), possible: possibleBefore(history) };
}

/** The operations to search: all except pending gets and `left`. */
function searchable(
  { from, operations }: KeyHistory,
  left: HistoryOperation | null = null,
): { readonly operations: readonly Operation[]; readonly from: readonly Configuration[] } {
  const kept = operations.filter(
    (operation) => operation !== left && (operation.op !== 'get' || operation.outcome === 'ok'),
  );
  const places = kept.map((operation) => operations.indexOf(operation));
  return {
    operations: kept.map(toSearchOperation),
    from: from.map(({ value, used }) => ({ value, used: used.map((index) => places.indexOf(index)) })),
  };
}

/**
 * With no operation pending, the history shrinks to the key's possible values and the unanswered operations that may
 * still take effect.
 */
function cut(history: KeyHistory): Judged {
  const { from, operations } = history;
  const ends = configurationsAfter(operations.map(toSearchOperation), from, STEPS_MAX);
  if (ends?.length === 0) return { history: close(history, 'violation'), possible: possibleBefore(history) };
  if (ends === null || ends.length > CONFIGURATIONS_MAX) return { history: close(history, 'unknown'), possible: [] };
  const unanswered = operations.filter(
    ({ outcome }, index) => outcome === 'info' && !ends.every(({ used }) => used.includes(index)),
  );
  const carried = ends.map(({ value, used }) => ({
    value,
    used: used.map((index) => unanswered.indexOf(operations[index]!)).filter((place) => place >= 0),
  }));
  return { history: { key: history.key, from: carried, operations: unanswered, closed: null }, possible: [] };
}

function close(history: KeyHistory, closed: 'unknown' | 'violation'): KeyHistory {
  return { ...history, from: [], operations: [], closed };
}

/** The key's possible values just before its newest answer, for the violation's message. */
function possibleBefore(history: KeyHistory): readonly string[] {
  const last = history.operations.reduce<HistoryOperation | null>(
    (newest, operation) => ((operation.returned ?? -1) > (newest?.returned ?? -1) ? operation : newest),
    null,
  );
  const { operations, from } = searchable(history, last);
  const ends = configurationsAfter(operations, from, STEPS_MAX) ?? [];
  return [...new Set(ends.map(({ value }) => (typeof value === 'string' ? value : '∅')))].slice(0, VALUES_MAX);
}
