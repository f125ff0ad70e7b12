/**
 * How a broker's channels end: by a mistake, by silence, or by a delivery that nobody acknowledges. What they held
 * waits again.
 */
import { tableFirst, tableForEach, tableGet, tableRemove, tableSet, tableValues } from '../../../core/util/table.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { deliver, requeued, say } from './queueing.ts';
import type { BrokerState, Process } from './state.ts';
import { renew } from './queue-expiry.ts';

/** So many messages are named in a sentence. */
const NAMED_MAX = 6;
/**
 * How often deliveries are held against `consumer_timeout` (`channel_tick_interval`). A shorter timeout is checked as
 * often as it is long.
 */
const TICK = 60 * SECOND;

type Place = { readonly queue: string; readonly place: string };
export type Release = (state: BrokerState, queue: string, place: string) => BrokerState;

/**
 * Ends deliveries whose queues still exist. Only then these deliver again, so that requeued messages keep their order.
 */
export function release(self: Process, state: BrokerState, places: readonly Place[], each: Release): BrokerState {
  const left = places.filter(({ queue }) => tableGet(state.queues, queue));
  const after = left.reduce((before, { queue, place }) => each(before, queue, place), state);
  return [...new Set(left.map(({ queue }) => queue))].reduce((before, queue) => deliver(self, before, queue), after);
}

/** A mistake closes the whole channel; what it had not acknowledged waits again. */
export function closeChannel(self: Process, state: BrokerState, key: string, code: number, text: string): BrokerState {
  self.note('rabbitmq.close', { node: self.id, from: tableGet(state.channels, key)!.peer, code, text });
  return endChannel(self, say(self, state, key, { kind: 'Close', code, text }), key);
}

function numbersAt({ queues }: BrokerState, places: readonly Place[]): readonly string[] {
  const numbers = places.slice(0, NAMED_MAX).flatMap(({ queue, place }) => {
    const held = tableGet(queues, queue)?.held;
    return (held && tableGet(held, place)?.number.toString()) ?? [];
  });
  return places.length > NAMED_MAX ? [...numbers, '…'] : numbers;
}

/** Nobody is at the other end any more: what was not acknowledged goes back to its place, and others get it. */
export function endChannel(self: Process, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key);
  if (!channel) return state;
  const places = tableValues(channel.unacknowledged);
  if (places.length > 0) {
    self.note('rabbitmq.gone', {
      node: self.id,
      from: channel.peer,
      messages: places.length,
      numbers: numbersAt(state, places),
    });
  }
  let after: BrokerState = {
    ...state,
    channels: tableRemove(state.channels, key),
    unsynced: state.unsynced.filter((each) => each.channel !== key),
  };
  tableForEach(state.queues, (_queue, name) => {
    const queue = tableGet(after.queues, name)!;
    const consumers = queue.consumers.filter((consumer) => consumer.channel !== key);
    if (consumers.length === queue.consumers.length) return;
    renew(self, after, name);
    after = { ...after, queues: tableSet(after.queues, name, { ...queue, consumers }) };
  });
  return release(self, after, places, (before, queue, place) =>
    self.bug('unacknowledged-forgotten') ? before : requeued(self, before, queue, place, channel.peer),
  );
}

/** A program is turned away: it comes again, to the next broker. */
export function turnAway(self: Process, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key);
  if (!channel) return state;
  self.tell('tcp', { kind: 'abort', peer: channel.peer, connection: channel.connection });
  return endChannel(self, state, key);
}

export function beat(self: Process, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key)!;
  const after = channel.said ? state : say(self, state, key, { kind: 'Heartbeat' });
  return { ...after, channels: tableSet(after.channels, key, { ...channel, said: false }) };
}

/** After two looks without a byte the other end counts as gone: two to three intervals after it was last heard. */
export function listen(self: Process, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key)!;
  const missed = channel.heard ? 0 : channel.missed + 1;
  if (missed < 2) return { ...state, channels: tableSet(state.channels, key, { ...channel, heard: false, missed }) };
  self.note('rabbitmq.silent', { node: self.id, from: channel.peer, heartbeat: self.config.heartbeat / 1e9 });
  self.tell('tcp', { kind: 'abort', peer: channel.peer, connection: channel.connection });
  return endChannel(self, state, key);
}

export function watchDeliveries(self: Process): void {
  const timeout = self.config.consumer_timeout;
  if (timeout > 0) self.setTimer('overdue', Math.min(timeout, TICK), true);
}

/**
 * A consumer that answers heartbeats and acknowledges nothing loses its channel (rabbitmq.com/docs/consumers, "Delivery
 * Acknowledgement Timeout").
 */
export function closeIfOverdue(self: Process, state: BrokerState, key: string): BrokerState {
  const { peer, unacknowledged } = tableGet(state.channels, key)!;
  const oldest = tableFirst(unacknowledged)?.value;
  if (!oldest || self.monotonic - oldest.at < self.config.consumer_timeout) return state;
  const timeout = self.config.consumer_timeout / MILLISECOND;
  self.note('rabbitmq.overdue', { node: self.id, from: peer, timeout });
  return closeChannel(
    self,
    state,
    key,
    406,
    `PRECONDITION_FAILED - delivery acknowledgement on channel 1 timed out. Timeout value used: ${timeout} ms`,
  );
}
