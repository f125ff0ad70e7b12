import type { ReactNode } from 'react';
import type { HeadlineSubject } from '../../../workers/core/model/headline.ts';
import { grouped } from '../../../workers/core/util/list.ts';
import type { Measures } from '../../../workers/service/contract.ts';
import { useMeasuresOf } from '../../run/state/measures.ts';
import { formatCount, formatNumber } from '../../base/i18n/format.ts';
import { useText, type Translate, translateOr } from '../../base/i18n/text.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { layerName } from '../../base/i18n/protocol-names.ts';
import { HeadlineCharts } from '../headline/HeadlineCharts.tsx';
import { Page } from '../shared/Page.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import type { DrawerPageEntry } from '../shared/drawer-pages.ts';

/** A run and its numbers. */
type Measured = RunOnPage & { readonly measures: Measures };

/** A table row: the metric's name, and a function that reads its value from the measures. */
type Line = { readonly name: string; readonly read: (measures: Measures) => string };

/** The run's metrics up to the playhead, a table for each protocol, and its losses. With two runs, shows both. */
function Metrics({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const runs = useRuns(session);
  const known = useMeasuresOf(runs.map((run) => run.session));
  const measured = runs.flatMap((run, index): Measured[] => {
    const measures = known[index];
    return measures ? [{ ...run, measures }] : [];
  });
  const listed = measured.flatMap((run) => run.session.store.getState().info.subject?.listedMetrics ?? []);
  const layers = [...grouped(listed, ({ layer }) => layer)];
  return (
    <Page name={text('drawer.name.metrics')} className="metrics">
      <HeadlineCharts session={session} />
      <h2>{text('drawer.metrics.numbers')}</h2>
      <div className="numbers">
        {layers.map(([layer, metrics]) => (
          <Numbers key={layer} title={layerName(layer)} lines={linesOf(metrics, text)} measured={measured} />
        ))}
        <Numbers title={text('drawer.metrics.drops')} lines={dropsOf(measured, text)} measured={measured} />
      </div>
    </Page>
  );
}

function linesOf(metrics: HeadlineSubject['listedMetrics'], text: Translate): readonly Line[] {
  return [...new Set(metrics.map(({ name }) => name))].map((metric) => ({
    name: nameWithScope(metric, text),
    read: ({ metrics: values }) => formatMetric(values[metric] ?? null),
  }));
}

/** The scope tells a metric from a similar one in the same table, as in "Consumer lag, by committed offsets". */
function nameWithScope(metric: string, text: Translate): string {
  const parts = [translateOr(`metric.${metric}`, metric), translateOr(`metric.${metric}.scope`, '')];
  return parts.filter(Boolean).join(text('stage.separator'));
}

function dropsOf(measured: readonly Measured[], text: Translate): readonly Line[] {
  const reasons = [
    ...new Set(
      measured.flatMap(({ measures }) =>
        Object.entries(measures.drops).flatMap(([reason, count]) => (count > 0 ? [reason] : [])),
      ),
    ),
  ];
  return reasons.map((reason) => ({
    name: text(runtimeKey(`drop.${reason}`)),
    read: ({ drops }) => formatCount(drops[reason] ?? 0),
  }));
}

/** Three significant digits, as in the charts. */
function formatMetric(value: number | null): string {
  return value === null ? '–' : formatNumber(value, 3);
}

type NumbersProps = { readonly title: string; readonly lines: readonly Line[]; readonly measured: readonly Measured[] };

function Numbers({ title, lines, measured }: NumbersProps): ReactNode {
  if (lines.length === 0) return null;
  const labelled = measured.length > 1 ? measured : [];
  return (
    <table className="tbl">
      <thead>
        <tr>
          <th scope="col" colSpan={labelled.length > 0 ? 1 : 2}>
            <b>{title}</b>
          </th>
          {labelled.map(({ letter, session }) => (
            <th key={letter} scope="col" className="n">
              <RunLabel session={session} />
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {lines.map(({ name, read }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {measured.map(({ letter, measures }) => (
              <td key={letter} className="n value">
                {read(measures)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export const drawerPage: DrawerPageEntry = { id: 'metrics', order: 10, Body: Metrics, showsBothRuns: true };
