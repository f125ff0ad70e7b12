/** The key `parts`: a system of clients, services, stores and brokers. */
import { defaultsOf } from '../../../core/model/setting.ts';
import { rangeOfSetting } from '../../../core/model/parameter.ts';
import type { Parameter } from '../../../core/model/scenario.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { listCallsInSteps } from '../../../protocols/systems/parts/calls.ts';
import { compose, type Composition, type Transport } from '../../../protocols/systems/parts/compose.ts';
import { kindNames, partKinds, retriesElsewhere, type KindName } from '../../../protocols/systems/parts/kinds.ts';
import { callersOf, endOf, instancesOf, numberOf, type Part } from '../../../protocols/systems/parts/part.ts';
import { NODES_MAX } from '../../graphs/limits.ts';
import { readEndpoints, readMix, type ReadEnd } from './endpoints.ts';
import { placeInRegion, type Names } from './nodes.ts';
import { readAutoscaling, readCurve, readRequests, readWork } from './part-values.ts';
import { isList, itemsOf, type Path, type Reader } from './reader.ts';
import { listUpdated } from './rolling-restart.ts';
import { checkBounds, readSettings } from './values.ts';

export const PARTS_MAX = 100;
/** The number of each kind's first settings that become parameters, besides those that are given. */
const OFFERED = 3;

export type System = Composition & {
  readonly parts: readonly Part[];
  readonly written: JsonObject;
  readonly transport: Transport;
};

/** Expands each setting whose value is more than a number into the plain settings that it defines. */
function readStructured(
  reader: Reader,
  is: KindName,
  given: JsonObject,
  path: Path,
): { readonly [key: string]: JsonObject } {
  const { work, rate, count, trace } = given;
  return {
    ...(isObject(work) && 'work' in partKinds[is].settings && { work: readWork(reader, work, [...path, 'work']) }),
    ...(isList(rate) && is === 'clients' && { rate: readCurve(reader, rate, [...path, 'rate']) }),
    ...(typeof trace === 'string' && is === 'clients' && { trace: readRequests(reader, trace, [...path, 'trace']) }),
    ...(isObject(count) && is === 'service' && { count: readAutoscaling(reader, count, [...path, 'count']) }),
  };
}

export function readPart(
  reader: Reader,
  name: string,
  written: Json,
  known: readonly string[],
  path: Path = ['parts', name],
): Part | undefined {
  const given = typeof written === 'string' ? { is: written } : reader.object(written, path);
  const is = reader.choice(given['is'], [...path, 'is'], kindNames);
  if (is === undefined) return undefined;
  const kind = partKinds[is];
  const arrows = Object.keys(kind.arrows);
  const structured = readStructured(reader, is, given, path);
  const others = [
    'is',
    'region',
    ...arrows,
    ...(kind.hasSteps ? ['endpoints', 'steps'] : []),
    ...Object.keys(structured),
  ];
  const settings = Object.assign(
    readSettings(reader, kind.settings, given, path, null, others),
    ...Object.values(structured),
  );
  if (reader.isLegacy) Object.assign(settings, legacySettings(is, settings));
  checkBounds(reader, kind.settings, settings, path);
  const readEnd: ReadEnd = (item, at) => {
    const end = reader.name(item, at);
    return end === undefined || known.includes(endOf(end).part) ? end : reader.unknownName(endOf(end).part, at, known);
  };
  const readEnds = (arrow: string): readonly string[] =>
    itemsOf(given[arrow], [...path, arrow]).flatMap(([item, at]) => readEnd(item, at) ?? []);
  const { calls: mix } = given;
  const endpoints =
    is === 'clients' && isObject(mix)
      ? readMix(
          reader,
          mix,
          [...path, 'calls'],
          readEnd,
          readEnds('publishes').map((publish) => ({ publish })),
        )
      : kind.hasSteps && ('endpoints' in given || 'steps' in given) && readEndpoints(reader, given, path, readEnd);
  if (!endpoints) return { name, is, settings, ...Object.fromEntries(arrows.map((arrow) => [arrow, readEnds(arrow)])) };
  const steps = endpoints.flatMap((endpoint) => endpoint.steps);
  const calls = [...new Set(listCallsInSteps(steps).map(({ to }) => to))];
  const publishes = [...new Set(steps.flatMap((step) => ('publish' in step ? step.publish : [])))];
  return {
    name,
    is,
    settings,
    endpoints,
    calls,
    publishes,
    consumes: arrows.includes('consumes') ? readEnds('consumes') : [],
  };
}

/** The parts as they are written, whether or not they make a system that runs. */
export function listParts(reader: Reader, form: JsonObject): readonly Part[] {
  const [written, updated] = [Object.entries(reader.object(form['parts'], ['parts'])), listUpdated(form['events'])];
  if (written.length > PARTS_MAX) {
    reader.refuse(['parts'], 'value.too-many', { count: written.length, maximum: PARTS_MAX });
  }
  const known = written.map(([name]) => name);
  const read = written.flatMap(([name, given]) => readPart(reader, name, given, known) ?? []);
  return read.map((part) =>
    updated.includes(part.name) ? { ...part, isUpdated: true, spare: countSpare(reader, read, part) } : part,
  );
}

