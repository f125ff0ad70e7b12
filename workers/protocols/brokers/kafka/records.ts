/** Builds records and batches with their exact sizes (kafka.apache.org/documentation, "Message Format"). */
import { isObject, type Json } from '../../../core/util/json.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { utf8Length } from '../../../wire/kinds/utf8.ts';
import type { Batch, Entry } from './log.ts';
import type { Committed, Process } from './state.ts';

/** The size of a batch header, including its offset and length. */
export const BATCH_HEAD = 61;
const NOBODY = -1;

/** The size of a zigzag varint, which has its sign in the lowest bit. */
function varintBytes(number: number): number {
  let folded = number < 0 ? -2 * number - 1 : 2 * number;
  let bytes = 1;
  for (; folded >= 128; folded = Math.floor(folded / 128)) bytes++;
  return bytes;
}

/** A record's size: attributes, timestamp delta, offset delta, key, value and header count. A missing key is null. */
export function recordBytes(delta: number, later: Nanoseconds, keyBytes: number, valueBytes: number): number {
  const key = keyBytes === 0 ? varintBytes(NOBODY) : varintBytes(keyBytes) + keyBytes;
  const body =
    1 +
    varintBytes(Math.floor(later / MILLISECOND)) +
    varintBytes(delta) +
    key +
    varintBytes(valueBytes) +
    valueBytes +
    1;
  return varintBytes(body) + body;
}

/** The maximum size of a record's length, attributes and two deltas (`DefaultRecord.MAX_RECORD_OVERHEAD`). */
const RECORD_OVERHEAD_MAX = 21;

/** The size that a producer compares with `max.request.size` (`AbstractRecords.estimateSizeInBytesUpperBound`). */
export function estimatedBytes(key: string, valueBytes: number): number {
  const keyBytes = utf8Length(key);
  return BATCH_HEAD + RECORD_OVERHEAD_MAX + varintBytes(keyBytes) + keyBytes + varintBytes(valueBytes) + valueBytes + 1;
}

/** Recovers the lengths of a record's key and value from its total length. */
export function valueBytesOf({ delta, key, number, bytes }: Entry): { readonly key: number; readonly value: number } {
  const keyBytes = utf8Length(key) + (number === undefined ? OFFSET_KEY : 0);
  let value = Math.max(0, bytes - recordBytes(delta, 0, keyBytes, 0));
  while (value > 0 && recordBytes(delta, 0, keyBytes, value) > bytes) value--;
  return { key: keyBytes, value };
}

function sum(entries: readonly Entry[]): number {
  return entries.reduce((bytes, entry) => bytes + entry.bytes, BATCH_HEAD);
}

/** A batch without a producer id or sequence number. */
export function batchOf(at: Nanoseconds, entries: readonly Entry[], more: Partial<Batch> = {}): Batch {
  return {
    base: 0,
    span: entries.length,
    epoch: 0,
    at,
    bytes: sum(entries),
    producer: NOBODY,
    producerEpoch: NOBODY,
    sequence: NOBODY,
    transactional: false,
    control: null,
    entries,
    ...more,
  };
}

/**
 * The size of an offset commit: two versions, the offset, the epoch, no metadata, the time (OffsetCommitValue 3), and a
 * key of group, topic and partition.
 */
const OFFSET_VALUE = 24;
const OFFSET_KEY = 10;

export function isCommitted(data: Json | undefined): data is Committed {
  return data !== undefined && isObject(data) && 'offset' in data;
}

/** A batch that a coordinator writes to an internal topic. */
export function ownBatch(
  self: Process,
  items: readonly { readonly key: string; readonly data: Json }[],
  more: Partial<Batch> = {},
): Batch {
  const entries = items.map(({ key, data }, delta): Entry => {
    const valueBytes = isCommitted(data) ? OFFSET_VALUE : utf8Length(JSON.stringify(data));
    return { delta, key, data, bytes: recordBytes(delta, 0, OFFSET_KEY + utf8Length(key), valueBytes) };
  });
  return batchOf(self.now, entries, more);
}

/** A message of the workload; without a value it is a tombstone, whose length of −1 takes one byte as 0 does. */
export function messageEntry(
  delta: number,
  later: Nanoseconds,
  key: string,
  origin: NodeId,
  number: number,
  valueBytes: number | null,
): Entry {
  if (valueBytes === null) {
    return { delta, key, origin, number, tombstone: true, bytes: recordBytes(delta, later, utf8Length(key), 0) };
  }
  return { delta, key, origin, number, bytes: recordBytes(delta, later, utf8Length(key), valueBytes) };
}
