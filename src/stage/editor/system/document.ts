/** Edits of a system in the short form. Each is a function from a document to another. */
import { failureKinds } from '../../../../workers/core/model/stated-failures.ts';
import type { Call } from '../../../../workers/analysis/diagram/layout.ts';
import type { KindOfPart, PartsByNode } from '../../../../workers/service/contract.ts';
import { canonicalText, isSameJson } from '../../../../workers/core/util/canonical.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../../workers/core/util/json.ts';
import { lookUp } from '../../../../workers/core/util/names.ts';
import { changeEndsInSteps, hasEndsInSteps, listEndsInSteps, withEndpoints, type ChangeEnd } from './steps.ts';
import { SERVER_LISTS, withServerLists } from '../../../../workers/core/model/server-lists.ts';

export type Kinds = readonly KindOfPart[];

/** What only the worker knows of a document. */
export type Known = { readonly kinds: Kinds; readonly parts: PartsByNode };

/** An arrow as declared by `part`. `end` is the other part, and may have a topic: `bus/orders`. */
export type Arrow = { readonly part: string; readonly kind: string; readonly end: string };

type ChangeNames = (names: readonly string[]) => readonly string[];

/** The default one-way latency between regions. */
const BETWEEN_REGIONS = '40ms';

export function listOf(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? value : value === undefined || value === null ? [] : [value];
}

export const namesOf = (value: Json | undefined): readonly string[] =>
  listOf(value).flatMap((item) => (typeof item === 'string' || typeof item === 'number' ? [String(item)] : []));

/** A list as the document writes it: undefined if empty, and a single item bare, unless it replaces a list. */
const toShortList = (items: readonly Json[], replaced: Json | undefined): Json | undefined =>
  items.length > (Array.isArray(replaced) ? 0 : 1) ? items : items[0];

/** The object with a value at a path of keys; undefined removes the value. */
export function withValue(object: JsonObject, [key = '', ...rest]: readonly string[], value?: Json): JsonObject {
  const inner = rest.length === 0 ? value : withValue(objectIn(object[key]), rest, value);
  if (inner !== undefined) return { ...object, [key]: inner };
  return Object.fromEntries(Object.entries(object).filter(([other]) => other !== key));
}

export function partsOf(document: JsonObject): ReadonlyMap<string, JsonObject> {
  const entries = Object.entries(objectIn(document['parts']));
  return new Map(entries.map(([name, part]) => [name, typeof part === 'string' ? { is: part } : objectIn(part)]));
}

export function kindOf(document: JsonObject, name: string, kinds: Kinds): KindOfPart | undefined {
  const is = partsOf(document).get(name)?.['is'];
  return kinds.find((kind) => kind.name === is);
}

export function withSetting(document: JsonObject, name: string, key: string, value?: Json): JsonObject {
  const part = partsOf(document).get(name);
  if (!part || part[key] === value) return document;
  return withValue(document, ['parts', name], withValue(part, [key], value));
}

export const partOfEnd = (end: string): string => end.split('/')[0]!;
export const topicOfEnd = (end: string): string => end.slice(partOfEnd(end).length + 1);

export function listEnds(part: JsonObject, kind: string): readonly string[] {
  return hasEndsInSteps(part, kind) ? listEndsInSteps(part, kind) : namesOf(part[kind]);
}

export function arrowsOf(document: JsonObject, kinds: Kinds): readonly Arrow[] {
  return [...partsOf(document)].flatMap(([part, given]) =>
    Object.keys(kindOf(document, part, kinds)?.arrows ?? {}).flatMap((kind) =>
      listEnds(given, kind).map((end) => ({ part, kind, end })),
    ),
  );
}

/** An arrow in a part's list, with the entry of `callShares` that belongs to it. */
type Listed = { readonly end: string; readonly share?: Json | undefined };

function listWithShares(part: JsonObject, kind: string): readonly Listed[] {
  const shares = kind === 'calls' ? listOf(part['callShares']) : [];
  return listEnds(part, kind).map((end, at) => ({ end, share: shares[at] }));
}

