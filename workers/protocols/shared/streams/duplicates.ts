/** Duplicate detection: a retransmitted message is recognised by its sequence number. */
import { tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { streamKey, type MessageId } from './message-id.ts';

/** The sequence numbers of a stream that have been seen: all up to `until`, and those in `after`. */
export type SeenNumbers = { readonly until: number; readonly after: readonly number[] };

/**
 * How many numbers beyond a gap are remembered. An older gap counts as seen, as in the window of RFC 4303, section
 * 3.4.3.
 */
const AFTER_MAX = 1024;

export function hasSeen(table: Table<SeenNumbers>, { origin, topic, number }: MessageId): boolean {
  const seen = tableGet(table, streamKey(origin, topic));
  return seen !== undefined && (number <= seen.until || seen.after.includes(number));
}

export function withSeen(table: Table<SeenNumbers>, { origin, topic, number }: MessageId): Table<SeenNumbers> {
  const key = streamKey(origin, topic);
  const seen = tableGet(table, key) ?? { until: 0, after: [] };
  return tableSet(table, key, added(seen, number));
}

function added({ until, after }: SeenNumbers, number: number): SeenNumbers {
  if (number === until + 1 && after.length === 0) return { until: number, after };
  const all = number > (after.at(-1) ?? until) ? [...after, number] : [...after, number].sort((a, b) => a - b);
  const kept = all.length > AFTER_MAX ? all.slice(1) : all;
  let last = all.length > AFTER_MAX ? all[0]! : until;
  let joined = 0;
  while (kept[joined] === last + 1) {
    last++;
    joined++;
  }
  return { until: last, after: kept.slice(joined) };
}
