/** Warnings about entries of a definitions file that RabbitMQ would refuse or skip, or that are not simulated. */
import { isObject, objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import { shown } from '../../../../core/util/shown.ts';
import { limitsOf } from '../broker/limits.ts';
import { exchangeTypes, typeOf, type Definitions } from '../definitions/definitions.ts';
import { listOf, nameOf, textOf, vhostOf } from '../definitions/file.ts';
import { isForeign, keyOf } from '../definitions/keys.ts';
import { qualified } from '../definitions/names.ts';
import { foreignKeyOf, isOperatorPolicy, matches, policiesOf, type Policy } from '../definitions/policies.ts';
import type { Config } from '../state.ts';
import { findingIf, type Finding } from './finding.ts';

const LISTS = ['vhosts', 'queues', 'exchanges', 'bindings', 'policies', 'parameters'];
/** Fields of an export that do not bear on messages. */
const REMARKS =
  /^(rabbit(mq)?_.*|product_.*|explanation|description|metadata|original_vhost_name|users|global_parameters)$/;
const APPLY_TO = ['all', 'queues', 'classic_queues', 'quorum_queues', 'streams', 'exchanges'];
const X_MATCH: readonly Json[] = ['all', 'any', 'all-with-x', 'any-with-x'];

const entriesOf = (fields: JsonObject) =>
  Object.keys(fields)
    .sort()
    .map((name) => [name, fields[name]!] as const);
const placeOf = (entry: JsonObject): string => qualified(vhostOf(entry), nameOf(entry));
const said = (name: string, value: Json): string => `${name}: ${shown(value)}`;

function ofFields(file: Json): readonly Finding[] {
  if (!isObject(file)) return findingIf(true, 'refused', said('definitions', file), 'definitions');
  return entriesOf(file).flatMap(([name, value]) => {
    const isEmpty = Array.isArray(value) && value.length === 0;
    if (!LISTS.includes(name)) return findingIf(!isEmpty && !REMARKS.test(name), 'unsimulated', name, 'definitions');
    return findingIf(!Array.isArray(value) || !value.every(isObject), 'refused', said(name, value), 'definitions');
  });
}

function ofQueue(config: Config, declared: JsonObject): readonly Finding[] {
  const [where, type, says] = [placeOf(declared), typeOf(config, declared), objectIn(declared['arguments'])];
  const ofArguments = entriesOf(says).flatMap(([name, value]) => {
    const key = name.startsWith('x-') ? keyOf(name.slice(2)) : undefined;
    if (!key) return findingIf(true, 'unsimulated', name, where);
    if (name === 'x-queue-type' && value === 'stream') return findingIf(true, 'unsimulated', said(name, value), where);
    if (isForeign(name.slice(2), type)) return findingIf(true, 'refused', `${name} + x-queue-type: ${type}`, where);
    return findingIf(!key.takes(value, config.version), 'refused', said(name, value), where);
  });
  const hasKeyAlone = 'x-dead-letter-routing-key' in says && !('x-dead-letter-exchange' in says);
  const node = declared['node'];
  return [
    ...ofArguments,
    ...findingIf(hasKeyAlone, 'needs', 'x-dead-letter-routing-key → x-dead-letter-exchange', where),
    ...findingIf(
      type === 'quorum' && declared['durable'] === false,
      'refused',
      'durable: false + x-queue-type: quorum',
      where,
    ),
    ...['auto_delete', 'exclusive'].flatMap((name) => findingIf(declared[name] === true, 'unsimulated', name, where)),
    ...findingIf(
      node !== undefined && !config.brokers.some((broker) => broker === node),
      'no-such-broker',
      shown(node),
      where,
    ),
  ];
}

function ofExchange(declared: JsonObject): readonly Finding[] {
  const [where, type] = [placeOf(declared), textOf(declared['type']) ?? 'direct'];
  return [
    ...findingIf(!exchangeTypes.includes(type), 'unsimulated', said('type', type), where),
    ...findingIf(declared['auto_delete'] === true, 'unsimulated', 'auto_delete', where),
    ...entriesOf(objectIn(declared['arguments'])).flatMap(([name]) =>
      findingIf(name !== 'alternate-exchange', 'unsimulated', name, where),
    ),
  ];
}

function ofPolicy(
  { version }: Config,
  { name, vhost, pattern, appliesTo, definition, isOperators }: Policy,
): readonly Finding[] {
  const where = qualified(vhost, name);
  const ofKeys = entriesOf(definition).flatMap(([field, value]) => {
    const key = keyOf(field);
    if (field === 'alternate-exchange') return findingIf(isOperators, 'refused', said(field, value), where);
    // RabbitMQ 4 has no mirrored queues.
    if (!key) {
      return findingIf(true, field.startsWith('ha-') && version !== '3.13' ? 'refused' : 'unsimulated', field, where);
    }
    const isAllowed = key.policy === 'operator' || (key.policy === 'user' && !isOperators);
    return findingIf(!isAllowed || !key.takes(value, version), 'refused', said(field, value), where);
  });
  return [
    ...findingIf(pattern === null, 'pattern', 'pattern', where),
    ...findingIf(!APPLY_TO.includes(appliesTo), 'refused', said('apply-to', appliesTo), where),
    ...ofKeys,
  ];
}

/** A policy for all queues with one key that a type of queue lacks does nothing for that type. */
function skippedPolicies(
  config: Config,
  queues: readonly JsonObject[],
  policies: readonly Policy[],
): readonly Finding[] {
  return queues.flatMap((declared) => {
    const subject = { name: nameOf(declared), vhost: vhostOf(declared), type: typeOf(config, declared) };
    return policies.flatMap((policy) => {
      const key = foreignKeyOf(policy, subject);
      const hasMore = Object.keys(policy.definition).length > 1;
      return findingIf(
        key !== undefined && hasMore && matches(policy, subject),
        'policy-skipped',
        `${policy.name} (${key})`,
        placeOf(declared),
      );
    });
  });
}

function ofReferences(config: Config, { queues, exchanges, bindings }: Definitions): readonly Finding[] {
  const [queueNames, exchangeNames] = [queues, exchanges].map((all) => new Set(all.map(({ name }) => name)));
  const exchange = (name: string, where: string) =>
    findingIf(!exchangeNames!.has(name), 'no-such-exchange', name, where);
  return [
    ...bindings.flatMap(({ source, destination, toExchange, arguments: { 'x-match': match = 'all' } }) => {
      const where = `${source} → ${destination}`;
      return [
        ...exchange(source, where),
        ...(toExchange
          ? exchange(destination, where)
          : findingIf(!queueNames!.has(destination), 'no-such-queue', destination, where)),
        ...findingIf(!X_MATCH.includes(match), 'refused', said('x-match', match), where),
      ];
    }),
    ...exchanges.flatMap(({ name, alternate }) => (alternate === null ? [] : exchange(alternate, name))),
    ...queues.flatMap((rules) => {
      const { name, vhost, deadExchange, deadKey, overflow } = rules;
      const target = deadExchange === '' && deadKey !== null ? qualified(vhost, deadKey) : name;
      const isReplaced = (overflow ?? config.overflow) !== limitsOf(rules, config, config.version).overflow;
      return [
        ...(deadExchange ? exchange(qualified(vhost, deadExchange), name) : []),
        ...findingIf(!queueNames!.has(target), 'no-such-queue', target, name),
        ...findingIf(isReplaced, 'overflow', 'reject-publish-dlx', name),
      ];
    }),
  ];
}

export function findingsInFile(config: Config, definitions: Definitions): readonly Finding[] {
  const file = objectIn(config.definitions);
  const queues = listOf(file['queues']);
  const policies = policiesOf(file, [...queues, ...listOf(file['exchanges'])].map(nameOf));
  const expiring = definitions.queues.filter(
    ({ quorum, expires }) => quorum && expires !== null && config.brokers.length > 1,
  );
  return [
    ...ofFields(config.definitions),
    ...queues.flatMap((declared) => ofQueue(config, declared)),
    ...expiring.flatMap(({ name }) => findingIf(true, 'unsimulated', 'expires + x-queue-type: quorum', name)),
    ...listOf(file['exchanges']).flatMap(ofExchange),
    ...policies.flatMap((policy) => ofPolicy(config, policy)),
    ...skippedPolicies(config, queues, policies),
    ...listOf(file['parameters']).flatMap((entry) =>
      findingIf(!isOperatorPolicy(entry), 'unsimulated', textOf(entry['component']) ?? 'parameters', placeOf(entry)),
    ),
    ...ofReferences(config, definitions),
  ];
}
