import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import {
  type HeadlineReading,
  type HeadlineSubject,
  type RunOutage,
  type WorkCounts,
  type WorkReport,
} from '../../../workers/core/model/headline.ts';
import type { JudgedExpectation } from '../../../workers/core/model/expectation.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { Measures, TapeIndex } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { useMeasuresOf } from '../../run/state/measures.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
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
  readonly windows: readonly WorkCounts[];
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

function useIndex(session: Session | undefined): TapeIndex | null {
  const subscribe = useCallback((changed: () => void) => session?.store.subscribe(changed) ?? (() => {}), [session]);
  return useSyncExternalStore(subscribe, () => session?.store.getState().index ?? null);
}

/** Readings end at the last event. Without a further one, a curve would slope down over the whole idle period. */
function withQuietEnd(
  history: readonly HeadlineReading[],
  now: HeadlineReading | null,
  window: Nanoseconds,
): readonly HeadlineReading[] {
  const time = (history.at(-1)?.time ?? Infinity) + window;
  return now && now.time > time && now.recent.done === 0 ? [...history, { ...now, time }] : history;
}

const answeredIn = ({ answered }: SessionState) => answered;

export function useHeadlines(session: Session): Headlines {
  const text = useText();
  const subject = useStore(session.store, ({ info }) => info.subject);
  const onPage = useRuns(session);
  const measures = useMeasuresOf(onPage.map((run) => run.session));
  const indexes = [useIndex(onPage[0]?.session), useIndex(onPage[1]?.session)];
  const answers = [useStore(onPage[0]!.session.store, answeredIn), useStore(onPage.at(-1)!.session.store, answeredIn)];
  const horizon = useStore(session.store, ({ info }) => info.scenario.horizon);
  // The tape may be computed far beyond the horizon, where nobody has looked yet.
  const latest = Math.max(horizon, ...measures.map((each) => each?.work?.headline.time ?? 0));
  const runs = onPage.map((run, at): RunHeadline => {
    const { event = -1, work: report = null, metrics = {}, windows = [], expectations = [] } = measures[at] ?? {};
    const { headlines = [], outages: all = [], violations = [], losses = [] } = indexes[at] ?? {};
    // A finite job has a result, and no outages.
    const outages = subject?.resultMetrics ? [] : all;
    const hasErrors = [...violations, ...losses].some((each) => each.event <= event);
    const now = report?.headline ?? null;
    const history = withQuietEnd(
      headlines.filter(({ time }) => time <= latest),
      now,
      subject?.window ?? Infinity,
    );
    return {
      ...run,
      event,
      report,
      now,
      metrics,
      system: measures[at]?.system,
      answered: answers[at],
      windows,
      expectations,
      history,
      outages,
      hasErrors,
    };
  });
  const readings = runs.flatMap(({ now }) => now ?? []);
  const end = Math.max(1, ...runs.flatMap(({ now, history }) => [now?.time ?? 0, history.at(-1)?.time ?? 0]));
  return { subject, figures: subject ? figuresOf(subject, readings, text) : [], runs, end };
}
