/** A run's state in words: whether users suffer, since when, and whether it is over. */
import {
  hasEndedWithoutOutcome,
  type HeadlineSubject,
  type RunOutage,
  type WorkReport,
} from '../../../workers/core/model/headline.ts';
import { SECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import { BACKLOG_MIN, isWell, type WorkState } from '../../../workers/core/model/work/state.ts';
import { formatCount, formatNumber } from '../../base/i18n/format.ts';
import { translateOr, type Translate } from '../../base/i18n/text.ts';
import type { IconName } from '../../base/ui/icons.tsx';
import { outagesSoFar, type ToldOutage } from './hindsight.ts';

export const stateIcons: { readonly [state in WorkState]: IconName } = {
  healthy: 'check',
  'falling-behind': 'warning',
  failing: 'close',
  stalled: 'stop',
  idle: 'minus',
};

/** An instant to three digits, and all of its whole seconds: `4.52 s`. A whole second would read as exact: `2.005 s`. */
export function shortInstant(time: Nanoseconds): string {
  const seconds = time / SECOND;
  const digits = Number.isInteger(Number(seconds.toPrecision(3))) ? 4 : 3;
  return `${formatNumber(seconds, seconds < 100 ? digits : 6)} s`;
}

/** The rounded ends of an outage give its length to within this share. */
const SPAN_ERROR = 0.2;

/** The ends of an outage, with as many digits as it takes to tell its length. */
export function spanOf(from: Nanoseconds, to: Nanoseconds): { readonly from: string; readonly to: string } {
  const [start, end] = [from / SECOND, to / SECOND];
  const lengthIn = (digits: number): number => Number(end.toPrecision(digits)) - Number(start.toPrecision(digits));
  const digits = [3, 4, 5, 6].find((each) => Math.abs(lengthIn(each) - (end - start)) <= SPAN_ERROR * (end - start));
  const write = (time: Nanoseconds): string =>
    digits && digits > 3 ? `${formatNumber(time / SECOND, digits)} s` : shortInstant(time);
  return { from: write(from), to: write(to) };
}

/** Whether no work is open, except in queues that nobody reads, and none was offered or has ended in the window. */
function hasRunOut({ headline, groups }: WorkReport): boolean {
  const awaited = groups.length > 0 ? groups.filter(({ state }) => state !== 'idle') : [headline];
  return (
    awaited.every(({ pending }) => pending === 0) &&
    [headline, ...groups].every(({ overdue, recent }) => overdue + recent.offered + recent.done + recent.failed === 0)
  );
}

type Group = WorkReport['groups'][number];

/** A report whose outages have the ends that the rail draws. */
type ToldReport = Omit<WorkReport, 'outages'> & { readonly outages: readonly ToldOutage[] };

const lastingIn = ({ outages }: ToldReport): ToldOutage | undefined => outages.find(({ to }) => to === null);

/**
 * An outage outlasts its failures until enough work is in time again, or while one group hangs. Overdue work falls no
 * further behind once nothing comes, or more is done than comes. A backlog that drains in time is a recovery.
 */
function nameOf({ state, overdue, recent }: Pick<Group, 'state' | 'overdue' | 'recent'>, wasLate = false) {
  if (state === 'failing' && overdue + recent.failed + recent.offered === 0 && recent.done > 0) return 'ended';
  const isNotGrowing = (overdue > 0 || wasLate) && (recent.offered === 0 || recent.done > recent.offered);
  return (state === 'falling-behind' && isNotGrowing) || (state === 'failing' && recent.failed === 0)
    ? 'trouble'
    : state;
}

const lookOf = (work: Parameters<typeof nameOf>[0]): WorkState =>
  nameOf(work) === 'ended' ? 'falling-behind' : work.state;

const wasLate = (report: ToldReport): boolean => (lastingIn(report)?.late ?? 0) > 0;

/** A state that began later than its outage has no time of its own: two starts would read as a contradiction. */
function titleTime(report: ToldReport): string | null {
  const { state, since } = report.headline;
  const outage = lastingIn(report);
  // Failures can come long after the first late work, from which the state is dated.
  if (since === null || (state === 'failing' && wasLate(report))) return null;
  return shortInstant(since) === shortInstant(outage?.from ?? since) ? shortInstant(since) : null;
}

function troubleTitle(report: ToldReport, text: Translate): string {
  const { since, lastDoneAt, recent, agreement } = report.headline;
  // One group may stall while another finishes its own work, and a pause within an outage may be only a moment old.
  const isServing = !agreement && recent.done > 0 && ((lastDoneAt ?? 0) > (since ?? 0) || titleTime(report) === null);
  const name = report.headline.state === 'stalled' && isServing ? 'trouble' : nameOf(report.headline, wasLate(report));
  const [state, time] = [text(`headline.state.${name}`), titleTime(report)];
  return name === 'ended' || time === null ? state : text('headline.state.since', { state, time });
}

/** A protocol's own packets say nothing about its health: routers that count to infinity deliver them all. */
function stateTitle(report: ToldReport, { unit }: HeadlineSubject, text: Translate): string {
  const { state, since, offered, pending, overdue, done, agreement } = report.headline;
  if (unit === 'packets') return text('headline.no-users');
  const isAwaited = pending > 0 || agreement?.value === null;
  if (isWell(state) && state !== 'healthy' && isAwaited && done === 0) return text('headline.state.begins');
  if (state === 'idle' && overdue > 0) return text('headline.state.unfinished');
  // Clients may be opening sessions, and servers may be at work on requests that were cancelled.
  if (state === 'idle' && unit === 'requests' && offered === 0) return text('headline.state.no-results');
  if (isWell(state) || since === null) return text(`headline.state.${state}`);
  // Without work nothing fails or stalls, and nothing proves a recovery.
  if (agreement?.value !== null && hasRunOut(report)) {
    const isPartial = report.groups.some((group) => isWell(group.state) && group.done > 0);
    return text(isPartial ? 'headline.state.ran-out.some' : 'headline.state.ran-out');
  }
  return troubleTitle(report, text);
}

function agreementLine({ headline }: WorkReport, text: Translate): string | null {
  const { agreement } = headline;
  if (!agreement) return null;
  const { on, value, since } = agreement;
  if (on === 'lock') return value === null ? text('headline.lock.none') : null;
  if (hasEndedWithoutOutcome(headline)) return text('headline.decision.failed');
  const shown = translateOr(`outcome.${value}`, value ?? '');
  return text(`headline.${on}.${value === null ? 'none' : 'some'}`, { value: shown, time: shortInstant(since) });
}

/** What has become of the units of an outage. */
export function outageCounts(outage: RunOutage, text: Translate): string {
  return (['failed', 'late', 'overdue'] as const)
    .filter((fate) => outage[fate] > 0)
    .map((fate) => text(`headline.trouble.${fate}`, { count: formatCount(outage[fate]) }))
    .join(text('stage.separator'));
}

function troubleLine(report: ToldReport, text: Translate): string {
  const { headline, groups } = report;
  const outage = lastingIn(report);
  // The counts include groups that have recovered meanwhile.
  const suffering = groups.filter(({ name, state }) => !isWell(state) || outage?.groups.includes(name));
  const counts =
    outage && !outage.isForeseen
      ? outageCounts(outage, text)
      : text('headline.growing', {
          count: formatCount(Math.max(...[headline, ...groups].map(({ pending }) => pending))),
        });
  const isPartial =
    suffering.length > 0 && (suffering.length < groups.length || headline.overdue + headline.failed === 0);
  const line = isPartial ? text('headline.in-groups', { groups: suffering.map(({ name }) => name), counts }) : counts;
  if (!outage || titleTime(report) !== null) return line;
  const key = outage.isForeseen ? 'headline.begun' : 'headline.lasting';
  return `${text(key, { time: shortInstant(outage.from) })} · ${line}`;
}

/** The failures so far, and what is left of them: the window's figures show both, also beside "Healthy". */
function pastLines(
  { headline: { failed, overdue, recent, time }, outages }: ToldReport,
  window: Nanoseconds,
  text: Translate,
) {
  const last = outages.at(-1);
  const counted = (key: 'strays' | 'left' | 'failed-since', count: number): string | false =>
    count > 0 && text(`headline.${key}`, { count: formatCount(count) });
  if (!last) return [counted('strays', failed), counted('left', overdue)];
  const span = { ...spanOf(last.from, last.to ?? 0), count: outages.length };
  return [
    counted('left', overdue) || (time - window > (last.to ?? 0) && counted('failed-since', recent.failed)),
    text(`headline.recovered${outages.length > 1 ? '.often' : last.isForeseen ? '.foreseen' : ''}`, span),
  ];
}

function uneventfulLine({ headline: { state, pending, done, recent } }: WorkReport, text: Translate): string {
  if (state === 'healthy') {
    const hasBacklog = pending >= BACKLOG_MIN && pending > recent.done;
    return text(hasBacklog ? 'headline.backlog' : 'headline.no-outage', { count: formatCount(pending) });
  }
  if (pending === 0) return text(done > 0 ? 'headline.finished' : 'headline.no-work');
  return done > 0 ? text('headline.unread', { count: formatCount(pending) }) : text('headline.waiting');
}

/** The line below the state. */
function stateDetail(report: ToldReport, { unit, window }: HeadlineSubject, text: Translate): string {
  if (unit === 'packets') return text(report.headline.offered > 0 ? 'headline.own-packets' : 'headline.no-packets');
  const { state, agreement } = report.headline;
  const agreed = agreementLine(report, text);
  if (agreed && agreement?.value === null) return agreed;
  const lines = isWell(state)
    ? [...pastLines(report, window, text), agreed]
    : [
        troubleLine(report, text),
        agreement?.on === 'decision' ? agreed : hasRunOut(report) && text('headline.run-out'),
      ];
  return lines.filter(Boolean).join(' · ') || uneventfulLine(report, text);
}

/** The least reliability beside which a run is called healthy. */
const HEALTHY_RELIABILITY = 0.95;

/** The name of a run without a lasting outage whose figures would contradict "Healthy"; null where they agree. */
function qualifiedState({ headline, outages }: WorkReport, window: Nanoseconds) {
  const { state, recent, time, done, failed, pending, overdue, reliability } = headline;
  if (state !== 'healthy') return null;
  // An abort ends its outage, though nothing has succeeded.
  if (failed > 0 && done + pending + overdue === 0) return 'ran-out';
  const last = outages.at(-1);
  if (Math.min(recent.reliability ?? 1, last ? 1 : (reliability ?? 1)) >= HEALTHY_RELIABILITY) return null;
  // Timeouts can fail much of a window's work long after the outage in which it was offered.
  return last && time - window <= (last.to ?? time) ? 'recovered' : 'errors';
}

/**
 * What is known of a run besides its report: all outages that are computed, whether a check has failed by now, and
 * whether the last event has passed.
 */
export type Hindsight = {
  readonly outages: readonly RunOutage[];
  readonly hasErrors: boolean;
  readonly isOver?: boolean;
};

/** A report takes a long silence to call a run idle, since more work may come. After the last event none does. */
function atRest(report: WorkReport): WorkReport {
  const { headline } = report;
  const isIdle = headline.state === 'healthy' && !headline.agreement && hasRunOut(report);
  return isIdle ? { ...report, headline: { ...headline, state: 'idle' } } : report;
}

/** `look`: the state whose icon and colour it has. */
type Verdict = { readonly look: WorkState; readonly title: string; readonly detail: string };

/** The outage that has ended, and was followed by no other, although the report still takes it for lasting. */
function endedInHindsight(report: WorkReport, outages: readonly RunOutage[]): RunOutage | undefined {
  const last = lastingIn(report) && outagesSoFar(report, outages).at(-1);
  return last?.to === null ? undefined : last;
}

/** After an outage that the report still takes for lasting. With no work open or coming, nothing is left to prove. */
function afterOutage({ headline: { pending, overdue, recent } }: WorkReport, text: Translate): Omit<Verdict, 'detail'> {
  if (pending + overdue + recent.offered > 0) return { look: 'falling-behind', title: text('headline.state.ended') };
  const isWhole = (recent.reliability ?? 1) >= HEALTHY_RELIABILITY;
  return { look: 'healthy', title: text(isWhole ? 'headline.state.healthy' : 'headline.state.recovered') };
}

/** A group's state, in the words that the run's state has at the same time. */
export function groupVerdict(
  group: Group,
  report: WorkReport,
  { outages, isOver }: Hindsight,
  text: Translate,
): Omit<Verdict, 'detail'> {
  const { state } = group;
  if (isWell(state)) {
    const look = isOver && atRest(report).headline.state === 'idle' ? 'idle' : state;
    return { look, title: text(`headline.state.${look}`) };
  }
  if (endedInHindsight(report, outages)) return afterOutage(report, text);
  return {
    look: lookOf(group),
    title: text(`headline.state.${hasRunOut(report) ? 'ran-out' : nameOf(group, wasLate(report))}`),
  };
}

/**
 * A report knows of an outage only once work has failed or is overdue, and wrong answers come in time too. Neither is
 * called healthy, since the rail and the stage already show it. Nor does a report know at once that an outage
 * is over, while the rail's band has ended.
 */
export function verdictOf(
  measured: WorkReport,
  { outages, hasErrors, isOver }: Hindsight,
  subject: HeadlineSubject,
  text: Translate,
): Verdict {
  const known = isOver ? atRest(measured) : measured;
  const report = { ...known, outages: outagesSoFar(known, outages) };
  const { state, recent, overdue } = report.headline;
  const [title, detail] = [stateTitle(report, subject, text), stateDetail(report, subject, text)];
  if (subject.unit === 'packets') return { look: 'idle', title, detail };
  const ended = endedInHindsight(known, outages);
  if (ended) return { ...afterOutage(report, text), detail: text('headline.recovered', spanOf(ended.from, ended.to!)) };
  const begun = lastingIn(report);
  // The report's state may be that of the outage before, which it still takes for lasting.
  const isStale = begun?.isForeseen && lastingIn(known);
  if (!isWell(state) && !isStale) return { look: lookOf(report.headline), title, detail };
  if (begun) {
    // Too little has failed yet, and an intervention may still avert the outage.
    const name = !begun.isForeseen || overdue + recent.failed + recent.overdue > 0 ? 'trouble' : 'begun';
    const foreseen = text('headline.begun', { time: shortInstant(begun.from) });
    return { look: 'falling-behind', title: text(`headline.state.${name}`), detail: foreseen };
  }
  const name = hasErrors ? 'errors' : qualifiedState(report, subject.window);
  if (!name) return { look: state, title, detail };
  const why = hasErrors ? `${text('headline.check-failed')} · ${detail}` : detail;
  return { look: name === 'recovered' ? state : 'falling-behind', title: text(`headline.state.${name}`), detail: why };
}
