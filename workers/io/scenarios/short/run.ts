/** The key `run`: which protocols run on which nodes. */
import { completeParameters, type ParameterDraft } from '../../../core/model/parameter.ts';
import { placedOn, type Placed, type Placement } from '../../../core/model/placement.ts';
import type { ProtocolEntry, ProtocolWarning, Registry } from '../../../core/model/protocol.ts';
import type { Parameter, ProcessSpec } from '../../../core/model/scenario.ts';
import { defaultsOf } from '../../../core/model/setting.ts';
import type { NodeId, Topology } from '../../../core/model/topology.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { routingIfNeeded } from '../../../protocols/shared/scenarios/reachability.ts';
import { isCalled } from '../configuration.ts';
import type { Names } from './nodes.ts';
import { isList, itemsOf, omitted, pathName, type Path, type Reader } from './reader.ts';
import { checkBounds, readSettings } from './values.ts';

/** A name under `run`: a protocol, or one of its placements, such as `broadcast`. */
export type Runnable = { readonly entry: ProtocolEntry; readonly placement?: Placement };

export function runnablesOf(registry: Registry): ReadonlyMap<string, Runnable> {
  return new Map<string, Runnable>([
    ...registry.map((entry) => [entry.protocol.name, { entry }] as const),
    ...registry.flatMap((entry) =>
      (entry.placements ?? []).map((placement) => [placement.name, { entry, placement }] as const),
    ),
  ]);
}

type Entry = readonly [name: string, given: Json, path: Path];

/** Parses `run` into names with their settings: `raft`, `[raft, kv]`, `{ raft: { … } }`, or a list of such objects. */
export function entriesOfRun(value: Json | undefined): readonly Entry[] {
  return itemsOf(value, ['run']).flatMap(([item, path]): readonly Entry[] =>
    isObject(item)
      ? Object.entries(item).map(([name, given]) => [name, given, [...path, name]] as const)
      : [[typeof item === 'string' ? item : JSON.stringify(item), null, path] as const],
  );
}

/** A list with settings in it names every process: nothing is added. */
export const isExact = (value: Json | undefined): boolean => isList(value) && value.some(isObject);

type Wanted = Runnable & {
  readonly name: string;
  readonly path: Path;
  readonly on: ProcessSpec['nodes'] | undefined;
  readonly config: JsonObject;
  readonly cluster: string | undefined;
};

function readWanted(reader: Reader, value: Json | undefined, names: Names, registry: Registry): readonly Wanted[] {
  const runnables = runnablesOf(registry);
  return entriesOfRun(value).flatMap(([name, written, path]) => {
    const runnable = runnables.get(name);
    if (!runnable) {
      const known = [...runnables.keys()];
      if (path.at(-1) === name) reader.unknownKey(path, known);
      else reader.choice(name, path, known);
      return [];
    }
    const { settings, unsimulated = [] } = runnable.entry;
    const given = reader.object(written, path);
    const left = Object.keys(given).filter((key) => unsimulated.some((known) => isCalled(key, known)));
    for (const key of left) reader.report([...path, key], 'settings.not-simulated');
    const cluster = typeof given['cluster'] === 'string' && given['cluster'] !== '' ? given['cluster'] : undefined;
    const config = readSettings(reader, settings, omitted(given, cluster ? [...left, 'cluster'] : left), path, names, [
      'on',
    ]);
    const on =
      given['on'] === 'all' ? 'all' : given['on'] === undefined ? undefined : names.list(given['on'], [...path, 'on']);
    return [{ ...runnable, name, path, on, config, cluster }];
  });
}

/** The additions of the protocol's placement: roles, a workload, a horizon. */
function placedOf(reader: Reader, wanted: Wanted, network: Topology, isAlone: boolean): Placed | undefined {
  const { placement, entry, on = 'all', config, path } = wanted;
  // Under another protocol, routing serves all nodes, and is no lesson with one source or destination.
  if (!placement || (placement.routes && !isAlone)) return undefined;
  const nodes = network.nodes.filter(({ id }) => on === 'all' || on.includes(id));
  const { least, most = Infinity } = placement;
  if (nodes.length < least) return reader.report(path, 'short.few-nodes', { count: nodes.length, minimum: least });
  if (nodes.length > most) {
    return reader.report(path, 'graph.too-many-for', { what: placement.title.en, count: nodes.length, maximum: most });
  }
  const place = (first: NodeId): Placed | undefined =>
    placedOn(placement, { ...network, nodes }, { first }) ?? undefined;
  const usual = place(nodes[0]!.id);
  const roles = Object.keys(ownSpec(usual, entry)?.config ?? {}).filter((key) => entry.settings[key]?.type === 'node');
  const chosen = itemsOf(config[roles[0] ?? ''], [])[0]?.[0];
  return typeof chosen === 'string' ? place(chosen) : usual;
}

const ownSpec = (placed: Placed | undefined, { protocol }: ProtocolEntry): ProcessSpec | undefined =>
  placed?.processes.find((spec) => spec.protocol === protocol.name);

const idsOf = (nodes: ProcessSpec['nodes'], network: Topology): readonly NodeId[] =>
  nodes === 'all' ? network.nodes.map(({ id }) => id) : nodes;

