import type { ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { Curves } from './Curves.tsx';
import { useHeadlines } from './useHeadlines.ts';
import { Values } from './Values.tsx';
import './headline.css';

/** The strip under the bar. A figure opens its chart and formula in the drawer. */
export function LiveMetrics({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const { figures, runs, end } = useHeadlines(session);
  return (
    <section className="livemetrics" aria-label={text('headline.title')} data-runs={runs.length}>
      {figures.map((figure) => (
        <button
          key={figure.id}
          type="button"
          data-figure={figure.id}
          title={text('headline.open')}
          onClick={() => session.store.setState({ drawer: 'metrics', figure: { id: figure.id } })}
        >
          <span className="figurename">
            {figure.name} <small>{figure.about} </small>
          </span>
          {runs.map((run) => (
            <Values key={run.letter} figure={figure} run={run} />
          ))}
          <Curves series={figure.series.slice(-1)} runs={runs} end={end} />
        </button>
      ))}
    </section>
  );
}
