/** Finds the places in a changed run whose picture shows what the answer says. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { EventPlace } from '../../core/model/presentation/answer.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { findRecovery } from '../../core/model/work/recovery.ts';
import { viewsOf } from '../runs/facts.ts';
import { listResults, tellNewMember } from './result.ts';
import type { TwoRuns } from './two-runs.ts';

export type ResultReading = ReturnType<typeof readResult>;

/** The place at `until`, or where a run and the one `beside` it have come to rest. */
export function findEnd(kernel: Kernel, until: Nanoseconds, beside = kernel): EventPlace {
  const times = [kernel, beside].map(({ world, nextTime }) => (nextTime === null ? world.time : until));
  return { event: kernel.world.event - 1, time: Math.max(...times) };
}

/** The roles of the nodes, and what they say of themselves, such as that they hear from no majority. */
function listRoles({ world }: Kernel) {
  return world.nodes.flatMap((node) => viewsOf(world, node).map(({ role, says }) => [role ?? null, says?.key ?? null]));
}

/** A place in the changed run, and what its picture `shows` of the answer. */
export function readResult(runs: TwoRuns) {
  const { without, with: changed, until } = runs;
  const { recent, overdue, agreement } = changed.report(until).headline;
  return {
    place: findEnd(changed.kernel, until),
    shows: {
      results: listResults(changed.kernel, without.kernel, until),
      member: tellNewMember(runs),
      roles: agreement && listRoles(changed.kernel),
      hasOverdue: overdue > 0,
    },
    // A period that reaches back before the change shows the figures and the cause of earlier actions.
    hasNewTraffic: recent.offered > 0 && recent.period.from >= runs.from,
  };
}

/** The end of the run and, if its traffic has ended, the earlier places that have traffic and the same result. */
export function listResultPlaces(runs: TwoRuns, earlier: readonly ResultReading[]): EventPlace[] {
  const end = readResult(runs);
  if (end.hasNewTraffic || runs.with.kernel.nextTime === null) return [end.place];
  const report = runs.with.report(runs.until);
  const { at } = findRecovery(report, runs.from);
  // A leader that is deposed and elected again is the result only from its last election on.
  const heldFrom = Math.max(at === Infinity ? 0 : at, report.headline.agreement?.since ?? 0);
  const alike = earlier.filter(({ hasNewTraffic, shows }) => hasNewTraffic && isSameJson(shows, end.shows));
  return [...alike.map(({ place }) => place).filter(({ time }) => time > heldFrom), end.place];
}
