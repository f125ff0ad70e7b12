/** Helpers with which checks and metrics read the notes of an event. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Metric, Fold } from '../../../core/model/invariant.ts';
import { isNote, type Note, type NoteKey, type Notes } from '../../../core/model/note.ts';
import type { MetricName } from '../../../core/model/presentation/texts.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { Json } from '../../../core/util/json.ts';

export const durationInNote = (milliseconds: number): Nanoseconds => Math.round(milliseconds * MILLISECOND);

/** The notes of an event, in their order: all, or those with these keys. */
export function notesIn<Key extends NoteKey = NoteKey>({ effects }: TapeEvent, keys?: readonly Key[]): Note<Key>[] {
  const found: Note<Key>[] = [];
  for (const effect of effects) if (isNote(effect, keys)) found.push(effect);
  return found;
}

/** The arguments of each note with this key, or with one of these. */
export function notesOf<Key extends NoteKey>({ effects }: TapeEvent, keys: Key | readonly Key[]): Notes[Key][] {
  const found: Notes[Key][] = [];
  for (const effect of effects) if (isNote(effect, keys)) found.push(effect.args);
  return found;
}

/** A fold's `step` that reads the notes with these keys one by one. */
export function eachNote<Key extends NoteKey, Value>(
  keys: Key | readonly Key[],
  read: (value: NoInfer<Value>, args: Notes[Key], event: TapeEvent) => NoInfer<Value>,
): (value: Value, event: TapeEvent) => Value {
  return (before, event) => notesOf(event, keys).reduce((value, args) => read(value, args, event), before);
}

/** A metric that `read` takes from a fold's value. Metrics of the same fold share that value. */
export function foldMetric<Value extends Json>(
  name: MetricName,
  fold: Fold<Value>,
  read: Metric<Value>['read'],
): Metric<Value> {
  return { name, ...fold, read };
}

/** A metric that counts the notes with these keys: all, or those for which `counts` holds. */
export function counter<Key extends NoteKey>(
  name: MetricName,
  keys: Key | readonly Key[],
  counts: (args: Notes[Key]) => boolean = () => true,
): Metric<number> {
  return eventTotal(name, typeof keys === 'string' ? [keys] : keys, ({ effects }) => {
    let count = 0;
    for (const effect of effects) if (isNote(effect, keys) && counts(effect.args)) count++;
    return count;
  });
}

/** The time of the first or the last event with one of these notes; null before. */
export function noteTimeMs(name: MetricName, which: 'first' | 'last', on: readonly NoteKey[]): Metric<number | null> {
  const step = (known: number | null, { time }: TapeEvent) =>
    known === null || which === 'last' ? time / MILLISECOND : known;
  return { name, on, initial: null, step, read: (time) => time };
}

/** A metric that adds an amount for each event that it is `on`. */
export function eventTotal(name: MetricName, on: Metric['on'], amountOf = (_event: TapeEvent) => 1): Metric<number> {
  return { name, on, initial: 0, step: (total, event) => total + amountOf(event), read: (total) => total };
}

/** A metric that counts the messages that a protocol sends, or their bytes. */
export function sentTotal(name: MetricName, protocol: string, unit: 'messages' | 'bytes' = 'messages'): Metric<number> {
  return eventTotal(name, ['start', 'receive', 'timer', 'request', 'told'], ({ process, effects }) => {
    const sent = process === protocol ? effects.filter((effect) => effect.kind === 'send') : [];
    return unit === 'bytes' ? sent.reduce((sum, { bytes }) => sum + bytes, 0) : sent.length;
  });
}

/** Handlers by note key. Each gets a value, the note's arguments, and `Rest`. */
export type NoteReaders<Value, Result, Rest extends readonly unknown[] = []> = {
  readonly [Key in NoteKey]?: (value: Value, args: Notes[Key], ...rest: Rest) => Result;
};

export const keysOfReaders = (readers: NoteReaders<never, unknown, never>) => Object.keys(readers).sort() as NoteKey[];

/** @returns undefined if the note has no reader */
export function readNote<Key extends NoteKey, Value, Result, Rest extends readonly unknown[]>(
  readers: NoteReaders<Value, Result, Rest>,
  value: Value,
  { key, args }: Note<Key>,
  ...rest: Rest
): Result | undefined {
  return readers[key]?.(value, args, ...rest);
}
