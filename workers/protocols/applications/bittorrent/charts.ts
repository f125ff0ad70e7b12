/** How many pieces each peer has, and when they had all. */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { lineChart } from '../../shared/charts/readings.ts';
import { notesOf } from '../../shared/folds/notes.ts';

/** `complete`: downloads that have ended, the last one at `completeAt`. */
type Progress = { readonly curves: readonly Curve[]; readonly complete: number; readonly completeAt: Nanoseconds };

const progressChart: ChartFold<Progress> = {
  name: 'bittorrent.progress',
  on: ['bittorrent.piece'],
  initial: { curves: [], complete: 0, completeAt: 0 },
  step: (value, event) =>
    notesOf(event, 'bittorrent.piece').reduce((progress, { node, have, form }) => {
      const curves = withPoint(progress.curves, String(node), [event.time, Number(have)]);
      return form === 'complete'
        ? { curves, complete: progress.complete + 1, completeAt: event.time }
        : { ...progress, curves };
    }, value),
  read({ curves, complete, completeAt }) {
    const finding =
      complete === 0
        ? { key: 'bittorrent.chart.incomplete' }
        : { key: 'bittorrent.chart.complete', args: { complete, time: Math.round(millisecondsOf(completeAt)) } };
    return lineChart({
      id: 'progress',
      title: { key: 'bittorrent.chart.progress' },
      unit: 'count',
      lines: curves,
      findings: [finding],
    });
  },
};

export const bittorrentCharts: readonly ChartFold[] = [progressChart];
