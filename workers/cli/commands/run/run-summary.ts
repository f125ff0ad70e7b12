/** The text of `netsplit run`: what a person asks first, on one screen; with `--verbose`, the digest and all counters too. */
import type { summaryOf } from '../../../analysis/run-to-end.ts';
import { explainViolation } from '../../../analysis/verdicts.ts';
import {
  hasEndedWithoutOutcome,
  type HeadlineSubject,
  type HeadlineUnit,
  type MeasuredWork,
  type WorkReport,
  type WorkSummary,
} from '../../../core/model/headline.ts';
import { firstViolations, type Violation } from '../../../core/model/invariant.ts';
import { formatFigure } from '../../../core/model/presentation/answer.ts';
import type { PartLoad } from '../../../core/model/presentation/system.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import { MILLISECOND, SECOND, TIME_MAX, type Nanoseconds } from '../../../core/model/time.ts';
import { countOutcomes, unitOutcomes } from '../../../core/model/work/counts.ts';
import { isWell } from '../../../core/model/work/state.ts';
import { table, linesText } from '../../system/terminal.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import { formatReliability } from '../../../core/util/share.ts';
import { verdictLine } from '../shared/verdict-lines.ts';
import { fitLines, type Section } from './fit-lines.ts';
import { conditionLines, dataLines, outageLine, placeLines, rounded, seconds, stoppedLines } from './harm-lines.ts';

type Summary = ReturnType<typeof summaryOf> & { readonly halted?: boolean };

const LINES_MAX = 30;

export function violationsText(violations: readonly Violation[]): string {
  return (
    firstViolations(violations)
      .map(({ invariant, event, time }) => `${invariant} at event ${event} (${time / SECOND} s)`)
      .join(', ') || 'none'
  );
}

/** For each violated check that has a message: its name, and the message of its first violation. */
export function explanations(violations: readonly Violation[], registry: Registry): readonly string[] {
  return firstViolations(violations).flatMap(({ invariant }) => {
    const first = violations.find((each) => each.invariant === invariant)!;
    const sentence = explainViolation(first, registry);
    return sentence === '' ? [] : [`${invariant}: ${sentence}`];
  });
}

const stateNames = {
  healthy: 'Healthy',
  'falling-behind': 'Falling behind',
  failing: 'Failing',
  stalled: 'Stalled',
  idle: 'Idle',
};

/** The minimum pending work that is mentioned beside "Healthy" when none is completing. */
const BACKLOG_MIN = 5;

/** A run can end within a stall, before any of its work is overdue. */
function silenceNote({ state, pending, recent, lastDoneAt }: WorkReport['headline']): string {
  if (state !== 'healthy' || pending < BACKLOG_MIN || recent.done > 0) return '';
  return ` But ${pending} are pending, and none has been done since ${seconds(lastDoneAt ?? 0)}.`;
}

/** As on the page, nothing is called “healthy” if its recent work went wrong. */
const hasRecentHarm = ({ recent }: { readonly recent: MeasuredWork }): boolean => (recent.onTime ?? 1) < 1;

/** The state of a run that ends without an outage. */
function wellLine({ headline, groups, outages }: WorkReport): string {
  const past = `${outages.length} ${outages.length === 1 ? 'outage' : 'outages'} before`;
  const isHarmed = [headline, ...groups].some(hasRecentHarm);
  if (isHarmed) return outages.length === 0 ? 'No outage' : `No outage at the end, ${past}`;
  return `${stateNames[headline.state]} at the end, ${outages.length === 0 ? 'no outage' : past}`;
}

/** The state of a run that ends in an outage. No one word is true of groups that suffer in different ways. */
function troubleLine({ headline, groups, outages }: WorkReport): string {
  const unwell = groups.filter(({ state }) => !isWell(state));
  if (unwell.every(({ state }) => state === headline.state)) {
    return `${stateNames[headline.state]} at the end.`;
  }
  const states = unwell.map(({ name, state }) => `${name} is ${stateNames[state].toLowerCase()}`);
  return `Outage since ${seconds(outages.at(-1)!.from)}: ${states.join(', ')}.`;
}

