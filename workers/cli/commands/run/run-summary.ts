/** The text of `netsplit run`: the answer in a few lines, then the digest and the counters. */
import { describeBottleneck } from '../../../protocols/systems/service/load/system-load.ts';
import { writeBottleneck } from '../../../protocols/systems/service/load/words.ts';
import type { summaryOf } from '../../../analysis/run-to-end.ts';
import { explainViolation } from '../../../analysis/verdicts.ts';
import { verdictLine } from '../shared/verdict-lines.ts';
import {
  hasEndedWithoutOutcome,
  overdueWord,
  type HeadlineSubject,
  type HeadlineUnit,
  type MeasuredWork,
  type RunOutage,
  type WorkReport,
  type WorkSummary,
} from '../../../core/model/headline.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import { firstViolations, type Violation } from '../../../core/model/invariant.ts';
import { formatFigure } from '../../../core/model/presentation/answer.ts';
import type { Bottleneck, PartLoad, SystemLoad } from '../../../core/model/presentation/system.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import { onClock, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { isWell } from '../../../core/model/work/state.ts';
import { table, linesText } from '../../system/terminal.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import { formatReliability } from '../../../core/util/share.ts';

type Summary = ReturnType<typeof summaryOf> & { readonly halted?: boolean };

/** More outages are only counted. */
const OUTAGES_MAX = 10;
const CAUSES_MAX = 3;

/** Rounds for display; `--json` has every digit. */
function rounded(value: number | string | null): string {
  return typeof value === 'number' ? String(Math.round(value * 1000) / 1000) : (value ?? '–');
}

const seconds = (time: Nanoseconds): string => `${rounded(onClock(time) / SECOND)} s`;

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

function groupLine(group: WorkReport['groups'][number], report: WorkReport): string {
  const state = isWell(group.state) && hasRecentHarm(group) ? '' : ` ${group.state}.`;
  const isHarmed = group.late + group.overdue > 0;
  const deadline = isHarmed && group.overdueAfter !== null ? ` Deadline ${seconds(group.overdueAfter)}.` : '';
  return `${group.name}:${state} ${workLine(group, report)}${deadline}`;
}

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

const percentOf = (share: number): string => formatReliability(share, 2);

function workLine(summary: WorkSummary, { headline }: WorkReport): string {
  const { offered, done, failed, overdue, pending, reliability, delayP50Ms, delayP99Ms, throughputPerS } = summary;
  const late = summary.late > 0 ? ` (${summary.late} late)` : '';
  const onTime = late && `, ${percentOf(summary.onTime ?? 0)} on time`;
  const share = reliability === null ? '' : ` Reliability ${percentOf(reliability)}${onTime}.`;
  const delay = delayP50Ms === null ? '' : ` Delay p50 ${rounded(delayP50Ms)} ms, p99 ${rounded(delayP99Ms)} ms.`;
  const counts = `${offered} offered, ${done} done${late}, ${failed} failed, ${overdue} ${overdueWord(headline)}, ${pending} pending.`;
  return `${counts}${share}${delay} ${rounded(throughputPerS)} done a second.`;
}

function actionText(action: Intervention): string {
  const target = 'node' in action ? action.node : 'link' in action ? action.link : undefined;
  return typeof target === 'string' ? `${action.kind} ${target}` : action.kind;
}

function outageLine(outage: RunOutage, { setup }: Kernel, report: WorkReport): string {
  const { from, to, failed, late, overdue, cause, groups } = outage;
  const span =
    to === null
      ? `from ${seconds(from)} to the end`
      : `from ${seconds(from)} to ${seconds(to)} (${seconds(onClock(to) - onClock(from))})`;
  const action = setup.interventions.find(({ id }) => id === cause?.id)?.do;
  const after = action && cause ? `, after ${actionText(action)} at ${seconds(cause.time)}` : '';
  const unanswered = overdue > 0 ? `, ${overdue} ${overdueWord(report.headline)}` : '';
  const harm = `${failed} failed, ${late} late${unanswered}`;
  const { agreement } = report.headline;
  const blocked = agreement && (agreement.on === 'lock' ? 'no running client held the lock' : 'no leader');
  const told = failed + late + overdue === 0 ? (blocked ?? harm) : harm;
  return `Outage ${span}${after}: ${told}${groups.length > 0 ? ` (${groups.join(', ')})` : ''}.`;
}

