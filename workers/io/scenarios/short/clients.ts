/** The key `clients`: the clients of the key-value store, in front of an algorithm that answers them. */
import type { Registry } from '../../../core/model/protocol.ts';
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { kvSettings } from '../../../protocols/consensus/public.ts';
import { STORE } from '../../../protocols/shared/layers/served-store.ts';
import type { Names } from './nodes.ts';
import { omitted, type Reader } from './reader.ts';
import { readSettings } from './values.ts';

const { interval, start, count, keys, gets, puts, compareAndSets, timeout, attempts } = kvSettings;

export const clientKeys = {
  nodes: { type: 'integer', default: 2, minimum: 0, maximum: 100 },
  interval: { ...interval, default: 100 * MILLISECOND },
  start,
  count,
  keys,
  gets,
  puts,
  compareAndSets,
  timeout,
  attempts,
} as const satisfies Settings;

/** `clients: 3` is short for `clients: { nodes: 3 }`. */
export function clientsObject(value: Json | undefined): JsonObject {
  return isObject(value) ? value : value === undefined ? {} : { nodes: value };
}

export type Clients = { readonly nodes: readonly NodeId[]; readonly config: JsonObject };

/** Adds the nodes `c1`, `c2`, … */
export function readClients(reader: Reader, value: Json | undefined, names: Names): Clients | undefined {
  if (value === undefined) return undefined;
  const given = readSettings(reader, clientKeys, clientsObject(value), ['clients'], null);
  const { nodes = clientKeys.nodes.default } = given;
  if (nodes === 0) return undefined;
  const config = { interval: clientKeys.interval.default, ...omitted(given, ['nodes']) };
  return { nodes: names.addCounted('c', nodes, ['clients']), config };
}

/** The algorithm, which is the last process, stays off the clients' nodes; below it runs the store's protocol. */
export function withClients(
  reader: Reader,
  processes: readonly ProcessSpec[],
  clients: Clients | undefined,
  names: Names,
  registry: Registry,
): readonly ProcessSpec[] {
  if (!clients) return processes;
  const own = processes.at(-1);
  if (!own || !registry.some(({ protocol, takesAnyRequest }) => takesAnyRequest && protocol.name === own.protocol)) {
    return reader.report(['clients'], 'code.no-request') ?? processes;
  }
  const all = own.nodes === 'all' ? names.nodes.map(({ id }) => id) : own.nodes;
  const servers = all.filter((node) => !clients.nodes.includes(node));
  const config = { servers, servedBy: own.protocol, sessions: false, reads: 'log', ...clients.config };
  const store = { protocol: STORE, nodes: [...servers, ...clients.nodes], config };
  return [...processes.slice(0, -1), store, { ...own, nodes: servers }];
}
