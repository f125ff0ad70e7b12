/** The groups that a topic is meant for. Publishers and the broker do not know them; the tape needs them for its counts. */
import type { NodeId } from '../../../core/model/topology.ts';
import { isMatch, subscriptionOf, topicFor } from './filters.ts';
import type { Config, Process } from './state.ts';

/** A consumer's entry in a per-consumer list; the last entry applies to the remaining consumers. */
export function entryOf<Value>(values: readonly Value[], { consumers }: Config, node: NodeId): Value | undefined {
  return values[Math.min(consumers.indexOf(node), values.length - 1)];
}

/** A consumer's initial topic filter. */
export function filterOf({ id, config }: Pick<Process, 'id' | 'config'>): string | null {
  const pattern = entryOf(config.subscriptions, config, id);
  return pattern === undefined ? null : topicFor(pattern, id);
}

/**
 * The groups of those of `nodes` that subscribe to the topic by their settings, whether or not they are connected.
 * A consumer is owed nothing from before its `connectFrom`.
 */
export function readersOf(self: Process, topic: string, nodes = self.peers): readonly string[] {
  const groups = nodes.flatMap((id) => {
    const config = self.peerConfig?.(id);
    if (!config || self.now < (entryOf(config.connectFrom, config, id) ?? 0)) return [];
    const subscription = subscriptionOf(filterOf({ id, config }) ?? '', 0);
    return subscription && isMatch(subscription.filter, topic) ? [subscription.group || id] : [];
  });
  return [...new Set(groups)];
}
