/**
 * Hints for a refused system that was typed in other words than the short form's. The document is corrected and read
 * again, so that the errors behind the first ones are told with them. The corrected document never runs: it has guesses.
 */
import type { Registry } from '../../../../core/model/protocol.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import type { Part } from '../../../../protocols/systems/parts/part.ts';
import { nearest } from '../../../text/nearest.ts';
import { expandShort, SHORT_KEYS } from '../expand.ts';
import { PARTS_MAX, readPart } from '../parts.ts';
import { isList, itemsOf, omitted, pathName, Reader, ShortFormError, type Finding } from '../reader.ts';
import { mergeAutoscalers } from './autoscalers.ts';
import { correctEvents, correctExpectations } from './events.ts';
import { entriesOf, Hints, type Entry } from './hints.ts';
import { correctParts } from './parts.ts';
import { correctDuration, settingsMeant, textOf, UNIT_OF_KEY } from './settings.ts';
import { edgesOfList, identityOf, kindOf, typedPart, typedParts, type Edge, type TypedPart } from './typed-parts.ts';
import { arrowWords, documentWords, meanings, wrapperWords } from './words.ts';

const isKeyOfPart = (entry: Entry): boolean =>
  identityOf(entry) !== undefined ||
  meanings(entry.key, arrowWords).length > 0 ||
  (['service', 'clients'] as const).some((is) => settingsMeant(is, entry.key).length > 0);

const isPart = (value: Json): boolean =>
  entriesOf(value, []).some((entry) => identityOf(entry) !== 'name' && !isObject(entry.value) && isKeyOfPart(entry));

const holdsParts = (value: Json): boolean => (isList(value) ? value : Object.values(objectIn(value))).some(isPart);

/** Whether `failures` are written as events, each at its time. */
function areEvents(failures: Json): boolean {
  const items = itemsOf(failures, []).map(([item]) => objectIn(item));
  return items.length > 0 && items.every((item) => !('every' in item) && ('at' in item || !('for' in item)));
}

/** The key of the short form that an entry at the top stands for. */
function meaningOf({ key, value }: Entry): string | undefined {
  const isPlain = typeof value !== 'object';
  const isLoad =
    key === 'clients' || (key === 'workload' && !itemsOf(value, []).some(([item]) => 'request' in objectIn(item)));
  // The `networks` of Compose have no values of links.
  if (isLoad || key === 'networks') return undefined;
  if (key === 'nodes' && holdsParts(value)) return 'parts';
  if (key === 'run' && /^\d/.test(textOf(value))) return 'until';
  if (key === 'failures' && areEvents(value)) return 'events';
  if (SHORT_KEYS.includes(key)) return key;
  const meant = meanings(key.replace(UNIT_OF_KEY, ''), documentWords).find(
    (word) => ['title', 'until', 'watch'].includes(word) === isPlain,
  );
  if (meant === 'parts' && isPart(value) && !holdsParts(value) && !key.endsWith('s')) return undefined;
  return meant ?? (meanings(key, wrapperWords).length > 0 && !kindOf(key) && holdsParts(value) ? 'parts' : undefined);
}

/** The entries at the top, and those inside a key such as `simulation` or `spec`. */
function topEntries(hints: Hints, document: Json): readonly Entry[] {
  if (isList(document)) return holdsParts(document) ? [{ key: 'parts', value: document, path: [] }] : [];
  return entriesOf(document, []).flatMap((entry) => {
    const inner = entriesOf(entry.value, entry.path);
    const isWrapper = meanings(entry.key, wrapperWords).length > 0 && !kindOf(entry.key) && inner.some(meaningOf);
    if (isWrapper) hints.say(entry.path, 'hint.unwrap');
    return isWrapper ? inner : [entry];
  });
}

/** The parts in an entry at the top, such as `databases: …`, `api: …` or `rps: 100`. */
function strayParts(entry: Entry): readonly TypedPart[] {
  const { key, value } = entry;
  const kind = kindOf(key);
  if (/^(x-|networks$|volumes$|metadata$|defaults$)/.test(key)) return [];
  const members = entriesOf(value, []);
  const isPlural =
    key.endsWith('s') && members.length > 0 && members.every((each) => isObject(each.value) && !isKeyOfPart(each));
  if (kind && (isList(value) || isPlural || (holdsParts(value) && !isPart(value)))) return typedParts(entry, kind);
  if (kind || isPart(value)) return [typedPart(entry)];
  return settingsMeant('clients', key).includes('rate') ? [typedPart({ ...entry, key: 'clients' })] : [];
}

/** The short form has `links` too, which name no calls. */
function edgesIn(entry: Entry, parts: readonly TypedPart[]): readonly Edge[] {
  const isCall = (item: Json): boolean => /->|→/.test(textOf(item)) || 'from' in objectIn(item);
  const isOwn = entry.key === 'links' && !itemsOf(entry.value, []).some(([item]) => isCall(item));
  const edges = meaningOf(entry) === 'links' && !isOwn ? edgesOfList(entry.value) : [];
  return edges.some(({ from }) => parts.some(({ name }) => name === from)) ? edges : [];
}

