/** The headers of a message: those of its publisher, and those that the broker adds. */
import type { Json, JsonObject } from '../../../core/util/json.ts';
import type { Content, Death, DeathPlace } from './state.ts';

function keysIn(header: Json | undefined): readonly string[] {
  return Array.isArray(header) ? header.filter((key) => typeof key === 'string') : [];
}

/** `CC` and `BCC` add routing keys, and `BCC` is then removed (rabbitmq.com/docs/sender-selected). */
export function withSelectedKeys(content: Content): Content {
  if (!content.headers || !('CC' in content.headers || 'BCC' in content.headers)) return content;
  const { BCC: hidden, ...headers } = content.headers;
  return { ...content, headers, moreKeys: [...keysIn(headers['CC']), ...keysIn(hidden)], hiddenKeys: keysIn(hidden) };
}

/** @returns the name of a `CC` or `BCC` header that is no array, which RabbitMQ refuses */
export function misshapenHeader(headers: JsonObject = {}): string | undefined {
  return ['CC', 'BCC'].find((name) => name in headers && !Array.isArray(headers[name]));
}

function entryOf({ count, reason, queue, time, exchange, keys, expiration }: Death): JsonObject {
  const original = expiration === undefined ? {} : { 'original-expiration': String(expiration) };
  return { count, reason, queue, time, exchange, 'routing-keys': keys, ...original };
}

function placeHeaders(which: string, { queue, reason, exchange }: DeathPlace): JsonObject {
  const prefix = `x-${which}-death`;
  return { [`${prefix}-queue`]: queue, [`${prefix}-reason`]: reason, [`${prefix}-exchange`]: exchange };
}

export function hasHeaders({ headers, deaths, deliveryCount }: Content): boolean {
  return headers !== undefined || deaths !== undefined || deliveryCount !== undefined;
}

export function headersOf({ headers, deaths, firstDeath, lastDeath, deliveryCount }: Content): JsonObject {
  return {
    ...headers,
    ...(deaths && { 'x-death': deaths.map(entryOf) }),
    ...(firstDeath && placeHeaders('first', firstDeath)),
    ...(lastDeath && placeHeaders('last', lastDeath)),
    ...(deliveryCount !== undefined && { 'x-delivery-count': deliveryCount }),
  };
}
