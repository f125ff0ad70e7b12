/** Instances are numbered without gaps. So when one is removed, the later ones move up, with all that names them. */
import type { Renumbered } from '../../../workers/core/model/retarget.ts';
import type { LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import { isObject, type Json, type JsonObject } from '../../../workers/core/util/json.ts';
import { lookUp } from '../../../workers/core/util/names.ts';
import type { ShortForm } from '../../../workers/service/contract.ts';

type Instance = ShortForm['instances'][number];

/** The keys under which a list of names is the two ends of a link. */
const LINK_KEYS = ['cut', 'restore', 'heal', 'set-link', 'add-link', 'remove-link', 'links', 'pairs', 'ends'];

/** NaN for a single instance, a monitor and a control plane. */
export const numberOf = ({ id, part }: Instance): number => Number(/-(\d+)$/.exec(id.slice(part.length))?.[1]);

/** @param form the old instances, and the document with the new counts */
export function renumber(form: ShortForm, removed: readonly Instance[], links: readonly LinkSpec[]): Renumbered {
  const ids = new Map<string, string>();
  for (const instance of form.instances.filter(numberOf)) {
    const gone = removed.filter(({ part }) => part === instance.part).map(numberOf);
    if (gone.length === 0) continue;
    const { brokers, count = brokers } = (form.document['parts'] as JsonObject)[instance.part] as JsonObject;
    const number = numberOf(instance) - gone.filter((each) => each < numberOf(instance)).length;
    const isSingle = number === 1 && (isObject(count) ? count['max'] : count) === 1;
    const id = gone.includes(numberOf(instance)) ? '' : instance.id.replace(/-\d+$/, isSingle ? '' : `-${number}`);
    if (id !== instance.id) ids.set(instance.id, id);
  }
  for (const link of links) {
    const ends = link.ends.map((end) => ids.get(end) ?? end);
    if (ends.includes('')) ids.set(link.id, '');
    else if (link.id === link.ends.join('-')) ids.set(link.id, ends.join('-'));
  }
  return Object.fromEntries(ids);
}

/** A value with the new ids. Undefined if it is about something that is removed. */
function follow(value: Json, key: string, ids: Renumbered, nodes: readonly NodeId[]): Json | undefined {
  if (typeof value === 'string') return lookUp(ids, value) === '' ? undefined : (lookUp(ids, value) ?? value);
  if (isObject(value)) {
    const entries = Object.entries(value).map(([name, inner]) => [name, follow(inner, name, ids, nodes)]);
    const left = entries.filter(([, inner]) => inner !== undefined);
    // An event or a link goes as a whole, and a section loses only its entry.
    return left.length === entries.length || (['', 'links', 'opening'].includes(key) && !value['ends'])
      ? Object.fromEntries(left)
      : undefined;
  }
  if (!Array.isArray(value)) return value;
  const left = value.map((item) => follow(item, key, ids, nodes)).filter((item) => item !== undefined);
  const losesEnd = LINK_KEYS.includes(key) && value.some((item) => nodes.includes(item) && lookUp(ids, item) === '');
  return losesEnd || (left.length === 0 && value.length > 0) ? undefined : left;
}

/** Instances take their part's regions in turn, so those that move up need their regions written out. */
function keepRegions(part: Json, instances: readonly Instance[], ids: Renumbered): Json {
  if (!isObject(part) || !Array.isArray(part['region'])) return part;
  const given = part['region'];
  const region = instances.flatMap(({ id }, at) => (lookUp(ids, id) === '' ? [] : given[at % given.length]));
  return region.every((each, at) => each === given[at % given.length]) ? part : { ...part, region };
}

const mapValues = (object: Json, change: (value: Json, key: string) => Json): JsonObject =>
  Object.fromEntries(Object.entries(object as JsonObject).map(([key, value]) => [key, change(value, key)]));

export function renumberDocument({ document, instances }: ShortForm, ids: Renumbered): JsonObject {
  const nodes = instances.map(({ id }) => id);
  const { parts = {}, regions } = document;
  const instancesOf = (name: string) => instances.filter(({ part }) => part === name);
  return {
    ...(follow({ ...document, parts: {} }, '', ids, nodes) as JsonObject),
    parts: mapValues(parts, (part, name) => keepRegions(part, instancesOf(name), ids)),
    ...(isObject(regions) && { regions: mapValues(regions, (members) => follow(members, '', ids, nodes) ?? []) }),
  };
}
