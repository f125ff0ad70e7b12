/** Charts: the intact pieces of each peer over time, the download times, and who has uploaded. */
import type { Fold } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { millisecondsOf, type Nanoseconds } from '../../../core/model/time.ts';
import { lookUp } from '../../../core/util/names.ts';
import { withPoint, lastValue, type Curve } from '../../shared/charts/curves.ts';
import { lineChart } from '../../shared/charts/readings.ts';
import { diskLostBy } from '../../shared/folds/access.ts';
import { notesOf } from '../../shared/folds/notes.ts';

type Download = { readonly have: number; readonly damaged: number; readonly completeAt: Nanoseconds | null };
export type Progress = { readonly curves: readonly Curve[]; readonly downloads: { readonly [peer: string]: Download } };

const notBegun: Download = { have: 0, damaged: 0, completeAt: null };

export const progress: Fold<Progress> = {
  on: ['bittorrent.piece', 'bittorrent.harm', 'intervention'],
  initial: { curves: [], downloads: {} },
  step(value, event) {
    const wiped = diskLostBy(event);
    const peer = wiped ?? String(event.node);
    const known = lookUp(value.downloads, peer);
    const [piece] = notesOf(event, 'bittorrent.piece');
    // A seed downloads nothing, and so has no curve.
    if (!piece && !(known && (wiped || notesOf(event, 'bittorrent.harm').length > 0))) return value;
    const before = known ?? notBegun;
    const download = wiped
      ? notBegun
      : {
          have: Number(piece?.['have'] ?? before.have),
          damaged: before.damaged + (!piece || piece['damaged'] ? 1 : 0),
          completeAt: piece?.['form'] === 'complete' ? event.time : before.completeAt,
        };
    return {
      curves: withPoint(value.curves, peer, [event.time, download.have - download.damaged]),
      downloads: { ...value.downloads, [peer]: download },
    };
  },
};

/** The completion time of each download whose file is still intact. */
export function intactDownloads({ downloads }: Progress): readonly Nanoseconds[] {
  return Object.keys(downloads)
    .sort()
    .map((peer) => downloads[peer]!)
    .flatMap(({ damaged, completeAt }) => (damaged > 0 ? [] : (completeAt ?? [])));
}

export const progressChart: ChartFold<Progress> = {
  ...progress,
  read(value) {
    const ends = intactDownloads(value);
    const args = { complete: ends.length, time: Math.round(millisecondsOf(Math.max(0, ...ends))) };
    const finding =
      ends.length === 0 ? { key: 'bittorrent.chart.incomplete' } : { key: 'bittorrent.chart.complete', args };
    return lineChart('progress', 'bittorrent.chart.progress', 'count', value.curves, { findings: [finding] });
  },
};

export const uploadChart: ChartFold<readonly Curve[]> = {
  on: ['bittorrent.give'],
  initial: [],
  step(curves, event) {
    const node = String(event.node);
    const before = lastValue(curves, node) ?? 0;
    return withPoint(curves, node, [event.time, before + notesOf(event, 'bittorrent.give').length]);
  },
  read: (lines) => lineChart('uploads', 'bittorrent.chart.uploads', 'count', lines),
};