/** Beyond this many instances that are still terminating, an update waits for their nodes. */
const TERMINATING_MAX = 10;

/** The settings by which a part behaves as it did in release 1.0.0. */
function legacySettings(is: Part['is'], settings: Part['settings']): Part['settings'] {
  if (is === 'balancer' && retriesElsewhere(settings)) return { retryAt: 'any' };
  if (is === 'database' && Number(settings['count']) > 1 && settings['readFrom'] !== 'replicas') {
    return { readFrom: 'any' };
  }
  return is === 'rabbitmq' ? { republish: true } : {};
}

/** A new instance does not wait for an old one to exit, so it needs another node. `weights` fix the number of nodes. */
function countSpare(reader: Reader, parts: readonly Part[], part: Part): number {
  const surge = numberOf(part, 'maxSurge') || 0;
  const isFixed = reader.isLegacy || callersOf(parts, part).some(({ settings }) => 'weights' in settings);
  return surge === 0 || isFixed ? surge : Math.max(surge, Math.min(numberOf(part, 'count'), TERMINATING_MAX));
}

/**
 * Reads the parts, and adds their nodes to `names`.
 * @returns undefined after an error; then each part's name still stands for a node, so that no further errors follow
 */
export function readParts(reader: Reader, form: JsonObject, names: Names, transport: Transport): System | undefined {
  const [value, errors] = [form['parts'], reader.findings.length];
  const parts = listParts(reader, form);
  const composed = reader.findings.length === errors ? compose(parts, transport) : { problems: [] };
  if ('problems' in composed) {
    for (const { part, at, key, args } of composed.problems) {
      const place = [at, 'endpoints', 'steps'].find((each) => each !== null && each in objectIn(objectIn(value)[part]));
      reader.report(at === null ? ['parts', part] : ['parts', part, place ?? at], key, args);
    }
    for (const name of Object.keys(objectIn(value))) names.add({ id: name, label: name }, ['parts', name]);
    names.isIncomplete = true;
    return undefined;
  }
  if (composed.nodes.length > NODES_MAX) {
    reader.refuse(['parts'], 'value.too-many', { count: composed.nodes.length, maximum: NODES_MAX });
  }
  for (const { id, part } of composed.nodes) names.add({ id, label: id }, ['parts', part]);
  for (const part of parts) {
    // A fault of a whole part spares the control plane that is to restart it.
    const nodes = part.settings['restartBackOff'] ? instancesOf(part) : nodesOf(composed, part.name);
    if (!nodes.includes(part.name)) names.addGroup(part.name, nodes, ['parts', part.name]);
  }
  return { ...composed, parts, written: objectIn(value), transport };
}

const nodesOf = ({ nodes }: Composition, name: string): readonly NodeId[] =>
  nodes.flatMap(({ id, part }) => (part === name ? [id] : []));

/**
 * `region: eu`, or a list of regions over which the instances are spread in turn. Their monitor or control plane is
 * then in none: it stands for a quorum, which outlives any one region.
 */
export function readPartRegions(reader: Reader, document: JsonObject, names: Names, system?: System): void {
  const declared = Object.keys(objectIn(document['regions']));
  for (const [name, part] of Object.entries(objectIn(document['parts']))) {
    const path = ['parts', name, 'region'];
    const regions = itemsOf(objectIn(part)['region'], path).flatMap(([item, at]) => {
      const region = reader.name(item, at);
      const isUnknown = region !== undefined && declared.length > 0 && !declared.includes(region);
      return (isUnknown ? reader.unknownName(region, at, declared) : region) ?? [];
    });
    if (regions.length === 0) continue;
    const nodes = system ? nodesOf(system, name) : names.list(name, path);
    const spread = new Set(regions).size > 1 && !reader.isLegacy && system?.parts.find((each) => each.name === name);
    const placed = spread ? instancesOf(spread) : nodes;
    for (const id of placed) placeInRegion(reader, names, regions[nodes.indexOf(id) % regions.length]!, [id], path);
  }
}

export function partParameters({ parts, written }: System): readonly Parameter[] {
  return parts.flatMap(({ name: part, is, settings: given, endpoints }) => {
    const { settings } = partKinds[is];
    const defaults = defaultsOf(settings, given);
    return Object.keys(settings).flatMap((key, at): Parameter[] => {
      if (endpoints && key === 'work') return [];
      const isStructured =
        typeof objectIn(written[part])[key] === 'object' && !('list' in settings[key]!) && key !== 'trace';
      const range = (at < OFFERED || key in given || key === 'trace') && !isStructured && rangeOfSetting(settings, key);
      return range ? [{ ...range, name: `${part}.${key}`, default: given[key] ?? defaults[key]!, sets: [] }] : [];
    });
  });
}
