import type { ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import type { Figure } from './figures.ts';
import type { RunHeadline } from './useHeadlines.ts';
import { RunLabel } from '../settings/RunLabel.tsx';

/** A figure's number at the playhead, for one run. */
export function Values({ figure, run }: { readonly figure: Figure; readonly run: RunHeadline }): ReactNode {
  const text = useText();
  const shown = run.now && figure.shown(run.now, run);
  return (
    <span className="figurevalues" data-run={run.letter} data-alarm={run.now !== null && figure.isAlarming(run.now)}>
      <RunLabel session={run.session} />
      {shown ? (
        <span>
          <b>{shown.number}</b> <small className="after">{shown.unit}</small>{' '}
        </span>
      ) : (
        <small className="none">{text('headline.none')}</small>
      )}
    </span>
  );
}