/** Changes the ends of a part's arrows of one kind, and adds some. Each call keeps its share. */
export function withEnds(
  document: JsonObject,
  { part, kind }: Omit<Arrow, 'end'>,
  change: (end: string, at?: number) => string | undefined,
  added: readonly Listed[] = [],
): JsonObject {
  const given = partsOf(document).get(part) ?? {};
  const before = listWithShares(given, kind);
  if (added.length === 0 && before.every(({ end }, at) => change(end, at) === end)) return document;
  if (hasEndsInSteps(given, kind)) {
    return withValue(
      document,
      ['parts', part],
      changeEndsInSteps(
        given,
        kind,
        change,
        added.map(({ end }) => end),
      ),
    );
  }
  const kept = before.flatMap(({ end, share }, at) => namesOf(change(end, at)).map((now) => ({ end: now, share })));
  const after = [...kept, ...added];
  const changed = withSetting(
    document,
    part,
    kind,
    toShortList(
      after.map(({ end }) => end),
      given[kind],
    ),
  );
  if (kind !== 'calls') return changed;
  // A call without a share is always made.
  const shares = after.some(({ share }) => share !== undefined) ? after.map(({ share }) => share ?? 1) : [];
  const isAsBefore = kept.length === before.length && added.length === 0;
  return isAsBefore ? changed : withSetting(changed, part, 'callShares', toShortList(shares, given['callShares']));
}

export const withEnd = (document: JsonObject, arrow: Arrow, share?: Json): JsonObject =>
  withEnds(document, arrow, (end) => end, [{ end: arrow.end, share }]);

/** The names of a part's endpoints; of a balancer, those of the first part behind it. */
export function listEndpointNames(document: JsonObject, name: string, kinds: Kinds): readonly string[] {
  const reached = new Set([name]);
  for (const each of reached) {
    const part = partsOf(document).get(each) ?? {};
    if (isObject(part['endpoints'])) return Object.keys(part['endpoints']);
    if (kindOf(document, each, kinds)?.forwards) for (const end of namesOf(part['calls'])) reached.add(end);
  }
  return [];
}

/** The possible targets of a part's arrows of one kind: other parts, or their endpoints. */
export function listPossibleEnds(document: JsonObject, part: string, kind: string, kinds: Kinds): readonly string[] {
  const own = kindOf(document, part, kinds);
  return [...partsOf(document).keys()]
    .filter((name) => name !== part && own?.arrows[kind]?.includes(kindOf(document, name, kinds)?.name ?? ''))
    .flatMap((name) => {
      const endpoints = kind === 'calls' && !own?.forwards ? listEndpointNames(document, name, kinds) : [];
      return endpoints.length > 0 ? endpoints.map((endpoint) => `${name}/${endpoint}`) : [name];
    });
}

/** Replaces a part's endpoints. Calls follow a renamed endpoint, and calls to a removed one go to the first. */
export function replaceEndpoints(
  document: JsonObject,
  name: string,
  endpoints: ReadonlyMap<string, readonly Json[]>,
  kinds: Kinds,
  [from, to]: readonly string[] = [],
): JsonObject {
  const after = withValue(document, ['parts', name], withEndpoints(partsOf(document).get(name) ?? {}, endpoints));
  const callers = new Set(arrowsOf(after, kinds).flatMap(({ part, kind }) => (kind === 'calls' ? part : [])));
  return [...callers].reduce((changed, part) => {
    const possible = listPossibleEnds(after, part, 'calls', kinds);
    const follow = (end: string): string => {
      const own = possible.filter((each) => partOfEnd(each) === partOfEnd(end));
      const renamedTo = own.find((each) => topicOfEnd(end) === from && topicOfEnd(each) === to);
      return own.includes(end) ? end : (renamedTo ?? own[0] ?? end);
    };
    return withEnds(changed, { part, kind: 'calls' }, follow);
  }, after);
}

/** The arrow by which requests or messages get from one part to another, if their kinds allow one. */
export function arrowBetween(document: JsonObject, from: string, to: string, kinds: Kinds): Arrow | undefined {
  const allows = (part: string, kind: string, end: string): boolean =>
    kindOf(document, part, kinds)?.arrows[kind]?.includes(kindOf(document, end, kinds)?.name ?? '') ?? false;
  const candidates = [
    ...['calls', 'publishes', 'connects'].map((kind) => ({ part: from, kind, end: to })),
    ...['consumes', 'connects'].map((kind) => ({ part: to, kind, end: from })),
  ];
  return from === to ? undefined : candidates.find(({ part, kind, end }) => allows(part, kind, end));
}

