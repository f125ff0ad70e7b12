/** The outcome of each message, as a fold over the notes that all brokers write (`notes.ts`). */
import type { Trigger } from '../../../core/model/invariant.ts';
import { isNote, type Note, type NoteKey, type Notes } from '../../../core/model/note.ts';
import type { Effect, TapeEvent } from '../../../core/model/event.ts';
import { extended } from '../../../core/util/json.ts';
import { appended } from '../../../core/util/list.ts';
import { escapedName } from '../../../core/util/names.ts';
import {
  emptyTable,
  tableFirst,
  tableGet,
  tableRemove,
  tableSet,
  tableValues,
  tableMap,
  type Table,
} from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { PacketId } from '../../../core/model/packet.ts';
import { hasSeen, withSeen, type SeenNumbers } from '../../shared/streams/duplicates.ts';
import { numberKey } from '../../shared/streams/message-id.ts';
import { diskLostBy } from '../../shared/folds/access.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { sharedStep } from '../../shared/folds/shared-step.ts';
import { attemptWith, copyWith, ledgerWith } from './changes.ts';
import {
  flownFrom,
  flownIn,
  noneFlying,
  packetWith,
  withFlown,
  withoutFlown,
  type CopyName,
  type Flown,
  type Flying,
} from './in-flight.ts';
import { deliveryNotes } from './notes.ts';
import {
  isAwaited,
  withAllEnded,
  withCopy,
  withDeadLetter,
  withoutCopy,
  withPublished,
  type Refusal,
  type Unhandled,
} from './unhandled.ts';

/** One consumer's attempt: the time of delivery, the start of the work, and the outcome. */
export type Attempt = {
  readonly node: NodeId;
  readonly at: Nanoseconds;
  readonly workedFrom: Nanoseconds | null;
  readonly until: Nanoseconds | null;
  readonly end: 'handled' | 'returned' | 'crashed' | null;
  /** When the broker requeued a message that was handled, because the acknowledgement had not come. */
  readonly requeuedAt?: Nanoseconds;
};

/** A message for one group. */
export type Copy = CopyName & {
  readonly storedAt: Nanoseconds;
  /** The node that would redeliver the copy; null if none would. */
  readonly keeper: NodeId | null;
  /** The node that stored the copy, and whose disk may restore it. */
  readonly home: NodeId | null;
  readonly lasting: boolean;
  readonly attempts: readonly Attempt[];
  /** How often the copy was stored, and how often it was requeued. */
  readonly stored: number;
  readonly returned: number;
  /** When it left for a dead-letter queue. */
  readonly deadAt: Nanoseconds | null;
  readonly lost: { readonly node: NodeId; readonly at: Nanoseconds; readonly reason: string } | null;
};

export type Ledger = {
  readonly published: number;
  readonly confirms: number;
  /** The numbers of handled copies, of duplicate handlings (each repeat counts), and of lost copies. */
  readonly handled: number;
  readonly again: number;
  readonly lost: number;
  /** The groups that have handled a message more than once. */
  readonly repeaters: readonly string[];
  /** By origin, and by origin and group: which messages were confirmed, and which handled. */
  readonly confirmed: Table<SeenNumbers>;
  readonly had: Table<SeenNumbers>;
  /** By origin: the messages that it has sent more than once. */
  readonly repeated: Table<SeenNumbers>;
  /** The copies that may still change, and the newest finished ones. */
  readonly open: Table<Copy>;
  readonly done: Table<Copy>;
  readonly flying: Flying;
  readonly unhandled: Unhandled;
  /** Whether a node has lost its disk, which voids its guarantees of durability. */
  readonly hasLostDisk: boolean;
};

export const noLedger: Ledger = {
  published: 0,
  confirms: 0,
  handled: 0,
  again: 0,
  lost: 0,
  repeaters: [],
  confirmed: emptyTable(),
  had: emptyTable(),
  repeated: emptyTable(),
  open: emptyTable(),
  done: emptyTable(),
  flying: noneFlying,
  unhandled: emptyTable(),
  hasLostDisk: false,
};

/** The number of finished copies that are kept. */
const DONE_MAX = 64;

export const recorded: readonly Trigger[] = [
  ...(Object.keys(deliveryNotes).sort() as NoteKey[]),
  'intervention',
  'drop',
];

function newCopy({ origin, number, group }: CopyName, storedAt: Nanoseconds): Copy {
  return {
    origin,
    number,
    group,
    storedAt,
    keeper: null,
    home: null,
    lasting: false,
    attempts: [],
    stored: 0,
    returned: 0,
    deadAt: null,
    lost: null,
  };
}

