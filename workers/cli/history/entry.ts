import * as v from 'valibot';
import type { HistoryEvent } from '../../core/linearizability/history.ts';
import { canonicalText } from '../../core/util/canonical.ts';
import { InputError, shown } from '../../io/text/input-error.ts';
import { instantOf } from '../../io/text/instant.ts';
import type { JsonWith } from '../../core/util/json.ts';
import { nearest } from '../../io/text/nearest.ts';
import { validated, whole } from '../../io/text/validate.ts';
import { CommandError } from '../system/terminal.ts';

/** A value from a file: integers of any length keep their precision. */
export type Value = JsonWith<bigint>;

/** A parsed line of a history. */
export type HistoryEntry = Pick<HistoryEvent, 'type' | 'client' | 'op' | 'request'> & {
  /** Null if the line has no key. */
  readonly key: string | null;
  readonly value: Value;
  /** Any unit and epoch: only the order matters. */
  readonly time: number | bigint | null;
};

/** Field names, in any letter case; the second of each is Jepsen's. Other fields are ignored. */
const names = {
  type: ['type'],
  client: ['client', 'process'],
  op: ['op', 'f'],
  key: ['key'],
  value: ['value'],
  time: ['time', 'timestamp', 'ts'],
  request: ['request'],
} as const;
type Field = keyof typeof names;

const opWords: { readonly [word: string]: string } = { read: 'get', write: 'put' };

const who = v.union([v.pipe(v.string(), v.minLength(1)), v.number(), v.bigint()]);
const entrySchema = v.object({
  type: v.picklist(['invoke', 'ok', 'fail', 'info']),
  client: who,
  op: v.picklist(['get', 'put', 'cas']),
  request: v.optional(whole),
});

export function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

/** A plain word, or a Clojure keyword such as `:ok`. */
function wordOf(value: Value | undefined): Value | undefined {
  return typeof value === 'string' ? value.trim().replace(/^:/, '').toLowerCase() : value;
}

/** The time of a line: a number, or a date. */
function timeOf(value: Value | undefined): number | bigint | null {
  if (value === undefined || value === null) return null;
  const time =
    typeof value !== 'string'
      ? value
      : /^\d+$/.test(value)
        ? BigInt(value)
        : /^\d+\.\d+$/.test(value)
          ? Number(value)
          : instantOf(value);
  if (typeof time === 'bigint' || (typeof time === 'number' && Number.isFinite(time))) return time;
  throw new CommandError('time is {value}; a number, or a date such as 2024-01-31T12:00:00.5Z, is expected', {
    value: shown(value),
  });
}

/** The error for an entry that is no operation, with an example of a valid one. */
export function noOperation(found: unknown): CommandError {
  return new CommandError(
    'found {found}; an operation is expected, such as {"type": "invoke", "client": 1, "op": "put", "key": "x", "value": 5}',
    { found: shown(found) },
  );
}

/** Throws if a required field is missing, and looks for a misspelling of its name. */
function assertNamed(fields: ReadonlyMap<string, Value>, field: Field): void {
  if (names[field].some((name) => fields.has(name))) return;
  // Porcupine's format for operations.
  if (field === 'type' && fields.has('call')) {
    throw new CommandError(
      'this is a whole operation; a line for its invocation ("type": "invoke") and one for its result ("ok", "fail" or "info") are expected',
    );
  }
  const wrong = nearest(field, fields.keys());
  throw wrong === null
    ? new InputError('value.missing', { path: field })
    : new InputError('value.unknown-key-nearest', { path: shown(wrong), nearest: field });
}

/**
 * Parses one line or list item; null if it belongs to no client.
 * @throws InputError or CommandError that names the field
 */
export function entryOf(document: Value): HistoryEntry | null {
  if (typeof document !== 'object' || document === null || isList(document)) throw noOperation(document);
  const fields = new Map(Object.entries(document).map(([name, value]) => [name.toLowerCase(), value]));
  const field = (name: Field): Value | undefined =>
    names[name].map((known) => fields.get(known)).find((value) => value !== undefined);
  // Jepsen logs its fault injection between the clients' operations.
  if (wordOf(field('client')) === 'nemesis') return null;
  for (const name of ['type', 'client', 'op'] as const) assertNamed(fields, name);
  const word = wordOf(field('op'));
  const op = typeof word === 'string' ? (opWords[word] ?? word) : word;
  const entry = validated(
    entrySchema,
    { type: wordOf(field('type')), client: field('client'), op, request: field('request') ?? undefined },
    'the line',
  );
  const key = field('key') ?? null;
  const value = field('value');
  if (
    value === undefined &&
    (entry.type === 'ok' ? entry.op === 'get' : entry.type === 'invoke' && entry.op !== 'get')
  ) {
    throw new InputError('value.missing', { path: 'value' });
  }
  return {
    type: entry.type,
    client: String(entry.client),
    op: entry.op,
    request: entry.request ?? null,
    key: key === null || typeof key === 'string' ? key : canonicalText(key),
    value: value ?? null,
    time: timeOf(field('time')),
  };
}
