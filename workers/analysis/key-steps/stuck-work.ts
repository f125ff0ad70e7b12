/** Work that waits writes no note, so the accounts of work are asked for it. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { SECOND } from '../../core/model/time.ts';
import type { Happening } from './happenings.ts';

const INTERVAL = SECOND / 4;

/**
 * @param kernel has no accounts unless it computes metrics
 * @returns a function that is given each event, and tells once of each account that it has overdue work
 */
export function watchStuckWork(kernel: Kernel): (event: TapeEvent) => Happening[] {
  const told = new Set<number>();
  let next = 0;
  return (event) => {
    if (event.time < next) return [];
    next = event.time + INTERVAL;
    return kernel.folds.judgedAccounts(kernel.world).flatMap(({ account, kept }, at): Happening[] => {
      if (told.has(at)) return [];
      const { groups, details } = account.read(kept, event.time);
      if ([...groups, ...details].some(({ whole }) => whole.overdue > 0)) told.add(at);
      const args = { form: account.entry?.protocol.name ?? null };
      return told.has(at) ? [{ source: 'stuck', key: `stuck.${account.headline.unit}`, args, event }] : [];
    });
  };
}
