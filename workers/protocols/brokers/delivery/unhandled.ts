/** The unhandled copies of messages, as the notes report them. `accounts.ts` finds their actual locations. */
import type { Notes } from '../../../core/model/note.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tableGet, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import { numberKey } from '../../shared/streams/message-id.ts';
import type { CopyName } from './in-flight.ts';

/** The outcomes that are reported to the producer. */
export type Refusal = 'refused' | 'returned' | 'abandoned' | 'aborted';

/** `end`: null until a note says that the copy will never be delivered. */
export type Awaited = { readonly group: string; readonly end: Refusal | 'superseded' | 'lost' | null };

/** A message has one copy with the group '' until its groups are known. */
export type UnhandledMessage = {
  readonly origin: NodeId;
  readonly number: number;
  /** The number of groups that the copy without a group represents. */
  readonly readers: number;
  /** Null for a message that a further group gets after all others had handled it. */
  readonly publishedAt: Nanoseconds | null;
  readonly copies: readonly Awaited[];
};
export type Unhandled = Table<UnhandledMessage>;

/** A cache of the last key, since each note looks its message up several times. */
let last = { origin: '', number: NaN, key: '' };

export function messageKey({ origin, number }: Omit<CopyName, 'group'>): string {
  if (last.number !== number || last.origin !== origin) {
    last = { origin, number, key: `${numberKey(number)} ${origin}` };
  }
  return last.key;
}

function withCopies(
  unhandled: Unhandled,
  name: CopyName,
  copies: readonly Awaited[],
  publishedAt = publishedAtOf(unhandled, name),
  readers = 1,
): Unhandled {
  const { origin, number } = name;
  if (copies.length === 0) return tableRemove(unhandled, messageKey(name));
  return tableSet(unhandled, messageKey(name), { origin, number, readers, publishedAt, copies });
}

export function publishedAtOf(unhandled: Unhandled, name: CopyName): Nanoseconds | null {
  return tableGet(unhandled, messageKey(name))?.publishedAt ?? null;
}

function copiesOf(unhandled: Unhandled, name: CopyName): readonly Awaited[] {
  return tableGet(unhandled, messageKey(name))?.copies ?? [];
}

export function isAwaited(unhandled: Unhandled, name: CopyName): boolean {
  return copiesOf(unhandled, name).some(({ group }) => group === name.group);
}

/** Records a publication: for `groups` if its note names them, or else for `readers` unnamed groups. */
export function withPublished(
  unhandled: Unhandled,
  name: CopyName,
  { groups = [], readers = 1 }: Notes['broker.publish'],
  time: Nanoseconds,
): Unhandled {
  const names = groups.length > 0 ? groups : [''];
  const copies = names.map((group) => ({ group, end: null }));
  return withCopies(unhandled, name, copies, time, Math.max(1, readers));
}

/** A group has a copy, which takes the place of the copy without a group. */
export function withCopy(unhandled: Unhandled, name: CopyName, end: Awaited['end']): Unhandled {
  const copies = copiesOf(unhandled, name);
  if (copies.some((copy) => copy.group === name.group && copy.end === end)) return unhandled;
  const others = copies.filter(({ group }) => group !== '' && group !== name.group);
  return withCopies(unhandled, name, [...others, { group: name.group, end }]);
}

/** Ends a message and all its copies, on its way to the broker or in a log. */
export function withAllEnded(unhandled: Unhandled, name: CopyName, end: Awaited['end']): Unhandled {
  const copies = copiesOf(unhandled, name).map(({ group, end: known }) => ({ group, end: known ?? end }));
  const message = tableGet(unhandled, messageKey(name));
  return message ? tableSet(unhandled, messageKey(name), { ...message, copies }) : unhandled;
}

export function withoutCopy(unhandled: Unhandled, name: CopyName): Unhandled {
  const others = copiesOf(unhandled, name).filter(({ group }) => group !== '' && group !== name.group);
  return withCopies(unhandled, name, others);
}

/** A copy leaves its queue for a dead-letter exchange, where it has to be routed again. */
export function withDeadLetter(unhandled: Unhandled, name: CopyName): Unhandled {
  const copies = copiesOf(unhandled, name);
  const moved = copies.map((copy) => (copy.group === name.group ? { group: '', end: null } : copy));
  return withCopies(unhandled, name, moved);
}
