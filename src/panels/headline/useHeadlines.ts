import { useStore } from 'zustand';
import type { HeadlineReading, HeadlineSubject, RunOutage, WorkReport } from '../../../workers/core/model/headline.ts';
import type { JudgedExpectation } from '../../../workers/core/model/expectation.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Measures } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { useMeasuresOf } from '../../run/state/measures.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { useInEachRun } from '../charts/useInEachRun.ts';
import { figuresOf, type Figure } from './figures.ts';

/** A run's report at the playhead, and its readings and outages over its whole computed length. */
export type RunHeadline = RunOnPage & {
  /** The event at which the run was measured. */
  readonly event: number;
  readonly report: WorkReport | null;
  readonly now: HeadlineReading | null;
  readonly metrics: Measures['metrics'];
  readonly system: Measures['system'];
  readonly answered: SessionState['answered'];
  readonly windows: NonNullable<Measures['windows']>;
  readonly expectations: readonly JudgedExpectation[];
  readonly history: readonly HeadlineReading[];
  readonly outages: readonly RunOutage[];
  /** Whether a check has failed or counted a loss by that event. */
  readonly hasErrors: boolean;
};

export type Headlines = {
  readonly subject: HeadlineSubject | undefined;
  readonly figures: readonly Figure[];
  readonly runs: readonly RunHeadline[];
  /** The end of the time axis. */
  readonly end: Nanoseconds;
};

/** Readings end at the last event. Without a further one, a curve would slope down over the whole idle period. */
function withQuietEnd(history: readonly HeadlineReading[], now: HeadlineReading | null, window: Nanoseconds) {
  const time = (history.at(-1)?.time ?? Infinity) + window;
  return now && now.time > time && now.recent.done === 0 ? [...history, { ...now, time }] : history;
}

export function useHeadlines(session: Session): Headlines {
  const text = useText();
  const subject = useStore(session.store, ({ info }) => info.subject);
  const onPage = useRuns(session);
  const measures = useMeasuresOf(onPage.map((run) => run.session));
  const indexes = useInEachRun(onPage, ({ index }) => index);
  const answers = useInEachRun(onPage, ({ answered }) => answered);
  const horizon = useStore(session.store, ({ info }) => info.scenario.horizon);
  // The tape may be computed far beyond the horizon, where nobody has looked yet.
  const latest = Math.max(horizon, ...measures.map((each) => each?.work?.headline.time ?? 0));
  const runs = onPage.map((run, at): RunHeadline => {
    const {
      event = -1,
      work: report = null,
      metrics = {},
      system,
      windows = [],
      expectations = [],
    } = measures[at] ?? {};
    const measured = { event, report, metrics, system, windows, expectations };
    const { headlines = [], outages: all = [], violations = [], losses = [] } = indexes[at] ?? {};
    // A finite job has a result, and no outages.
    const outages = subject?.resultMetrics ? [] : all;
    const hasErrors = [...violations, ...losses].some((each) => each.event <= event);
    const now = report?.headline ?? null;
    const reached = headlines.filter(({ time }) => time <= latest);
    const history = withQuietEnd(reached, now, subject?.window ?? Infinity);
    return { ...run, ...measured, now, answered: answers[at], history, outages, hasErrors };
  });
  const readings = runs.flatMap(({ now }) => now ?? []);
  const end = Math.max(1, ...runs.flatMap(({ now, history }) => [now?.time ?? 0, history.at(-1)?.time ?? 0]));
  return { subject, figures: subject ? figuresOf(subject, readings, text) : [], runs, end };
}
