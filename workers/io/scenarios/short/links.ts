/** The key `links`: which nodes are linked, and with which values. */
import { linkSettings } from '../../../core/model/parameter.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { DEFAULT_DETECTION, defaultDirection, type LinkSpec, type NodeId } from '../../../core/model/topology.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { joinNames } from '../../../core/util/names.ts';
import { LINKS_MAX } from '../../graphs/limits.ts';
import { shown } from '../../text/input-error.ts';
import type { Names } from './nodes.ts';
import { isList, itemsOf, omitted, type Path, type Reader } from './reader.ts';
import { readSettings } from './values.ts';

export type Pair = readonly [NodeId, NodeId];

/** The values of one direction of a link. */
export const directionSettings = {
  ...linkSettings,
  latency: { type: 'duration', default: defaultDirection.latency },
  bandwidth: { type: 'number', default: defaultDirection.bandwidth, minimum: 0 },
  queue: { ...linkSettings.queue, unit: 'bytes' },
  cost: { type: 'number', default: defaultDirection.cost, minimum: 0 },
} as const satisfies Settings;

/** With `detection: null`, only a protocol's own timeouts detect a failure. */
export const linkValues = {
  ...directionSettings,
  detection: { type: 'duration', default: null },
} as const satisfies Settings;

export const pairValues = { ...linkValues, oneWay: { type: 'boolean', default: false } } as const satisfies Settings;

/** For each node but the first, the earlier nodes to which a shape links the node. */
const shapes = {
  mesh: null,
  ring: (at: number, count: number) => (at === count - 1 && count > 2 ? [at - 1, 0] : [at - 1]),
  line: (at: number) => [at - 1],
  star: () => [0],
  tree: (at: number) => [Math.floor((at - 1) / 2)],
  grid(at: number, count: number) {
    const columns = Math.ceil(Math.sqrt(count));
    return [...(at % columns > 0 ? [at - 1] : []), ...(at >= columns ? [at - columns] : [])];
  },
  none: () => [],
};

export const SHAPES = Object.keys(shapes) as (keyof typeof shapes)[];

function pairsOf(reader: Reader, shape: keyof typeof shapes, ids: readonly NodeId[]): readonly Pair[] {
  const earlier = shapes[shape];
  if (earlier) {
    return ids.flatMap((id, at) => (at === 0 ? [] : earlier(at, ids.length).map((to): Pair => [ids[to]!, id])));
  }
  if (!fits(reader, (ids.length * (ids.length - 1)) / 2, ['links'])) return [];
  return ids.flatMap((a, at) => ids.slice(at + 1).map((b): Pair => [a, b]));
}

function fits(reader: Reader, count: number, path: Path): boolean {
  if (count > LINKS_MAX) reader.report(path, 'short.many-links', { count, maximum: LINKS_MAX });
  return count <= LINKS_MAX;
}

/** `links` as an object: a word is a shape, and a list names every link. */
export function linksObject(value: Json | undefined): Json | undefined {
  if (typeof value === 'string') return { shape: value };
  return isList(value) ? { shape: 'none', pairs: value } : value;
}

/** The link with other values. `back` holds those of the direction from the second end to the first. */
function withValues(link: LinkSpec, values: JsonObject, back: JsonObject = {}, reversed = false): LinkSpec {
  const { detection = link.detection } = values;
  const there = omitted(values, ['detection', 'oneWay']);
  const sets = reversed ? [{ ...there, ...back }, there] : [there, { ...there, ...back }];
  const directions = [
    { ...link.directions[0], ...sets[0] },
    { ...link.directions[1], ...sets[1] },
  ] as const;
  const changed = { ...link, directions, detection: typeof detection === 'number' ? detection : null };
  if (values['oneWay'] !== true) return changed;
  const turned = { ends: [link.ends[1], link.ends[0]], directions: [directions[1], directions[0]] } as const;
  return { ...changed, ...(reversed && turned), oneWay: true };
}

/** The links of a scenario while they are read, and when events add to them. */
export class Links {
  readonly all: LinkSpec[] = [];
  readonly #byEnds = new Map<string, number[]>();
  /** The index of each link by its id, and of the first link between two nodes by their names the other way round. */
  readonly #ids = new Map<string, number>();
  readonly #reversed = new Map<string, number>();
  readonly #usual: (ends: Pair) => JsonObject;

  /** @param usual the default values of a link */
  constructor(usual: (ends: Pair) => JsonObject) {
    this.#usual = usual;
  }

  has(id: string): boolean {
    return this.#ids.has(id);
  }

