/** The values of a short form that can be set by name, such as `api.count` or `links.latency`. */
import type { Registry } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { defaultsOf, type Setting, type Settings } from '../../../core/model/setting.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { STORE } from '../../../protocols/shared/layers/served-store.ts';
import { partKinds } from '../../../protocols/systems/parts/kinds.ts';
import { clientKeys, clientsObject } from './clients.ts';
import { linksObject, linkValues, SHAPES } from './links.ts';
import { listPartValues, readPartValue, withPartValue, type PartValue } from './part-targets.ts';
import { itemsOf, omitted, Reader, partObjectOf, mapValues } from './reader.ts';
import { entriesOfRun, isExact, runnablesOf } from './run.ts';
import { withPartSetting } from './step-settings.ts';
import { readValue } from './values.ts';

/** A value of the source that can be set by name. */
export type Target = {
  readonly shape: Setting;
  readonly key: string;
  /** The value in the scenario; null where there is no single one. */
  readonly present: Json;
  /** The default of the parameter that is made for this setting. */
  readonly usual?: Json;
  readonly set: (document: JsonObject, value: Json) => JsonObject;
};

function withValue(object: JsonObject, [key = '', ...rest]: readonly string[], value: Json): JsonObject {
  return { ...object, [key]: rest.length === 0 ? value : withValue(objectIn(object[key]), rest, value) };
}

export function targetsAt(
  prefix: string,
  settings: Settings,
  values: JsonObject | null,
  set: (key: string) => Target['set'],
): [string, Target][] {
  const defaults = defaultsOf(settings, values ?? {});
  return Object.entries(settings).map(([key, shape]) => [
    `${prefix}${key}`,
    { shape, key, present: values && (values[key] ?? defaults[key]!), usual: defaults[key]!, set: set(key) },
  ]);
}

/** A value for all links replaces the values of regions and of single links. */
function withLinkValue(document: JsonObject, path: readonly string[], value: Json): JsonObject {
  const written = document['links'];
  const links = Array.isArray(written) && 'parts' in document ? { pairs: written } : objectIn(linksObject(written));
  const without = (values: Json): Json => {
    if (!isObject(values)) return Array.isArray(values) ? values.map(without) : values;
    return mapValues(omitted(values, path), without);
  };
  return { ...document, links: withValue(path.length === 1 ? objectIn(without(links)) : links, path, value) };
}

function withRunValue(document: JsonObject, name: string, key: string, value: Json): JsonObject {
  const { run } = document;
  if (isExact(run)) {
    const items = itemsOf(run, []).map(([item]) => (typeof item === 'string' ? { [item]: {} } : objectIn(item)));
    return { ...document, run: items.map((item) => (name in item ? withValue(item, [name, key], value) : item)) };
  }
  const entries = Object.fromEntries(entriesOfRun(run).map(([each, given]) => [each, given ?? {}]));
  return { ...document, run: withValue(entries, [name, key], value) };
}

function runTargets({ processes }: Scenario, document: JsonObject, registry: Registry): [string, Target][] {
  const runnables = runnablesOf(registry);
  const named = entriesOfRun(document['run'] ?? ('code' in document ? processes.at(-1)?.protocol : undefined)).map(
    ([name]) => name,
  );
  const covered = named.map((name) => runnables.get(name)?.entry.protocol.name);
  const lower =
    'parts' in document
      ? []
      : processes
          .filter(({ protocol, config }) => !covered.includes(protocol) && !config['servedBy'])
          .map(({ protocol }) => protocol);
  const of = (name: string, prefix: string) => {
    const entry = runnables.get(name)?.entry;
    const config = processes.find(({ protocol }) => protocol === entry?.protocol.name)?.config ?? {};
    return targetsAt(
      prefix,
      entry?.settings ?? {},
      config,
      (key) => (before, value) => withRunValue(before, name, key, value),
    );
  };
  // Where one protocol is named, its settings need no prefix.
  return [
    ...(named.length === 1 ? of(named[0]!, '') : []),
    ...[...lower, ...named].flatMap((name) => of(name, `${name}.`)),
  ];
}

const partIn = (document: JsonObject, name: string): JsonObject => partObjectOf(objectIn(document['parts'])[name]);

