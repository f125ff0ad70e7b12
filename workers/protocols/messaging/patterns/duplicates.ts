/** What has been had before: what a message's sender sends again is known by its number. */
import { tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { streamKey } from './names.ts';
import type { Had, Name } from './state.ts';

/**
 * Numbers that are remembered one by one. What is missing for longer is taken for had, as in the window of RFC 4303,
 * section 3.4.3.
 */
const AFTER_MAX = 1024;

export function isHad(table: Table<Had>, { origin, topic, number }: Name): boolean {
  const had = tableGet(table, streamKey(origin, topic));
  return had !== undefined && (number <= had.until || had.after.includes(number));
}

export function withHad(table: Table<Had>, { origin, topic, number }: Name): Table<Had> {
  const key = streamKey(origin, topic);
  const had = tableGet(table, key) ?? { until: 0, after: [] };
  return tableSet(table, key, added(had, number));
}

function added({ until, after }: Had, number: number): Had {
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