function stateLine(report: WorkReport, unit: HeadlineUnit, hasErrors: boolean): string {
  const { headline } = report;
  const { state, agreement, offered } = headline;
  if (unit === 'packets') return "No user traffic is measured: the figures count the protocol's own packets.";
  const said = isWell(state)
    ? `${wellLine(report)}${hasErrors ? ', but a check has failed' : ''}.`
    : troubleLine(report);
  if (!agreement) return offered === 0 ? 'No work was offered.' : said + silenceNote(headline);
  const at = seconds(agreement.since);
  if (agreement.on === 'lock') return agreement.value === null ? `${said} No running client holds the lock.` : said;
  return `${agreement.value === null ? 'No leader with a majority' : `${agreement.value} leads a majority`} since ${at}. ${said}`;
}

/** The outcome of a finite job, such as the elected leader, the chosen value or the delivered data. */
function resultLine({ headline }: WorkReport, { unit, resultMetrics }: HeadlineSubject): string {
  const { agreement, leaders = [], done, offered, lastDoneAt, metrics } = headline;
  if (agreement) {
    if (agreement.value !== null) return `Outcome: ${agreement.value}, known at ${seconds(agreement.since)}.`;
    return hasEndedWithoutOutcome(headline)
      ? 'No agreed outcome.'
      : `No outcome: awaited since ${seconds(agreement.since)}.`;
  }
  const elected =
    leaders.length === 0 ? [] : [`${leaders.length === 1 ? 'Leader' : 'Leaders'}: ${leaders.join(', ')}.`];
  const measured =
    unit === 'packets' ? resultMetrics!.map((name) => `${name}: ${formatFigure(name, metrics[name] ?? 'none')}.`) : [];
  const last = lastDoneAt === null ? '' : `, the last at ${seconds(lastDoneAt)}`;
  const arrived =
    offered === 0 ? [] : [`${done} of ${offered} ${unit === 'packets' ? 'messages' : unit} arrived${last}.`];
  return [...elected, ...measured, ...arrived].join(' ') || 'No work was offered.';
}

function countsRow(name: string, summary: WorkSummary & Pick<WorkReport['headline'], 'overdueAfter'>) {
  const { reliability, delayP50Ms, delayP99Ms, throughputPerS, overdueAfter } = summary;
  const counts = countOutcomes(summary);
  const times = [delayP50Ms, delayP99Ms, overdueAfter === TIME_MAX ? null : overdueAfter && overdueAfter / MILLISECOND];
  return [
    name,
    ...unitOutcomes.map((outcome) => counts[outcome]),
    reliability === null ? '–' : formatReliability(reliability, 2),
    throughputPerS === null ? '–' : formatFigure('PerS', throughputPerS),
    ...times.map((time) => (time === null ? '–' : formatFigure('Ms', time))),
  ];
}

const tableLines = (...args: Parameters<typeof table>): string[] =>
  table(...args)
    .trimEnd()
    .split('\n');

function countsTable({ headline, groups }: WorkReport, unit: HeadlineUnit): string[] {
  const counts = ['on time', 'late', 'failed', 'overdue', 'pending'];
  const rows = (groups.length > 1 ? groups : []).map((group) => countsRow(`  ${group.name}`, group));
  return tableLines(
    ['', ...counts, 'reliability', 'done', 'p50', 'p99', 'deadline'],
    [countsRow(unit, headline), ...rows],
  );
}

/** The totals of a run, as two lines of a table. */
export function outcomeLines({ folds, world }: Kernel, readAt: Nanoseconds): string[] {
  const report = folds.report(world, readAt)!;
  return report.headline.offered > 0 ? countsTable({ ...report, groups: [] }, folds.subject.unit) : [];
}

function partsTable(parts: readonly PartLoad[]): string[] {
  const percent = (share: number): string => `${Math.round(100 * share)}%`;
  const rows = parts.map(({ name, instances, utilisation, utilisationMax, utilisationPeak, waiting, done, failed }) => [
    name,
    instances,
    ...[utilisation, utilisationMax].map((share) => (instances === 0 ? '–' : percent(share))),
    percent(utilisationPeak),
    waiting,
    done,
    failed,
  ]);
  return tableLines(['part', 'instances', 'busy', 'busiest', 'peak', 'waiting', 'done', 'failed'], rows);
}

