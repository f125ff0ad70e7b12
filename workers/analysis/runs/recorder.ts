/** Records what becomes of each group's work in a run, for `findEffect`. */
import type { GroupRecord, RunRecord, UnitsRecord } from '../../core/contract/effect.ts';
import { namedGroups } from '../../core/kernel/accounts.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { UnitsOutcome } from '../../core/model/work/account.ts';
import { deadlineOf } from '../../core/model/work/judge.ts';
import { stateOfOpen } from '../../core/model/work/reading.ts';
import { joinGroups } from './effect/effect.ts';
import { addUnits, noUnits, UnitsCounter } from './effect/units.ts';

/** The time in which a change holds. Without a repair, `to` is Infinity. */
export type Period = { readonly from: Nanoseconds; readonly to: Nanoseconds };

/** Counts the units that are under way at some time in a period. */
function startCounting({ from, to }: Period) {
  const counters = new Map<string, UnitsCounter>();
  const listener = (outcome: Omit<UnitsOutcome, 'key' | 'place'>): void => {
    if (outcome.since >= to || outcome.time < from) return;
    if (!counters.has(outcome.group)) counters.set(outcome.group, new UnitsCounter());
    counters.get(outcome.group)!.add(outcome);
  };
  return { listener, counters, unitsOf: (group: string): UnitsRecord => counters.get(group)?.record ?? noUnits };
}

/** The checks that have failed, or that a lasting fault keeps from holding. */
export function listFailedChecks({ world, settled, undecided }: Kernel, since: Nanoseconds = 0): string[] {
  const failed = [...world.violations, ...world.losses].filter(({ time }) => time >= since);
  const blocked = settled ? undecided.filter(({ why }) => why === 'unrepaired') : [];
  return [...new Set([...failed, ...blocked].map(({ invariant }) => invariant))];
}

export class WorkRecorder {
  readonly #kernel: Kernel;
  readonly #period: Period;
  /** For each account, the units that have ended. */
  readonly #ended: readonly ReturnType<typeof startCounting>[];

  /** @param kernel not beyond the start of the period */
  constructor(kernel: Kernel, period: Period) {
    this.#kernel = kernel;
    this.#period = period;
    this.#ended = kernel.folds.judgedAccounts(kernel.world).map(({ account }) => {
      const counting = startCounting(period);
      account.listeners.add(counting.listener);
      return counting;
    });
  }

  /** @param time not before the last event, and not after the next */
  read(time: Nanoseconds): RunRecord {
    const { world, folds, setup } = this.#kernel;
    const lasting = folds.report(world, time)!.periods.filter(({ to }) => to === null);
    const groups = folds.judgedAccounts(world).flatMap(({ account, kept }, at) => {
      const unit = at === 0 ? folds.subject.unit : account.headline.unit;
      // A protocol's control packets are no work.
      if (unit === 'packets') return [];
      const { listener, unitsOf } = startCounting(this.#period);
      const reading = account.read(kept, time, { listener });
      for (const { key: group, open } of [...reading.groups, ...reading.details]) {
        for (const units of open) listener({ ...units, ...stateOfOpen(units, time), group, time });
      }
      const named = [...namedGroups([reading])];
      if (named.length === 0) named.push(['', reading.groups]);
      return named.flatMap(([name, parts]): GroupRecord | [] => {
        const { detail, tally } = parts.find((each) => each.name === name) ?? parts[0] ?? {};
        if (!tally || detail === 'inner') return [];
        const isBehind = detail === 'async' || unit !== folds.subject.unit;
        const turnedUp = parts.reduce((sum, { key }) => sum + (this.#ended[at]!.counters.get(key)?.turnedUp ?? 0), 0);
        return {
          name,
          unit,
          kind: detail === 'share' ? 'endpoint' : isBehind ? 'background' : 'headline',
          isCallee: account.headline.isCallee?.(setup.scenario, name) ?? detail !== null,
          ...(account.headline.hasDeadLetters?.(setup.scenario, name) && { hasDeadLetters: true }),
          units: parts.flatMap(({ key }) => [this.#ended[at]!.unitsOf(key), unitsOf(key)]).reduce(addUnits),
          ...(turnedUp > 0 && { turnedUp }),
          overdueAfter: deadlineOf(tally.history.terms),
          isInOutage: lasting.some(({ group }) => (group ?? '') === name),
        };
      });
    });
    return { failedChecks: listFailedChecks(this.#kernel), groups: joinGroups(groups) };
  }
}
