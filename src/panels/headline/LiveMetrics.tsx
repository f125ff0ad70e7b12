import type { ReactNode } from 'react';
import type { HeadlineSubject } from '../../../workers/core/model/headline.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { Session } from '../../run/state/types.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import { Curves } from './Curves.tsx';
import { stateDetail, stateIcons, stateTitle } from './state.ts';
import { useHeadlines, type RunHeadline } from './useHeadlines.ts';
import { Values } from './Values.tsx';
import './headline.css';

/** The strip under the bar. A figure opens its chart and formula in the drawer, and the state opens what happened. */
export function LiveMetrics({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const { subject, figures, runs, end } = useHeadlines(session);
  const only = runs.length === 1 ? runs[0]! : null;
  const show = (id: string) => () => session.store.setState({ drawer: 'metrics', figure: { id } });
  return (
    <section className="livemetrics" aria-label={text('headline.title')} data-runs={runs.length}>
      {figures.map((figure) => (
        <button
          key={figure.id}
          type="button"
          data-figure={figure.id}
          title={text('headline.open')}
          onClick={show(figure.id)}
        >
          <span className="figurename">
            {figure.name} <small>{figure.period} </small>
          </span>
          {runs.map((run) => (
            <Values key={run.letter} figure={figure} run={run} />
          ))}
          {only?.now ? <small className="sofar">{figure.soFar(only.now)}</small> : null}
          <Curves series={figure.series.slice(-1)} runs={runs} end={end} />
        </button>
      ))}
      {subject ? (
        <button
          type="button"
          data-figure="state"
          data-state={only?.now?.state}
          title={text('headline.open-story')}
          onClick={show('state')}
        >
          <span className="figurename">
            {text('headline.state')} <small>{text('headline.now')} </small>
          </span>
          {runs.map((run) => (
            <State key={run.letter} run={run} subject={subject} />
          ))}
        </button>
      ) : null}
    </section>
  );
}

function State({ run, subject }: { readonly run: RunHeadline; readonly subject: HeadlineSubject }): ReactNode {
  const text = useText();
  const { report, letter, session } = run;
  if (!report) return null;
  const { state } = report.headline;
  const detail = stateDetail(report, subject, text);
  return (
    <>
      <span className="figurevalues" data-run={letter} data-state={state} title={detail}>
        <RunLabel session={session} />
        <Icon name={stateIcons[state]} /> <b>{stateTitle(report, text)}</b>{' '}
      </span>
      {letter ? null : (
        <small className="sofar" title={detail}>
          {detail}
        </small>
      )}
    </>
  );
}
