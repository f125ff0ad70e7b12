/** Scenarios with other names for their nodes, links, topics, queues and keys. */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { joinNames, splitNames } from '../../core/util/names.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Setting } from '../../core/model/setting.ts';

/** A `word` is a topic or one of its levels, a queue, an exchange, a group, a key or a value. */
export type Named = 'node' | 'link' | 'word';
export type Rename = (name: string, named: Named, field?: string) => string;

/** Settings, and fields of settings, requests and interventions, by what they name. */
const fieldsOf: { readonly [Kind in Named]: readonly string[] } = {
  node: ['node', 'nodes', 'from', 'to', 'server', 'voters'],
  link: ['link', 'links'],
  word: [
    'keys',
    'key',
    'value',
    'expected',
    'name',
    'lock',
    'path',
    'topic',
    'topics',
    'filters',
    'output',
    'publishes',
    'subscribe',
    'group.id',
    'messageKeys',
    'subscriptions',
    'willTopic',
    'SUBSCRIBE',
    'exchange',
    'consume',
    'queue',
    'source',
    'destination',
    'routing_key',
    'x-dead-letter-exchange',
    'x-dead-letter-routing-key',
  ],
};

/** Between the levels of topics and paths stand `.` and `/`. Wildcards, `$share` and `%c` are no words. */
const word = /(?<![$%\w])\w[\w-]*/g;

function renamedIn(value: Json, field: string, rename: Rename, setting?: Setting): Json {
  if (Array.isArray(value)) return value.map((item: Json) => renamedIn(item, field, rename, setting));
  if (isObject(value)) return renamedFields(value, rename);
  if (typeof value !== 'string' || value === '') return value;
  if (setting?.type === 'text' && setting.between !== undefined) {
    return joinNames(
      splitNames(value, setting.between).map((node) => rename(node, 'node')),
      setting.between,
    );
  }
  if (setting ? setting.type === 'node' : fieldsOf.node.includes(field)) return rename(value, 'node');
  if (fieldsOf.link.includes(field)) return rename(value, 'link');
  return fieldsOf.word.includes(field) ? value.replace(word, (name) => rename(name, 'word', field)) : value;
}

function renamedFields(object: JsonObject, rename: Rename): JsonObject {
  return Object.fromEntries(Object.entries(object).map(([field, value]) => [field, renamedIn(value, field, rename)]));
}

/** Labels are the new ids. Parameters are left out: their values stand in the settings. */
export function renamed(scenario: Scenario, registry: Registry, rename: Rename): Scenario {
  const node = (id: string): string => rename(id, 'node');
  const settingsOf = (name: string) => registry.find(({ protocol }) => protocol.name === name)!.settings;
  const configOf = (protocol: string, config: JsonObject): JsonObject => {
    const settings = settingsOf(protocol);
    return Object.fromEntries(
      Object.entries(config).map(([name, value]) => [name, renamedIn(value, name, rename, settings[name])]),
    );
  };
  /** Topics, queues and keys that a scenario leaves to the defaults get other names too. */
  const wordsByDefault = (protocol: string): JsonObject => {
    const naming = Object.entries(settingsOf(protocol)).filter(([name]) =>
      [...fieldsOf.word, 'definitions'].includes(name),
    );
    return Object.fromEntries(naming.map(([name, setting]) => [name, setting.default]));
  };
  const { topology, processes, workload, interventions, opening, runs: _runs, source: _source, ...rest } = scenario;
  return {
    ...rest,
    topology: {
      nodes: topology.nodes.map(({ name: _name, ...spec }) => ({ ...spec, id: node(spec.id), label: node(spec.id) })),
      links: topology.links.map((spec) => ({
        ...spec,
        id: rename(spec.id, 'link'),
        ends: [node(spec.ends[0]), node(spec.ends[1])],
      })),
    },
    processes: processes.map(({ protocol, nodes, config }) => ({
      protocol,
      nodes: nodes === 'all' ? nodes : nodes.map(node),
      config: configOf(protocol, { ...wordsByDefault(protocol), ...config }),
    })),
    parameters: [],
    workload: workload.map((one) => ({ ...one, node: node(one.node), request: renamedIn(one.request, '', rename) })),
    interventions: interventions.map((one) => {
      const set = one.do.kind === 'configure' && { set: configOf(one.do.process, one.do.set) };
      return { ...one, do: { ...(renamedFields(one.do, rename) as typeof one.do), ...set } };
    }),
    opening: {
      time: opening.time,
      speed: opening.speed,
      ...(opening.select !== undefined && { select: node(opening.select) }),
    },
  };
}