function reportEdges(hints: Hints, { value, path }: Entry): void {
  hints.say(path, 'hint.edges');
  const edges = itemsOf(value, path).filter(([item]) => 'from' in objectIn(item) || 'source' in objectIn(item));
  const settings = edges.flatMap(([item, at]) =>
    entriesOf(omitted(objectIn(item), ['from', 'source', 'to', 'target']), at),
  );
  for (const setting of settings) hints.say(setting.path, 'hint.of-edge');
}

function correctEntry(hints: Hints, entry: Entry, parts: readonly Part[]): JsonObject {
  const key = meaningOf(entry) ?? nearest(entry.key, SHORT_KEYS);
  if (key === null) {
    hints.say(entry.path, 'hint.remove');
    return {};
  }
  hints.moved(entry.path, [key]);
  const value =
    key === 'until'
      ? correctDuration(entry.value, entry.key)
      : key === 'expect'
        ? correctExpectations(entry.value)
        : entry.value;
  if (value !== entry.value || key === 'until') hints.replace(entry, { [key]: value });
  else if (key !== entry.key) hints.say(entry.path, 'hint.rename', { found: entry.key, key });
  return { [key]: key === 'events' ? correctEvents(hints, entry, parts) : value };
}

/** @returns null for a document that is no system */
function correctDocument(hints: Hints, document: Json): JsonObject | null {
  const entries = topEntries(hints, document);
  const home = entries.find(({ key }) => key === 'parts') ?? entries.find((entry) => meaningOf(entry) === 'parts');
  const found = entries.map((entry): readonly TypedPart[] => {
    if (entry === home) return typedParts(entry);
    const meaning = meaningOf(entry);
    const strays = meaning === 'parts' ? typedParts(entry) : meaning ? [] : strayParts(entry);
    if (strays[0] && strays[0].path !== entry.path) hints.say(entry.path, 'hint.emptied');
    return strays.map((part) => ({ ...part, rewrite: 'hint.move' }));
  });
  const parts = mergeAutoscalers(hints, found.flat());
  if (parts.length === 0 || parts.length > PARTS_MAX) return null;
  if (!home || isList(document)) hints.say(parts[0]!.path, 'hint.parts');
  else if (home.key !== 'parts') hints.say(home.path, 'hint.rename', { found: home.key, key: 'parts' });
  const lists = entries.filter((entry) => edgesIn(entry, parts).length > 0);
  for (const list of lists) reportEdges(hints, list);
  const others = entries.filter((entry, at) => entry !== home && found[at]!.length === 0 && !lists.includes(entry));
  const corrected = correctParts(
    hints,
    parts,
    lists.flatMap((list) => edgesIn(list, parts)),
  );
  const read = entriesOf(corrected, []).flatMap(({ key, value }) => readPart(new Reader(), key, value, []) ?? []);
  return Object.assign({}, ...others.map((entry) => correctEntry(hints, entry, read)), { parts: corrected });
}

function findingsOf(document: JsonObject, registry: Registry): readonly Finding[] {
  try {
    expandShort(document, registry);
    return [];
  } catch (error) {
    if (error instanceof ShortFormError) return error.findings;
    throw error;
  }
}

/** Without one of these keys, a system has other nodes or links, and so errors that the typed one has not. */
const SHAPING = [
  'is',
  'count',
  'brokers',
  'shards',
  'calls',
  'publishes',
  'consumes',
  'connects',
  'steps',
  'endpoints',
  'region',
];

/** A wrong setting hides the errors in arrows, events and expectations, so the system is read without it too. */
function allFindingsOf(document: JsonObject, registry: Registry): readonly Finding[] {
  const first = findingsOf(document, registry);
  const removable = first.filter(
    ({ path, error }) => !SHAPING.includes(String(path[2])) || ['short.beside-steps'].includes(error.key),
  );
  const parts = entriesOf(document['parts'], []).map(({ key: name, value }) => {
    const wrong = removable.flatMap(({ path: [top, part, key] }) =>
      top === 'parts' && part === name ? String(key) : [],
    );
    return [name, omitted(objectIn(value), wrong)];
  });
  const told = new Set(first.map(({ path }) => pathName(path)));
  const hidden = findingsOf({ ...document, parts: Object.fromEntries(parts) }, registry);
  return [...first, ...hidden.filter(({ path }) => !told.has(pathName(path)))];
}

/** Nobody types a longer system, and finding the hints compares much of it with the rest. */
const TYPED_LENGTH_MAX = 20_000;

/** All that must change in a refused system; nothing for another document. */
export function hintsFor(document: Json, registry: Registry): readonly Finding[] {
  const has = (key: string): boolean => key in objectIn(document);
  const isSystem = !has('code') && (has('parts') || has('services') || !has('run'));
  if (!isSystem || JSON.stringify(document).length > TYPED_LENGTH_MAX) return [];
  const hints = new Hints();
  try {
    const corrected = correctDocument(hints, document);
    if (!corrected) return [];
    const left = allFindingsOf(corrected, registry).map((finding) => ({
      ...finding,
      path: hints.originOf(finding.path),
    }));
    return [...hints.reader.findings, ...left];
  } catch (error) {
    // More errors than a reader collects.
    if (error instanceof ShortFormError) return [];
    throw error;
  }
}
