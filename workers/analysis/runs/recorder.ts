/** Records what becomes of each group's work in a run, for `findEffect`. */
import type { GroupRecord, RunRecord, UnitsRecord } from '../../core/contract/effect.ts';
import type { AccountFold } from '../../core/kernel/accounts.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { destinationOf, isNamed, unroutedFor, type WorkListener } from '../../core/model/work/account.ts';
import { deadlineOf } from '../../core/model/work/judge.ts';
import { joinGroups } from './effect/effect.ts';
import { addUnits, noUnits, UnitsCounter } from './effect/units.ts';

/** The time in which a change holds. Without a repair, `to` is Infinity. */
export type Period = { readonly from: Nanoseconds; readonly to: Nanoseconds };

type Tallied = ReturnType<AccountFold['readOpen']>[number];

/** The accounts whose work counts in a run's state. */
export function judgedAccounts({ folds, world }: Kernel) {
  return folds.accounts(world).filter(({ account }, at) => at === 0 || account.countsBelow);
}

/** Counts the units that are under way at some time in a period. */
function startCounting({ from, to }: Period) {
  const counters = new Map<string, UnitsCounter>();
  const listener: WorkListener = (fate) => {
    if (fate.since >= to || fate.time < from) return;
    if (!counters.has(fate.group)) counters.set(fate.group, new UnitsCounter());
    counters.get(fate.group)!.add(fate);
  };
  return { listener, unitsOf: ({ group }: Tallied): UnitsRecord => counters.get(group)?.record ?? noUnits };
}

/** As in the live metrics, a message that is not routed yet counts for each group that it may reach. */
function groupTallies(all: readonly Tallied[]): (readonly [name: string, tallies: readonly Tallied[]])[] {
  const judged = all.filter(({ detail }) => detail !== 'inner');
  const names = new Set(judged.map(({ name }) => destinationOf(name) ?? name).filter(isNamed));
  if (names.size === 0) return judged.length === 0 ? [] : [['', judged]];
  return [...names].map((name) => [name, judged.filter((each) => [name, unroutedFor(name), ''].includes(each.name))]);
}

/** The checks that have failed, or that a lasting fault keeps from holding. */
export function listFailedChecks({ world, settled, undecided }: Kernel): string[] {
  const blocked = settled ? undecided.filter(({ why }) => why === 'unrepaired') : [];
  return [...new Set([...world.violations, ...world.losses, ...blocked].map(({ invariant }) => invariant))];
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
    this.#ended = judgedAccounts(kernel).map(({ account }) => {
      const counting = startCounting(period);
      account.listeners.add(counting.listener);
      return counting;
    });
  }

  /** @param time not before the last event, and not after the next */
  read(time: Nanoseconds): RunRecord {
    const { world, folds, setup } = this.#kernel;
    const lasting = folds.report(world, time)!.periods.filter(({ to }) => to === null);
    const groups = judgedAccounts(this.#kernel).flatMap(({ account, kept }, at) => {
      const unit = at === 0 ? folds.subject.unit : account.headline.unit;
      // A protocol's control packets are no work.
      if (unit === 'packets') return [];
      const open = startCounting(this.#period);
      return groupTallies(account.readOpen(kept, time, open.listener)).map(([name, tallies]): GroupRecord => {
        const { detail, terms } = tallies.find((each) => each.name === name) ?? tallies[0]!;
        const isBehind = detail === 'async' || unit !== folds.subject.unit;
        return {
          name,
          unit,
          kind: detail === 'share' ? 'endpoint' : isBehind ? 'background' : 'headline',
          isCallee: account.headline.isCallee?.(setup.scenario, name) ?? detail !== null,
          ...(account.headline.hasDeadLetters?.(setup.scenario, name) && { hasDeadLetters: true }),
          units: [...tallies.map(this.#ended[at]!.unitsOf), ...tallies.map(open.unitsOf)].reduce(addUnits),
          overdueAfter: deadlineOf(terms),
          isInOutage: lasting.some(({ group }) => (group ?? '') === name),
        };
      });
    });
    return { failedChecks: listFailedChecks(this.#kernel), groups: joinGroups(groups) };
  }
}