export function copyKey({ origin, number, group }: CopyName): string {
  return `${numberKey(number)} ${escapedName(origin)} ${group}`;
}

export const record = sharedStep((before: Ledger, event): Ledger => {
  const { input } = event;
  let after = input.kind === 'drop' ? vanished(before, flownIn(before.flying, input.packet), event.time) : before;
  after = deadLettered(after, event);
  if (diskLostBy(event) !== null) after = ledgerWith(after, { hasLostDisk: true });
  let lastSent: PacketId | undefined;
  for (const effect of event.effects) {
    if (effect.kind === 'send') lastSent = effect.packet;
    else if (effect.kind === 'node' && !effect.up) after = crashed(after, effect.node, event.time);
    else if (isDeliveryNote(effect)) after = told(after, effect, event, lastSent);
  }
  return after;
});

function withoutGroup({ origin, number }: CopyName): CopyName {
  return { origin, number, group: '' };
}

export function nameIn({ origin, number, group }: CopyName): CopyName {
  return { origin, number, group };
}

/** Runs before the event's other notes, which may name the dead letters' destinations in any order. */
function deadLettered(ledger: Ledger, { effects }: TapeEvent): Ledger {
  let { unhandled } = ledger;
  for (const effect of effects) {
    if (isNote(effect, 'broker.settle') && effect.args.dead === true) {
      unhandled = withDeadLetter(unhandled, nameIn(effect.args));
    }
  }
  return unhandled === ledger.unhandled ? ledger : ledgerWith(ledger, { unhandled });
}

/** `had` forgets gaps that are very old, and `unhandled` does not. */
export function isHandled({ had, unhandled }: Ledger, name: CopyName): boolean {
  return hasSeen(had, { origin: name.origin, topic: name.group, number: name.number }) && !isAwaited(unhandled, name);
}

/** Records that a group has a copy to handle. */
function awaited(ledger: Ledger, name: CopyName): Ledger {
  const unhandled = isHandled(ledger, name) ? ledger.unhandled : withCopy(ledger.unhandled, name, null);
  return unhandled === ledger.unhandled ? ledger : ledgerWith(ledger, { unhandled });
}

type DeliveryNote = Note<keyof typeof deliveryNotes>;

const isDeliveryNote = (effect: Effect): effect is DeliveryNote => isNote(effect) && effect.key in deliveryNotes;

/** @param lastSent the packet that was sent last before the note */
function told(ledger: Ledger, { key, args }: DeliveryNote, event: TapeEvent, lastSent: PacketId | undefined): Ledger {
  const { time } = event;
  const { node } = args;
  if (key === 'broker.publish') return published(ledger, args, event);
  if (key === 'broker.send') {
    return flown(ledger, { origin: node, number: args.number, group: '' }, lastSent, event);
  }
  if (key === 'broker.skip') return ledgerWith(ledger, { lost: ledger.lost + args.messages });
  if (key === 'broker.supersede') return superseded(ledger, args);
  if (key === 'broker.confirm') {
    return ledgerWith(ledger, {
      confirms: ledger.confirms + 1,
      confirmed: withSeen(ledger.confirmed, { origin: node, topic: '', number: args.number }),
    });
  }
  if (key === 'broker.repeat') {
    return ledgerWith(ledger, {
      repeated: withSeen(ledger.repeated, { origin: node, topic: '', number: args.number }),
    });
  }
  const name = nameIn(args);
  const place = copyKey(name);
  const known = tableGet(ledger.open, place) ?? tableGet(ledger.done, place) ?? newCopy(name, time);
  // `from` names the consumer that gave the message up, which ends its attempt.
  const copy = typeof args.from === 'string' ? withAttempt(known, args.from, { until: time, end: 'returned' }) : known;
  switch (key) {
    case 'broker.store':
      // A log stores no copy per group, so a group's copy is first recorded when it is read.
      if (args.form === 'log') return landed(ledger, withoutGroup(name));
      return kept(
        landed(awaited(ledger, name), withoutGroup(name)),
        copyWith(copy, {
          keeper: node,
          home: node,
          lasting: args.lasting === true,
          stored: copy.stored + 1,
          deadAt: null,
          lost: null,
        }),
      );
    case 'broker.deliver':
      return kept(
        landed(awaited(ledger, name), name),
        withTry(args.keeper === undefined ? copy : copyWith(copy, { keeper: args.keeper, lasting: true }), node, time),
      );
    case 'broker.work':
      return kept(ledger, withAttempt(tried(copy, node, time), node, { workedFrom: time }));
    case 'broker.handle':
      return handled(ledger, withAttempt(tried(copy, node, time), node, { until: time, end: 'handled' }));
    case 'broker.reject':
    case 'broker.forget':
      return kept(ledger, withAttempt(copy, node, { until: time, end: 'returned' }));
    case 'broker.settle':
      return args.dead === true
        ? kept(ledger, copyWith(copy, { keeper: null, deadAt: time }))
        : settled(ledger, copy, event);
    case 'broker.return':
      return kept(ledger, copyWith(requeued(copy, time), { keeper: node, returned: copy.returned + 1 }));
    default:
      return dropped(landed(landed(ledger, name), withoutGroup(name)), copy, node, time, String(args.form));
  }
}

