/** Chooses a message's next hops. */
import type { NodeId } from '../../../core/model/topology.ts';
import { tableGet } from '../../../core/util/table.ts';
import type { MessageId } from '../../shared/streams/message-id.ts';
import { matches } from '../../shared/streams/topics.ts';
import type { Config, Data, Process, State } from './state.ts';

/** Whether messages are acknowledged: if senders wait for answers, have a window, or retransmit. */
export function isAnswered({ manner, window, delivery, pattern, spread }: Config): boolean {
  if (pattern === 'broadcast' && spread === 'blind') return false;
  return manner === 'synchronous' || window > 0 || delivery !== 'at-most-once';
}

/** The sequencer of the total order: the broker, or else the first node that gets messages. One-to-one needs none. */
export function sequencerOf({ config, peers }: Process): NodeId | null {
  if (config.order !== 'total' || config.pattern === 'point-to-point') return null;
  return config.broker[0] ?? (config.pattern === 'broadcast' ? peers[0] : config.receivers[0]) ?? null;
}

function subscribersOf({ receivers, filters }: Config, topic: string): readonly NodeId[] {
  return receivers.filter((_receiver, place) => matches(filters[place] ?? '#', topic));
}

export function neighboursOf({ links }: Process): readonly NodeId[] {
  return [...new Set(links.filter(({ up }) => up).map(({ neighbour }) => neighbour))];
}

/** Whether this node is a receiver of the message, rather than only a relay. */
export function isFor(self: Process, { origin, topic, sequencer, of }: Data): boolean {
  const { pattern, receivers } = self.config;
  if (sequencer !== null) return false;
  const isOwn = origin === self.id && of === null && self.config.order !== 'total';
  return (
    !isOwn &&
    (pattern === 'broadcast' ||
      (pattern === 'point-to-point'
        ? receivers.includes(self.id)
        : subscribersOf(self.config, topic).includes(self.id)))
  );
}

/** The next hops of a message that came from `from`, or that is this node's own (null). */
export function nextOf(self: Process, state: State, data: Data, from: NodeId | null): readonly NodeId[] {
  const { config, id } = self;
  if (config.pattern === 'broadcast') {
    const pruned = tableGet(state.branches, data.origin)?.pruned ?? [];
    return neighboursOf(self).filter((neighbour) => neighbour !== from && !pruned.includes(neighbour));
  }
  if (config.pattern === 'point-to-point') return from === null ? partnerOf(config, id) : [];
  const [broker] = config.broker;
  if (from !== null && id !== broker) return [];
  if (data.sequencer !== null) return [data.sequencer];
  return broker === undefined || id === broker
    ? subscribersOf(config, data.topic).filter((receiver) => receiver !== id)
    : [broker];
}

function partnerOf({ senders, receivers }: Config, sender: NodeId): readonly NodeId[] {
  const partner = receivers[Math.max(0, senders.indexOf(sender)) % receivers.length];
  return partner === undefined || partner === sender ? [] : [partner];
}

/** The topic of the message at this place of a sender's workload. */
export function topicAt({ topics }: Config, place: number): string {
  return topics[place % topics.length] ?? '';
}

/** The intended receivers of this node's messages on this topic. */
export function receiversOf(
  { id, config, peers }: Pick<Process, 'id' | 'config' | 'peers'>,
  topic: string,
): readonly NodeId[] {
  if (config.pattern === 'point-to-point') return partnerOf(config, id);
  const all = config.pattern === 'broadcast' ? peers : subscribersOf(config, topic);
  return config.order === 'total' ? all : all.filter((node) => node !== id);
}

export function isSame(a: MessageId, b: MessageId): boolean {
  return a.number === b.number && a.origin === b.origin && a.topic === b.topic;
}
