/**
 * Vhosts, exchanges, queues, bindings and policies, from RabbitMQ's definitions file. A value that RabbitMQ would
 * refuse counts as unset; `warnings/file.ts` names it.
 */
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import { grouped } from '../../../../core/util/list.ts';
import { listOf, nameOf, textOf, vhostOf } from './file.ts';
import { isForeign, keyOf, overflows, queueTypes, type Overflow, type QueueType, type Version } from './keys.ts';
import { DEFAULT_VHOST, qualified } from './names.ts';
import { policiesFor, policiesOf, type Policy } from './policies.ts';

/** The settings from which definitions follow. */
export type Source = {
  readonly definitions: Json;
  readonly version: Version;
  readonly default_queue_type: QueueType;
  readonly brokers: readonly NodeId[];
};

/** A queue's effective arguments and policies; null: unset. Names are `qualified`, except `deadExchange`. */
export type QueueRules = {
  readonly name: string;
  readonly vhost: string;
  /** The node on which a classic queue lives. */
  readonly home: NodeId;
  readonly durable: boolean;
  readonly quorum: boolean;
  readonly arguments: JsonObject;
  readonly messageTtl: Nanoseconds | null;
  /** Queue TTL: the queue is deleted after this time without use. */
  readonly expires: Nanoseconds | null;
  readonly maxLength: number | null;
  readonly maxBytes: number | null;
  readonly overflow: Overflow | null;
  readonly deadExchange: string | null;
  readonly deadKey: string | null;
  readonly maxPriority: number;
  /** Negative: no limit. */
  readonly deliveryLimit: number | null;
  readonly single: boolean;
};
export type Exchange = {
  readonly name: string;
  readonly type: string;
  readonly internal: boolean;
  readonly alternate: string | null;
};
export type Binding = {
  readonly source: string;
  readonly destination: string;
  readonly toExchange: boolean;
  readonly key: string;
  readonly arguments: JsonObject;
};
export type Definitions = {
  readonly vhosts: readonly string[];
  readonly queues: readonly QueueRules[];
  readonly exchanges: readonly Exchange[];
  readonly bindings: readonly Binding[];
};

export const exchangeTypes: readonly string[] = ['direct', 'fanout', 'topic', 'headers'];

/** The lowest of several limits. A negative value means no limit. */
export function lowest(limits: readonly (Json | undefined)[]): number | null {
  const said = limits.filter((limit) => typeof limit === 'number');
  const finite = said.filter((limit) => limit >= 0);
  return finite.length > 0 ? Math.min(...finite) : (said[0] ?? null);
}

/** A queue without `x-queue-type` has the default type of its vhost, or of the node, if it is durable. */
export function typeOf(source: Source, declared: JsonObject): QueueType {
  const known = (value: Json | undefined) => queueTypes.find((type) => type === value);
  const own = known(objectIn(declared['arguments'])['x-queue-type'] ?? declared['type']);
  if (own) return own;
  if (declared['durable'] === false || declared['auto_delete'] === true) return 'classic';
  const vhost = listOf(objectIn(source.definitions)['vhosts']).find((entry) => nameOf(entry) === vhostOf(declared));
  const said = objectIn(vhost?.['metadata'])['default_queue_type'] ?? vhost?.['default_queue_type'];
  return known(said) ?? source.default_queue_type;
}

