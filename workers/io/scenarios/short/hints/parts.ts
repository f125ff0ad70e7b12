/** The parts of a system as they should be written. */
import { isSameJson } from '../../../../core/util/canonical.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import { kindNames, partKinds } from '../../../../protocols/systems/parts/kinds.ts';
import { endOf } from '../../../../protocols/systems/parts/part.ts';
import { nearest } from '../../../text/nearest.ts';
import { isList, itemsOf, omitted, picked, type Path } from '../reader.ts';
import { optionsIn, withSteps } from './calls.ts';
import { entriesOf, linesOf, type Entry, type Hints } from './hints.ts';
import { correctSetting, fits, settingsMeant, textOf } from './settings.ts';
import {
  arrowsOf,
  correctEdge,
  edgesOfEntry,
  identityOf,
  kindOf,
  statedIn,
  type Edge,
  type TypedPart,
} from './typed-parts.ts';
import { isWordFor } from './words.ts';

type System = { readonly hints: Hints; readonly parts: readonly TypedPart[]; readonly edges: readonly Edge[] };

function keysOf({ is }: TypedPart): readonly string[] {
  const { settings, arrows, hasSteps } = partKinds[is];
  return [...Object.keys(settings), ...Object.keys(arrows), 'region', ...(hasSteps ? ['endpoints', 'steps'] : [])];
}

/** An endpoint that is written like a part, as `{ latency: 5ms, calls: db }`, becomes its steps. */
function correctSteps(part: TypedPart, steps: Json, system: System): Json {
  const names = system.parts.map(({ name }) => name);
  if (fits(part.is, { steps }, names)) return steps;
  const corrected = itemsOf(steps, []).flatMap(([step]): Json[] => {
    const keys = entriesOf(step, []).map((entry) => correctEntry(part, entry, system));
    const { work, calls = [], publishes = [], ...others } = merged(keys);
    const isUnderstood = keys.length > 0 && !keys.some(isEmpty) && isEmpty(others);
    if (!isUnderstood || fits(part.is, { steps: [step] }, names)) return [step];
    return [...(work ? [{ work }] : []), ...[calls].flat(), ...[publishes].flat().map((publish) => ({ publish }))];
  });
  return isSameJson(corrected, [steps]) ? steps : corrected;
}