/** Merges two needs for the same lower layer into one process; lists, such as TCP's carried protocols, are joined. */
function joined(a: ProcessSpec, b: ProcessSpec): ProcessSpec {
  const both = Object.entries(b.config).map(([key, value]) => {
    const other = a.config[key];
    return [key, isList(value) && isList(other) ? [...new Set([...other, ...value])] : value] as const;
  });
  const nodes = a.nodes === 'all' || b.nodes === 'all' ? 'all' : [...new Set([...a.nodes, ...b.nodes])];
  return { ...a, nodes, config: { ...a.config, ...Object.fromEntries(both) } };
}

/** The processes, preceded by their lower layers. Settings in `run` override a lower layer's defaults. */
function withLowerLayers(
  specs: readonly ProcessSpec[],
  wanted: readonly Wanted[],
  network: Topology,
  registry: Registry,
): readonly ProcessSpec[] {
  const configOf = (at: number): JsonObject => ({
    ...defaultsOf(wanted[at]!.entry.settings, specs[at]!.config),
    ...specs[at]!.config,
  });
  const carried = wanted.flatMap(({ entry }, at) => entry.protocol.carriedProtocols?.(configOf(at)) ?? []);
  const isCarrier = (name: string): boolean =>
    registry.some(({ protocol }) => protocol.name === name && protocol.carriedProtocols);
  const lower = new Map<string, ProcessSpec>();
  specs.forEach((spec, at) => {
    for (const layer of wanted[at]!.entry.lowerLayers?.(configOf(at), idsOf(spec.nodes, network)) ?? []) {
      if (isCarrier(layer.protocol) && carried.includes(spec.protocol)) continue;
      const before = lower.get(layer.protocol);
      lower.set(layer.protocol, before ? joined(before, layer) : layer);
    }
  });
  const layers = [...lower.values()].map((layer): ProcessSpec => {
    const own = wanted.find(({ entry }) => entry.protocol.name === layer.protocol);
    return own ? { ...layer, nodes: own.on ?? layer.nodes, config: { ...layer.config, ...own.config } } : layer;
  });
  return [...layers, ...specs.filter(({ protocol }) => !lower.has(protocol))];
}

export type Running = Partial<Omit<Placed, 'processes' | 'parameters'>> & {
  readonly processes: readonly ProcessSpec[];
  readonly parameters: readonly Parameter[];
  /** The family of the highest protocol. */
  readonly family: string | undefined;
  readonly warnings: readonly ProtocolWarning[];
};

/** A parameter `PROTOCOL.SETTING` for each setting that is given, that the placement offers, or that code declares. */
function draftsOf({ name, entry, config }: Wanted, placed: Placed | undefined): readonly ParameterDraft[] {
  const offered = (placed?.parameters ?? []).flatMap(({ sets }) => sets.map((set) => set.config));
  const declared = entry.code ? Object.keys(entry.settings).filter((key) => !entry.settings[key]!.isAdded) : [];
  return [...new Set([...offered, ...declared, ...Object.keys(config)])].map((key) => ({
    name: pathName([name, key]),
    sets: [{ protocol: entry.protocol.name, config: key }],
  }));
}

/** Without a placement, a protocol has only the roles that the document gives to nodes. */
function roleWarnings({ name: protocol, placement, entry, config }: Wanted): readonly ProtocolWarning[] {
  const roles = Object.keys(entry.settings).filter((key) => entry.settings[key]!.type === 'node');
  const isIdle = !placement && !entry.code && roles.length > 0 && !roles.some((key) => key in config);
  return isIdle ? [{ key: 'warning.no-roles', args: { protocol, roles } }] : [];
}

/** Routing lies below carriers such as TCP, and carriers below the rest. */
const heightOf = ({ placement, entry }: Wanted): number =>
  placement?.routes ? 0 : entry.protocol.carriedProtocols ? 1 : 2;

export function readRun(
  reader: Reader,
  value: Json | undefined,
  names: Names,
  network: Topology,
  registry: Registry,
): Running {
  const exact = isExact(value);
  const written = readWanted(reader, value, names, registry);
  const wanted = exact ? written : written.toSorted((a, b) => heightOf(a) - heightOf(b));
  const placed = wanted.map((each) => (exact ? undefined : placedOf(reader, each, network, wanted.length === 1)));
  const specs = wanted.map(({ entry, on, config, cluster }, at): ProcessSpec => {
    const own = ownSpec(placed[at], entry);
    const usual = { ...(!exact && entry.shortDefaults), ...own?.config };
    return {
      protocol: entry.protocol.name,
      nodes: on ?? own?.nodes ?? 'all',
      config: { ...usual, ...config },
      ...(cluster && { cluster }),
    };
  });
  const layered = exact ? specs : withLowerLayers(specs, wanted, network, registry);
  wanted.forEach(({ entry, path }, at) => {
    const spec = exact ? specs[at] : layered.find(({ protocol }) => protocol === entry.protocol.name);
    checkBounds(reader, entry.settings, spec?.config ?? {}, path);
  });
  const highest = wanted.findLastIndex(({ entry }) => entry.protocol.name === layered.at(-1)?.protocol);
  const family = wanted[highest]?.entry.family;
  if (exact || wanted.length === 0) return { processes: specs, parameters: [], family, warnings: [] };
  const routes = wanted.some(({ placement }) => placement?.routes);
  const processes = [...(routes ? [] : routingIfNeeded(network)), ...layered];
  const drafts = wanted.flatMap((each, at) => draftsOf(each, placed[at]));
  const settings = new Map(registry.map((entry) => [entry.protocol.name, entry.settings]));
  const parameters = completeParameters(drafts, processes, settings);
  return { ...placed[highest], processes, parameters, family, warnings: roleWarnings(wanted[highest]!) };
}
