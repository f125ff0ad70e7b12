/** Who gets a message of the first sender, which copies are wasted, and how long the sender waits. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { DeliveryDiagram, DeliveryNode } from '../../../../core/model/presentation/diagram.ts';
import type { TextRef } from '../../../../core/model/presentation/process-view.ts';
import { millisecondsOf, SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { emptyTable, tableFirstValues } from '../../../../core/util/table.ts';
import { PACKET_EVENTS } from '../../../shared/charts/crossings.ts';
import { configOf, downedBy, isEventOf, stateOf } from '../../../shared/folds/access.ts';
import { notesIn, notesOf } from '../../../shared/folds/notes.ts';
import type { MessageId } from '../../../shared/streams/message-id.ts';
import { isSame, topicAt } from '../next-hops.ts';
import { patterns } from '../protocol.ts';
import type { Config, Job } from '../state.ts';
import { endedBy, originalOf, takenIn } from '../tally.ts';
import { commonConfig } from './sums.ts';

type Copy = DeliveryDiagram['copies'][number] & { readonly packet: string };

type Value = {
  readonly message: MessageId | null;
  /** The first copies, and the counts of all. */
  readonly copies: readonly Copy[];
  readonly sent: number;
  readonly wasted: number;
  readonly got: readonly NodeId[];
  readonly wait: NonNullable<DeliveryDiagram['wait']> | null;
};

const [COPIES_MAX, QUEUED_MAX] = [200, 16];
const noCopies = { copies: [], sent: 0, wasted: 0, got: [] } as const;

/** The next message becomes the subject once no copy of the last one travels. */
function followSender(value: Value, event: TapeEvent, sender: NodeId): Value {
  let after = value;
  const hasStopped = downedBy(event).includes(sender) || notesOf(event, 'patterns.answered')[0]?.node === sender;
  if (hasStopped && value.wait?.until === null) after = { ...after, wait: { ...value.wait, until: event.time } };
  for (const { node, topic, number, waits } of notesOf(event, 'patterns.send')) {
    if (node !== sender) continue;
    const { wait } = after;
    const before = waits && wait ? (wait.until ?? event.time) - wait.from : 0;
    if (waits || wait) after = { ...after, wait: { from: event.time, until: waits ? null : event.time, before } };
    if (after.copies.some(({ state }) => state === 'travels')) continue;
    after = { ...after, ...noCopies, message: { origin: node, topic, number } };
  }
  return after;
}

function endCopies(value: Value, event: TapeEvent): Value {
  const ended = event.input.kind === 'hop' ? [event.input.packet] : endedBy(event);
  const isEnded = ({ packet, state }: Copy) => state === 'travels' && ended.includes(packet);
  if (!value.copies.some(isEnded)) return value;
  const hasArrived = event.input.kind === 'receive' || event.input.kind === 'hop';
  const state = !hasArrived ? 'lost' : isWasted(value, event) ? 'wasted' : 'arrived';
  return { ...value, copies: value.copies.map((copy) => (isEnded(copy) ? { ...copy, state } : copy)) };
}

function isWasted({ got, message }: Value, { node }: TapeEvent): boolean {
  return node === message?.origin || got.includes(node ?? '');
}

function followCopies(before: Value, event: TapeEvent): Value {
  let value = endCopies(before, event);
  const { message } = value;
  if (!message || !isEventOf(patterns, event)) return value;
  const { input, node } = event;
  if (input.kind === 'receive' && input.message.kind === 'Message' && isSame(originalOf(input.message), message)) {
    if (isWasted(value, event)) value = { ...value, wasted: value.wasted + 1 };
    else if (notesIn(event).some(({ key }) => takenIn.has(key))) value = { ...value, got: [...value.got, node] };
  }
  for (const effect of event.effects) {
    if (effect.kind !== 'send' || effect.message.kind !== 'Message' || !effect.flight) continue;
    if (!isSame(originalOf(effect.message), message)) continue;
    const copy = { packet: effect.packet, from: effect.flight.from, to: effect.flight.to, state: 'travels' } as const;
    const copies = value.copies.length < COPIES_MAX ? [...value.copies, copy] : value.copies;
    value = { ...value, copies, sent: value.sent + 1 };
  }
  return value;
}