/** The metrics of the highest protocol that has counted anything. */
function metricsTable({ metrics }: Summary, { listedMetrics }: HeadlineSubject): string[] {
  const counted = listedMetrics.filter(({ name }) => metrics[name]);
  const rows = counted
    .filter(({ layer }) => layer === counted[0]!.layer)
    .map(({ name }) => [name, rounded(metrics[name]!)]);
  return rows.length > 0 ? tableLines(rows[0]!, rows.slice(1)) : [];
}

function checkLines({ violations, losses, unknown }: Summary, { setup }: Kernel): string[] {
  return [
    ...(violations.length > 0 ? [`Violated: ${violationsText(violations)}.`] : []),
    ...explanations(violations, setup.registry),
    ...(losses.length > 0 ? [`Broken, but not promised with these settings: ${violationsText(losses)}.`] : []),
    ...(unknown.length > 0 ? [`Not judged: ${unknown.map(({ invariant }) => invariant).join(', ')}.`] : []),
  ];
}

function firstLine(
  { halted, time, violations, losses }: Summary,
  report: WorkReport,
  subject: HeadlineSubject,
): string {
  if (halted) return `Halted by an error at ${seconds(time)}: the figures are of the run until then.`;
  if (subject.resultMetrics) return resultLine(report, subject);
  return stateLine(report, subject.unit, violations.length + losses.length > 0);
}

function listSections(summary: Summary, kernel: Kernel, readAt: Nanoseconds): Section[] {
  const { folds, world } = kernel;
  const { subject } = folds;
  const { unit, resultMetrics } = subject;
  const report = folds.report(world, readAt)!;
  const system = folds.system(world, 'whole', report);
  const details = system ? partsTable(system.parts) : metricsTable(summary, subject);
  return [
    { lines: checkLines(summary, kernel) },
    { lines: [firstLine(summary, report, subject), ...dataLines(summary.metrics, kernel)], isWhole: true },
    { lines: report.headline.offered > 0 && !resultMetrics ? countsTable(report, unit) : [] },
    { lines: (resultMetrics ? [] : report.outages).map((outage) => outageLine(outage, kernel, report)) },
    { lines: stoppedLines(kernel), isWhole: true },
    { lines: conditionLines(folds.conditions(world, readAt), readAt) },
    { lines: system ? placeLines(system) : [], isWhole: true },
    {
      lines: summary.expectations.map((judged) => verdictLine(judged, unit, Object.keys(summary.groups))),
      isWhole: true,
    },
    { lines: details.length > 0 ? ['', ...details] : [] },
  ];
}

function entriesText(entries: readonly (readonly [string, number | string | null])[]): string {
  return entries.length === 0 ? 'none' : entries.map(([name, value]) => `${name} ${rounded(value)}`).join(', ');
}

function countersText(summary: Summary): string {
  const rows: readonly (readonly [string, string])[] = [
    ['seed', String(summary.seed)],
    ['events', String(summary.events)],
    ['time', `${summary.time / SECOND} s`],
    ...(summary.digest === null ? [] : [['digest', summary.digest] as const]),
    ['violations', summary.halted && summary.violations.length === 0 ? 'unknown' : violationsText(summary.violations)],
    ...(summary.losses.length === 0 ? [] : [['losses', violationsText(summary.losses)] as const]),
    ...Object.entries(summary.sometimes).map(
      ([name, time]) => ['sometimes', `${name}: ${time === null ? 'not reached' : `at ${seconds(time)}`}`] as const,
    ),
    ['drops', entriesText(Object.entries(summary.drops))],
    ['headline', entriesText(Object.entries(summary.headline))],
    ...(summary.parts ? [['bottleneck', summary.bottleneckInstance ?? summary.bottleneck ?? 'none'] as const] : []),
    ...Object.entries(summary.metrics).map(([name, value]) => [name, rounded(value)] as const),
  ];
  return table(['scenario', summary.scenario], rows);
}

export function summaryText(summary: Summary, kernel: Kernel, readAt: Nanoseconds, isVerbose: boolean): string {
  const lines = fitLines(listSections(summary, kernel, readAt), isVerbose ? Infinity : LINES_MAX);
  return linesText(lines) + (isVerbose ? `\n${countersText(summary)}` : '');
}
