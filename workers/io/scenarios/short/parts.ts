/** The key `parts`: a system of clients, services, stores and brokers. */
import { rangeOf } from '../../../core/model/parameter.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import type { Parameter, ProcessSpec } from '../../../core/model/scenario.ts';
import { defaultsOf } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { compose, type Composition, type Transport } from '../../../protocols/systems/parts/compose.ts';
import { kindNames, partKinds } from '../../../protocols/systems/parts/kinds.ts';
import { endOf, type Part } from '../../../protocols/systems/parts/part.ts';
import { NODES_MAX } from '../../graphs/graph.ts';
import { isSame } from '../../../core/util/canonical.ts';
import { placeInRegion, type Names } from './nodes.ts';
import { itemsOf, objectOf, type Path, type Reader } from './reader.ts';
import { checkBounds, readSettings } from './values.ts';

const PARTS_MAX = 100;
/** Besides the settings that are given, so many of each kind's first ones are parameters. */
const OFFERED = 3;

export type System = Composition & { readonly parts: readonly Part[]; readonly transport: Transport };

function readPart(reader: Reader, name: string, written: Json, known: readonly string[]): Part | undefined {
  const path = ['parts', name];
  const given = typeof written === 'string' ? { is: written } : reader.object(written, path);
  const is = reader.choice(given['is'], [...path, 'is'], kindNames);
  if (is === undefined) return undefined;
  const kind = partKinds[is];
  const arrows = Object.keys(kind.arrows);
  const settings = readSettings(reader, kind.settings, given, path, null, ['is', 'region', ...arrows]);
  checkBounds(reader, kind.settings, settings, path);
  const endsOf = (arrow: string): readonly string[] =>
    itemsOf(given[arrow], [...path, arrow]).flatMap(([item, at]) => {
      const end = reader.name(item, at);
      if (end === undefined || known.includes(endOf(end).part)) return end ?? [];
      return reader.unknownName(endOf(end).part, at, known) ?? [];
    });
  return { name, is, settings, ...Object.fromEntries(arrows.map((arrow) => [arrow, endsOf(arrow)])) };
}

/**
 * Reads the parts, and adds their nodes to `names`.
 * @returns undefined after an error; then each part's name still stands for a node, so that no further errors follow
 */
export function readParts(reader: Reader, value: Json, names: Names, transport: Transport): System | undefined {
  const errors = reader.findings.length;
  const written = Object.entries(reader.object(value, ['parts']));
  if (written.length > PARTS_MAX) {
    return reader.report(['parts'], 'value.too-many', { count: written.length, maximum: PARTS_MAX });
  }
  const known = written.map(([name]) => name);
  const parts = written.flatMap(([name, given]) => readPart(reader, name, given, known) ?? []);
  const composed = reader.findings.length === errors ? compose(parts, transport) : { problems: [] };
  if ('problems' in composed) {
    for (const { part, at, key, args } of composed.problems) {
      reader.report(at === null ? ['parts', part] : ['parts', part, at], key, args);
    }
    for (const name of known) names.add({ id: name, label: name }, ['parts', name]);
    names.isIncomplete = true;
    return undefined;
  }
  if (composed.nodes.length > NODES_MAX) {
    return reader.report(['parts'], 'value.too-many', { count: composed.nodes.length, maximum: NODES_MAX });
  }
  for (const { id, part } of composed.nodes) names.add({ id, label: id }, ['parts', part]);
  for (const name of known) names.addGroup(name, nodesOf(composed, name), ['parts', name]);
  return { ...composed, parts, transport };
}

const nodesOf = ({ nodes }: Composition, name: string): readonly NodeId[] =>
  nodes.flatMap(({ id, part }) => (part === name ? [id] : []));

/** `region: eu`, or a list of regions over which the instances are spread in turn. */
export function readPartRegions(reader: Reader, document: JsonObject, names: Names): void {
  const declared = Object.keys(objectOf(document['regions']));
  for (const [name, part] of Object.entries(objectOf(document['parts']))) {
    const path = ['parts', name, 'region'];
    const regions = itemsOf(objectOf(part)['region'], path).flatMap(([item, at]) => {
      const region = reader.name(item, at);
      const isUnknown = region !== undefined && declared.length > 0 && !declared.includes(region);
      return (isUnknown ? reader.unknownName(region, at, declared) : region) ?? [];
    });
    if (regions.length === 0) continue;
    names.list(name, path).forEach((id, at) => placeInRegion(reader, names, regions[at % regions.length]!, [id], path));
  }
}

export function partParameters({ parts }: System): readonly Parameter[] {
  return parts.flatMap(({ name: part, is, settings: given }) => {
    const { settings } = partKinds[is];
    const defaults = defaultsOf(settings, given);
    return Object.keys(settings).flatMap((key, at): Parameter[] => {
      const range = (at < OFFERED || key in given) && rangeOf(settings, key);
      return range ? [{ ...range, name: `${part}.${key}`, default: given[key] ?? defaults[key]!, sets: [] }] : [];
    });
  });
}

/** Follows the settings of the parts through the events that change them. */
export class PartChanges {
  #parts: readonly Part[];
  #processes: readonly ProcessSpec[];
  readonly #transport: Transport;
  readonly #registry: Registry;

  constructor({ parts, processes, transport }: System, registry: Registry) {
    this.#transport = transport;
    this.#parts = parts;
    this.#processes = processes;
    this.#registry = registry;
  }

  get names(): readonly string[] {
    return this.#parts.map(({ name }) => name);
  }

  /** The `configure` interventions that give a part other settings: whatever the change makes of the processes. */
  configure(reader: Reader, name: string, written: Json | undefined, path: Path): readonly JsonObject[] {
    const part = this.#parts.find((each) => each.name === name)!;
    const set = readSettings(reader, partKinds[part.is].settings, written, path, null);
    const parts = this.#parts.with(this.#parts.indexOf(part), { ...part, settings: { ...part.settings, ...set } });
    const composed = compose(parts, this.#transport);
    const changes = 'problems' in composed ? null : this.#changesTo(composed.processes);
    if (changes === null || 'problems' in composed) {
      return reader.report(path, 'settings.fixed', { name: `${name}.${Object.keys(set).join(', ')}` }) ?? [];
    }
    this.#parts = parts;
    this.#processes = composed.processes;
    return changes;
  }

  /** @returns null where the processes differ in what cannot change during a run */
  #changesTo(processes: readonly ProcessSpec[]): readonly JsonObject[] | null {
    const placesOf = (specs: readonly ProcessSpec[]): Json => specs.map(({ protocol, nodes }) => [protocol, nodes]);
    if (!isSame(placesOf(processes), placesOf(this.#processes))) return null;
    const changes: JsonObject[] = [];
    for (const [at, { protocol: process, nodes, config }] of processes.entries()) {
      const settings = this.#registry.find(({ protocol }) => protocol.name === process)?.settings ?? {};
      const before = this.#processes[at]!.config;
      const changed = Object.entries(settings).filter(
        ([key, { default: usual }]) => !isSame(config[key] ?? usual, before[key] ?? usual),
      );
      if (changed.some(([, { fixed }]) => fixed)) return null;
      if (changed.length === 0) continue;
      const set = Object.fromEntries(changed.map(([key, setting]) => [key, config[key] ?? setting.default]));
      changes.push(...(nodes === 'all' ? [{ process, set }] : nodes.map((node) => ({ node, process, set }))));
    }
    return changes;
  }
}