function addressOf({ pattern, receivers }: Config, topic: string): { readonly says?: TextRef } {
  if (pattern === 'broadcast') return { says: { key: 'patterns.address.all' } };
  if (pattern === 'point-to-point') return { says: { key: 'patterns.address', args: { to: receivers[0] ?? null } } };
  return topic === '' ? {} : { says: { key: 'patterns.address.topic', args: { topic } } };
}

const isOverloaded = ({ handling, rate }: Config): boolean => Math.max(...handling) * rate > SECOND;

/** Why a queue grows: a sender that does not wait has its own pace. */
function paceOf(config: Config): { readonly says?: TextRef } {
  if (config.manner === 'synchronous' || !isOverloaded(config)) return {};
  return { says: { key: 'patterns.every', args: { time: Number((1000 / config.rate).toPrecision(3)) } } };
}

/** What sets a receiver apart: its subscription, or else its speed. */
function traitOf({ receivers, filters, handling }: Config, node: NodeId): { readonly says?: TextRef } {
  const place = receivers.indexOf(node);
  const [filter, takes] = [filters[place], handling[Math.min(place, handling.length - 1)]];
  if (filter !== undefined) return { says: { key: 'patterns.filter', args: { filter } } };
  if (takes === undefined || new Set(handling).size === 1) return {};
  return { says: { key: 'patterns.takes', args: { time: millisecondsOf(takes) } } };
}

function nodeOf(node: NodeId, { got, message }: Value, config: Config, worldView: WorldView): DeliveryNode {
  const has = got.includes(node);
  if (node === config.senders[0]) {
    const role = config.pattern === 'publish-subscribe' ? 'patterns.node.publisher' : 'patterns.role.sender';
    return { node, role, has, ...paceOf(config), ...addressOf(config, message?.topic ?? topicAt(config, 0)) };
  }
  if (config.broker.includes(node)) return { node, role: 'patterns.node.broker', has };
  const state = stateOf(patterns, worldView, node);
  const { line = emptyTable<Job>(), refused: dropped = 0 } = state ?? {};
  const numbers = tableFirstValues(line, QUEUED_MAX).map(({ data }) => originalOf(data).number);
  // Where a receiver cannot keep up, all have their queues from the start, so that no node moves when one fills.
  const hasQueue = line.size + dropped > 0 || isOverloaded(config);
  const queue = { numbers, length: line.size, room: config.room, dropped };
  return { node, has, ...traitOf(config, node), ...(hasQueue && { queue }) };
}

export const patternsDelivery: ChartFold<Value> = {
  part: 'diagrams',
  on: PACKET_EVENTS,
  initial: { message: null, wait: null, ...noCopies },
  step: (value, event, worldView) =>
    followCopies(followSender(value, event, commonConfig(worldView)?.senders[0] ?? ''), event),
  read(value, _time, worldView) {
    const config = commonConfig(worldView);
    const sender = config?.senders[0];
    if (!config || sender === undefined) return {};
    const others = worldView.nodes.filter((node) => node !== sender && configOf(patterns, worldView, node));
    const isBroadcast = config.pattern === 'broadcast';
    const { copies, sent, wasted, wait } = value;
    const diagram: DeliveryDiagram = {
      kind: 'delivery',
      title: { key: `patterns.title.${isBroadcast ? config.spread : config.pattern}` },
      nodes: [sender, ...others].map((node) => nodeOf(node, value, config, worldView)),
      copies,
      ...(wait && { wait }),
      ...(isBroadcast &&
        sent > 0 && {
          sum: { key: wasted > 0 ? 'patterns.sum.wasted' : 'patterns.sum.spread', args: { copies: sent, wasted } },
        }),
    };
    return { diagrams: [diagram] };
  },
};
