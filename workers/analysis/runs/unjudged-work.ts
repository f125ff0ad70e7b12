/** The requests and messages that a run's figures leave out, although its expectations depend on them. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { judgeExpectations, parseExpectation } from '../../core/model/expectation.ts';
import { MILLISECOND, TIME_MAX, type Nanoseconds } from '../../core/model/time.ts';
import { measureWork, type Outcomes } from '../../core/model/work/measure.ts';
import type { GroupReading } from '../../core/model/work/reading.ts';
import { lookUp } from '../../core/util/names.ts';
import { judgedAccounts } from './recorder.ts';

/** The outcomes if each pending unit failed that has waited longer than `limit`, or twice as long as any before it. */
function failLongWaits({ whole, open }: GroupReading, limit: Nanoseconds, time: Nanoseconds): Outcomes {
  const longest = Math.min(limit, 2 * whole.delays.max || Infinity);
  const waits = open
    .filter(({ since, overdueAt }) => overdueAt >= time && time - since > longest)
    .flatMap(({ since, count }) => Array.from({ length: count }, () => time - since));
  return { ...whole, failed: whole.failed + waits.length, waits: [...whole.waits, ...waits] };
}

export function listUnjudgedWork(kernel: Kernel, time: Nanoseconds): string[] {
  const { scenario } = kernel.setup;
  if (!scenario.expect?.length) return [];
  const readings = judgedAccounts(kernel).flatMap(({ account, kept }, at) => {
    const { groups, details } = account.read(kept, time);
    const isCounted = at === 0 || account.headline.unit === kernel.folds.subject.unit;
    // Messages that have no consumer by design are never due.
    return [...groups, ...details]
      .filter(({ tally }) => tally.history.terms.overdueAfter !== TIME_MAX)
      .map((group) => ({ ...group, isInHeadline: isCounted && groups.includes(group) }));
  });
  const undecided = scenario.expect.filter((text) => {
    const { group, figure, bound } = parseExpectation(text)!;
    const own = readings.filter(({ name, isInHeadline }) => (group === null ? isInHeadline : name === group));
    const limit = figure.startsWith('delay') ? Number(bound) * MILLISECOND : Infinity;
    const outcomes = own.map((reading) => failLongWaits(reading, limit, time));
    const value = lookUp(measureWork(outcomes, { from: 0, to: time }), figure);
    const isAffected = /^(delay|reliability|onTime|failed)/.test(figure) && typeof value === 'number';
    return isAffected && !judgeExpectations([text], () => value)[0]!.met;
  });
  const unjudged = kernel.folds
    .report(kernel.world, time)!
    .groups.filter(
      ({ name, offered, pending }) => pending > 0 && pending === offered && readings.some((each) => each.name === name),
    );
  return [
    ...undecided.map((text) => `"${text}" holds only without the work that still waits at the end. Run for longer.`),
    ...unjudged.map(
      ({ name }) => `All the work of ${name} still waits at the end, and was not judged. Run for longer.`,
    ),
  ];
}
