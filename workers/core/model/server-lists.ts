/** A balancer's settings that list its servers, by position or by name, follow the edits of those servers. */
import { readCount } from './quantity.ts';
import { isSameJson } from '../util/canonical.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../util/json.ts';

const NAMING = ['backups', 'draining'];
export const SERVER_LISTS = ['weights', ...NAMING];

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

/** A new server gets the weight of its part's last one, or else the smallest that takes requests. */
function moveWeights(
  weights: readonly Json[],
  old: readonly Server[],
  moved: readonly (Server | undefined)[],
  now: readonly Server[],
): Json[] {
  // As many servers as before are the same ones, perhaps under new names.
  if (weights.length !== old.length || now.length === old.length) return [...weights];
  const positive = weights.map(Number).filter((weight) => weight > 0);
  return now.map(
    (server) =>
      weights[moved.indexOf(server)] ??
      weights[moved.findLastIndex((each) => each?.part === server.part)] ??
      (positive.length > 0 ? Math.min(...positive) : 1),
  );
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
    const list = NAMING.includes(key) ? listed.flatMap(moveName) : moveWeights(listed, old, moved, now);
    if (isSameJson(list, listed)) return part;
    const { [key]: written, ...rest } = part;
    return list.length === 0 ? rest : { ...part, [key]: Array.isArray(written) || list.length > 1 ? list : list[0]! };
  }, balancer);
}

/** The document `after` an edit, in which each server still has the weight and the role that it had `before`. */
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
