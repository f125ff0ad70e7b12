/** Reads the short form's `suggestion`: its actions are written like `events`, without a time. */
import { compareAddresses } from '../../../core/model/intervention.ts';
import type { LessonAction } from '../../../core/model/presentation/lesson.ts';
import type { Suggestion } from '../../../core/model/presentation/suggestion.ts';
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { validated } from '../../text/validate.ts';
import { suggestionSchema } from '../scenario-schema.ts';
import { readActions, stagesOf, type Context } from './events.ts';
import { itemsOf, type Reader } from './reader.ts';
import { TemporaryFaults } from './temporary-faults.ts';
import { readNumber, readValue } from './values.ts';

const KEY = 'suggestion';
/** The short form has no second run. */
const KEYS = Object.keys(suggestionSchema.entries).filter((key) => key !== 'in' && key !== 'compares');
const LISTS = ['bugs', 'without', 'expect', 'figures'];

/** @param earlier the scenario's events before the suggestion, to whose values a fault with `for` returns */
function readDo(value: Json, earlier: Scenario['interventions'], context: Context): JsonObject {
  const faults = new TemporaryFaults(context);
  faults.keep(earlier.toSorted((a, b) => compareAddresses(a.at, b.at)).map((event) => event.do));
  const stages = itemsOf(value, [KEY, 'do']).flatMap(([item, path], index) => {
    const given = context.reader.object(item, path);
    if ('at' in given) context.reader.unknownKey([...path, 'at'], []);
    return stagesOf(given, path, earlier.length + index, context, faults).map((stage) => ({ ...stage, path }));
  });
  let count = 0;
  const timed = stages
    .toSorted((a, b) => a.after - b.after)
    .flatMap(({ after, write, path, isTemporary = false }) => {
      const given = write();
      const message = given['drop-message'];
      const actions: readonly LessonAction[] =
        typeof message === 'string'
          ? [{ kind: 'drop-message', message }]
          : faults.begin(given, path, isTemporary, () => readActions(given, path, context, count));
      count += actions.length;
      return actions.map((action) => ({ after, do: action }));
    });
  const later = timed.filter(({ after }) => after > 0);
  return { do: timed.flatMap((each) => (each.after === 0 ? each.do : [])), ...(later.length > 0 && { later }) };
}

/** The suggestion with `do` in the full form. */
function withActions(read: JsonObject, { interventions, opening }: Scenario, context: Context): JsonObject {
  if (read['do'] === undefined) return read;
  const time = typeof read['at'] === 'number' ? read['at'] : opening.time;
  const earlier = interventions.filter(({ id, at }) => at.time <= time && ![read['without']].flat().includes(id));
  context.parts?.rewind(time);
  const actions = readDo(read['do'], earlier, context);
  if ('later' in actions && 'later' in read) context.reader.unknownKey([KEY, 'later'], []);
  return { ...read, ...actions };
}

/** A setting that is no parameter of the scenario stays as it is written: the source reads it when it is set. */
function readSet(reader: Reader, value: Json, { parameters }: Scenario): JsonObject {
  const entries = Object.entries(reader.object(value, [KEY, 'set'])).map(([name, written]) => {
    const parameter = parameters.find((each) => each.name === name);
    return [name, parameter ? (readValue(reader, parameter, written, [KEY, 'set', name], null) ?? null) : written];
  });
  return Object.fromEntries(entries);
}

function readSteps(reader: Reader, value: Json, key: string): JsonObject[] {
  return itemsOf(value, [KEY, key]).map(([item, path]) => {
    const { time, ...step } = reader.object(item, path);
    if (time === undefined) return step;
    return { ...step, time: readNumber(reader, { type: 'duration' }, time, [...path, 'time']) ?? 0 };
  });
}

function readEntry(key: string, value: Json, draft: Scenario, reader: Reader): Json {
  if (key === 'set') return readSet(reader, value, draft);
  if (key === 'steps' || key === 'stepsBefore') return readSteps(reader, value, key);
  const isTime = key === 'within' || (key === 'at' && !isObject(value));
  if (isTime) return readNumber(reader, { type: 'duration' }, value, [KEY, key]) ?? 0;
  return LISTS.includes(key) ? itemsOf(value, []).map(([item]) => item) : value;
}

/** Errors in a suggestion are only warnings, so that a scenario still runs after one of its nodes is removed. */
export function readSuggestion(
  value: Json | undefined,
  draft: Scenario,
  context: Context,
): { readonly suggestion?: Suggestion; readonly warnings: readonly ProtocolWarning[] } {
  const { reader } = context;
  if (value === undefined || value === null || reader.findings.length > 0) return { warnings: [] };
  const entries = Object.entries(reader.fields(value, [KEY], KEYS));
  const read = Object.fromEntries(entries.map(([key, given]) => [key, readEntry(key, given, draft, reader)]));
  const full = withActions(read, draft, context);
  const suggestion = reader.attempt([KEY], (name) => validated(suggestionSchema, full, name));
  const [wrong] = reader.findings.splice(0);
  if (wrong) return { warnings: [{ key: 'warning.suggestion', args: { why: wrong.error.message } }] };
  return { ...(suggestion && { suggestion }), warnings: [] };
}