export function connected(document: JsonObject, from: string, to: string, kinds: Kinds): JsonObject {
  const arrow = arrowBetween(document, from, to, kinds);
  if (!arrow) return document;
  const end = listPossibleEnds(document, arrow.part, arrow.kind, kinds).find((each) => partOfEnd(each) === arrow.end)!;
  const ends = listEnds(partsOf(document).get(arrow.part) ?? {}, arrow.kind);
  return ends.map(partOfEnd).includes(arrow.end) ? document : withEnd(document, { ...arrow, end });
}

function findBalancer(document: JsonObject, name: string, kinds: Kinds): string | undefined {
  return arrowsOf(document, kinds).find(
    ({ part, kind, end }) => partOfEnd(end) === name && kind === 'calls' && kindOf(document, part, kinds)?.forwards,
  )?.part;
}

/** A new source of requests calls the same target as the first of its kind; the first calls a part without callers. */
function joinEntry(document: JsonObject, name: string, kinds: Kinds): JsonObject {
  const parts = partsOf(document);
  const kind = kindOf(document, name, kinds);
  const keys = Object.keys(kind?.arrows ?? {});
  const first = [...parts.values()].find((part) => part['is'] === kind?.name && keys.some((key) => key in part));
  const copied = [...keys, 'callShares'];
  if (first) return copied.reduce((changed, key) => withSetting(changed, name, key, first[key]), document);
  const reached = arrowsOf(document, kinds).map((arrow) =>
    arrow.kind === 'consumes' ? arrow.part : partOfEnd(arrow.end),
  );
  const entry = [...parts.keys()].find((part) => !reached.includes(part) && arrowBetween(document, name, part, kinds));
  return entry === undefined ? document : connected(document, name, entry, kinds);
}

/**
 * Connects a part that was added by a click. Clients join the entry, a backend after a backend joins its balancer, and
 * any other part goes downstream of the selected one.
 */
export function connectAsMeant(
  document: JsonObject,
  name: string,
  selected: string | undefined,
  kinds: Kinds,
): JsonObject {
  const kind = kindOf(document, name, kinds);
  const targets = kinds.flatMap(({ arrows: { calls = [], publishes = [] } }) => [...calls, ...publishes]);
  if (kind?.arrows['calls'] && !targets.includes(kind.name)) return joinEntry(document, name, kinds);
  if (selected === undefined) return document;
  const balancer = kindOf(document, selected, kinds) === kind ? findBalancer(document, selected, kinds) : undefined;
  return connected(document, balancer ?? selected, name, kinds);
}

export function regionsOf(document: JsonObject): readonly string[] {
  const named = [...partsOf(document).values()].flatMap((part) => namesOf(part['region']));
  return [...new Set([...Object.keys(objectIn(document['regions'])), ...named])];
}

export function regionsOfPart(document: JsonObject, name: string): readonly string[] {
  const own = namesOf(partsOf(document).get(name)?.['region']);
  return regionsOf(document).filter(
    (region) => own.includes(region) || namesOf(objectIn(document['regions'])[region]).includes(name),
  );
}

export const isTaken = (document: JsonObject, name: string): boolean =>
  partsOf(document).has(name) || regionsOf(document).includes(name);

/** `service`, then `service2`. */
export function freeName(stem: string, isUsed: (name: string) => boolean): string {
  let name = stem;
  for (let number = 2; isUsed(name); number++) name = `${stem}${number}`;
  return name;
}

/** The document with each region's list of members changed. */
function withMembers(document: JsonObject, change: ChangeNames): JsonObject {
  return Object.entries(objectIn(document['regions'])).reduce(
    (changed, [region, members]) =>
      typeof members === 'number' || isSameJson(change(namesOf(members)), namesOf(members))
        ? changed
        : withValue(changed, ['regions', region], toShortList(change(namesOf(members)), members) ?? []),
    document,
  );
}

/** The part of a node, or of an arrow's end. A part or a region keeps its name even if a node clashes with it. */
const ownerOf = (document: JsonObject, name: string, parts: PartsByNode): string =>
  isTaken(document, name) ? name : (lookUp(parts, name) ?? partOfEnd(name));

