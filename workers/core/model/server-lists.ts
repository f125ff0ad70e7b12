/** A balancer's settings that list its servers, by position or by name, follow the edits of those servers. */
import { readCount } from './quantity.ts';
import { isSameJson } from '../util/canonical.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../util/json.ts';

const NAMING = ['backups', 'draining'];
export const SERVER_LISTS = ['weights', 'maxFails', 'failTimeout', 'serverLimits', ...NAMING];

type Server = { readonly part: string; readonly id: string };

/** What comparing two documents does not show. */
type Changes = {
  readonly newName?: (part: string) => string;
  /** The ids of removed instances. Without them, a part that shrinks loses its last ones. */
  readonly removed?: readonly string[];
};

const listOf = (value: Json | undefined): readonly Json[] => [value ?? []].flat();
const partIn = (document: JsonObject, name: string): JsonObject => objectIn(objectIn(document['parts'])[name]);

function listServers(document: JsonObject, balancer: JsonObject): readonly Server[] {
  return [...new Set(listOf(balancer['calls']).map(String))].flatMap((part) => {
    const { count = 1 } = partIn(document, part);
    const length =
      readCount(
        listOf(isObject(count) ? count['max'] : count)
          .map(String)
          .join(),
      ) ?? 1;
    return Array.from({ length }, (_, at) => ({ part, id: length === 1 ? part : `${part}-${at + 1}` }));
  });
}

/** The value of a server that a list by position has none for. A new server's weight is the smallest that counts. */
function valueBeyond(key: string, values: readonly Json[], { requestsMax = 0 }: JsonObject): Json {
  if (key === 'serverLimits') return requestsMax;
  if (key !== 'weights') return values.at(-1)!;
  const positive = values.map(Number).filter((weight) => weight > 0);
  return positive.length > 0 ? Math.min(...positive) : 1;
}

/**
 * A list by position for the servers of `now`. A new instance gets the value of its part's last one.
 * @param moved what each earlier server has become
 */
function moveValues(
  key: string,
  balancer: JsonObject,
  moved: readonly (Server | undefined)[],
  now: readonly Server[],
): readonly Json[] {
  const values = listOf(balancer[key]);
  const isForAll = values.length <= (key === 'maxFails' || key === 'failTimeout' ? 1 : 0);
  const isWrong = key === 'weights' && values.length !== moved.length;
  // As many servers as before are the same ones, perhaps under new names.
  if (isForAll || isWrong || now.length === moved.length) return values;
  return now.map((server) => {
    const at = moved.includes(server)
      ? moved.indexOf(server)
      : moved.findLastIndex((each) => each?.part === server.part);
    return values[at] ?? valueBeyond(key, values, balancer);
  });
}

function followServers(before: JsonObject, after: JsonObject, name: string, changes: Changes): JsonObject {
  const { newName = (part) => part, removed = [] } = changes;
  const [was, balancer] = [partIn(before, name), partIn(after, newName(name))];
  const [old, now] = [listServers(before, was), listServers(after, balancer)];
  const moved = old.map((server) => {
    const at = old.filter(({ part, id }) => part === server.part && !removed.includes(id)).indexOf(server);
    return now.filter(({ part }) => part === newName(server.part))[at];
  });
  const moveName = (named: Json): Json[] => {
    const at = old.findIndex(({ part }) => part === named);
    if (at >= 0) return now.some(({ part }) => part === newName(old[at]!.part)) ? [newName(old[at]!.part)] : [];
    const instance = old.findIndex(({ id }) => id === named);
    return instance < 0 ? [named] : [moved[instance]?.id ?? []].flat();
  };
  return SERVER_LISTS.reduce((part, key) => {
    const listed = listOf(was[key]);
    // An edit of the list itself has the last word.
    if (!isSameJson(listed, listOf(part[key]))) return part;
    const list = NAMING.includes(key) ? listed.flatMap(moveName) : moveValues(key, was, moved, now);
    if (isSameJson(list, listed)) return part;
    const { [key]: written, ...rest } = part;
    return list.length === 0 ? rest : { ...part, [key]: Array.isArray(written) || list.length > 1 ? list : list[0]! };
  }, balancer);
}

/** The document `after` an edit, in which each server still has the weight, the limits and the role that it had `before`. */
export function withServerLists(before: JsonObject, after: JsonObject, changes: Changes = {}): JsonObject {
  return Object.keys(objectIn(before['parts']))
    .sort()
    .filter((name) => SERVER_LISTS.some((key) => key in partIn(before, name)))
    .reduce((document, name) => {
      const own = changes.newName?.(name) ?? name;
      const followed = followServers(before, document, name, changes);
      const parts = objectIn(document['parts']);
      return !isObject(parts[own]) || followed === parts[own]
        ? document
        : { ...document, parts: { ...parts, [own]: followed } };
    }, after);
}