function causeLine(cause: Bottleneck): string {
  const failed = cause.reason === 'down' ? 0 : cause.failed;
  const harm = failed > 0 ? `, with ${failed} ${failed === 1 ? 'failure' : 'failures'} there` : '';
  return `${writeBottleneck(describeBottleneck('cause', cause, 'whole')).en}${harm}.`;
}

/** The causes, or else the limit. */
function bottleneckLines({ cause, otherCauses, warning }: SystemLoad): readonly string[] {
  if (cause) return [cause, ...otherCauses].slice(0, CAUSES_MAX).map(causeLine);
  return warning ? [`${writeBottleneck(warning).en}.`] : [];
}

function answerLines(summary: Summary, kernel: Kernel, report: WorkReport): readonly string[] {
  const { violations, losses, unknown, expectations, halted, time } = summary;
  const { subject } = kernel.folds;
  const system = kernel.folds.system(kernel.world, 'whole', report);
  const { unit, resultMetrics } = subject;
  const { headline, groups } = report;
  const outages = resultMetrics ? [] : report.outages;
  return [
    ...(violations.length > 0 ? [`Violated: ${violationsText(violations)}.`] : []),
    ...explanations(violations, kernel.setup.registry),
    ...(losses.length > 0 ? [`Broken, but not promised with these settings: ${violationsText(losses)}.`] : []),
    ...(unknown.length > 0 ? [`Not judged: ${unknown.map(({ invariant }) => invariant).join(', ')}.`] : []),
    halted
      ? `Halted by an error at ${seconds(time)}: the figures are of the run until then.`
      : resultMetrics
        ? resultLine(report, subject)
        : stateLine(report, unit, violations.length + losses.length > 0),
    ...(headline.offered > 0 && !resultMetrics
      ? [`${unit[0]!.toUpperCase()}${unit.slice(1)}: ${workLine(headline, report)}`]
      : []),
    ...(groups.length > 1 && !resultMetrics ? groups.map((group) => groupLine(group, report)) : []),
    ...outages.slice(0, OUTAGES_MAX).map((outage) => outageLine(outage, kernel, report)),
    ...(outages.length > OUTAGES_MAX ? [`${outages.length - OUTAGES_MAX} more outages are in --json.`] : []),
    ...(system ? bottleneckLines(system) : []),
    ...expectations.map((judged) => verdictLine(judged, unit, Object.keys(summary.groups))),
  ];
}

function entriesText(entries: readonly (readonly [string, number | string | null])[]): string {
  return entries.length === 0 ? 'none' : entries.map(([name, value]) => `${name} ${rounded(value)}`).join(', ');
}

function partText(part: PartLoad): string {
  const { instances, utilisation, utilisationMax, utilisationPeak, waiting, done, failed } = part;
  const percent = (share: number): string => `${Math.round(100 * share)}%`;
  const busiest = instances > 1 ? ` (busiest of ${instances}: ${percent(utilisationMax)})` : '';
  const busy = instances === 0 ? 'down' : `${percent(utilisation)} busy${busiest}`;
  return `${busy}, peak ${percent(utilisationPeak)}, ${waiting} waiting, ${done} done, ${failed} failed`;
}

export function summaryText(summary: Summary, kernel: Kernel, readAt: Nanoseconds): string {
  const answer = answerLines(summary, kernel, kernel.folds.report(kernel.world, readAt)!);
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
    ...(summary.parts ?? []).map((part) => [`part ${part.name}`, partText(part)] as const),
    ...Object.entries(summary.metrics).map(([name, value]) => [name, rounded(value)] as const),
  ];
  return `${linesText(answer)}\n${table(['scenario', summary.scenario], rows)}`;
}
