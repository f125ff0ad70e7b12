import type { ReactNode } from 'react';
import { useMeasuresOf } from '../../../run/state/measures.ts';
import { useText } from '../../../base/i18n/text.ts';
import type { RunOnPage } from '../../../run/state/runs.ts';
import { formatFigure } from '../amounts.ts';
import { mergeOrders } from './merge-orders.ts';
import { withCluster } from '../with-cluster.ts';
import { runtimeKey } from '../../../base/i18n/keys.ts';
import { RunLabel } from '../../settings/RunLabel.tsx';
import { NumberTable } from '../NumberTable.tsx';

/** The number of rows that fit into a low drawer. */
const ROWS = 6;

/** The figures of two runs in one table: their tracks are too far apart to compare by eye. */
export function Compared({ runs }: { readonly runs: readonly RunOnPage[] }): ReactNode {
  const text = useText();
  const figures = useMeasuresOf(
    runs.map(({ session }) => session),
    'tracks',
  ).map(
    (measures) =>
      new Map(
        (measures?.tracks ?? []).flatMap((track) =>
          track.figures.map((figure) => [
            withCluster(track.cluster, text(runtimeKey(figure.name.key), figure.name.args)),
            formatFigure(figure),
          ]),
        ),
      ),
  );
  const names = mergeOrders(figures.map((ofRun) => [...ofRun.keys()]));
  const columns = Array.from({ length: Math.ceil(names.length / ROWS) }, (_column, at) =>
    names.slice(at * ROWS, (at + 1) * ROWS),
  );
  const headings = [text('tracks.so-far'), ...runs.map((run) => <RunLabel key={run.letter} session={run.session} />)];
  const rowOf = (name: string) => ({ name, cells: runs.map((_run, at) => figures[at]?.get(name) ?? '–') });
  return (
    <div className="compared">
      {columns.map((rows) => (
        <NumberTable key={rows[0]} columns={headings} rows={rows.map(rowOf)} />
      ))}
    </div>
  );
}