function superseded(ledger: Ledger, { origin, numbers }: Notes['broker.supersede']): Ledger {
  let { unhandled } = ledger;
  for (const number of numbers) {
    unhandled = withAllEnded(unhandled, { origin, number: Number(number), group: '' }, 'superseded');
  }
  return ledgerWith(ledger, { unhandled });
}

/** The broker will not redeliver the copy. If its last consumer crashed while holding it, the copy is lost. */
function settled(ledger: Ledger, copy: Copy, event: TapeEvent): Ledger {
  const { origin, number, group, attempts } = copy;
  const last = attempts.at(-1);
  if (!last) {
    return kept(
      flown(ledger, { origin, number, group }, packetWith(event, copy), event),
      copyWith(copy, { keeper: null }),
    );
  }
  return last.end === 'crashed' && packetWith(event, copy) === undefined
    ? dropped(ledger, copy, last.node, event.time, 'crash')
    : kept(ledger, copyWith(copy, { keeper: null }));
}

/** A handled copy does not count as lost, and a copy that several replicas drop is lost only once. */
function dropped(ledger: Ledger, copy: Copy, node: NodeId, at: Nanoseconds, reason: string): Ledger {
  if (copy.lost !== null) return isHandled(ledger, copy) ? ledger : ended(ledger, copy, copy.lost.reason);
  if (!isHandled(ledger, copy)) return lost(ledger, copy, node, at, reason);
  return copy.attempts.length > 0 ? kept(ledger, copyWith(copy, { keeper: null })) : ledger;
}

function published(ledger: Ledger, args: Notes['broker.publish'], event: TapeEvent): Ledger {
  const { node, number, sure } = args;
  const name = { origin: node, number, group: '' };
  const after = ledgerWith(ledger, {
    published: ledger.published + 1,
    unhandled: withPublished(ledger.unhandled, name, args, event.time),
  });
  // If the sender has already made a copy per group, each copy is tracked in flight by its own name.
  const isCopied = notesOf(event, 'broker.store').some((copy) => copy.origin === node && copy.number === number);
  return sure === false && !isCopied ? flown(after, name, packetWith(event, name), event) : after;
}

/** Records a copy in flight that its sender will not repeat. */
function flown(ledger: Ledger, name: CopyName, packet: PacketId | undefined, { node }: TapeEvent): Ledger {
  return packet === undefined
    ? ledger
    : ledgerWith(ledger, {
        flying: withFlown(ledger.flying, copyKey(name), extended(name, { packet, sender: node! })),
      });
}

function landed(ledger: Ledger, name: CopyName): Ledger {
  return ledger.flying.byCopy.size === 0
    ? ledger
    : ledgerWith(ledger, { flying: withoutFlown(ledger.flying, copyKey(name)) });
}

/** Marks the copies in dropped packets as lost. */
function vanished(ledger: Ledger, gone: readonly Flown[], at: Nanoseconds): Ledger {
  return gone.reduce((after, { packet: _packet, sender, ...name }) => {
    const copy = tableGet(after.open, copyKey(name)) ?? newCopy(name, at);
    return lost(landed(after, name), copy, sender, at, 'unacknowledged');
  }, ledger);
}

function withTry(copy: Copy, node: NodeId, at: Nanoseconds): Copy {
  return copyWith(copy, { attempts: appended(copy.attempts, { node, at, workedFrom: null, until: null, end: null }) });
}

function isTriedBy({ attempts }: Copy, node: NodeId): boolean {
  return attempts.some((attempt) => attempt.node === node && attempt.end === null);
}

/** Begins a new attempt, unless the node has an open one. */
function tried(copy: Copy, node: NodeId, at: Nanoseconds): Copy {
  return isTriedBy(copy, node) ? copy : withTry(copy, node, at);
}