  find(name: string): LinkSpec | undefined {
    return this.all[this.#ids.get(name) ?? this.#reversed.get(name) ?? -1];
  }

  /** The indices of the links between two nodes. */
  between(ends: Pair): readonly number[] {
    return this.#byEnds.get(joinNames(ends.toSorted())) ?? [];
  }

  add(ends: Pair, values: JsonObject = {}, back: JsonObject = {}, id = this.#freeId(ends)): LinkSpec {
    const bare = { id, ends, directions: [defaultDirection, defaultDirection], detection: DEFAULT_DETECTION } as const;
    const link = withValues(bare, { ...this.#usual(ends), ...values }, back);
    this.#byEnds.set(joinNames(ends.toSorted()), [...this.between(ends), this.all.length]);
    const reversed = `${ends[1]}-${ends[0]}`;
    if (!this.#ids.has(id)) this.#ids.set(id, this.all.length);
    if (!this.#reversed.has(reversed)) this.#reversed.set(reversed, this.all.length);
    this.all.push(link);
    return link;
  }

  #freeId(ends: Pair): string {
    let id = ends.join('-');
    for (let number = 2; this.has(id); number++) id = `${ends.join('-')}-${number}`;
    return id;
  }
}

/** Every pair of a node of the first end and a node of the second: `[a, b]`, or `[eu, us]` for two regions. */
export function readEnds(reader: Reader, value: Json | undefined, path: Path, names: Names): readonly Pair[] {
  if (!isList(value) || value.length !== 2) return reader.report(path, 'short.ends', { found: shown(value) }) ?? [];
  const [from = [], to = []] = value.map((end, at) => names.list(end, [...path, at]));
  if (from.length === 1 && to.length === 1) return [[from[0]!, to[0]!]];
  if (!fits(reader, (from.length * to.length) / 2, path)) return [];
  const pairs = reader.counted(
    from.flatMap((a) => to.flatMap((b): Pair[] => (a === b ? [] : [[a, b]]))),
    path,
  );
  return [...new Map(pairs.toReversed().map((pair) => [joinNames(pair.toSorted()), pair])).values()].toReversed();
}

/** An item of `pairs` as an object: `[a, b]` names the ends, and `[a, b, 4]` the cost too. */
export function pairObject(item: Json): JsonObject {
  if (isObject(item)) return item;
  return isList(item) && item.length === 3 && typeof item[2] === 'number'
    ? { ends: item.slice(0, 2), cost: item[2] }
    : { ends: item };
}

/** An item of `pairs` changes the links that its ends have already. Where they have none, or with an id, it adds links. */
function readPair(reader: Reader, item: Json, path: Path, names: Names, links: Links): void {
  const given = pairObject(item);
  const values = readSettings(reader, pairValues, given, path, null, ['ends', 'id', 'back']);
  const back = readSettings(reader, directionSettings, given['back'], [...path, 'back'], null);
  const pairs = readEnds(reader, given['ends'], isObject(item) ? [...path, 'ends'] : path, names);
  const id = given['id'] === undefined ? undefined : reader.name(given['id'], [...path, 'id']);
  if (id !== undefined && (links.has(id) || pairs.length > 1)) {
    return reader.report([...path, 'id'], 'scenario.duplicate', { found: shown(id) });
  }
  if (id !== undefined || pairs.every((ends) => links.between(ends).length === 0)) {
    if (fits(reader, links.all.length + pairs.length, path)) {
      for (const ends of pairs) links.add(ends, values, back, id);
    }
    return;
  }
  for (const ends of pairs) {
    for (const at of links.between(ends)) {
      const link = links.all[at]!;
      links.all[at] = withValues(link, values, back, link.ends[0] !== ends[0]);
    }
  }
}

/** @param needed the pairs that the scenario's parts talk over; without parts, all nodes are linked by default */
export function readLinks(
  reader: Reader,
  value: Json | undefined,
  names: Names,
  needed: readonly Pair[] | null,
): Links {
  const given = reader.object(linksObject(value), ['links']);
  const common = readSettings(reader, linkValues, given, ['links'], null, ['shape', 'within', 'between', 'pairs']);
  const [within, between] = ['within', 'between'].map((key) =>
    readSettings(reader, linkValues, given[key], ['links', key], null),
  );
  const links = new Links(([a, b]) => ({
    ...common,
    ...(names.regions.get(a) === names.regions.get(b) ? within : between),
  }));
  const shapePath = typeof value === 'string' ? ['links'] : ['links', 'shape'];
  const shape = given['shape'] === undefined ? undefined : reader.choice(given['shape'], shapePath, SHAPES);
  const ids = names.nodes.map(({ id }) => id);
  const isListed = isList(value);
  const pairs = needed && (shape === undefined || isListed) ? needed : pairsOf(reader, shape ?? 'mesh', ids);
  if (fits(reader, pairs.length, ['links'])) for (const ends of pairs) links.add(ends);
  for (const [item, path] of itemsOf(given['pairs'], isListed ? ['links'] : ['links', 'pairs'])) {
    readPair(reader, item, path, names, links);
  }
  return links;
}