/** A list of endpoints names each by `name` or `path`. */
function correctEndpoints(part: TypedPart, endpoints: Json, system: System): JsonObject {
  const listed = (item: JsonObject) =>
    [textOf(item['name'] ?? item['path']).replace(/^\//, ''), omitted(item, ['name', 'path'])] as const;
  const named = isList(endpoints) ? endpoints.filter(isObject).map(listed) : Object.entries(objectIn(endpoints));
  if (named.length === 0) return isList(endpoints) ? {} : { endpoints };
  return { endpoints: Object.fromEntries(named.map(([name, steps]) => [name, correctSteps(part, steps, system)])) };
}

const isEmpty = (object: JsonObject): boolean => Object.keys(object).length === 0;

/** The unit shows a rate under any key, as in `sends: 20 requests per second`. */
function rateByUnit({ is, entries }: TypedPart, value: Json): JsonObject {
  const rate = is === 'clients' && /[^\d.k]/.test(textOf(value)) ? correctSetting(is, 'rate', value) : {};
  return isEmpty(rate) || entries.some(({ key }) => settingsMeant(is, key).includes('rate')) ? {} : rate;
}

/** @returns nothing for a key that is not known. A wrong value of a known key stays, for the reader to report */
function correctEntry(part: TypedPart, entry: Entry, system: System): JsonObject {
  const { key, value } = entry;
  const isKnown = keysOf(part).includes(key);
  if (identityOf(entry) === 'is' || identityOf(entry) === 'image') return { is: part.is };
  if (isKnown && key === 'steps') return { steps: correctSteps(part, value, system) };
  if (isKnown && key === 'endpoints') return correctEndpoints(part, value, system);
  const edges = edgesOfEntry(part, entry, system.parts).map((edge) => correctEdge(edge, system.edges, system.parts));
  if (edges.length > 0 && part.is === 'clients' && isObject(value) && !Object.values(value).some(isObject)) {
    return { calls: value };
  }
  const corrected = edges.length > 0 ? arrowsOf(part, edges) : correctSetting(part.is, key, value);
  if (!isKnown && isEmpty(corrected)) return rateByUnit(part, value);
  const isListOfOne = isSameJson([corrected[key] ?? null], value) && Object.keys(corrected).length === 1;
  return isKnown && (isEmpty(corrected) || isListOfOne) ? { [key]: value } : corrected;
}

/** Several keys may stand for one: their arrows add up, and an autoscaler replaces a number of instances. */
function merged(objects: readonly JsonObject[]): JsonObject {
  const all = new Map<string, Json>();
  for (const [key, value] of objects.flatMap((object) => Object.entries(object))) {
    const before = all.get(key);
    if (before === undefined) all.set(key, value);
    else if (isObject(value)) all.set(key, { ...(isObject(before) && before), ...value });
    else if (key in partKinds.service.arrows && !isObject(before)) {
      const ends = [...new Set([before, value].flat())];
      if (ends.length > (isList(before) ? before.length : 1)) all.set(key, ends);
    }
  }
  return Object.fromEntries(all);
}

/** Reports a key that stands for nothing. @returns the entry under the key that it misspells, if any */
function reportUnknown(part: TypedPart, entry: Entry, system: System): JsonObject {
  const { hints, parts } = system;
  const [setting] = keysOf(part).includes(entry.key) ? [entry.key] : settingsMeant(part.is, entry.key);
  if (edgesOfEntry(part, entry, parts).length > 0) hints.say(entry.path, 'hint.no-calls', { kind: part.is });
  else if (isWordFor('hitRate', entry.key)) hints.say(entry.path, 'hint.hit-rate');
  else if (setting !== undefined) hints.say(entry.path, 'hint.unfit', { setting });
  else {
    const key = nearest(entry.key, keysOf(part));
    if (key === null) hints.say(entry.path, 'hint.remove');
    else hints.reader.unknownKey(entry.path, [key]);
    return key === null ? {} : correctEntry(part, { ...entry, key }, system);
  }
  return {};
}

/** For each innermost key, its path and the whole value without it. */
function withoutEachKey(value: Json, path: Path): (readonly [Path, () => Json])[] {
  if (isList(value)) {
    return value.flatMap((item, at) =>
      withoutEachKey(item, [...path, at]).map(([inner, rest]) => [inner, () => value.with(at, rest())] as const),
    );
  }
  const object = objectIn(value);
  return entriesOf(object, path).flatMap(({ key, value: held, path: at }) => {
    const deeper = withoutEachKey(held, at).map(
      ([inner, rest]) => [inner, (): Json => ({ ...object, [key]: rest() })] as const,
    );
    return deeper.length > 0 ? deeper : [[at, () => omitted(object, [key])] as const];
  });
}

/** An entry is corrected once more for each key inside it. */
const INNER_KEYS_MAX = 20;

/** Reports the keys inside an entry that make no difference to its correction. */
function reportDropped(part: TypedPart, entry: Entry, system: System): void {
  const meaningOf = (value: Json): Json => [
    correctEntry(part, { ...entry, value }, system),
    edgesOfEntry(part, { ...entry, value }, system.parts).map(({ to }) => [
      to,
      optionsIn(part, { ...entry, value }, to),
    ]),
  ];
  const whole = meaningOf(entry.value);
  for (const [path, rest] of withoutEachKey(entry.value, entry.path).slice(0, INNER_KEYS_MAX)) {
    if (isSameJson(meaningOf(rest()), whole)) system.hints.say(path, 'hint.remove');
  }
}

function reportEntry({ hints }: System, entry: Entry, own: JsonObject, earlier: readonly string[]): void {
  const fresh = omitted(own, earlier);
  if (isEmpty(fresh)) hints.say(entry.path, 'hint.merged', { lines: linesOf(own) });
  else hints.replace(entry, fresh);
}

/** @param added the arrows that were typed elsewhere */
function correctPart(part: TypedPart, added: JsonObject, system: System): JsonObject {
  const { hints } = system;
  const { name, is, entries, path } = part;
  const stated = statedIn(entries, 'is');
  const isGuessed = is === 'service' && stated !== '' && !kindOf(stated) && !nearest(stated, kindNames);
  if (isGuessed) hints.say(path, 'hint.kind', { found: stated, kind: is });
  const understood = entries.map((entry) => correctEntry(part, entry, system));
  const each = understood.map((own, at) => (isEmpty(own) ? reportUnknown(part, entries[at]!, system) : own));
  const plain = merged([{ is }, ...each, added]);
  const whole = withSteps(part, plain, system.parts, system.edges);
  const rewrite = part.rewrite ?? (whole === plain ? undefined : 'hint.rewrite');
  const given: string[] = [];
  hints.moved(path, ['parts', name]);
  for (const [at, entry] of entries.entries()) {
    const keys = Object.keys(each[at]!);
    if (!rewrite && !isEmpty(understood[at]!)) reportEntry(system, entry, picked(whole, keys), given);
    if (!isEmpty(understood[at]!)) reportDropped(part, entry, system);
    for (const key of keys) hints.moved(entry.path, ['parts', name, key]);
    given.push(...keys);
  }
  const missing = omitted(whole, given);
  const isKindAlone = rewrite === 'hint.rewrite' && entries.length === 1 && stated === is && isEmpty(missing);
  if (rewrite && !isKindAlone) hints.say(path, rewrite, { lines: linesOf({ [name]: whole }) });
  else if (!isEmpty(missing)) hints.say(path, 'hint.add', { part: name, lines: linesOf(missing) });
  return whole;
}

/** The part at which requests arrive: the first that can take them, and gets none from another. */
function entranceOf(parts: readonly TypedPart[], edges: readonly Edge[]): string | undefined {
  const served = edges.map(({ from, to, arrow }) => (arrow === 'consumes' ? from : endOf(to).part));
  const open = parts.filter(({ name }) => !served.includes(name));
  return (open.find(({ is }) => is === 'balancer') ?? open.find(({ is }) => is === 'service'))?.name;
}

function missingClients({ hints, parts }: System, calls: string, path: Path): JsonObject {
  const rates = parts.flatMap(({ entries }) =>
    entries.flatMap(({ key, value }) => correctSetting('clients', key, value)['rate'] ?? []),
  );
  const clients = { clients: { is: 'clients', rate: rates[0] ?? '100/s', calls } };
  hints.say(path, 'hint.clients', { lines: linesOf(clients) });
  return clients;
}

/** @param listed the edges that were typed outside the parts */
export function correctParts(hints: Hints, parts: readonly TypedPart[], listed: readonly Edge[]): JsonObject {
  const typed = [
    ...parts.flatMap((part) => part.entries.flatMap((entry) => edgesOfEntry(part, entry, parts))),
    ...listed,
  ];
  const system = { hints, parts, edges: typed };
  const edges = typed.map((edge) => correctEdge(edge, typed, parts));
  const entrance = entranceOf(parts, edges);
  const corrected = parts.map((part) => {
    const arrows = arrowsOf(part, edges);
    const isIdle =
      part.is === 'clients' && isEmpty(arrows) && !part.entries.some(({ key }) => nearest(key, ['calls', 'publishes']));
    return [part.name, correctPart(part, isIdle && entrance ? { calls: entrance } : arrows, system)];
  });
  // By itself, a system without clients is no error: it may be half built.
  const needsClients = entrance && hints.reader.findings.length > 0 && !parts.some(({ is }) => is === 'clients');
  return { ...(needsClients && missingClients(system, entrance, parts[0]!.path)), ...Object.fromEntries(corrected) };
}
