/** Instances are numbered without gaps. So when one is removed, the later ones move up, with all that names them. */
import type { Renumbered } from '../../core/model/retarget.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../core/util/json.ts';
import { lookUp } from '../../core/util/names.ts';
import type { ShortForm } from '../../core/contract/types.ts';
import { mapValues } from './short/reader.ts';

type Instance = ShortForm['instances'][number];

/** The keys under which a list of names is the two ends of a link. */
const LINK_KEYS = ['cut', 'restore', 'heal', 'set-link', 'add-link', 'remove-link', 'links', 'pairs', 'ends'];

/** The N of the id `PART-N`. NaN for a single instance, a monitor and a control plane. */
export const numberOf = ({ id, part }: Instance): number => Number(/-(\d+)$/.exec(id.slice(part.length))?.[1]);

/** An instance's id after its part has lost the numbers `gone`. Empty if the instance itself goes. */
function newIdOf(instance: Instance, gone: readonly number[], { document, kinds }: ShortForm): string {
  const part = (document['parts'] as JsonObject)[instance.part] as JsonObject;
  const count = part[kinds.find(({ name }) => name === part['is'])?.countedBy ?? 'count'];
  const isSingle = (isObject(count) ? count['max'] : count) === 1;
  const old = numberOf(instance);
  // A single server has no monitor.
  if (!old) return isSingle ? '' : instance.id;
  if (gone.includes(old)) return '';
  const number = old - gone.filter((each) => each < old).length;
  return instance.id.replace(/-\d+$/, isSingle && number === 1 ? '' : `-${number}`);
}

/** Maps each id that changes to its new one, or to "" if it goes. `form` has the old instances but the new counts. */
export function renumber(form: ShortForm, removed: readonly Instance[], links: readonly LinkSpec[]): Renumbered {
  const ids = new Map<string, string>();
  for (const instance of form.instances) {
    const gone = removed.filter(({ part }) => part === instance.part).map(numberOf);
    const id = gone.length === 0 || instance.isControlPlane ? instance.id : newIdOf(instance, gone, form);
    if (id !== instance.id) ids.set(instance.id, id);
  }
  for (const { region } of removed) {
    const isEmpty = form.instances.every((each) => each.region !== region || ids.get(each.id) === '');
    if (region !== null && isEmpty) ids.set(region, '');
  }
  for (const link of links) {
    const ends = link.ends.map((end) => ids.get(end) ?? end);
    if (ends.includes('')) ids.set(link.id, '');
    else if (link.id === link.ends.join('-')) ids.set(link.id, ends.join('-'));
  }
  return Object.fromEntries(ids);
}

/** A value with the new ids. Undefined if it is about something that is removed. */
function withNewIds(value: Json, key: string, ids: Renumbered, nodes: readonly NodeId[]): Json | undefined {
  if (typeof value === 'string') return lookUp(ids, value) === '' ? undefined : (lookUp(ids, value) ?? value);
  if (isObject(value)) {
    const entries = Object.entries(value).map(([name, inner]) => [name, withNewIds(inner, name, ids, nodes)]);
    const left = entries.filter(([, inner]) => inner !== undefined);
    // An event or a link goes as a whole, and a section loses only its entry.
    return left.length === entries.length || (['', 'links', 'opening', 'suggestion'].includes(key) && !value['ends'])
      ? Object.fromEntries(left)
      : undefined;
  }
  if (!Array.isArray(value)) return value;
  const left = value.map((item) => withNewIds(item, key, ids, nodes)).filter((item) => item !== undefined);
  const losesEnd = LINK_KEYS.includes(key) && value.some((item) => nodes.includes(item) && lookUp(ids, item) === '');
  return losesEnd || (left.length === 0 && value.length > 0) ? undefined : left;
}

/** Instances take their part's regions in turn, so those that move up need their regions written out. */
function keepRegions(part: Json, instances: readonly Instance[], ids: Renumbered): Json {
  if (!isObject(part) || !Array.isArray(part['region'])) return part;
  const given = part['region'];
  const placed = instances.slice(0, instances.findLastIndex(numberOf) + 1);
  const region = placed.flatMap(({ id }, at) => (lookUp(ids, id) === '' ? [] : given[at % given.length]));
  return region.every((each, at) => each === given[at % given.length]) ? part : { ...part, region };
}

export function renumberDocument({ document, instances }: ShortForm, ids: Renumbered): JsonObject {
  const nodes = instances.map(({ id }) => id);
  const { parts, regions } = document;
  const instancesOf = (name: string) => instances.filter(({ part }) => part === name);
  return {
    ...(withNewIds({ ...document, parts: {} }, '', ids, nodes) as JsonObject),
    parts: mapValues(objectIn(parts), (part, name) => keepRegions(part, instancesOf(name), ids)),
    ...(isObject(regions) && { regions: mapValues(regions, (members) => withNewIds(members, '', ids, nodes) ?? []) }),
  };
}