/** The names in an item of `accept`: one, or the two ends of a link. A name may have hyphens itself. */
function splitAccepted(document: JsonObject, item: Json, parts: PartsByNode): readonly string[] {
  const name = namesOf(item).join('-');
  const pairs = [...name.matchAll(/-/g)].map(({ index }) => [name.slice(0, index), name.slice(index + 1)]);
  const exists = (each: string): boolean => isTaken(document, ownerOf(document, each, parts));
  return [namesOf(item), ...pairs].find((names) => names.every(exists)) ?? [name];
}

/** The items of `accept` whose parts or region pass a test; undefined if none does. */
export function filterAccepted(
  document: JsonObject,
  parts: PartsByNode,
  keeps: (owners: string[]) => boolean,
): Json | undefined {
  const items = listOf(document['accept']);
  const kept = items.filter((item) =>
    keeps(splitAccepted(document, item, parts).map((name) => ownerOf(document, name, parts))),
  );
  if (kept.length === items.length) return document['accept'];
  return kept.length > 0 ? kept : undefined;
}

/** Drops the failures of the parts and regions that an edit has removed. */
function withoutStaleFailures(before: JsonObject, after: JsonObject, { parts }: Known): JsonObject {
  const isRemoved = (name: string): boolean => {
    const owner = ownerOf(before, name, parts);
    return isTaken(before, owner) && !isTaken(after, owner);
  };
  const written = listOf(after['failures']);
  const kept = written.filter(
    (failure) => !failureKinds.some((kind) => namesOf(objectIn(failure)[kind]).some(isRemoved)),
  );
  return kept.length === written.length ? after : withValue(after, ['failures'], kept.length > 0 ? kept : undefined);
}

/** Drops from `accept` the parts, regions and arrows that an edit has removed, unless it has changed `accept` itself. */
function withoutStaleAccepted(before: JsonObject, after: JsonObject, { kinds, parts }: Known): JsonObject {
  if (before['accept'] !== after['accept']) return after;
  const hasAll = (document: JsonObject, owners: readonly string[]) => owners.every((name) => isTaken(document, name));
  const hasArrow = (document: JsonObject, owners: readonly string[]) =>
    arrowsOf(document, kinds).some(({ part, end }) => owners.includes(part) && owners.includes(partOfEnd(end)));
  const isLeft = (owners: readonly string[]) =>
    [hasAll, hasArrow].every((has) => has(after, owners) || !has(before, owners));
  return withValue(after, ['accept'], filterAccepted(before, parts, isLeft));
}

const settingOfSlider = (slider: Json): string => namesOf(objectIn(slider)['setting']).join();

/** Drops the sliders of the parts that an edit has removed. */
function withoutStaleSliders(before: JsonObject, after: JsonObject): JsonObject {
  const gone = [...partsOf(before).keys()].filter((name) => !partsOf(after).has(name));
  const sliders = listOf(after['sliders']);
  const kept = sliders.filter((slider) => !gone.some((name) => settingOfSlider(slider).startsWith(`${name}.`)));
  return kept.length === sliders.length ? after : withValue(after, ['sliders'], kept.length > 0 ? kept : undefined);
}

/** Completes an edit: the lists that speak of what it has added or removed follow. */
export function completeEdit(before: JsonObject, after: JsonObject, known: Known): JsonObject {
  const current = withoutStaleFailures(before, withoutStaleAccepted(before, after, known), known);
  return withServerLists(before, withoutStaleSliders(before, current));
}

function declareRegion(document: JsonObject, region: string): JsonObject {
  return withValue(document, ['regions', region], objectIn(document['regions'])[region] ?? []);
}

export function inRegions(document: JsonObject, name: string, regions: readonly string[], known: Known): JsonObject {
  const declared = regionsOf(document).reduce(declareRegion, document);
  const unlisted = withMembers(declared, (members) =>
    members.filter((member) => ownerOf(document, member, known.parts) !== name),
  );
  return withSetting(unlisted, name, 'region', toShortList(regions, partsOf(document).get(name)?.['region']));
}

export function withRegion(document: JsonObject, name: string): JsonObject {
  const all = [...regionsOf(document), name].reduce(declareRegion, document);
  const hasLatency = 'between' in objectIn(document['links']) || 'latency' in objectIn(document['links']);
  return hasLatency || regionsOf(all).length < 2 ? all : withLinkValue(all, ['between', 'latency'], BETWEEN_REGIONS);
}

