/** The events and expectations of a system as they should be written. */
import { parseDuration, writeDuration } from '../../../../core/model/time.ts';
import { isSameJson } from '../../../../core/util/canonical.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import { instancesOf, numberOf, type Part } from '../../../../protocols/systems/parts/part.ts';
import { nearest } from '../../../text/nearest.ts';
import { KINDS } from '../events.ts';
import { isList, itemsOf, omitted, picked } from '../reader.ts';
import { writeOnOneLine } from '../write.ts';
import { entriesOf, type Entry, type Hints } from './hints.ts';
import { correctDuration, correctSetting, textOf, UNIT_OF_KEY } from './settings.ts';
import { eventWords, faultWords, figureWords, meanings, settingWords } from './words.ts';

const partOf = (node: Json | undefined, parts: readonly Part[]) =>
  parts.find(({ name }) => name === node) ?? parts.find(({ name }) => name === textOf(node).replace(/-\d+$/, ''));

const isFault = (word: string): boolean => meanings(word, faultWords).length > 0;

/** `kill db at 10s for 5s`, or `10s: kill db` */
function readSentence(sentence: string, parts: readonly Part[]): JsonObject {
  const words = sentence.split(/[\s,:{}"]+/);
  const keyBefore = (at: number) => ['for', 'to', 'by'].find((key) => key === words[at - 1]) ?? 'at';
  const numbers = words.flatMap((word, at) => (/^\d/.test(word) ? [[keyBefore(at), word]] : []));
  const [action, target] = [words.find(isFault), words.find((word) => partOf(word, parts))];
  return action && target ? { ...Object.fromEntries(numbers), action, target } : {};
}

/** `slow: { target: db, latency: 1s }` has the keys of the event inside it. */
function flattened(event: JsonObject): JsonObject {
  const action = Object.keys(event).find((key) => isObject(event[key]) && isFault(key));
  return action === undefined ? event : { ...omitted(event, [action]), action, ...objectIn(event[action]) };
}

/** `from: 2s, to: 5s`, or `until: 5s`, as `at` and `for`. */
function withLength(event: JsonObject): JsonObject {
  const keys = [
    'at' in event ? 'at' : 'from',
    ['until', 'end', 'at' in event ? '' : 'to'].find((key) => key in event) ?? '',
  ];
  const [start = null, end = null] = keys.map((key) => parseDuration(textOf(correctDuration(event[key] ?? null))));
  if (start === null || end === null || end <= start) return event;
  return { ...omitted(event, keys), at: writeDuration(start), for: writeDuration(end - start) };
}

/** An event with the keys `at`, `for`, `action` and `target` for the words that mean these. */
function withUsualKeys(event: JsonObject): JsonObject {
  const hasKind = Object.entries(event).some(
    ([key, value]) => KINDS.includes(key) && (key !== 'do' || typeof value !== 'string'),
  );
  const entries = Object.entries(event).map(([typed, value]) => {
    const [key = typed] = meanings(typed.replace(UNIT_OF_KEY, ''), eventWords);
    const isTime = (key === 'at' || key === 'for') && (key === typed || !(key in event));
    return isTime ? [key, correctDuration(value, typed)] : [hasKind || key in event ? typed : key, value];
  });
  return withLength(Object.fromEntries(entries));
}

/** `to: 200ms` and `factor: 10` change the rate of clients, and the work of any other part. */
function correctChangedSetting(part: Part, key: string, value: Json): JsonObject {
  const isLoad = part.is === 'clients';
  const factor = key === 'factor' || textOf(value).endsWith('x') ? Number.parseFloat(textOf(value)) : 0;
  if (factor > 0) {
    return isLoad ? { scale: factor } : { work: writeDuration(Math.round(factor * numberOf(part, 'work'))) };
  }
  const usual = isLoad ? 'rate' : 'work';
  const setting = correctSetting(part.is, ['to', 'by', 'value'].includes(key) ? usual : key, value);
  return Object.keys(setting).length > 0 ? setting : { [key]: value };
}

/** Moves the settings that stand beside `configure` into its `set`. */
function correctChange(event: JsonObject, parts: readonly Part[]): JsonObject {
  const part = partOf(event['configure'], parts);
  if (!part) return event;
  const own = ['at', 'configure', 'for', 'on', 'id', 'done', 'order'];
  const typed = Object.entries({ ...omitted(event, [...own, 'set']), ...objectIn(event['set']) });
  const settings = (typed.length > 0 ? typed : [['factor', 10] as const]).map(([key, value]) =>
    correctChangedSetting(part, key, value),
  );
  return { ...picked(event, own), set: Object.assign({}, ...settings) };
}

/** `api -> db` names the ends of a link, and `db-primary` or `api-0` the first instance of a part. */
function correctSubject(subject: Json, parts: readonly Part[]): Json {
  const ends = textOf(subject).split(/ ?(?:<?->|→) ?/);
  if (ends.length === 2) return ends;
  if (parts.some(({ name }) => name === subject)) return subject;
  const owner = textOf(subject).replace(/[-_./#[ ]?(primary|master|leader|[01])\]?$/, '');
  const part = parts.find(({ name }) => name === owner);
  return part ? instancesOf(part)[0]! : subject;
}

/** `restore` and `cut` take links, and `partition` cuts its nodes off from all others. */
function correctKind(word: string, subject: Json, isAction: boolean, parts: readonly Part[]): string | undefined {
  const kind = KINDS.includes(word) ? word : (meanings(word, faultWords)[0] ?? nearest(word, KINDS) ?? undefined);
  if (kind === 'restore' && partOf(subject, parts)) return 'restart';
  if (kind === 'cut' && partOf(subject, parts)) return 'partition';
  return kind === 'partition' && isAction && isList(subject) && subject.length === 2 ? 'cut' : kind;
}

/** @returns null for an event of no known kind */
function correctEvent(item: Json, parts: readonly Part[]): JsonObject | null {
  const isSentence = !isObject(item) || /\d/.test(Object.keys(item)[0] ?? '');
  const event = withUsualKeys(isSentence ? readSentence(writeOnOneLine(item), parts) : flattened(item));
  const [action = '', named] = textOf(event['action']).split(' ');
  const keys = Object.keys(omitted(event, ['at', 'for', 'to']));
  const key =
    keys.find((each) => KINDS.includes(each)) ?? keys.find((each) => isFault(each) || nearest(each, KINDS)) ?? '';
  const clients = action.includes('spike') ? parts.find(({ is }) => is === 'clients')?.name : undefined;
  const subject = correctSubject((action ? (clients ?? event['target'] ?? named) : event[key]) ?? null, parts);
  const kind = correctKind(action || key, subject, action !== '', parts);
  if (kind === undefined || subject === null) return null;
  const others = omitted(event, action ? ['action', 'target', 'name'] : [key]);
  return correctChange({ ...picked(event, ['at']), [kind]: subject, ...others }, parts);
}

export function correctEvents(hints: Hints, { value, path }: Entry, parts: readonly Part[]): Json {
  const isByTime = /^\d/.test(Object.keys(objectIn(value))[0] ?? '');
  const items = isByTime
    ? entriesOf(value, path).map((entry) => [{ [entry.key]: entry.value }, entry.path] as const)
    : itemsOf(value, path);
  const events: JsonObject[] = [];
  for (const [item, at] of items) {
    const event = correctEvent(item, parts);
    if (!event) {
      hints.say(at, 'hint.no-event', { part: parts.at(-1)!.name });
      continue;
    }
    if (!isSameJson(event, item)) {
      hints.say(at, 'hint.event', { lines: [`“${isByTime ? '- ' : ''}${writeOnOneLine(event)}”`] });
    }
    hints.moved(at, ['events', events.length]);
    events.push(event);
  }
  return events;
}

/** `p99 < 200ms`, `availability: 99.9%` or `error_rate < 1%` */
function correctExpectation(text: string): string {
  const [, name = '', sign, bound = ''] = /^([^<>=:]+)(?:: ?)?([<>]=?)? ?([\d.].*)$/.exec(text) ?? [];
  const percent = Number.parseFloat(bound) * (bound.endsWith('%') || Number(bound) > 1 ? 1 : 100);
  const share = (value: number): string => `${Number(value.toPrecision(12))}%`;
  if (meanings(name, settingWords).includes('errors')) return `reliability >= ${share(100 - percent)}`;
  const [figure] = meanings(name, figureWords);
  if (figure === undefined || (figure === name.trim() && !text.includes(':'))) return text;
  return `${figure} ${sign ?? (figure.endsWith('Ms') ? '<' : '>=')} ${figure === 'reliability' ? share(percent) : bound}`;
}

export function correctExpectations(value: Json): Json {
  const texts = itemsOf(value, []).flatMap(([item]) =>
    isObject(item) ? Object.entries(item).map(([key, bound]) => `${key}: ${textOf(bound)}`) : textOf(item),
  );
  const corrected = texts.map(correctExpectation);
  return isSameJson(corrected, texts) ? value : corrected;
}