/** Updates a consumer's last attempt, unless it has ended. */
function withAttempt(copy: Copy, node: NodeId, change: Partial<Attempt>): Copy {
  const at = copy.attempts.findLastIndex((attempt) => attempt.node === node && attempt.end === null);
  return at < 0 ? copy : copyWith(copy, { attempts: copy.attempts.with(at, attemptWith(copy.attempts[at]!, change)) });
}

function requeued(copy: Copy, requeuedAt: Nanoseconds): Copy {
  const last = copy.attempts.at(-1);
  if (last?.end !== 'handled') return copy;
  return copyWith(copy, { attempts: [...copy.attempts.slice(0, -1), attemptWith(last, { requeuedAt })] });
}

/** Whether the copy is finished, and cannot change any more. */
function isOver({ keeper, attempts, deadAt, lost: isLost }: Copy): boolean {
  return (
    isLost !== null ||
    deadAt !== null ||
    (keeper === null && attempts.length > 0 && attempts.every(({ end }) => end !== null))
  );
}

function kept(ledger: Ledger, copy: Copy): Ledger {
  const key = copyKey(copy);
  if (!isOver(copy)) {
    return ledgerWith(ledger, { open: tableSet(ledger.open, key, copy), done: tableRemove(ledger.done, key) });
  }
  const done = tableSet(ledger.done, key, copy);
  return ledgerWith(ledger, {
    open: tableRemove(ledger.open, key),
    done: done.size > DONE_MAX ? tableRemove(done, tableFirst(done)!.key) : done,
  });
}

function handled(ledger: Ledger, copy: Copy): Ledger {
  const name = { origin: copy.origin, topic: copy.group, number: copy.number };
  const again = isHandled(ledger, copy);
  // A broker may have lost a message while its consumer was still at work.
  const after = copy.lost
    ? kept(ledgerWith(ledger, { lost: ledger.lost - 1 }), copyWith(copy, { lost: null }))
    : kept(ledger, copy);
  if (again) {
    return ledgerWith(after, { again: after.again + 1, repeaters: [...new Set([...after.repeaters, copy.group])] });
  }
  const had = hasSeen(after.had, name) ? after.had : withSeen(after.had, name);
  return ledgerWith(after, { handled: after.handled + 1, had, unhandled: withoutCopy(after.unhandled, copy) });
}

function lost(ledger: Ledger, copy: Copy, node: NodeId, at: Nanoseconds, reason: string): Ledger {
  const after = kept(ledger, copyWith(copy, { keeper: null, lost: { node, at, reason } }));
  return ended(ledgerWith(after, { lost: after.lost + 1 }), copy, reason);
}

/** The reasons of `broker.lose` that are reported to the producer. */
export const refusals: ReadonlyMap<string, Refusal> = new Map([
  ['refused', 'refused'],
  ['unavailable', 'refused'],
  ['invalid', 'refused'],
  ['returned', 'returned'],
  ['abandoned', 'abandoned'],
  ['aborted', 'aborted'],
]);

function ended(ledger: Ledger, name: CopyName, reason: string): Ledger {
  const end = refusals.get(reason) ?? 'lost';
  if (name.group === '') return ledgerWith(ledger, { unhandled: withAllEnded(ledger.unhandled, name, end) });
  return isHandled(ledger, name) ? ledger : ledgerWith(ledger, { unhandled: withCopy(ledger.unhandled, name, end) });
}

/** Applies a crash: the node's attempts end, its volatile copies are lost, and its durable copies may return. */
function crashed(before: Ledger, node: NodeId, at: Nanoseconds): Ledger {
  const back = (copy: Copy): Copy =>
    copy.home === node && copy.lasting ? copyWith(copy, { returned: copy.returned + 1 }) : copy;
  const ledger = vanished(
    { ...before, open: tableMap(before.open, back), done: tableMap(before.done, back) },
    flownFrom(before.flying, node),
    at,
  );
  const touched = tableValues(ledger.open).filter((copy) => copy.keeper === node || isTriedBy(copy, node));
  return touched.reduce((after, copy) => {
    const cut = withAttempt(copy, node, { until: at, end: 'crashed' });
    const isGone = copy.keeper === node ? !copy.lasting : copy.keeper === null;
    const isDone = copy.attempts.some(({ end }) => end === 'handled');
    if (!isGone || isDone) return kept(after, cut);
    // A consumer still finishes its current message, of which it now has the only copy.
    const isAtHand = cut.attempts.some(({ workedFrom, end }) => workedFrom !== null && end === null);
    return isAtHand ? kept(after, copyWith(cut, { keeper: null })) : lost(after, cut, node, at, 'crash');
  }, ledger);
}
