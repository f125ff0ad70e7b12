/** The queues that a message is meant for. A producer does not know them; the counts need them. */
import { definitionsOf, usualVhost, type Definitions } from './definitions/definitions.ts';
import { withSelectedKeys } from './headers.ts';
import { route } from './routing.ts';
import type { Config, Content } from './state.ts';

const parsed = new WeakMap<Config, Definitions>();

export function queuesMeantFor(content: Content, { vhost }: Config, broker: Config | undefined): readonly string[] {
  if (!broker) return [];
  const definitions = parsed.get(broker) ?? definitionsOf(broker);
  parsed.set(broker, definitions);
  return route(definitions, vhost || usualVhost(definitions), withSelectedKeys(content)) ?? [];
}
