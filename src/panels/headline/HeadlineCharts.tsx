import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Session } from '../../run/state/types.ts';
import { formatTick } from '../charts/amounts.ts';
import { Curves, topOf } from './Curves.tsx';
import type { Figure } from './figures.ts';
import { FollowButtons } from './FollowButtons.tsx';
import { Groups } from './Groups.tsx';
import { useHeadlines, type Headlines, type RunHeadline } from './useHeadlines.ts';
import { Values } from './Values.tsx';
import { WhatHappened } from './WhatHappened.tsx';
import { WorkChart } from './WorkChart.tsx';
import './headline.css';

/** The outcome of the offered work and the run's history, then each headline figure with its chart and formula. */
export function HeadlineCharts({ session }: { readonly session: Session }): ReactNode {
  const { subject, figures, runs, end } = useHeadlines(session);
  const charted = figures.filter(({ series }) => series.length > 0);
  const asked = useStore(session.store, (state) => state.figure);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (asked) box.current?.querySelector('[data-asked=true]')?.scrollIntoView({ block: 'nearest' });
  }, [asked]);
  return (
    <div ref={box} className="overview">
      {subject && subject.unit !== 'packets' && !subject.resultMetrics
        ? runs.map((run) => (
            <div key={run.letter ?? ''} className="workstory" data-asked={asked?.id === 'state'}>
              <WorkChart run={run} subject={subject} end={end} />
              <WhatHappened run={run} />
              <Groups run={run} unit={subject.unit} />
            </div>
          ))
        : null}
      <div className="headlinecharts">
        {charted.map((figure) => (
          <FigureChart key={figure.id} figure={figure} runs={runs} end={end} isAsked={figure.id === asked?.id}>
            {runs.map((run) => (
              <FollowButtons key={run.letter} session={run.session} figure={figure.id} reading={run.now} />
            ))}
          </FigureChart>
        ))}
      </div>
    </div>
  );
}

type ChartProps = Pick<Headlines, 'runs' | 'end'> & {
  readonly figure: Figure;
  readonly isAsked: boolean;
  readonly children: ReactNode;
};

function FigureChart({ figure, runs, end, isAsked, children }: ChartProps): ReactNode {
  const top = topOf(figure.series, runs);
  return (
    <figure data-asked={isAsked}>
      <figcaption className="figurename">
        {figure.name} <small>{figure.period}</small>
      </figcaption>
      {runs.map((run) => (
        <Values key={run.letter} figure={figure} run={run} />
      ))}
      {children}
      <div className="plot" aria-hidden="true">
        <span className="top">{figure.format(top)}</span>
        <Curves series={figure.series} runs={runs} end={end} />
        <SeriesLabels figure={figure} run={runs.at(-1)!} top={top} />
        <span className="from">0</span>
        <span className="until">{formatTick(end, end)}</span>
      </div>
      {runs.map(({ letter, now }) =>
        now ? (
          <p key={letter} className="formula" data-run={letter}>
            {figure.formula(now)}
          </p>
        ) : null,
      )}
    </figure>
  );
}

/** The minimum distance between two lines' labels, as a share of the chart's height. */
const LABEL_GAP = 0.2;

type LabelsProps = { readonly figure: Figure; readonly run: RunHeadline; readonly top: number };

/** The names of the lines, at their right ends. */
function SeriesLabels({ figure, run, top }: LabelsProps): ReactNode {
  const last = run.history.at(-1);
  const [lower, upper] = figure.series;
  if (!last || !lower || !upper) return null;
  const high = Math.max(LABEL_GAP, (upper.value(last) ?? 0) / top);
  const low = Math.min(high - LABEL_GAP, (lower.value(last) ?? 0) / top);
  return (
    <span className="serieslabels">
      <span style={{ bottom: `${100 * high}%` }}>{upper.name}</span>
      <span style={{ bottom: `${100 * low}%` }}>{lower.name}</span>
    </span>
  );
}
