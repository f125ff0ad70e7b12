/** Every figure in which two runs differ. An answer shows a few figures, and scripts look up the others by name. */
import { formatFigure, type ComparedFigure } from '../../core/model/presentation/answer.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { lookUp } from '../../core/util/names.ts';
import type { Figures } from '../figures.ts';
import type { RunWatch } from './run-watch.ts';
import type { TwoRuns } from './two-runs.ts';

/** The work from the action on. */
function readWorkFigures(run: RunWatch, until: Nanoseconds): Figures {
  const { unit, resultMetrics } = run.kernel.folds.subject;
  const { failed, late, overdue, done, delayP50Ms, delayP99Ms } = run.workSince(until);
  const { lastDoneAt } = run.report(until).headline;
  return {
    ...(unit === 'packets' ? { lost: failed } : { failed, late, overdue, done, delayP50Ms, delayP99Ms }),
    ...(resultMetrics && { lastArrivalMs: lastDoneAt === null ? null : lastDoneAt / MILLISECOND }),
  };
}

function readMetrics(run: RunWatch, { from, until }: TwoRuns): Figures {
  const figures = run.figures(until);
  // A metric that starts anew with the action measures something else in the run without it.
  const comparable = run.kernel.folds.metrics.filter((metric) => from === 0 || !metric.startsAnew);
  return Object.fromEntries(comparable.map(({ name }) => [name, lookUp(figures, name) ?? null]));
}

export function listChangedFigures(runs: TwoRuns): ComparedFigure[] {
  const read = (run: RunWatch): Figures => ({ ...readWorkFigures(run, runs.until), ...readMetrics(run, runs) });
  const before = read(runs.without);
  return Object.entries(read(runs.with)).flatMap(([name, now]) => {
    const without = lookUp(before, name);
    if (without === undefined) return [];
    const differs = formatFigure(name, without ?? 'none') !== formatFigure(name, now ?? 'none');
    return differs ? [{ name, without, with: now }] : [];
  });
}
