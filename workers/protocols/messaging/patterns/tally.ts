/** The outcome of all messages: a record that metrics and charts fold from the tape. */
import { isNote } from '../../../core/model/note.ts';
import type { Effect, TapeEvent, Input } from '../../../core/model/event.ts';
import type { Fold, WorldView } from '../../../core/model/invariant.ts';
import { appended } from '../../../core/util/list.ts';
import {
  emptyTable,
  tableFirst,
  tableGet,
  tableRemove,
  tableSet,
  tableValues,
  type Table,
} from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isEventOf, stateOf } from '../../shared/folds/access.ts';
import { sharedStep } from '../../shared/folds/shared-step.ts';
import { messageKey, type MessageId } from '../../shared/streams/message-id.ts';
import { patterns } from './protocol.ts';
import type { Copy, Data, Message } from './state.ts';
import { notesOf } from '../../shared/folds/notes.ts';

/** A message that some receiver lacks, or that has copies in flight. */
type Open = {
  readonly origin: NodeId;
  readonly sentAt: Nanoseconds;
  readonly bytes: number;
  readonly receivers: number;
  readonly got: readonly NodeId[];
  readonly packets: number;
  /** By node that has received the message: its transmission and propagation time, summed over all hops. */
  readonly ways: Table<Way>;
};

type Way = { readonly transmission: Nanoseconds; readonly propagation: Nanoseconds };
const noWay: Way = { transmission: 0, propagation: 0 };

export type Tally = {
  readonly messages: number;
  /** The number of packets that carried the messages, each over one link or along one routed path. */
  readonly copies: number;
  /** The number of intended deliveries, and of completed ones. */
  readonly wanted: number;
  readonly delivered: number;
  /** The number of duplicate deliveries. */
  readonly again: number;
  readonly bytes: number;
  readonly lastDeliveryAt: Nanoseconds;
  readonly delaySum: Nanoseconds;
  readonly delayMax: Nanoseconds;
  /** Parts of `delaySum`; the rest is queueing, and waiting for another attempt. */
  readonly transmissionSum: Nanoseconds;
  readonly propagationSum: Nanoseconds;
  readonly open: Table<Open>;
  /** The message of each packet under way. */
  readonly packets: Table<string>;
};

const noTally: Tally = {
  messages: 0,
  copies: 0,
  wanted: 0,
  delivered: 0,
  again: 0,
  bytes: 0,
  lastDeliveryAt: 0,
  delaySum: 0,
  delayMax: 0,
  transmissionSum: 0,
  propagationSum: 0,
  open: emptyTable(),
  packets: emptyTable(),
};

/** The number of lost messages remembered, since they may be retransmitted. */
const LOST_MAX = 1024;

/** Metrics and charts read this one record, which is folded once. */
export const tallied: Fold<Tally> = {
  on: ['receive', 'drop', 'intervention', 'timer', 'request'],
  initial: noTally,
  step: sharedStep(tally),
};

/** A copy that one event changes. Written out, because spreading is slow and this is done for every event. */
type Draft = { -readonly [Field in keyof Tally]: Tally[Field] };

function draftOf(before: Tally): Draft {
  return {
    messages: before.messages,
    copies: before.copies,
    wanted: before.wanted,
    delivered: before.delivered,
    again: before.again,
    bytes: before.bytes,
    lastDeliveryAt: before.lastDeliveryAt,
    delaySum: before.delaySum,
    delayMax: before.delayMax,
    transmissionSum: before.transmissionSum,
    propagationSum: before.propagationSum,
    open: before.open,
    packets: before.packets,
  };
}

function tally(before: Tally, event: TapeEvent): Tally {
  const after = draftOf(before);
  const ended = endedBy(event).map((packet) => land(after, packet));
  if (isEventOf(patterns, event)) {
    for (const effect of event.effects) leave(after, effect, event);
    if (event.input.kind === 'receive') arrive(after, event, event.input);
  }
  for (const key of ended) tidy(after, key);
  // Folds share a step only while they hold the same object, and the account sees more events than the others.
  const hasSent = after.messages > before.messages || after.copies > before.copies || after.open !== before.open;
  return hasSent || ended.length > 0 ? after : before;
}

/** The packets that arrive or are dropped in this event. */
export function endedBy({ input, effects }: TapeEvent): readonly string[] {
  if (input.kind === 'receive' || input.kind === 'drop') return [input.packet];
  return input.kind === 'intervention'
    ? effects.flatMap((effect) => (effect.kind === 'lost' ? [effect.packet] : []))
    : [];
}

/** @returns the key of the packet's message, where that is known */
function land(draft: Draft, packet: string): string | undefined {
  const key = tableGet(draft.packets, packet);
  if (key === undefined) return key;
  const open = tableGet(draft.open, key);
  draft.packets = tableRemove(draft.packets, packet);
  if (open) draft.open = tableSet(draft.open, key, withPackets(open, open.packets - 1));
  return key;
}