/** `scale` without a part's name is that of all clients. */
function partTargets(document: JsonObject): [string, Target][] {
  const withinPart = (before: JsonObject, name: string, path: PartValue['path'], value: Json): JsonObject => {
    const part = partIn(before, name);
    const changed =
      path.length === 1 ? withPartSetting(part, String(path[0]), value) : withPartValue(part, path, value);
    return withValue(before, ['parts', name], changed);
  };
  const names = Object.keys(objectIn(document['parts']));
  const clients = names.filter((name) => partIn(document, name)['is'] === 'clients');
  const own = names.flatMap((name) =>
    listPartValues(partIn(document, name)).map(({ name: inner, path, shape }): [string, Target] => {
      const [key, written] = [String(path.at(-1)), readPartValue(partIn(document, name), path)];
      const given = written === undefined ? shape.default : readValue(new Reader(), shape, written, path, null);
      return [
        `${name}.${inner}`,
        {
          shape,
          key,
          present: given ?? null,
          usual: given ?? shape.default,
          set: (before, value) => withinPart(before, name, path, value),
        },
      ];
    }),
  );
  const scale: Target = {
    shape: partKinds.clients.settings['scale']!,
    key: 'scale',
    present: 1,
    set: (before, value) => clients.reduce((changed, name) => withinPart(changed, name, ['scale'], value), before),
  };
  return clients.length > 0 ? [['scale', scale], ...own] : own;
}

/** A part's own `region` replaces its entries among `regions`. */
function regionTargets(document: JsonObject): [string, Target][] {
  const place = (before: JsonObject, name: string, region: Json): JsonObject => {
    let changed = withValue(before, ['parts', name], { ...partIn(before, name), region });
    for (const [each, written] of Object.entries(objectIn(before['regions']))) {
      const members = [written].flat();
      const others = members.filter((member) => member !== name);
      if (others.length < members.length) changed = withValue(changed, ['regions', each], others);
    }
    return changed;
  };
  const shape = { type: 'text', list: true, default: [] } as const;
  return Object.keys(objectIn(document['parts'])).map((name) => [
    `${name}.region`,
    { shape, key: 'region', present: null, set: (before, value) => place(before, name, value) },
  ]);
}

/** The counts among `nodes` and `regions`. */
function countTargets({ topology, processes }: Scenario, document: JsonObject): [string, Target][] {
  const servers = processes.find(({ config }) => config['servedBy'])?.config['servers'];
  const paths = ['nodes', 'regions'].flatMap((key) =>
    Object.entries(objectIn(document[key])).flatMap(([name, count]) =>
      typeof count === 'number' ? [[key, name]] : [],
    ),
  );
  const isCounted =
    typeof document['nodes'] === 'number' || !['nodes', 'regions', 'parts'].some((key) => key in document);
  return [...(isCounted ? [['nodes']] : []), ...paths].map((path) => [
    path.join('.'),
    {
      shape: { type: 'integer', default: 1, minimum: 1 },
      key: '',
      present:
        path[1] === undefined
          ? (Array.isArray(servers) ? servers : topology.nodes).length
          : objectIn(document[path[0]!])[path[1]]!,
      set: (before, value) => withValue(before, path, value),
    },
  ]);
}

/** `clients` is their number, and `clients.timeout` one of their settings. */
function clientTargets({ processes }: Scenario, document: JsonObject, registry: Registry): [string, Target][] {
  if (!('code' in document) || !registry.at(-1)?.takesAnyRequest) return [];
  const store = processes.find(({ protocol }) => protocol === STORE);
  const nodes = (store?.nodes.length ?? 0) - itemsOf(store?.config['servers'], []).length;
  return targetsAt('clients.', clientKeys, { ...store?.config, nodes }, (key) => (before, value) => ({
    ...before,
    clients: { ...clientsObject(before['clients']), [key]: value },
  })).map(([name, target]) => [name === 'clients.nodes' ? 'clients' : name, target]);
}

export function listTargets(scenario: Scenario, document: JsonObject, registry: Registry): ReadonlyMap<string, Target> {
  const ofLinks = (path: readonly string[], settings: Settings) =>
    targetsAt(
      `${['links', ...path].join('.')}.`,
      settings,
      null,
      (key) => (before, value) => withLinkValue(before, [...path, key], value),
    );
  return new Map([
    ...runTargets(scenario, document, registry),
    ...ofLinks([], { ...linkValues, shape: { type: 'text', choices: SHAPES, default: 'mesh' } }),
    ...ofLinks(['within'], linkValues),
    ...ofLinks(['between'], linkValues),
    ...countTargets(scenario, document),
    ...partTargets(document),
    ...regionTargets(document),
    ...clientTargets(scenario, document, registry),
  ]);
}
