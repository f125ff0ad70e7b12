/** The rules by which Compose completes a file before it reads it: interpolation, and `extends` (compose-spec.io). */
import { isObject, objectIn, type Json, type JsonObject } from '../../core/util/json.ts';

/** Deeper defaults are left as they are written. */
const NESTING_MAX = 10;

/** `${REPLICAS:-3}` is 3, and `${A:-${B:-3}}` too: the environment is not known. Other variables stay as they are. */
export function withDefaults(text: string, depth = NESTING_MAX): string {
  const next = text.replace(/(?<!\$)\$\{\w+:?-((?:[^{}]|\{\w+\})*)\}/g, '$1');
  return next === text || depth === 0 ? text : withDefaults(next, depth - 1);
}

/** These are a mapping or a list of `NAME=VALUE`, and are merged by name. */
const BY_NAME = ['environment', 'labels', 'depends_on', 'networks'];
/** Lists of which the later one replaces the earlier. All others are joined. */
const REPLACED = ['command', 'entrypoint', 'test'];

function asMapping(value: Json): JsonObject {
  if (!Array.isArray(value)) return objectIn(value);
  const pairs = value.map((item: Json) => /^([^=]*)(?:=(.*))?$/s.exec(typeof item === 'string' ? item : '')!);
  return Object.fromEntries(pairs.map(([, name = '', text = null]) => [name, text]));
}

function merge(base: Json | undefined, own: Json, key: string): Json {
  if (base === undefined || REPLACED.includes(key)) return own;
  if (BY_NAME.includes(key)) return { ...asMapping(base), ...asMapping(own) };
  if (Array.isArray(base) && Array.isArray(own)) return [...new Set<Json>([...base, ...own])];
  if (!isObject(base) || !isObject(own)) return own;
  const merged = Object.entries(own).map(([name, value]) => [
    name,
    merge(Object.hasOwn(base, name) ? base[name] : undefined, value, name),
  ]);
  return { ...base, ...Object.fromEntries(merged) };
}

/** The service with what it takes from another of the file. An `extends` that cannot be followed stays, and is named. */
function extend(services: JsonObject, name: string, way: readonly string[]): Json {
  const { extends: from, ...own } = objectIn(services[name]);
  const { service = from, file } = objectIn(from);
  const isKnown = typeof service === 'string' && file === undefined && Object.hasOwn(services, service);
  if (!isKnown || way.includes(service) || way.length > NESTING_MAX) return services[name]!;
  return merge(extend(services, service, [...way, service]), own, '');
}

export function withExtended(document: Json): Json {
  const services = objectIn(objectIn(document)['services']);
  const extended = Object.keys(services).map((name) => [name, extend(services, name, [name])]);
  return extended.length === 0 ? document : { ...objectIn(document), services: Object.fromEntries(extended) };
}
