/** The AMQP methods that clients send on their channels. Most become commands for queues. */
import type { Json } from '../../../../core/util/json.ts';
import { tableGet, tableKeys, tableRemove, tableSet } from '../../../../core/util/table.ts';
import { declaredQueue, type QueueRules } from '../definitions/definitions.ts';
import { qualified } from '../definitions/names.ts';
import { handshake } from '../handshake.ts';
import { misshapenHeader, withSelectedKeys } from '../headers.ts';
import { route } from '../routing.ts';
import type { BrokerState, Channel, Command, Content, Frame, Process } from '../state.ts';
import { tagKey } from '../tags.ts';
import { closeChannel, say, withChannel, type Turn } from './channels.ts';
import { largestMessage } from './limits.ts';
import { rulesOf } from './placement.ts';
import { consumeCommand } from './replies.ts';

type Method<Kind extends Frame['kind']> = Extract<Frame, { kind: Kind }>;
type Failure = { readonly code: number; readonly text: string };

export function hear(turn: Turn, state: BrokerState, key: string, frame: Frame): BrokerState {
  const from = { node: turn.self.id, channel: key };
  switch (frame.kind) {
    case 'Handshake':
      return shakeHands(turn, state, key, frame);
    case 'Declare':
      return declare(turn, state, key, frame);
    case 'Consume':
      return consume(turn, state, key, frame);
    case 'Get':
      return ask(turn, state, key, frame.queue, (queue) => ({ kind: 'get', queue, from }));
    case 'Cancel':
      for (const { queue } of channelOf(state, key).subscriptions) turn.commands.push({ kind: 'cancel', queue, from });
      return state;
    case 'Publish':
      return publish(turn, state, key, frame);
    case 'Ack':
      return answer(turn, state, key, frame, 'ack');
    case 'Nack':
      return answer(turn, state, key, frame, frame.requeue ? 'requeue' : 'reject');
    default:
      return state;
  }
}

const channelOf = ({ channels }: BrokerState, key: string): Channel => tableGet(channels, key)!;

function shakeHands(turn: Turn, state: BrokerState, key: string, { step, vhost }: Method<'Handshake'>): BrokerState {
  if (vhost !== undefined && !state.definitions.vhosts.includes(vhost)) {
    return closeChannel(turn, state, key, { code: 530, text: `NOT_ALLOWED - vhost ${vhost} not found` });
  }
  const after = vhost === undefined ? state : withChannel(state, key, { vhost });
  return step + 1 < handshake.length ? say(turn.self, after, key, { kind: 'Handshake', step: step + 1 }) : after;
}

function withUsed(state: BrokerState, key: string, queue: string): BrokerState {
  const { used } = channelOf(state, key);
  return used.includes(queue) ? state : withChannel(state, key, { used: [...used, queue] });
}

/** Gives a command to the queue of that name in the channel's vhost. */
function ask(
  turn: Turn,
  state: BrokerState,
  key: string,
  name: string,
  commandFor: (queue: string) => Command,
): BrokerState {
  const { vhost } = channelOf(state, key);
  const rules = rulesOf(state, qualified(vhost, name));
  if (rules?.vhost !== vhost) {
    return closeChannel(turn, state, key, { code: 404, text: `NOT_FOUND - no queue '${name}' in vhost '${vhost}'` });
  }
  turn.commands.push(commandFor(rules.name));
  return withUsed(state, key, rules.name);
}

function consume(turn: Turn, state: BrokerState, key: string, frame: Method<'Consume'>): BrokerState {
  const { vhost, subscriptions } = channelOf(state, key);
  const subscription = { ...frame, queue: qualified(vhost, frame.queue) };
  const after = withChannel(state, key, { subscriptions: [...subscriptions, subscription] });
  return ask(turn, after, key, frame.queue, () => consumeCommand(turn.self, key, subscription));
}

const amqpTypeOf = (value: Json): string =>
  typeof value === 'string' ? 'longstr' : typeof value === 'number' ? 'long' : 'bool';

/** @returns the name of the property in which a declaration differs from the existing queue, and the difference */
function differenceOf(known: QueueRules, declared: QueueRules): readonly [string, string] | null {
  if (known.durable !== declared.durable) {
    return ['durable', `received '${declared.durable}' but current is '${known.durable}'`];
  }
  const names = Object.keys(known.arguments).sort();
  const name = names.find((each) => each !== 'x-queue-type' || known.quorum !== declared.quorum);
  if (name === undefined) return null;
  const value = known.arguments[name]!;
  return [
    name,
    `received none but current is the value '${typeof value === 'string' ? value : JSON.stringify(value)}' of type '${amqpTypeOf(value)}'`,
  ];
}

