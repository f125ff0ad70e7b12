/** The requests and messages that a run's figures leave out, although its expectations depend on them. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { judgeExpectations, parseExpectation } from '../../core/model/expectation.ts';
import { MILLISECOND, TIME_MAX, type Nanoseconds } from '../../core/model/time.ts';
import { addDelays } from '../../core/model/work/delays.ts';
import { advance, judge } from '../../core/model/work/judge.ts';
import { measureWork, type Outcomes } from '../../core/model/work/measure.ts';
import type { GroupReading } from '../../core/model/work/reading.ts';
import { isObject } from '../../core/util/json.ts';
import { lookUp } from '../../core/util/names.ts';

const longWaitOf = ({ delays }: Outcomes): Nanoseconds => 2 * delays.max || Infinity;

/** The outcomes if each pending unit failed that has waited longer than `limit`, or twice as long as any before it. */
function failLongWaits({ whole, open }: GroupReading, limit: Nanoseconds, time: Nanoseconds): Outcomes {
  const longest = Math.min(limit, longWaitOf(whole));
  const waits = open
    .filter(({ since, overdueAt }) => overdueAt >= time && time - since > longest)
    .flatMap(({ since, count }) => Array.from({ length: count }, () => time - since));
  return { ...whole, failed: whole.failed + waits.length, waits: [...whole.waits, ...waits] };
}

/** Whether a further outage would have begun if the long waits were overdue. */
function hidesOutage({ whole, tally, outages }: GroupReading, time: Nanoseconds): boolean {
  const history = { ...tally.history, terms: { ...tally.history.terms, overdueAfter: longWaitOf(whole) } };
  advance(history, time);
  return judge(history, time).outages.length > outages.length;
}

/** Whether an expectation on a part's `waiting` misses requests: those to a paused or dead part wait elsewhere. */
function hasHiddenQueue({ worldView, setup }: Kernel, expectation: string): boolean {
  const { group, figure } = parseExpectation(expectation)!;
  if (figure !== 'waiting') return false;
  const nodes = worldView.nodes.filter((node) =>
    setup.scenario.processes.some(({ protocol }) => {
      const config = worldView.config(node, protocol);
      return isObject(config) && config['part'] === group;
    }),
  );
  const isDown = nodes.length > 0 && !nodes.some((node) => worldView.isUp(node));
  return isDown || nodes.some((node) => worldView.isPaused(node));
}

/** Delays leave errors out, so that quick refusals do not flatter them. Slow errors must not be hidden that way. */
function hidesSlowErrors(text: string, own: readonly GroupReading[]): boolean {
  const { figure } = parseExpectation(text)!;
  if (!figure.startsWith('delay')) return false;
  const outcomes = own.map(({ whole, tally }) => ({ ...whole, delays: addDelays(whole.delays, tally.errorDelays) }));
  const meets = (all: readonly Outcomes[]): boolean =>
    judgeExpectations([text], () => lookUp(measureWork(all, { from: 0, to: 0 }), figure) as number | null)[0]!.met;
  return meets(own.map(({ whole }) => whole)) && !meets(outcomes);
}

/** Clients that wait for their answers send no more, so a hang of any length counts only once for each. */
function endsStalled(text: string, own: readonly GroupReading[]): boolean {
  const isAverage = /^(delay|reliability|onTime)/.test(parseExpectation(text)!.figure);
  return (
    isAverage &&
    own.some(
      ({ whole, recent, periods }) =>
        whole.overdue > 0 && recent.done === 0 && periods.some(({ state, to }) => state === 'stalled' && to === null),
    )
  );
}

/** Warnings for the expectations that hold only because work that still waits is not counted. */
export function listUnjudgedWork(kernel: Kernel, time: Nanoseconds) {
  const { scenario } = kernel.setup;
  if (!scenario.expect?.length) return [];
  const readings = kernel.folds.judgedAccounts(kernel.world).flatMap(({ account, kept, isCounted }) => {
    const { groups, details } = account.read(kept, time);
    // Messages that have no consumer by design are never due.
    return [...groups, ...details]
      .filter(({ tally }) => tally.history.terms.overdueAfter !== TIME_MAX)
      .map((group) => ({ ...group, isInHeadline: isCounted && !group.detail }));
  });
  const report = kernel.folds.report(kernel.world, time)!;
  const readingsOf = (text: string) => {
    const { group } = parseExpectation(text)!;
    return readings.filter(({ name, isInHeadline }) => (group === null ? isInHeadline : name === group));
  };
  const listWhere = (isSo: typeof endsStalled, reason: string) =>
    scenario
      .expect!.filter((text) => isSo(text, readingsOf(text)))
      .map((expectation) => ({ text: `"${expectation}" ${reason}.`, expectation }));
  const undecided = scenario.expect.filter((text) => {
    const { figure, bound } = parseExpectation(text)!;
    const own = readingsOf(text);
    const limit = figure.startsWith('delay') ? Number(bound) * MILLISECOND : Infinity;
    const outcomes = own.map((reading) => failLongWaits(reading, limit, time));
    const ofOutage = own.some((reading) => hidesOutage(reading, time)) && {
      state: 'stalled',
      outages: report.outages.length + 1,
    };
    const value = lookUp({ ...measureWork(outcomes, { from: 0, to: time }), ...ofOutage }, figure);
    const isAffected =
      /^(delay|reliability|onTime|failed|state|outages)/.test(figure) &&
      (typeof value === 'number' || typeof value === 'string');
    return isAffected && !judgeExpectations([text], () => value)[0]!.met;
  });
  const unjudged = report.groups.filter(
    ({ name, offered, pending }) => pending > 0 && pending === offered && readings.some((each) => each.name === name),
  );
  const hidden = scenario.expect.filter((text) => hasHiddenQueue(kernel, text));
  return [
    ...hidden.map((expectation) => ({
      text: `"${expectation}" leaves out what waits for an instance that is paused or down.`,
      expectation,
    })),
    ...undecided.map((expectation) => ({
      text: `"${expectation}" holds only without the work that still waits at the end. Run for longer.`,
      expectation,
    })),
    ...listWhere(hidesSlowErrors, 'is missed if requests that end in an error count with their waits'),
    ...listWhere(endsStalled, 'cannot be judged: the run ends while its work is stalled'),
    ...unjudged.map(({ name }) => ({
      text: `All the work of ${name} still waits at the end, and was not judged. Run for longer.`,
    })),
  ];
}
