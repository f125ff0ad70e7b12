/** RabbitMQ's `definitions.json`, with a producer for its exchanges and a consumer for its queues. */
import { isObject, objectIn, type Json, type JsonObject } from '../../core/util/json.ts';
import { listOf, nameOf, textOf, vhostOf } from '../../protocols/brokers/rabbitmq/definitions/file.ts';
import { isOperatorPolicy } from '../../protocols/brokers/rabbitmq/definitions/policies.ts';
import { fileError } from '../text/file-error.ts';
import { parseJson } from '../text/json-text.ts';
import { Field } from './field.ts';
import { limitTo, type Imported, type Omission } from './imported.ts';

/** The fields that bear on messages. Users, permissions, shovels and federation hold passwords. */
const keptFields = {
  vhosts: ['name', 'default_queue_type', 'metadata'],
  exchanges: ['name', 'vhost', 'type', 'durable', 'auto_delete', 'internal', 'arguments'],
  queues: ['name', 'vhost', 'type', 'durable', 'auto_delete', 'arguments'],
  bindings: ['source', 'vhost', 'destination', 'destination_type', 'routing_key', 'arguments'],
  policies: ['name', 'vhost', 'pattern', 'apply-to', 'priority', 'definition'],
  parameters: ['name', 'vhost', 'component', 'value'],
} as const;
type Definitions = { readonly [list in keyof typeof keptFields]: readonly JsonObject[] };

const HARMLESS =
  /^(rabbit(mq)?_version|product_\w+|rabbitmq_definition_format|original_\w+|explanation|users|vhosts\.(description|tags))$/;

const CONSUMERS_MAX = 12;
const KEYS_MAX = 24;

const SECRET_NAME = /pass(word|wd|phrase)|pwd|secret|token|credential|authorization|api.?key|^(description|tags)$/i;

