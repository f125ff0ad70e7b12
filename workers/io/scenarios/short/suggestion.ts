/** Reads the short form's `suggestion`: its actions are written like `events`, without a time. */
import type { LessonAction } from '../../../core/model/presentation/lesson.ts';
import type { Suggestion } from '../../../core/model/presentation/suggestion.ts';
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { validated } from '../../text/validate.ts';
import { suggestionSchema } from '../scenario-schema.ts';
import { readActions, type Context } from './events.ts';
import { itemsOf, type Reader } from './reader.ts';
import { readNumber, readValue } from './values.ts';

const KEY = 'suggestion';
/** The short form has no second run. */
const KEYS = Object.keys(suggestionSchema.entries).filter((key) => key !== 'in' && key !== 'compares');
const LISTS = ['bugs', 'without', 'expect', 'figures'];

function readDo(value: Json, context: Context): LessonAction[] {
  return itemsOf(value, [KEY, 'do']).flatMap(([item, path]): readonly LessonAction[] => {
    const given = context.reader.object(item, path);
    if ('at' in given) context.reader.unknownKey([...path, 'at'], []);
    const message = given['drop-message'];
    return typeof message === 'string' ? [{ kind: 'drop-message', message }] : readActions(given, path, context, 0);
  });
}

/** A setting that is no parameter of the scenario stays as it is written: the source reads it when it is set. */
function readSet(reader: Reader, value: Json, { parameters }: Scenario): JsonObject {
  const entries = Object.entries(reader.object(value, [KEY, 'set'])).map(([name, written]) => {
    const parameter = parameters.find((each) => each.name === name);
    return [name, parameter ? (readValue(reader, parameter, written, [KEY, 'set', name], null) ?? null) : written];
  });
  return Object.fromEntries(entries);
}

function readEntry(key: string, value: Json, draft: Scenario, context: Context): Json {
  const { reader } = context;
  if (key === 'do') return readDo(value, context);
  if (key === 'set') return readSet(reader, value, draft);
  if (key === 'at' && !isObject(value)) return readNumber(reader, { type: 'duration' }, value, [KEY, key]) ?? 0;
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
  const read = Object.fromEntries(entries.map(([key, given]) => [key, readEntry(key, given, draft, context)]));
  const suggestion = reader.attempt([KEY], (name) => validated(suggestionSchema, read, name));
  const [wrong] = reader.findings.splice(0);
  if (wrong) return { warnings: [{ key: 'warning.suggestion', args: { why: wrong.error.message } }] };
  return { ...(suggestion && { suggestion }), warnings: [] };
}
