/** Exchanges, queues and bindings in the form of RabbitMQ's definitions file. What it may say and is not simulated is told by name. */
import type { Json, JsonObject } from '../../../model/json.ts';
import { MILLISECOND, type Nanoseconds } from '../../../model/time.ts';

export type Overflow = 'drop-head' | 'reject-publish' | 'reject-publish-dlx';

/** What a queue was declared with; null: nothing was said. */
export type QueueRules = {
  readonly name: string;
  readonly durable: boolean;
  readonly quorum: boolean;
  readonly messageTtl: Nanoseconds | null;
  /** Queue TTL: it is deleted after so long without use. */
  readonly expires: Nanoseconds | null;
  readonly maxLength: number | null;
  readonly maxBytes: number | null;
  readonly overflow: Overflow | null;
  readonly deadExchange: string | null;
  readonly deadKey: string | null;
  readonly maxPriority: number;
  readonly deliveryLimit: number | null;
  readonly single: boolean;
};
export type Exchange = { readonly name: string; readonly type: string; readonly alternate: string | null };
export type Binding = { readonly source: string; readonly destination: string; readonly toExchange: boolean; readonly key: string; readonly arguments: JsonObject };
export type Definitions = { readonly queues: readonly QueueRules[]; readonly exchanges: readonly Exchange[]; readonly bindings: readonly Binding[]; /** What the file says and is not simulated. */ readonly ignored: readonly string[] };

/** Exchanges that every broker has. */
const given: readonly Exchange[] = ['direct', 'fanout', 'topic', 'headers'].map((type) => ({ name: `amq.${type}`, type, alternate: null }));

const known: ReadonlySet<string> = new Set([
  'x-queue-type', 'x-message-ttl', 'x-expires', 'x-max-length', 'x-max-length-bytes', 'x-overflow', 'x-dead-letter-exchange', 'x-dead-letter-routing-key', 'x-max-priority', 'x-delivery-limit', 'x-single-active-consumer', 'alternate-exchange',
]);

function fieldsOf(value: Json | undefined): JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject) : {};
}

function listOf(value: Json | undefined): readonly JsonObject[] {
  return Array.isArray(value) ? value.map(fieldsOf) : [];
}

const textOf = (value: Json | undefined): string | null => (typeof value === 'string' ? value : null);
const numberOf = (value: Json | undefined): number | null => (typeof value === 'number' && Number.isInteger(value) && value >= 0 ? value : null);

function queueOf(declared: JsonObject): QueueRules {
  const says = fieldsOf(declared['arguments']);
  const ttl = numberOf(says['x-message-ttl']);
  const expires = numberOf(says['x-expires']);
  const quorum = says['x-queue-type'] === 'quorum';
  return {
    name: textOf(declared['name']) ?? '',
    durable: quorum || declared['durable'] === true,
    quorum,
    messageTtl: ttl === null ? null : ttl * MILLISECOND,
    expires: expires && !quorum ? expires * MILLISECOND : null,
    maxLength: numberOf(says['x-max-length']),
    maxBytes: numberOf(says['x-max-length-bytes']),
    overflow: textOf(says['x-overflow']) as Overflow | null,
    deadExchange: textOf(says['x-dead-letter-exchange']),
    deadKey: textOf(says['x-dead-letter-routing-key']),
    // Quorum queues have no priorities in this sense.
    maxPriority: quorum ? 0 : Math.min(255, numberOf(says['x-max-priority']) ?? 0),
    deliveryLimit: numberOf(says['x-delivery-limit']),
    single: says['x-single-active-consumer'] === true,
  };
}

/** What is not simulated of a queue or an exchange. */
function ignoredOf(declared: JsonObject): readonly string[] {
  const says = fieldsOf(declared['arguments']);
  const type = textOf(says['x-queue-type'] ?? declared['type']) ?? 'classic';
  return [
    ...Object.keys(says).sort().filter((name) => !known.has(name) || (name === 'x-expires' && type === 'quorum')),
    ...(['classic', 'quorum', ...given.map((exchange) => exchange.type)].includes(type) ? [] : [type]),
    ...(declared['auto_delete'] === true ? ['auto_delete'] : []),
  ];
}

/** Reads what `rabbitmqctl export_definitions` writes; whatever makes no sense counts as not said. */
export function definitionsOf(file: Json): Definitions {
  const { queues, exchanges, bindings, policies } = fieldsOf(file) as { readonly [name: string]: Json | undefined };
  return {
    queues: listOf(queues).map(queueOf),
    exchanges: [...given, ...listOf(exchanges).map((declared) => ({ name: textOf(declared['name']) ?? '', type: textOf(declared['type']) ?? 'direct', alternate: textOf(fieldsOf(declared['arguments'])['alternate-exchange']) }))],
    bindings: listOf(bindings).map((declared) => ({
      source: textOf(declared['source']) ?? '',
      destination: textOf(declared['destination']) ?? '',
      toExchange: declared['destination_type'] === 'exchange',
      key: textOf(declared['routing_key']) ?? '',
      arguments: fieldsOf(declared['arguments']),
    })),
    ignored: [...new Set([...listOf(queues), ...listOf(exchanges)].flatMap(ignoredOf)), ...(listOf(policies).length > 0 ? ['policies'] : [])],
  };
}
