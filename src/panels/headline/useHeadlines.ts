import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import type { HeadlineReading } from '../../../workers/core/model/headline.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { useText } from '../../base/i18n/text.ts';
import { useMeasuresOf } from '../../run/state/measures.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { figuresOf, type Figure } from './figures.ts';

/** A run's reading at the playhead, and its readings over all that is computed of it. */
export type RunHeadline = RunOnPage & {
  readonly now: HeadlineReading | null;
  readonly history: readonly HeadlineReading[];
};

export type Headlines = {
  readonly figures: readonly Figure[];
  readonly runs: readonly RunHeadline[];
  /** The end of the time axis. */
  readonly end: Nanoseconds;
};

const none: readonly HeadlineReading[] = [];

function useHistory(session: Session | undefined): readonly HeadlineReading[] {
  const subscribe = useCallback((changed: () => void) => session?.store.subscribe(changed) ?? (() => {}), [session]);
  return useSyncExternalStore(subscribe, () => session?.store.getState().index?.headlines ?? none);
}

export function useHeadlines(session: Session): Headlines {
  const text = useText();
  const subject = useStore(session.store, ({ info }) => info.subject);
  const onPage = useRuns(session);
  const measures = useMeasuresOf(onPage.map((run) => run.session));
  const histories = [useHistory(onPage[0]?.session), useHistory(onPage[1]?.session)];
  const runs = onPage.map((run, at) => ({ ...run, now: measures[at]?.headline ?? null, history: histories[at]! }));
  const end = Math.max(1, ...runs.flatMap(({ now, history }) => [now?.time ?? 0, history.at(-1)?.time ?? 0]));
  return { figures: subject ? figuresOf(subject, text) : [], runs, end };
}