export function withLinkValue(document: JsonObject, path: readonly string[], value?: Json): JsonObject {
  const { links } = document;
  const given = Array.isArray(links)
    ? { pairs: links }
    : typeof links === 'string'
      ? { shape: links }
      : objectIn(links);
  return { ...document, links: withValue(given, path, value) };
}

/** Changes the names in all arrows, in the parts' regions, and among the regions' members. */
function withReferences(document: JsonObject, kinds: Kinds, change: ChangeEnd): JsonObject {
  const regions = [...partsOf(document).keys()].map((part) => ({ part, kind: 'region' }));
  const references = [...arrowsOf(document, kinds), ...regions];
  const referred = references.reduce((changed, arrow) => withEnds(changed, arrow, change), document);
  return withMembers(referred, (members) => members.flatMap((member) => change(member) ?? []));
}

/** Removes parts and regions, with the arrows to them. */
export function without(document: JsonObject, names: readonly string[], { kinds, parts }: Known): JsonObject {
  const isLeft = (name: string): boolean => !names.includes(ownerOf(document, name, parts));
  return ['parts', 'regions']
    .filter((key) => key in document)
    .flatMap((key) => names.map((name) => [key, name]))
    .reduce(
      (changed, path) => withValue(changed, path),
      withReferences(document, kinds, (name) => (isLeft(name) ? name : undefined)),
    );
}

/** Renames a part or a region wherever the document refers to it. */
export function renamed(document: JsonObject, from: string, to: string, { kinds, parts }: Known): JsonObject {
  const rename = (name: string): string =>
    ownerOf(document, name, parts) === from ? to + name.slice(from.length) : name;
  const renameInKey = (key: string): string => key.replace(/[^/]+/g, (name) => (name === from ? to : name));
  const renameInAccepted = (item: Json): Json =>
    Array.isArray(item) ? renameInValues(item) : splitAccepted(document, item, parts).map(rename).join('-');
  const renameInExpectation = (text: string): string =>
    text.startsWith(`${from}/`) || text.startsWith(`${from}.`) ? to + text.slice(from.length) : text;
  const renameInSlider = (slider: Json): Json => ({
    ...objectIn(slider),
    setting: renameInExpectation(settingOfSlider(slider)),
  });
  const renameInValues = (value: Json): Json => {
    if (typeof value === 'string') return rename(value);
    if (Array.isArray(value)) return value.map(renameInValues);
    if (!isObject(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, key === 'set' ? inner : renameInValues(inner)]),
    );
  };
  const entries = Object.entries(withReferences(document, kinds, rename)).map(([key, value]) => {
    if (['events', 'failures', 'workload', 'links', 'opening'].includes(key)) return [key, renameInValues(value)];
    if (key === 'accept') return [key, toShortList(listOf(value).map(renameInAccepted), value) ?? value];
    if (key === 'sliders') return [key, toShortList(listOf(value).map(renameInSlider), value) ?? value];
    if (key === 'expect') return [key, toShortList(namesOf(value).map(renameInExpectation), value) ?? value];
    if (!['parts', 'regions', 'positions'].includes(key) || !isObject(value)) return [key, value];
    return [key, Object.fromEntries(Object.entries(value).map(([name, inner]) => [renameInKey(name), inner]))];
  });
  return withServerLists(document, Object.fromEntries(entries), { newName: (name) => (name === from ? to : name) });
}

/** A free name for the copy of each part or region: `api2` for `api`, and then `api3` for either. */
export function nameCopies(document: JsonObject, names: readonly string[]): ReadonlyMap<string, string> {
  const copies = new Map<string, string>();
  for (const name of new Set(names)) {
    const stem = name.replace(/-?\d+$/, '');
    const isUsed = (each: string) => isTaken(document, each) || [stem, ...copies.values()].includes(each);
    copies.set(name, isTaken(document, name) || [...copies.values()].includes(name) ? freeName(stem, isUsed) : name);
  }
  return copies;
}

