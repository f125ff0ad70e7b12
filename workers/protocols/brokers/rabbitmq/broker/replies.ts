/** A channel's handling of its queues' replies: deliveries, and confirms once all queues have stored a message. */
import { tableFirst, tableGet, tableRemove, tableSet } from '../../../../core/util/table.ts';
import { unqualified } from '../definitions/names.ts';
import type { BrokerState, Command, Process, Reply, Subscription } from '../state.ts';
import { tagKey } from '../tags.ts';
import { closeChannel, say, withChannel, type Turn } from './channels.ts';
import { contentOf } from './dead-letters.ts';
import { rulesOf } from './placement.ts';

export function consumeCommand(self: Process, channel: string, subscription: Subscription): Command {
  const { queue, prefetch, noAck, exclusive = false } = subscription;
  return { kind: 'consume', queue, from: { node: self.id, channel }, prefetch: noAck ? 0 : prefetch, exclusive };
}

export function hearReply(turn: Turn, state: BrokerState, key: string, reply: Reply): BrokerState {
  const { self, commands } = turn;
  const channel = tableGet(state.channels, key);
  if (!channel) return state;
  switch (reply.kind) {
    case 'delivery':
      return deliver(turn, state, key, reply);
    case 'empty':
      return say(self, state, key, { kind: 'GetEmpty' });
    case 'declared':
      return say(self, state, key, { ...reply, kind: 'DeclareOk', queue: unqualified(channel.vhost, reply.queue) });
    case 'stored':
      return confirm(self, state, key, reply.queue, reply.tags);
    case 'refused':
      return reply.tags.reduce((after, tag) => nack(self, after, key, tag), state);
    case 'failed':
      return closeChannel(turn, state, key, { code: reply.code, text: reply.text });
    case 'suspected':
      for (const subscription of channel.subscriptions) {
        if (subscription.queue === reply.queue) commands.push(consumeCommand(self, key, subscription));
      }
      return state;
  }
}

/** With `no-ack` the channel acknowledges by itself, as it sends the message. */
function deliver(
  turn: Turn,
  state: BrokerState,
  key: string,
  reply: Extract<Reply, { kind: 'delivery' }>,
): BrokerState {
  const { self, commands } = turn;
  const { queue, place, item, left } = reply;
  const channel = tableGet(state.channels, key)!;
  const tag = channel.delivered + 1;
  const noAck = left === undefined && channel.subscriptions.some((each) => each.queue === queue && each.noAck);
  if (noAck) commands.push({ kind: 'ack', queue, from: { node: self.id, channel: key }, places: [place] });
  const unacknowledged = noAck
    ? channel.unacknowledged
    : tableSet(channel.unacknowledged, tagKey(tag), { queue, place, at: self.monotonic });
  const deliveryCount = rulesOf(state, queue)?.quorum ? item.attempts - 1 || (item.failures ?? 0) : 0;
  return say(self, withChannel(state, key, { delivered: tag, unacknowledged }), key, {
    kind: 'Deliver',
    tag,
    queue,
    redelivered: item.redelivered || deliveryCount > 0,
    attempt: item.attempts,
    ...(left !== undefined && { left }),
    ...contentOf(item),
    ...(deliveryCount > 0 && { deliveryCount }),
  });
}

/** One refusal is enough, whatever the other queues have stored. */
export function nack(self: Process, state: BrokerState, key: string, tag: number): BrokerState {
  const { unconfirmed } = tableGet(state.channels, key)!;
  if (!tableGet(unconfirmed, tagKey(tag))) return state;
  const after = withChannel(state, key, { unconfirmed: tableRemove(unconfirmed, tagKey(tag)) });
  return say(self, after, key, { kind: 'Nack', tag, multiple: false, requeue: false });
}

/** One frame confirms several publications, if no earlier one still waits. */
function confirm(self: Process, state: BrokerState, key: string, queue: string, tags: readonly number[]): BrokerState {
  let { unconfirmed } = tableGet(state.channels, key)!;
  const done: number[] = [];
  for (const tag of tags) {
    const waiting = tableGet(unconfirmed, tagKey(tag));
    if (!waiting) continue;
    const queues = waiting.queues.filter((name) => name !== queue);
    if (queues.length === 0) done.push(tag);
    unconfirmed =
      queues.length === 0
        ? tableRemove(unconfirmed, tagKey(tag))
        : tableSet(unconfirmed, tagKey(tag), { ...waiting, queues });
  }
  const earliest = tableFirst(unconfirmed)?.key;
  const multiple = done.length > 1 && (earliest === undefined || earliest > tagKey(done.at(-1)!));
  return (multiple ? done.slice(-1) : done).reduce(
    (after, tag) => say(self, after, key, { kind: 'Ack', tag, multiple }),
    withChannel(state, key, { unconfirmed }),
  );
}