/** Declares a queue without arguments on this node. An existing queue of that name must be equivalent. */
function declare(
  turn: Turn,
  state: BrokerState,
  key: string,
  { queue: name, durable, passive }: Method<'Declare'>,
): BrokerState {
  const { self } = turn;
  const { vhost } = channelOf(state, key);
  const from = { node: self.id, channel: key };
  if (passive) return ask(turn, state, key, name, (queue) => ({ kind: 'declare', queue, from, rules: null }));
  const rules = declaredQueue(self.config, { name, vhost, durable, node: self.id });
  const known = rulesOf(state, rules.name);
  const difference = known && differenceOf(known, rules);
  if (difference) {
    const text = `PRECONDITION_FAILED - inequivalent arg '${difference[0]}' for queue '${name}' in vhost '${vhost}': ${difference[1]}`;
    return closeChannel(turn, state, key, { code: 406, text });
  }
  turn.commands.push({ kind: 'declare', queue: rules.name, from, rules: known ? null : rules });
  return state;
}

function mistakeIn(self: Process, { definitions }: BrokerState, vhost: string, content: Content): Failure | null {
  const largest = largestMessage(self.config);
  if (content.bytes > largest) {
    return {
      code: 406,
      text: `PRECONDITION_FAILED - message size ${content.bytes} is larger than configured max size ${largest}`,
    };
  }
  const header = misshapenHeader(content.headers);
  if (header) {
    return { code: 406, text: `PRECONDITION_FAILED - invalid message: unacceptable type in header "${header}"` };
  }
  if (content.exchange === '') return null;
  const exchange = definitions.exchanges.find(({ name }) => name === qualified(vhost, content.exchange));
  const named = `exchange '${content.exchange}' in vhost '${vhost}'`;
  if (!exchange) return { code: 404, text: `NOT_FOUND - no ${named}` };
  return exchange.internal ? { code: 403, text: `ACCESS_REFUSED - cannot publish to internal ${named}` } : null;
}

function queuesFor(self: Process, { definitions }: BrokerState, vhost: string, content: Content): readonly string[] {
  return self.bug('copy-for-each-binding')
    ? definitions.bindings.flatMap((binding) => route({ ...definitions, bindings: [binding] }, vhost, content)!)
    : route(definitions, vhost, content)!;
}

function publish(turn: Turn, state: BrokerState, key: string, frame: Method<'Publish'>): BrokerState {
  const { self, commands } = turn;
  const { kind: _kind, mandatory, confirms, ...published } = frame;
  const { vhost, unconfirmed, published: before } = channelOf(state, key);
  const { origin, number } = published;
  const tag = before + 1;
  const mistake = mistakeIn(self, state, vhost, published);
  if (mistake) {
    self.note('broker.lose', {
      node: self.id,
      origin,
      number,
      group: published.exchange || published.key,
      form: 'unavailable',
    });
    return closeChannel(turn, state, key, { ...mistake, refused: tag });
  }
  const content = withSelectedKeys(published);
  const queues = queuesFor(self, state, vhost, content);
  if (queues.length === 0) {
    const form = mandatory ? 'returned' : 'unroutable';
    self.note('broker.lose', { node: self.id, origin, number, group: content.key, form });
    const counted = withChannel(state, key, { published: tag });
    const after = mandatory ? say(self, counted, key, { kind: 'Return', ...published }) : counted;
    return confirms ? say(self, after, key, { kind: 'Ack', tag, multiple: false }) : after;
  }
  const from = { node: self.id, channel: key };
  for (const queue of queues) commands.push({ kind: 'enqueue', queue, content, from, tag: confirms ? tag : null });
  const awaited = confirms ? tableSet(unconfirmed, tagKey(tag), { origin, number, queues }) : unconfirmed;
  const after = withChannel(state, key, { published: tag, unconfirmed: awaited });
  return queues.reduce((known, queue) => withUsed(known, key, queue), after);
}

/** Acknowledges or rejects the delivery with a tag, or all up to it. An unknown tag closes the channel. */
function answer(
  turn: Turn,
  state: BrokerState,
  key: string,
  { tag, multiple }: Method<'Ack' | 'Nack'>,
  kind: 'ack' | 'reject' | 'requeue',
): BrokerState {
  const { unacknowledged } = channelOf(state, key);
  if (!(multiple && tag === 0) && !tableGet(unacknowledged, tagKey(tag))) {
    return closeChannel(turn, state, key, { code: 406, text: `PRECONDITION_FAILED - unknown delivery tag ${tag}` });
  }
  const tags = multiple ? tableKeys(unacknowledged).filter((each) => tag === 0 || each <= tagKey(tag)) : [tagKey(tag)];
  const deliveries = tags.map((each) => tableGet(unacknowledged, each)!);
  for (const queue of new Set(deliveries.map((delivery) => delivery.queue))) {
    const places = deliveries.filter((delivery) => delivery.queue === queue).map(({ place }) => place);
    turn.commands.push({ kind, queue, from: { node: turn.self.id, channel: key }, places });
  }
  return withChannel(state, key, {
    unacknowledged: tags.reduce((left, each) => tableRemove(left, each), unacknowledged),
  });
}
