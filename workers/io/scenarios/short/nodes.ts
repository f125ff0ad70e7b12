/** The keys `nodes` and `regions`, and the names of groups of nodes. */
import type { NodeId, NodeSpec } from '../../../core/model/topology.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { numbered } from '../../../protocols/shared/scenarios/topology.ts';
import { NODES_MAX } from '../../graphs/limits.ts';
import { shown } from '../../text/input-error.ts';
import { validated } from '../../text/validate.ts';
import { nodeSpec } from '../scenario-schema.ts';
import { itemsOf, type Path, type Reader } from './reader.ts';

/** The nodes of a scenario, and its groups of nodes: regions, parts and counted nodes. */
export class Names {
  readonly nodes: NodeSpec[] = [];
  readonly ids = new Set<NodeId>();
  readonly groups = new Map<string, readonly NodeId[]>();
  /** The region of each node that has one. */
  readonly regions = new Map<NodeId, string>();
  /** After an error in the parts their nodes are not known, so no name of a node is reported as wrong. */
  isIncomplete = false;
  readonly #reader: Reader;

  constructor(reader: Reader) {
    this.#reader = reader;
  }

  has(name: string): boolean {
    return this.ids.has(name) || this.groups.has(name);
  }

  add(node: NodeSpec, path: Path): void {
    if (this.has(node.id)) return this.#reader.report(path, 'scenario.duplicate', { found: shown(node.id) });
    if (this.nodes.length >= NODES_MAX && (path[0] === 'nodes' || path[0] === 'regions')) {
      this.#reader.refuse(path, 'short.many-nodes', { maximum: NODES_MAX });
    }
    this.nodes.push(node);
    this.ids.add(node.id);
  }

  addGroup(name: string, members: readonly NodeId[], path: Path): void {
    if (members.length === 1 && members[0] === name) return;
    if (this.has(name)) return this.#reader.report(path, 'scenario.duplicate', { found: shown(name) });
    this.groups.set(name, members);
  }

  /** Adds the nodes `s1`, `s2`, … for the prefix `s`. */
  addCounted(prefix: string, count: Json, path: Path): readonly NodeId[] {
    const maximum = NODES_MAX - this.nodes.length;
    if (typeof count !== 'number' || !Number.isInteger(count) || count < 1 || count > maximum) {
      // Without these nodes, each mention of one would be a further error.
      return this.#reader.refuse(path, 'short.count', { found: shown(count), maximum });
    }
    const ids = numbered(/\d$/.test(prefix) ? `${prefix}-` : prefix, count);
    for (const id of ids) this.add({ id, label: id }, path);
    return ids;
  }

  /** The nodes that a name or a list of names stands for. `all` stands for every node. */
  list(value: Json | undefined, path: Path): readonly NodeId[] {
    return itemsOf(value, path).flatMap(([item, at]) => {
      const name = this.#reader.name(item, at);
      if (name === undefined) return [];
      if (this.ids.has(name)) return [name];
      const group = this.groups.get(name) ?? (name === 'all' ? this.nodes.map(({ id }) => id) : undefined);
      if (!group && this.isIncomplete && /-(\d+|monitor)$/.test(name)) return [];
      if (group) return this.#reader.counted(group, at);
      return this.#reader.unknownName(name, at, [...this.ids, ...this.groups.keys()]) ?? [];
    });
  }
}

/** A node by its id, or with the keys of the full form, of which `label` may be left out. */
export function readNode(reader: Reader, value: Json, path: Path): NodeSpec | undefined {
  const id = isObject(value) ? reader.name(value['id'], [...path, 'id']) : reader.name(value, path);
  if (id === undefined) return undefined;
  return reader.attempt(path, (name) => validated(nodeSpec, { label: id, ...(isObject(value) && value), id }, name));
}

/** `nodes: 5`, `nodes: { s: 5, c: 2 }` or `nodes: [a, b]`. */
export function readNodes(reader: Reader, value: Json | undefined, names: Names): void {
  if (typeof value === 'number') {
    names.addCounted('n', value, ['nodes']);
  } else if (isObject(value)) {
    for (const [prefix, count] of Object.entries(value)) {
      const path = ['nodes', prefix];
      names.addGroup(prefix, names.addCounted(prefix, count, path), path);
    }
  } else {
    for (const [item, path] of itemsOf(value, ['nodes'])) {
      const node = readNode(reader, item, path);
      if (node) names.add(node, path);
    }
  }
}

/**
 * `regions: { eu: [s1, s2], us: 2 }`. A number makes nodes that are named after the region.
 * @param makesNodes whether a name that is new makes a node, because no other key lists the nodes
 */
export function readRegions(reader: Reader, value: Json | undefined, names: Names, makesNodes: boolean): void {
  for (const [region, members] of Object.entries(reader.object(value, ['regions']))) {
    const path = ['regions', region];
    if (typeof members === 'number') {
      placeInRegion(reader, names, region, names.addCounted(region, members, path), path);
      continue;
    }
    for (const [item, at] of itemsOf(members, path)) {
      const isName = typeof item === 'string' || typeof item === 'number';
      if (makesNodes && isName && !names.has(String(item))) names.add({ id: String(item), label: String(item) }, at);
      placeInRegion(reader, names, region, names.list(item, at), at);
    }
  }
  const regions = [...Object.keys(isObject(value) ? value : {}), ...names.regions.values()];
  const groups = new Map(regions.map((region): [string, NodeId[]] => [region, []]));
  for (const { id } of names.nodes) if (names.regions.has(id)) groups.get(names.regions.get(id)!)!.push(id);
  for (const [region, members] of groups) names.addGroup(region, members, ['regions', region]);
}

export function placeInRegion(reader: Reader, names: Names, region: string, ids: readonly NodeId[], path: Path): void {
  for (const id of ids) {
    const other = names.regions.get(id) ?? region;
    if (other !== region) return reader.report(path, 'short.two-regions', { node: id, region: other });
    names.regions.set(id, region);
  }
}
