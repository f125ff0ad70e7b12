/** The parts that several of Kafka's messages share: lists of topics, record batches, subscriptions, assignments. */
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { encodeUtf8, utf8Length } from '../../../wire/kinds/utf8.ts';
import { valueBytesOf } from './records.ts';
import { topicOf } from './topics.ts';
import type { Batch, Entry } from './log.ts';

/** A text, padded with spaces to a length in bytes. */
const padded = (text: string, bytes: number): string => text + ' '.repeat(Math.max(0, bytes - utf8Length(text)));

const numberOf = (partition: string): number => Number(partition.slice(partition.lastIndexOf('-') + 1));

/** Partitions under the names of their topics. */
function byTopic<Item>(
  items: readonly Item[],
  nameOf: (item: Item) => string,
): readonly (readonly [topic: string, items: readonly Item[]])[] {
  const topicAt = (item: Item): string => topicOf(nameOf(item));
  return [...new Set(items.map(topicAt))].map((topic) => [topic, items.filter((item) => topicAt(item) === topic)]);
}

export function topics<Item extends { readonly partition: string }>(
  items: readonly Item[],
  body: (item: Item) => JsonObject,
): readonly JsonObject[] {
  return byTopic(items, ({ partition }) => partition).map(([topic_name, of]) => ({
    topic_name,
    Partition: of.map((item) => ({ partition_id: numberOf(item.partition), ...body(item) })),
  }));
}

/** Partitions by topic, each with the same fields. */
export function alikeByTopic(partitions: readonly string[], fields: JsonObject): readonly JsonObject[] {
  const items = partitions.map((partition) => ({ partition }));
  return topics(items, () => fields);
}

export function numbersByTopic(partitions: readonly string[]): readonly JsonObject[] {
  return byTopic(partitions, (name) => name).map(([topic_name, of]) => ({
    topic_name,
    partition_id: of.map(numberOf),
  }));
}

export const hexOf = (value: number, bytes: number): string => value.toString(16).padStart(2 * bytes, '0');

const markers = { abort: 0, commit: 1 } as const;

/** A record's value: the message number padded with spaces, or for Kafka's internal records their data as JSON. */
function valueOf({ number, data }: Entry, length: number): Json {
  const text = number === undefined ? JSON.stringify(data ?? '') : String(number);
  return padded(utf8Length(text) > length ? text.replace(/[^ -~]/g, '?').slice(0, length) : text, length);
}

function recordOf(entry: Entry, { base, at, control }: Batch): JsonObject {
  const head = { record_attributes: 0, message_timestamp: Math.floor(at / MILLISECOND), offset: base + entry.delta };
  // A marker's key holds the transaction's outcome, and its value the coordinator's epoch.
  if (control) {
    return { ...head, message_key: { hex: hexOf(markers[control], 4) }, message_value: { hex: hexOf(0, 6) } };
  }
  const { key, value } = valueBytesOf(entry);
  return { ...head, message_key: padded(entry.key, key), message_value: valueOf(entry, value) };
}

function batchOf(batch: Batch): JsonObject {
  const time = Math.floor(batch.at / MILLISECOND);
  return {
    offset: batch.base,
    leader_epoch: batch.epoch,
    message_magic: 2,
    batch_codec: 0,
    batch_timestamp_type: 0,
    batch_transactional: batch.transactional ? 1 : 0,
    batch_control_batch: batch.control ? 1 : 0,
    batch_last_offset_delta: batch.span - 1,
    batch_first_timestamp: time,
    batch_last_timestamp: time,
    producer_id: batch.producer,
    producer_epoch: batch.producerEpoch,
    batch_base_sequence: batch.sequence,
    batch_size: batch.entries.length,
    Record: batch.entries.map((entry) => recordOf(entry, batch)),
  };
}

export const recordsOf = (batches: readonly Batch[]): JsonObject =>
  batches.length === 0 ? {} : { 'Message Set': { 'Record Batch': batches.map(batchOf) } };

const hexOfText = (text: string): string =>
  hexOf(utf8Length(text), 2) + Array.from(encodeUtf8(text), (byte) => hexOf(byte, 1)).join('');

/** A member's topics, followed by the partitions that it owns. */
export function subscription(names: readonly string[], owned: readonly string[]): JsonObject {
  const had = byTopic(owned, (name) => name);
  const partitionsHex = (of: readonly string[]) => of.map((each) => hexOf(numberOf(each), 4)).join('');
  const topicsHex = had.map(([name, of]) => hexOfText(name) + hexOf(of.length, 4) + partitionsHex(of));
  const rest = hexOf(had.length, 4) + topicsHex.join('');
  return { version: 1, topics: names, user_data: '', rest: { hex: rest } };
}

export function assignment(partitions: readonly string[]): JsonObject {
  return {
    version: 0,
    assigned_partitions: byTopic(partitions, (name) => name).map(([topic, of]) => ({
      topic,
      partitions: of.map(numberOf),
    })),
    user_data: '',
  };
}
