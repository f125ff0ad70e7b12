/**
 * Delivery tracking: for each message how often it was handled, by whom, or where it was lost.
 *
 * A broker's protocol writes the notes of `notes.ts` and declares in its `definition.ts`:
 *
 *     metrics, chart and check from `accounting(holdings)`
 *     invariants: [handledOnce({ source: 'MQTT 5.0, 4.3.3', promised: … }), nothingLost({ source: …, keeps: … }), …]
 *
 * and in its `appearance.ts`: `notes: { ...deliveryNotes, … }`. The texts are in this family's `text.*.ts`.
 */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Fold, Invariant, Trigger, WorldView } from '../../../core/model/invariant.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { tableGet, tableValues } from '../../../core/util/table.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { hasSeen } from '../../shared/streams/duplicates.ts';
import { copyKey, noLedger, record, recorded, type Copy, type Ledger } from './ledger.ts';

/** All readers share one record, which is folded once. */
export const fold: Fold<Ledger> = {
  on: recorded,
  initial: noLedger,
  step: record,
};

/**
 * Evaluates a guarantee only until one of its settings changes: messages under both values are in transit from then on.
 */
export function untilChanged(settings: readonly string[], invariant: Invariant): Invariant {
  const changes = ({ input }: TapeEvent): boolean => {
    const action = input.kind === 'intervention' ? input.intervention.do : null;
    return action?.kind === 'configure' && settings.some((setting) => setting in action.set);
  };
  const lapsedAt = (value: Json | undefined): number | null =>
    value !== undefined && isObject(value) && typeof value['lapsedAt'] === 'number' ? value['lapsedAt'] : null;
  return {
    ...invariant,
    on: [...new Set<Trigger>([...invariant.on, 'intervention'])],
    step(value, event, worldView, broken) {
      if (lapsedAt(value) !== null) return value;
      return changes(event) ? { lapsedAt: event.event } : invariant.step(value, event, worldView, broken);
    },
    ...(invariant.settled && {
      settled: (worldView, value) => (lapsedAt(value) === null ? invariant.settled!(worldView, value) : null),
    }),
    ...(invariant.isUntried && { isUntried: (value) => lapsedAt(value) === null && invariant.isUntried!(value) }),
    lapsedAt,
  };
}

type Assurance = Pick<Invariant, 'isOff'> & {
  /** The document that states the guarantee. */
  readonly source: string;
  /** Whether the guarantee covers this copy. */
  readonly promised: (worldView: WorldView, copy: Copy) => boolean;
};

/**
 * Under the guarantee, no message is handled twice in its group, unless its producer sent it twice or a disk is lost.
 */
export function handledOnce({ promised, ...statement }: Assurance): Invariant<Ledger> {
  return {
    name: 'broker.once',
    ...statement,
    on: recorded,
    initial: noLedger,
    step(before, event, worldView, broken) {
      const after = record(before, event);
      if (after.again === before.again || after.hasLostDisk) return after;
      const keys = notesOf(event, 'broker.handle').map(copyKey);
      const twice = keys.flatMap((key) => tableGet(after.open, key) ?? tableGet(after.done, key) ?? []);
      for (const copy of twice) {
        const { origin, group, number } = copy;
        if (hasSeen(after.repeated, { origin, topic: '', number })) continue;
        if (hasSeen(before.had, { origin, topic: group, number }) && promised(worldView, copy)) {
          broken({ node: event.node, origin, number, group });
        }
      }
      return after;
    },
  };
}

/**
 * Under the guarantee, a confirmed message is not lost. No broker guarantees that after the loss of a disk.
 * @param promise `keeps`: whether some broker still has this copy; evaluated when the run has come to rest
 */
export function nothingLost({
  promised,
  keeps,
  ...statement
}: Assurance & { readonly keeps: (worldView: WorldView, copy: Copy) => boolean }): Invariant<Ledger> {
  const isConfirmed = ({ confirmed }: Ledger, { origin, number }: Copy): boolean =>
    hasSeen(confirmed, { origin, topic: '', number });
  return {
    name: 'broker.kept',
    ...statement,
    on: recorded,
    initial: noLedger,
    step(before, event, worldView, broken) {
      const after = record(before, event);
      if (after.lost === before.lost || after.hasLostDisk) return after;
      for (const copy of tableValues(after.done)) {
        const { lost, origin, number, group } = copy;
        if (lost?.at === event.time && isConfirmed(after, copy) && promised(worldView, copy)) {
          broken({ node: lost.node, origin, number, group });
        }
      }
      return after;
    },
    settled(worldView, ledger) {
      if (!ledger || ledger.hasLostDisk) return null;
      // A power failure can undo an unflushed move to a dead-letter queue, which returns the message to its queue.
      const isBack = ({ origin, number, keeper }: Copy): boolean =>
        tableValues(ledger.done).some(
          (before) =>
            before.deadAt !== null &&
            before.origin === origin &&
            before.number === number &&
            keeps(worldView, { ...before, keeper }),
        );
      const gone = tableValues(ledger.open).find(
        (copy) =>
          copy.keeper !== null &&
          isConfirmed(ledger, copy) &&
          promised(worldView, copy) &&
          !keeps(worldView, copy) &&
          !isBack(copy),
      );
      return gone ? { node: gone.keeper, origin: gone.origin, number: gone.number, group: gone.group } : null;
    },
  };
}
