/**
 * Exchanges, queues, bindings and policies in the form of RabbitMQ's definitions file. What it may say and is not
 * simulated is told by name.
 */
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { definitionFor, policiesOf, type Policy } from './policies.ts';

export const overflows = ['drop-head', 'reject-publish', 'reject-publish-dlx'] as const;
type Overflow = (typeof overflows)[number];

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
export type Binding = {
  readonly source: string;
  readonly destination: string;
  readonly toExchange: boolean;
  readonly key: string;
  readonly arguments: JsonObject;
};
export type Definitions = {
  readonly queues: readonly QueueRules[];
  readonly exchanges: readonly Exchange[];
  readonly bindings: readonly Binding[];
  /** What the file says and is not simulated. */
  readonly ignored: readonly string[];
};

/** Exchanges that every broker has. */
const given = ['direct', 'fanout', 'topic', 'headers'].map((type) => ({ name: `amq.${type}`, type }));

const known: ReadonlySet<string> = new Set([
  'x-queue-type',
  'x-message-ttl',
  'x-expires',
  'x-max-length',
  'x-max-length-bytes',
  'x-overflow',
  'x-dead-letter-exchange',
  'x-dead-letter-routing-key',
  'x-max-priority',
  'x-delivery-limit',
  'x-single-active-consumer',
  'alternate-exchange',
]);

function fieldsOf(value: Json | undefined): JsonObject {
  return isObject(value) ? value : {};
}

function listOf(value: Json | undefined): readonly JsonObject[] {
  return Array.isArray(value) ? value.map(fieldsOf) : [];
}

const textOf = (value: Json | undefined): string | null => (typeof value === 'string' ? value : null);
const numberOf = (value: Json | undefined): number | null =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 ? value : null;

/** What a policy may say. For queues it is the name of the argument without `x-`. */
const knownOfPolicies: ReadonlySet<string> = new Set([
  'message-ttl',
  'expires',
  'max-length',
  'max-length-bytes',
  'overflow',
  'dead-letter-exchange',
  'dead-letter-routing-key',
  'delivery-limit',
  'alternate-exchange',
]);

/** A queue's own argument goes before the policy, but of two numbers the lower one holds. */
function queueOf(declared: JsonObject, policies: readonly Policy[]): QueueRules {
  const name = textOf(declared['name']) ?? '';
  const says = fieldsOf(declared['arguments']);
  const quorum = says['x-queue-type'] === 'quorum';
  const policy = definitionFor(policies, name, ['queues', quorum ? 'quorum_queues' : 'classic_queues']);
  const text = (key: string): string | null => textOf(says[`x-${key}`]) ?? textOf(policy[key]);
  const limit = (key: string): number | null => {
    const said = [says[`x-${key}`], policy[key]].flatMap((value) => numberOf(value) ?? []);
    return said.length === 0 ? null : Math.min(...said);
  };
  const [ttl, expires] = [limit('message-ttl'), limit('expires')];
  return {
    name,
    durable: quorum || declared['durable'] === true,
    quorum,
    messageTtl: ttl === null ? null : ttl * MILLISECOND,
    expires: expires && !quorum ? expires * MILLISECOND : null,
    maxLength: limit('max-length'),
    maxBytes: limit('max-length-bytes'),
    overflow: overflows.find((overflow) => overflow === text('overflow')) ?? null,
    deadExchange: text('dead-letter-exchange'),
    deadKey: text('dead-letter-routing-key'),
    // Quorum queues have no priorities in this sense.
    maxPriority: quorum ? 0 : Math.min(255, numberOf(says['x-max-priority']) ?? 0),
    deliveryLimit: limit('delivery-limit'),
    single: says['x-single-active-consumer'] === true,
  };
}

/** A queue that a program declares: the file's policies hold for it as well. */
export function declaredQueue(file: Json, name: string, durable: boolean): QueueRules {
  return queueOf({ name, durable }, policiesOf(listOf(fieldsOf(file)['policies']), [name]));
}

function exchangeOf(declared: JsonObject, policies: readonly Policy[]): Exchange {
  const name = textOf(declared['name']) ?? '';
  const alternate =
    textOf(fieldsOf(declared['arguments'])['alternate-exchange']) ??
    textOf(definitionFor(policies, name, ['exchanges'])['alternate-exchange']);
  return { name, type: textOf(declared['type']) ?? 'direct', alternate };
}

/** What is not simulated of a queue or an exchange. */
function ignoredOf(declared: JsonObject): readonly string[] {
  const says = fieldsOf(declared['arguments']);
  const type = textOf(says['x-queue-type'] ?? declared['type']) ?? 'classic';
  return [
    ...Object.keys(says)
      .sort()
      .filter((name) => !known.has(name) || (name === 'x-expires' && type === 'quorum')),
    ...(['classic', 'quorum', ...given.map((exchange) => exchange.type)].includes(type) ? [] : [type]),
    ...(declared['auto_delete'] === true ? ['auto_delete'] : []),
  ];
}

function ignoredOfPolicy({ name, pattern, definition }: Policy): readonly string[] {
  return pattern === null
    ? [`policies.${name}.pattern`]
    : Object.keys(definition)
        .sort()
        .filter((key) => !knownOfPolicies.has(key));
}

/** Reads what `rabbitmqctl export_definitions` writes; whatever makes no sense counts as not said. */
export function definitionsOf(file: Json): Definitions {
  const { queues, exchanges, bindings, policies: listed } = fieldsOf(file);
  const policies = policiesOf(
    listOf(listed),
    [...listOf(queues), ...given, ...listOf(exchanges)].map(({ name }) => textOf(name) ?? ''),
  );
  const usable = policies.filter(({ pattern }) => pattern !== null);
  return {
    queues: listOf(queues).map((declared) => queueOf(declared, usable)),
    exchanges: [...given, ...listOf(exchanges)].map((declared) => exchangeOf(declared, usable)),
    bindings: listOf(bindings).map((declared) => ({
      source: textOf(declared['source']) ?? '',
      destination: textOf(declared['destination']) ?? '',
      toExchange: declared['destination_type'] === 'exchange',
      key: textOf(declared['routing_key']) ?? '',
      arguments: fieldsOf(declared['arguments']),
    })),
    ignored: [
      ...new Set([
        ...[...listOf(queues), ...listOf(exchanges)].flatMap(ignoredOf),
        ...policies.flatMap(ignoredOfPolicy),
      ]),
    ],
  };
}