/** Merges arguments and policies: the lowest number wins, else the argument, except a quorum queue's overflow. */
function queueOf(source: Source, declared: JsonObject, policies: readonly Policy[]): QueueRules {
  const [name, vhost, type] = [nameOf(declared), vhostOf(declared), typeOf(source, declared)];
  const quorum = type === 'quorum';
  const says = objectIn(declared['arguments']);
  const { user, operator } = policiesFor(policies, { name, vhost, type });
  const valuesOf = (key: string): readonly Json[] => {
    const { takes, policy } = keyOf(key)!;
    const ofPolicies = [policy === 'operator' ? operator[key] : undefined, policy && user[key]];
    const all = quorum && key === 'overflow' ? [...ofPolicies, says[`x-${key}`]] : [says[`x-${key}`], ...ofPolicies];
    return isForeign(key, type)
      ? []
      : all.filter((value) => value !== undefined).filter((value) => takes(value, source.version));
  };
  const duration = (key: string): Nanoseconds | null => {
    const limit = lowest(valuesOf(key));
    return limit === null ? null : limit * MILLISECOND;
  };
  return {
    name: qualified(vhost, name),
    vhost,
    home: source.brokers.find((broker) => broker === declared['node']) ?? source.brokers[0] ?? '',
    durable: quorum || declared['durable'] !== false,
    quorum,
    arguments: says,
    messageTtl: duration('message-ttl'),
    expires: duration('expires'),
    maxLength: lowest(valuesOf('max-length')),
    maxBytes: lowest(valuesOf('max-length-bytes')),
    overflow: overflows.find((overflow) => overflow === valuesOf('overflow')[0]) ?? null,
    deadExchange: textOf(valuesOf('dead-letter-exchange')[0]),
    deadKey: textOf(valuesOf('dead-letter-routing-key')[0]),
    maxPriority: lowest(valuesOf('max-priority')) ?? 0,
    deliveryLimit: lowest(valuesOf('delivery-limit')),
    single: valuesOf('single-active-consumer')[0] === true,
  };
}

/** A queue that a program declares. The file's policies apply to it too. */
export function declaredQueue(source: Source, declared: JsonObject): QueueRules {
  return queueOf(source, declared, policiesOf(objectIn(source.definitions), [nameOf(declared)]));
}

function exchangeOf(declared: JsonObject, policies: readonly Policy[]): Exchange {
  const [name, vhost] = [nameOf(declared), vhostOf(declared)];
  const alternate =
    textOf(objectIn(declared['arguments'])['alternate-exchange']) ??
    textOf(policiesFor(policies, { name, vhost, type: 'exchange' }).user['alternate-exchange']);
  return {
    name: qualified(vhost, name),
    type: textOf(declared['type']) ?? 'direct',
    internal: declared['internal'] === true,
    alternate: alternate === null ? null : qualified(vhost, alternate),
  };
}

function bindingOf(declared: JsonObject): Binding {
  const named = (field: string): string => qualified(vhostOf(declared), textOf(declared[field]) ?? '');
  return {
    source: named('source'),
    destination: named('destination'),
    toExchange: declared['destination_type'] === 'exchange',
    key: textOf(declared['routing_key']) ?? '',
    arguments: objectIn(declared['arguments']),
  };
}

/** If two definitions have the same name, the first wins, as in RabbitMQ's import. */
function distinct<Named extends { readonly name: string }>(all: readonly Named[]): readonly Named[] {
  return [...grouped(all, ({ name }) => name).values()].flatMap((same) => same.slice(0, 1));
}

/** Parses the output of `rabbitmqctl export_definitions`. */
export function definitionsOf(source: Source): Definitions {
  const file = objectIn(source.definitions);
  const [queues, own] = [listOf(file['queues']), listOf(file['exchanges'])];
  const vhosts = [
    ...new Set([DEFAULT_VHOST, ...listOf(file['vhosts']).map(nameOf), ...[...queues, ...own].map(vhostOf)]),
  ];
  const builtIn = vhosts.flatMap((vhost) => exchangeTypes.map((type) => ({ name: `amq.${type}`, vhost, type })));
  const exchanges = [...builtIn, ...own];
  const policies = policiesOf(file, [...queues, ...exchanges].map(nameOf));
  return {
    vhosts,
    queues: distinct(queues.map((declared) => queueOf(source, declared, policies))),
    exchanges: distinct(exchanges.map((declared) => exchangeOf(declared, policies))),
    bindings: listOf(file['bindings']).map(bindingOf),
  };
}

/** The vhost of a program that names none: `/`, unless all queues are in others. */
export function usualVhost({ queues }: Definitions): string {
  return queues.some(({ vhost }) => vhost === DEFAULT_VHOST) ? DEFAULT_VHOST : (queues[0]?.vhost ?? DEFAULT_VHOST);
}