/** Arguments are free-form: those that look like a secret, or hold an address, are dropped at any depth. */
function withoutSecrets(value: Json, leftOut: Omission[]): Json {
  if (Array.isArray(value)) return value.map((item: Json) => withoutSecrets(item, leftOut));
  if (!isObject(value)) return value;
  const entries = Object.entries(value).flatMap(([key, inner]) => {
    const isSecret = SECRET_NAME.test(key) || (!isObject(inner) && /:\/\/[^"]*@/.test(JSON.stringify(inner)));
    if (isSecret) leftOut.push({ name: key });
    return isSecret ? [] : [[key, withoutSecrets(inner, leftOut)] as const];
  });
  return Object.fromEntries(entries);
}

/** Default values that an export writes for every entry, and that would only lengthen the scenario. */
function isUsual(key: string, value: Json): boolean {
  if (key === 'auto_delete' || key === 'internal') return value === false;
  return key === 'vhost' ? value === '/' : isObject(value) && Object.keys(value).length === 0;
}

function keptOf(written: JsonObject, leftOut: Omission[]): Definitions {
  const file = new Field('', written);
  const kept = (list: keyof Definitions): readonly JsonObject[] => {
    const entries = Array.isArray(written[list]) ? file.list(list) : [];
    const picked = entries.flatMap((entry) => {
      const all = entry.value;
      if (!isObject(all)) return [];
      if (list === 'parameters' && !isOperatorPolicy(all)) {
        leftOut.push({ name: textOf(all['component']) ?? list });
        entry.read();
        return [];
      }
      const fields: readonly string[] = keptFields[list];
      for (const key of fields) entry.at(key).read();
      return [
        Object.fromEntries(Object.entries(all).filter(([key, value]) => fields.includes(key) && !isUsual(key, value))),
      ];
    });
    return listOf(withoutSecrets(picked, leftOut));
  };
  const definitions = {
    vhosts: kept('vhosts'),
    exchanges: kept('exchanges'),
    queues: kept('queues'),
    bindings: kept('bindings'),
    policies: kept('policies'),
    parameters: kept('parameters'),
  };
  leftOut.push(...file.listUnread(HARMLESS));
  return definitions;
}

/** The value that occurs most often; of equals, the first. */
function commonest(values: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

/** A message that a binding passes on. */
type Route = { readonly exchange: string; readonly key: string; readonly headers: JsonObject };

function routeOf(binding: JsonObject, { exchanges }: Definitions): Route {
  const exchange = textOf(binding['source']) ?? '';
  const type = exchanges.find((entry) => nameOf(entry) === exchange)?.['type'] ?? exchange.replace('amq.', '');
  const pattern = textOf(binding['routing_key']) ?? '';
  const words = pattern.split('.').map((word) => (type === 'topic' && (word === '*' || word === '#') ? 'any' : word));
  const headers = Object.entries(objectIn(binding['arguments'])).filter(
    ([name]) => type === 'headers' && !name.startsWith('x-'),
  );
  return { exchange, key: words.join('.'), headers: Object.fromEntries(headers) };
}

/** Programs publish to neither internal nor dead-letter exchanges. An unbound queue is reached by its name. */
function routesOf(own: Definitions): readonly Route[] {
  const deadExchanges = [
    ...own.queues.map((queue) => objectIn(queue['arguments'])['x-dead-letter-exchange']),
    ...own.policies.map((policy) => objectIn(policy['definition'])['dead-letter-exchange']),
  ];
  const internal = own.exchanges.filter((exchange) => exchange['internal'] === true).map(nameOf);
  const bound = own.bindings
    .map((binding) => routeOf(binding, own))
    .filter(({ exchange }) => !internal.includes(exchange));
  const live = bound.filter(({ exchange }) => !deadExchanges.includes(exchange));
  const destinations = new Set(own.bindings.map((binding) => binding['destination']));
  const direct = own.queues.map(nameOf).filter((name) => !destinations.has(name) || bound.length === 0);
  const routes = [...(live.length > 0 ? live : bound), ...direct.map((key) => ({ exchange: '', key, headers: {} }))];
  return [...new Map(routes.map((route) => [JSON.stringify(route), route])).values()];
}

function inVhost(all: Definitions, vhost: string): Definitions {
  const own = (entries: readonly JsonObject[]) => entries.filter((entry) => vhostOf(entry) === vhost);
  return {
    ...all,
    exchanges: own(all.exchanges),
    queues: own(all.queues),
    bindings: own(all.bindings),
    policies: own(all.policies),
  };
}

/** A queue whose messages expire into another exchange only delays them: nobody consumes it. */
const isDelayQueue = (queue: JsonObject): boolean =>
  ['x-message-ttl', 'x-dead-letter-exchange'].every((key) => key in objectIn(queue['arguments'])) &&
  /retry|delay|wait/i.test(nameOf(queue));

export function importRabbitmq(text: string): Imported {
  const file = objectIn(parseJson(text));
  const leftOut: Omission[] = [];
  const definitions = keptOf(file, leftOut);
  const vhost = commonest(definitions.queues.map(vhostOf));
  if (vhost === undefined) throw fileError('config.no-queues');
  const own = inVhost(definitions, vhost);
  const routes = routesOf(own);
  const exchange = commonest(routes.map((route) => route.exchange)) ?? '';
  const first = (some: typeof routes) => some.slice(0, limitTo(KEYS_MAX, some.length, 'routing keys', leftOut));
  const steady = first(routes.filter((route) => route.exchange === exchange));
  const single = first(routes.filter((route) => route.exchange !== exchange));
  const worked = own.queues.some((queue) => !isDelayQueue(queue))
    ? own.queues.filter((queue) => !isDelayQueue(queue))
    : own.queues;
  const consume = worked.slice(0, limitTo(CONSUMERS_MAX, worked.length, 'consumers', leftOut)).map(nameOf);
  leftOut.push(
    ...definitions.queues
      .filter((queue) => vhostOf(queue) !== vhost)
      .map((queue) => ({ name: 'vhost', owner: vhostOf(queue) })),
    ...worked.slice(CONSUMERS_MAX).map((queue) => ({ name: 'consumer', owner: nameOf(queue) })),
  );
  const consumers = consume.map((_, index) => `worker${index + 1}`);
  const rabbitmq = {
    ...(textOf(file['rabbit_version'] ?? file['rabbitmq_version'])?.startsWith('3.') && { version: '3.13' }),
    brokers: ['broker'],
    producers: ['producer'],
    consumers,
    vhost,
    exchange,
    messageKeys: steady.map(({ key }) => key),
    ...(steady.some(({ headers }) => Object.keys(headers).length > 0) && {
      headers: steady.map(({ headers }) => headers),
    }),
    publishRate: '10/s',
    spacing: 'poisson',
    consume,
    handling: ['50ms'],
    prefetch: 10,
    definitions: Object.fromEntries(Object.entries(definitions).filter(([, entries]) => entries.length > 0)),
  };
  const workload = single.map((route, index) => ({
    at: `${1000 + 250 * index}ms`,
    on: 'producer',
    request: { kind: 'publish', ...route },
  }));
  const network = { nodes: ['broker', 'producer', ...consumers], links: 'star' };
  return { document: { ...network, run: { rabbitmq }, ...(single.length > 0 && { workload }), until: '10s' }, leftOut };
}
