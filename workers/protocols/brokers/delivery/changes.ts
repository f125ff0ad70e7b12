/** Changed copies of the ledger. Written out key by key: these run for every message, and Node 20 spreads slowly. */
import type { Attempt, Copy, Ledger } from './ledger.ts';

export function ledgerWith(ledger: Ledger, change: Partial<Ledger>): Ledger {
  const copy: Ledger = {
    published: ledger.published,
    confirms: ledger.confirms,
    handled: ledger.handled,
    again: ledger.again,
    lost: ledger.lost,
    repeaters: ledger.repeaters,
    confirmed: ledger.confirmed,
    had: ledger.had,
    repeated: ledger.repeated,
    open: ledger.open,
    done: ledger.done,
    flying: ledger.flying,
    unhandled: ledger.unhandled,
    hasLostDisk: ledger.hasLostDisk,
  };
  return Object.assign(copy, change);
}

export function copyWith(before: Copy, change: Partial<Copy>): Copy {
  const copy: Copy = {
    origin: before.origin,
    number: before.number,
    group: before.group,
    storedAt: before.storedAt,
    keeper: before.keeper,
    home: before.home,
    lasting: before.lasting,
    attempts: before.attempts,
    stored: before.stored,
    returned: before.returned,
    deadAt: before.deadAt,
    lost: before.lost,
  };
  return Object.assign(copy, change);
}

export function attemptWith({ node, at, workedFrom, until, end }: Attempt, change: Partial<Attempt>): Attempt {
  return Object.assign({ node, at, workedFrom, until, end }, change);
}