function withPackets({ origin, sentAt, bytes, receivers, got, ways }: Open, packets: number): Open {
  return { origin, sentAt, bytes, receivers, got, packets, ways };
}

/** The id under which a message was first sent. */
export function originalOf(data: Data): MessageId {
  return data.of ?? data;
}

function leave(draft: Draft, effect: Effect<Message>, event: TapeEvent): void {
  if (isNote(effect, ['patterns.send', 'patterns.reply'])) {
    draft.messages++;
    draft.wanted += effect.args.receivers;
  }
  if (effect.kind !== 'send' && effect.kind !== 'flight') return;
  const { message } = effect;
  if (message.kind !== 'Message') return;
  if (effect.kind === 'send') draft.copies++;
  const key = messageKey(originalOf(message));
  const known =
    tableGet(draft.open, key) ??
    (message.origin === event.node && message.of === null && message.attempt === 1 ? first(event, message) : undefined);
  if (!known) return;
  draft.packets = tableSet(draft.packets, effect.packet, key);
  draft.open = tableSet(draft.open, key, withPackets(known, known.packets + 1));
}

function first(event: TapeEvent, { origin, bytes }: Data): Open {
  const receivers = notesOf(event, ['patterns.send', 'patterns.reply'])[0]?.receivers ?? 0;
  return { origin, sentAt: event.time, bytes, receivers, got: [], packets: 0, ways: emptyTable() };
}

type Received = Extract<Input<Message>, { kind: 'receive' }>;

/** The notes with which a receiver accepts a message. */
export const takenIn: ReadonlySet<string> = new Set(['patterns.handle', 'patterns.wait', 'patterns.hold']);

function arrive(draft: Draft, { node, time, effects }: TapeEvent, input: Received): void {
  const { message } = input;
  if (message.kind !== 'Message' || node === null) return;
  const key = messageKey(originalOf(message));
  const open = tableGet(draft.open, key);
  const isTaken = effects.some((effect) => isNote(effect) && takenIn.has(effect.key));
  const isDelivered = isTaken && open !== undefined && !open.got.includes(node);
  if (isTaken && !isDelivered) draft.again++;
  if (!open) return;
  const { origin, sentAt, bytes, receivers, got, packets, ways } = open;
  const way = tableGet(ways, node) ?? wayOf(ways, input);
  draft.open = tableSet(draft.open, key, {
    origin,
    sentAt,
    bytes,
    receivers,
    got: isDelivered ? appended(got, node) : got,
    packets,
    ways: tableSet(ways, node, way),
  });
  if (!isDelivered) return;
  draft.delivered++;
  draft.bytes += bytes;
  draft.lastDeliveryAt = time;
  draft.delaySum += time - sentAt;
  draft.delayMax = Math.max(draft.delayMax, time - sentAt);
  draft.transmissionSum += way.transmission;
  draft.propagationSum += way.propagation;
}

/** A message's path so far, including its last hop. */
function wayOf(ways: Open['ways'], { from, transmission, propagation }: Received): Way {
  const before = tableGet(ways, from) ?? noWay;
  return { transmission: before.transmission + transmission, propagation: before.propagation + propagation };
}

/** Forgets a message that everybody has, and one that was lost long ago. */
function tidy(draft: Draft, key: string | undefined): void {
  const open = key === undefined ? undefined : tableGet(draft.open, key);
  const oldest = draft.open.size > LOST_MAX ? tableFirst(draft.open) : undefined;
  if (key !== undefined && open?.packets === 0 && open.got.length >= open.receivers) {
    draft.open = tableRemove(draft.open, key);
  } else if (oldest?.value.packets === 0) draft.open = tableRemove(draft.open, oldest.key);
}

/** The number of deliveries that packets in flight may still complete. */
export function onTheWay({ open }: Tally): number {
  return tableValues(open).reduce(
    (sum, { packets, got, receivers }) => sum + (packets > 0 ? receivers - got.length : 0),
    0,
  );
}

/** How many receivers lack a message of which no packet is left, while a sender still waits for its acknowledgement. */
export function awaitingRetry({ open }: Tally, worldView: WorldView): number {
  const copies = worldView.nodes.flatMap((node) =>
    tableValues(stateOf(patterns, worldView, node)?.underway ?? emptyTable<Copy>()),
  );
  return [...new Set(copies.map(({ data }) => messageKey(originalOf(data))))]
    .flatMap((key) => tableGet(open, key) ?? [])
    .reduce((sum, { packets, got, receivers }) => sum + (packets === 0 ? Math.max(0, receivers - got.length) : 0), 0);
}
