/** Makes a node's work take ten times as long. Only services, caches, databases and a balancer's servers have work. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { NodeRecord } from '../../core/kernel/world.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { viewsOf } from '../lessons/facts.ts';
import type { Actions } from './failures.ts';

const FACTOR = 10;

/** Multiplies each work duration in a service's settings: means, percentiles, and those of steps. */
function withLongerWork(value: Json, key = ''): Json {
  if (typeof value === 'number') return key === 'work' || key === 'time' ? FACTOR * value : value;
  if (Array.isArray(value)) return value.map((item: Json) => withLongerWork(item));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, withLongerWork(inner, name)]));
}

const listIn = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);

function settingsOfService({ work, percentiles, endpoints }: JsonObject): readonly [JsonObject, JsonObject] {
  const ofWork = { work: work!, ...(listIn(percentiles).length > 0 && { percentiles: percentiles! }) };
  const usual = listIn(endpoints).length > 0 ? { endpoints: endpoints! } : ofWork;
  return [usual, withLongerWork(usual) as JsonObject];
}

function settingsOfServer({ servers, speeds }: JsonObject, node: string): readonly [JsonObject, JsonObject] {
  const usual = listIn(servers).map((_server, at) => Number(listIn(speeds)[at] ?? 1));
  const slow = usual.map((speed, at) => (listIn(servers)[at] === node ? speed / FACTOR : speed));
  return [{ speeds: usual }, { speeds: slow }];
}

/** @returns null for a node without work */
export function slowDown({ world }: Kernel, record: NodeRecord): Actions | null {
  const top = world.processes[record.processes.at(-1) ?? -1];
  if (!top || !isObject(top.config)) return null;
  const [node, process] = [record.spec.id, top.name];
  const kind = viewsOf(world, record).at(-1)?.glyph ?? '';
  const isService = process === 'service' && ['service', 'cache', 'database'].includes(kind);
  if (!isService && !(process === 'balance' && kind === 'server')) return null;
  const [usual, slow] = isService ? settingsOfService(top.config) : settingsOfServer(top.config, node);
  return {
    fail: [{ kind: 'configure', node, process, set: slow }],
    repair: [{ kind: 'configure', node, process, set: usual }],
  };
}
