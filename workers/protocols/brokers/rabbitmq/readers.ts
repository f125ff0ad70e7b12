/** The queues that a message is meant for. A producer does not know them; the tape needs their number for its counts. */
import { definitionsOf, usualVhost, type Definitions } from './definitions/definitions.ts';
import { withSelectedKeys } from './headers.ts';
import { route } from './routing.ts';
import type { Config, Content, Process } from './state.ts';

const parsed = new WeakMap<Config, Definitions>();

export function queuesMeantFor(self: Process, broker: string, content: Content): number {
  const config = self.peerConfig?.(broker);
  if (!config) return 0;
  const definitions = parsed.get(config) ?? definitionsOf(config);
  parsed.set(config, definitions);
  return route(definitions, self.config.vhost || usualVhost(definitions), withSelectedKeys(content))?.length ?? 0;
}
