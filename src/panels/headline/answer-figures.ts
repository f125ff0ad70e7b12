/** The figures of a scenario's answer at the playhead. */
import { formatFigure, type FigureValue, type RunDifference } from '../../../workers/core/model/presentation/answer.ts';
import { textInLanguage } from '../../../workers/core/model/presentation/lesson.ts';
import { lookUp } from '../../../workers/core/util/names.ts';
import { formatMoment } from '../../base/i18n/format.ts';
import { currentLanguage, type Translate } from '../../base/i18n/text.ts';
import { titleOfTotal, type Figure } from './figures.ts';
import { plainFigure } from './result-figures.ts';
import type { RunHeadline } from './useHeadlines.ts';

/** A metric's value minus `start`; null if it is no number. Named as in `expect`: `METRIC` or `GROUP.METRIC`. */
function readMetric(metric: string, { report, metrics }: RunHeadline, start = 0): FigureValue {
  const group = report?.groups.find(({ name }) => name === metric.replace(/\.[^.]*$/, '') && name !== metric);
  const all: { readonly [name: string]: unknown } = group ?? {
    ...metrics,
    ...report?.headline,
    lost: report?.headline.failed,
    outages: report?.outages.length,
  };
  const value = lookUp(all, group ? metric.slice(group.name.length + 1) : metric);
  return typeof value === 'number' ? value - start : null;
}

/** At the answer, and beyond its period, a figure has the answer's value. */
export function answerFigures(
  { figures, tracks = [], from, until }: RunDifference,
  isAtAnswer: boolean,
  text: Translate,
): Figure[] {
  return tracks.map((track, at) => {
    const { name, label = name, ...final } = figures[at]!;
    const start = track.isSinceAction ? from : 0;
    const own = textInLanguage(currentLanguage(), label);
    const title = titleOfTotal(track.metric ?? name, own, text);
    const since = start > 0 ? text('headline.since', { time: formatMoment(start) }) : '';
    const figure = plainFigure(`answer-${name}`, title, ({ time }, run) => {
      if (!run?.answered || (time < start && !isAtAnswer)) return null;
      const { side } = run.answered;
      const recorded = time < from ? null : track[side].findLast(([event]) => event <= run.event)?.[1];
      const live = track.metric === null ? (recorded ?? null) : readMetric(track.metric, run, track.atAction?.[side]);
      const value = isAtAnswer || time >= until ? final[side] : live;
      if (value === null) return null;
      const isLive = value === live && time <= until;
      const period = isLive ? since : text('headline.until', { time: formatMoment(until) });
      return {
        number: formatFigure(name, value),
        unit: period || (isAtAnswer ? '' : text('headline.so-far')),
      };
    });
    const value = final.without === null ? text('headline.result.none') : formatFigure(name, final.without);
    return isAtAnswer ? { ...figure, detail: text('headline.original', { value }) } : figure;
  });
}