/** Restores the arrows to parts that were cut. Calls that are unchanged since get back their order, steps and shares. */
function withArrowsTo(document: JsonObject, source: JsonObject, names: readonly string[], known: Known): JsonObject {
  const [original, present] = [partsOf(source), partsOf(document)];
  const afterCut = partsOf(completeEdit(source, without(source, names, known), known));
  const isCut = ({ part, end }: Arrow): boolean => present.has(part) && names.includes(partOfEnd(end));
  const arrows = arrowsOf(source, known.kinds).filter(isCut);
  return arrows.reduce((changed, { part, kind, end }) => {
    const keys = [kind, 'steps', 'endpoints', ...(kind === 'calls' ? ['callShares', ...SERVER_LISTS] : [])];
    const { share } = listWithShares(original.get(part)!, kind).find((each) => each.end === end) ?? {};
    return keys.every((key) => isSameJson(present.get(part)?.[key], afterCut.get(part)?.[key]))
      ? keys.reduce((each, key) => withSetting(each, part, key, original.get(part)?.[key]), changed)
      : withEnd(changed, { part, kind, end }, share);
  }, document);
}

/** Restores what `accept`, `regions` and `positions` said of parts that were cut. */
function withMentions(document: JsonObject, source: JsonObject, names: readonly string[], known: Known): JsonObject {
  const afterCut = without(source, names, known);
  const isRestored = (owners: readonly string[]): boolean =>
    owners.some((name) => names.includes(name)) &&
    owners.every((name) => names.includes(name) || isTaken(document, name));
  const accepted = listOf(filterAccepted(source, known.parts, isRestored));
  const all = [...listOf(document['accept']), ...accepted];
  const isAsInSource = isSameJson(all.map(canonicalText).sort(), listOf(source['accept']).map(canonicalText).sort());
  const positions = Object.entries(objectIn(source['positions'])).filter(([card]) => names.includes(partOfEnd(card)));
  return {
    ...positions.reduce((changed, [card, position]) => withValue(changed, ['positions', card], position), document),
    ...(accepted.length > 0 && { accept: (isAsInSource && source['accept']) || all }),
    ...(source['regions'] && isSameJson(document['regions'], afterCut['regions']) && { regions: source['regions'] }),
  };
}

/**
 * Adds copies of parts and regions of `source`. A copy's arrows lead to the other copies, or else where the original's
 * do. The copy of a backend joins the balancer, and a part that was cut gets its callers back.
 */
export function withCopies(
  document: JsonObject,
  source: JsonObject,
  copies: ReadonlyMap<string, string>,
  known: Known,
): JsonObject {
  const follow = (end: string): readonly string[] => {
    const [name, copy] = [partOfEnd(end), copies.get(partOfEnd(end))];
    if (copy !== undefined) return [copy + end.slice(name.length)];
    return isTaken(document, name) ? [end] : [];
  };
  const cut = [...copies.keys()].filter((name) => copies.get(name) === name);
  const restored = withMentions(withArrowsTo(document, source, cut, known), source, cut, known);
  const pasted = [...copies].reduce((before, [name, copy]) => {
    const part = objectIn(source['parts'])[name];
    if (!part) return withRegion(before, copy);
    const linked = Object.keys(kindOf(source, name, known.kinds)?.arrows ?? {}).reduce(
      (changed, kind) => withEnds(changed, { part: copy, kind }, (end) => follow(end)[0]),
      withValue(before, ['parts', copy], part),
    );
    const [regions, balancer] = [regionsOfPart(source, name), findBalancer(source, name, known.kinds)];
    const copiedRegions = regions.filter((region) => copies.has(region));
    const wanted = (copiedRegions.length > 0 ? copiedRegions : regions).flatMap(follow);
    const placed = isSameJson(regionsOfPart(linked, copy), wanted) ? linked : inRegions(linked, copy, wanted, known);
    return balancer === undefined || copies.has(balancer) ? placed : connected(placed, balancer, copy, known.kinds);
  }, restored);
  // Only the copy of a balancer has other servers than its original.
  const copied = partsOf(withServerLists(source, pasted, { newName: (name) => copies.get(name) ?? name }));
  return [...copies.values()]
    .flatMap((copy) => SERVER_LISTS.map((key) => [copy, key] as const))
    .reduce((changed, [copy, key]) => withSetting(changed, copy, key, copied.get(copy)?.[key]), pasted);
}

export function disconnected(document: JsonObject, { from, to, kind }: Call): JsonObject {
  const [part, other] = kind === 'consumes' ? [to, from] : [from, to];
  return withEnds(document, { part, kind }, (end) => (partOfEnd(end) === other ? undefined : end));
}
