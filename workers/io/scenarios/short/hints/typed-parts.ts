/** Finds the parts of a document wherever they were typed, with their kinds and the parts that they name. */
import { isObject, objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import { brokerKinds, kindNames, partKinds, type KindName } from '../../../../protocols/systems/parts/kinds.ts';
import { endOf } from '../../../../protocols/systems/parts/part.ts';
import { nearest } from '../../../text/nearest.ts';
import { isList, itemsOf, type Path } from '../reader.ts';
import { entriesOf, type Entry } from './hints.ts';
import { correctSetting, textOf } from './settings.ts';
import { arrowWords, identityWords, isWordFor, kindWords, meanings } from './words.ts';

export type TypedPart = {
  readonly name: string;
  readonly is: KindName;
  readonly entries: readonly Entry[];
  readonly path: Path;
  /** Where the part is not yet a key of `parts` with keys of its own, the hint that gives its whole line. */
  readonly rewrite?: 'hint.rewrite' | 'hint.listed' | 'hint.move';
};

export type Edge = { readonly from: string; readonly to: string; readonly arrow: string };

export const identityOf = ({ key }: Entry) => meanings(key, identityWords)[0];

/** In `orders-db` and `bitnami/redis:7`, the last known word counts. */
export function kindOf(text: string): KindName | undefined {
  const words = [text, ...text.split(/[-_/: \d]+/).toReversed()];
  return words.flatMap((word) => meanings(word, kindWords))[0];
}

export const statedIn = (entries: readonly Entry[], key: 'is' | 'image'): string =>
  textOf(entries.find((entry) => identityOf(entry) === key)?.value);

function guessKind(name: string, entries: readonly Entry[], ofGroup?: KindName): KindName {
  const [stated, image] = [statedIn(entries, 'is'), statedIn(entries, 'image')];
  const exact = kindNames.find((kind) => kind === nearest(stated, kindNames));
  const has = (is: KindName, setting: string) =>
    entries.some(({ key, value }) => setting in correctSetting(is, key, value));
  const isLoad = has('clients', 'rate') && !has('service', 'work');
  // A service may well be called `users`.
  const named = [image, name]
    .map(kindOf)
    .find((kind) => kind && (kind !== 'clients' || has('clients', 'rate') || !has('service', 'work')));
  if (isWordFor('broker', stated) && named && brokerKinds.includes(named)) return named;
  return (
    kindOf(stated) ?? exact ?? (ofGroup === 'clients' ? ofGroup : named) ?? ofGroup ?? (isLoad ? 'clients' : 'service')
  );
}

/** `db: postgres` and `load: 100 rps` are parts too. */
export function typedPart({ key: name, value, path }: Entry, ofGroup?: KindName): TypedPart {
  const load = name === 'users' && typeof value === 'number' ? 'users' : 'rate';
  const amount = kindOf(name) === 'clients' ? load : 'count';
  const key = /^\d/.test(textOf(value)) ? amount : 'is';
  const entries = isObject(value) || value === null ? entriesOf(value, path) : [{ key, value, path }];
  const is = guessKind(name, entries, ofGroup);
  return { name, is, entries, path, ...(!isObject(value) && { rewrite: 'hint.rewrite' }) };
}

/** The parts in a mapping, or in a list of names, of `name: api` or of `api: …`. */
export function typedParts({ key, value, path }: Entry, ofGroup?: KindName): TypedPart[] {
  if (!isList(value)) return entriesOf(value, path).map((entry) => typedPart(entry, ofGroup));
  return itemsOf(value, path).map(([item, at], index) => {
    const entries = entriesOf(item, at);
    const name = textOf(entries.find((entry) => identityOf(entry) === 'name')?.value ?? item);
    const whole = { key: name || `${key}${index + 1}`, value: objectIn(item), path: at };
    const part = typedPart(!name && entries.length === 1 ? entries[0]! : whole, ofGroup);
    return { ...part, entries: part.entries.filter((entry) => identityOf(entry) !== 'name'), rewrite: 'hint.listed' };
  });
}

/** The names in `a, b`, in a list, in `{ service: a }`, or in the keys of Compose's long `depends_on`. */
export function namesIn(value: Json): readonly string[] {
  if (isList(value)) return value.flatMap(namesIn);
  if (!isObject(value)) return typeof value === 'string' ? value.split(/, */) : [];
  const name = ['service', 'name', 'to', 'target', 'call', 'broker'].map((key) => textOf(value[key])).find(Boolean);
  return name ? [name] : Object.keys(value);
}

export const partNamed = (name: string, parts: readonly TypedPart[]) =>
  parts.find((part) => part.name === endOf(name).part);
const isBroker = (part?: TypedPart): boolean => part !== undefined && brokerKinds.includes(part.is);

/** The edges that an entry stands for: none unless it names a part, or a topic of the only broker. */
export function edgesOfEntry(part: TypedPart, { key, value }: Entry, parts: readonly TypedPart[]): readonly Edge[] {
  // YAML reads the `b` of `{ calls: a, b }` as a key.
  if (value === null && partNamed(key, parts)) return [{ from: part.name, to: key, arrow: 'calls' }];
  const [arrow] = meanings(key, arrowWords);
  if (arrow === undefined || part.is === 'router') return [];
  const [broker, second] = parts.filter(isBroker);
  const hasTopics = (arrow === 'publishes' || arrow === 'consumes') && broker && !second;
  const names = namesIn(value).map((name) =>
    hasTopics && !partNamed(name, parts) && !nearest(endOf(name).part, [broker.name])
      ? `${broker.name}/${name.replace(`${broker.name}.`, '')}`
      : name,
  );
  const known = parts.map(({ name }) => name);
  if (!names.some((name) => nearest(endOf(name).part, known) !== null)) return [];
  return names.map((to) => ({ from: part.name, to, arrow }));
}

/** The edges in `a -> b -> c`, `{ from: a, to: b }` or `a: [b, c]`. */
export function edgesOfList(list: Json): readonly Edge[] {
  const chains = itemsOf(list, []).flatMap(([item]): (readonly Json[])[] => {
    if (!isObject(item)) return [isList(item) ? item : textOf(item).split(/ ?(?:--?>|=>|→) ?/)];
    const from = item['from'] ?? item['source'];
    return from === undefined ? Object.entries(item) : [[from, item['to'] ?? item['target'] ?? null]];
  });
  return chains.flatMap((chain) =>
    chain.slice(1).flatMap((next, at) => namesIn(next).map((to) => ({ from: textOf(chain[at]), to, arrow: 'calls' }))),
  );
}

/** Nobody calls a broker, and a broker calls nobody: its neighbours publish or consume. */
export function correctEdge(edge: Edge, all: readonly Edge[], parts: readonly TypedPart[]): Edge {
  const [from, to] = [edge.from, edge.to].map((name) => partNamed(name, parts));
  if (isBroker(from)) return { from: edge.to, to: edge.from, arrow: 'consumes' };
  if (edge.arrow !== 'calls' || !isBroker(to)) return edge;
  const hasRequests = (name: string) =>
    partNamed(name, parts)?.is === 'clients' || all.some((other) => endOf(other.to).part === name);
  const users = all.filter((other) => other.to === edge.to && other.arrow !== 'consumes').map((other) => other.from);
  const isProducer = hasRequests(edge.from) || (!users.some(hasRequests) && users[0] === edge.from);
  return { ...edge, arrow: isProducer ? 'publishes' : 'consumes' };
}

/** The keys `calls`, `publishes` and `consumes` for those edges that a part can have. */
export function arrowsOf({ name, is }: TypedPart, edges: readonly Edge[]): JsonObject {
  const arrows = Object.keys(partKinds[is].arrows).flatMap((key) => {
    const ends = [...new Set(edges.filter(({ from, arrow }) => from === name && arrow === key).map(({ to }) => to))];
    return ends.length === 0 ? [] : [[key, ends.length === 1 ? ends[0] : ends]];
  });
  return Object.fromEntries(arrows);
}
