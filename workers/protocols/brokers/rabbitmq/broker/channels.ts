/** The broker's end of a channel: the frames that it sends, and how the channel ends. */
import { extended } from '../../../../core/util/json.ts';
import { tableGet, tableRemove, tableSet, tableValues } from '../../../../core/util/table.ts';
import type { BrokerState, Channel, Command, Frame, Process } from '../state.ts';
import { brokerWith, channelWith } from './changes.ts';

/** One event at a broker. `commands` are for queues, and `dispatch.ts` carries them out in this order. */
export type Turn = { readonly self: Process; readonly commands: Command[] };

/** The maximum number of messages named in a sentence. */
const NAMED_MAX = 6;

export function withChannel(state: BrokerState, key: string, change: Partial<Channel>): BrokerState {
  const channel = channelWith(tableGet(state.channels, key)!, change);
  return brokerWith(state, { channels: tableSet(state.channels, key, channel) });
}

export function say(self: Process, state: BrokerState, key: string, said: Frame): BrokerState {
  const channel = tableGet(state.channels, key);
  if (!channel) return state;
  self.send(channel.peer, extended(said, { connection: channel.connection }), undefined, said.kind === 'Heartbeat');
  return channel.said ? state : withChannel(state, key, { said: true });
}

/** A channel error closes the whole channel. */
export function closeChannel(
  turn: Turn,
  state: BrokerState,
  key: string,
  error: Omit<Extract<Frame, { kind: 'Close' }>, 'kind'>,
): BrokerState {
  const { self } = turn;
  const { code, text } = error;
  self.note('rabbitmq.close', { node: self.id, from: tableGet(state.channels, key)!.peer, code, text });
  return endChannel(turn, say(self, state, key, { kind: 'Close', ...error }), key);
}

function noteUnacknowledged(self: Process, { queues }: BrokerState, { peer, unacknowledged }: Channel): void {
  const places = tableValues(unacknowledged);
  const numbers = places.slice(0, NAMED_MAX).flatMap(({ queue, place }) => {
    const held = tableGet(queues, queue)?.held;
    return (held && tableGet(held, place)?.item.number.toString()) ?? [];
  });
  const form = numbers.length === 0 && ({ form: 'elsewhere' } as const);
  if (numbers.length < places.length) numbers.push('…');
  self.note('rabbitmq.gone', { node: self.id, from: peer, messages: places.length, numbers, ...form });
}

/** A discarded publication is lost, unless confirms are on and its producer therefore resends it. */
export function discard(self: Process, frame: Frame): void {
  if (frame.kind !== 'Publish' || frame.confirms) return;
  const { origin, number } = frame;
  self.note('broker.lose', { node: self.id, origin, number, group: '', form: 'unacknowledged' });
}

/** Ends a channel, whose queues requeue its unacknowledged deliveries. */
export function endChannel({ self, commands }: Turn, state: BrokerState, key: string): BrokerState {
  const channel = tableGet(state.channels, key);
  if (!channel) return state;
  if (channel.unacknowledged.size > 0) noteUnacknowledged(self, state, channel);
  for (const frame of channel.unread ?? []) discard(self, frame);
  for (const queue of channel.used) commands.push({ kind: 'close', queue, from: { node: self.id, channel: key } });
  return { ...state, channels: tableRemove(state.channels, key) };
}
