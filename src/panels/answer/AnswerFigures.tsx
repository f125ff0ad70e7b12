import type { ReactNode } from 'react';
import {
  formatFigure,
  type ComparedFigure,
  type FigureValue,
  type RunDifference,
} from '../../../workers/core/model/presentation/answer.ts';
import { textInLanguage } from '../../../workers/core/model/presentation/lesson.ts';
import { formatMoment } from '../../base/i18n/format.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { translateOr, useLanguage, useText } from '../../base/i18n/text.ts';
import type { RunOnPage } from '../../run/state/runs.ts';
import { classes } from '../../stage/scene/classes.ts';
import { RunLabel } from '../settings/RunLabel.tsx';

/** `runs`: the two runs that are compared; none for one run without and with an action. */
type Props = { readonly answer: RunDifference; readonly runs: readonly RunOnPage[] };

/** A metric's label, without the unit at its end if the formatted value already has a unit. */
function metricName(name: string): string {
  const label = translateOr(`metric.${name}`, name);
  return /\d$/.test(formatFigure(name, 1)) ? label : label.replace(/\s*[(（][^()（）]{1,8}[)）]$/u, '');
}

export const figureLabel = ({ name, label }: ComparedFigure, language: 'en' | 'zh'): string =>
  label ? textInLanguage(language, label) : metricName(name);

/** Figures, each without and with the action. Figures over different periods have a heading each. */
export function AnswerFigures({ answer, runs }: Props): ReactNode {
  const { figures, tracks, written, from, until, stoppedAt, shownAt } = answer;
  const text = useText();
  const language = useLanguage();
  // A run that has not come to rest may still change after the comparison, as when a long timer expires.
  const mayGoOn = stoppedAt !== null || (!written && shownAt.time === until);
  const period = mayGoOn
    ? text('answer.until', { from: formatMoment(from), time: formatMoment(stoppedAt ?? until) })
    : null;
  if (figures.length === 0) return period && <p className="hint">{period}</p>;
  // A run that comes to rest never reaches the end of the comparison.
  const endsEarly = shownAt.time < until;
  const edges = { from: formatMoment(from), until: formatMoment(until) };
  const sinceAction = text(endsEarly ? 'answer.since' : 'answer.period', edges);
  const sinceStart = text(endsEarly ? 'answer.whole-run' : 'answer.up-to', { time: edges.until });
  const cell = ({ name }: ComparedFigure, value: FigureValue): string =>
    formatFigure(name, value ?? text('answer.none'));
  const countsFromAction = (at: number) => !written || (from > 0 && tracks?.[at]?.isSinceAction);
  const periods = figures.map((_figure, at) => (countsFromAction(at) ? sinceAction : sinceStart));
  const [a, b] = runs.map(({ session, letter }) => <RunLabel key={letter} session={session} />);
  return (
    <table className={classes('answerfigures', { counts: !written })}>
      <thead>
        <tr>
          <th scope="col">{keepUnits(periods[0]!)}</th>
          <th scope="col">{a ?? text('answer.without')}</th>
          <th scope="col">{b ?? text('answer.with')}</th>
        </tr>
      </thead>
      {[...new Set(periods)].map((heading, group) => (
        <tbody key={heading}>
          {group === 0 ? null : (
            <tr className="period">
              <th scope="rowgroup" colSpan={3}>
                {heading}
              </th>
            </tr>
          )}
          {figures
            .filter((_figure, at) => periods[at] === heading)
            .map((figure) => (
              <tr key={figure.name} data-wraps={typeof (figure.with ?? figure.without) === 'string'}>
                <th scope="row">{figureLabel(figure, language)}</th>
                <td>{cell(figure, figure.without)}</td>
                <td>
                  <i aria-hidden="true">→</i>
                  {cell(figure, figure.with)}
                </td>
              </tr>
            ))}
        </tbody>
      ))}
    </table>
  );
}
