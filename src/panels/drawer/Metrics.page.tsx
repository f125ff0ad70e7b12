import { useRef, type ReactNode } from 'react';
import { summaryFields } from '../../../workers/core/model/headline.ts';
import type { Measures } from '../../../workers/service/contract.ts';
import { useMeasuresOf } from '../../run/state/measures.ts';
import { formatCount, formatDuration, formatNumber } from '../../base/i18n/format.ts';
import { useText, type Translate, translateOr } from '../../base/i18n/text.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { useWidth } from '../../base/ui/useWidth.ts';
import { HeadlineCharts } from '../headline/HeadlineCharts.tsx';
import { Page } from '../shared/Page.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import type { DrawerPageEntry } from '../shared/drawer-pages.ts';

/** A run and its numbers. */
type Measured = RunOnPage & { readonly measures: Measures };

/** A table row: the metric's name, and a function that reads its value from the measures. */
type Line = { readonly name: string; readonly read: (measures: Measures) => string };

/** Room for a name and two numbers (px). */
const COLUMN = 340;

/** The run's metrics up to the playhead, with their units, and its losses by reason. With two runs, shows both. */
function Metrics({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const box = useRef<HTMLDivElement>(null);
  const columns = Math.max(1, Math.floor(useWidth(box) / COLUMN));
  const runs = useRuns(session);
  const known = useMeasuresOf(runs.map((run) => run.session));
  const measured = runs.flatMap((run, index): Measured[] => {
    const measures = known[index];
    return measures ? [{ ...run, measures }] : [];
  });
  const numbers = numbersOf(measured, text);
  const drops = dropsOf(measured, text);
  const high = Math.ceil(numbers.length / columns);
  return (
    <Page name={text('drawer.name.metrics')} className="metrics">
      <HeadlineCharts session={session} />
      <h2>{text('drawer.metrics.numbers')}</h2>
      <div ref={box} className="numbers">
        {Array.from({ length: columns }, (_column, index) => numbers.slice(index * high, (index + 1) * high))
          .filter((lines) => lines.length > 0)
          .map((lines) => (
            <Numbers key={lines[0]!.name} lines={lines} measured={measured} />
          ))}
      </div>
      <h2>{text('drawer.metrics.drops')}</h2>
      {drops.length === 0 ? (
        <p className="muted">{text('drawer.metrics.no-drops')}</p>
      ) : (
        <div className="numbers">
          <Numbers lines={drops} measured={measured} />
        </div>
      )}
    </Page>
  );
}

function numbersOf(measured: readonly Measured[], text: Translate): readonly Line[] {
  const omitted = measured.flatMap(({ session }) => session.store.getState().info.subject?.unlistedMetrics ?? []);
  const names = new Set(measured.flatMap(({ measures }) => Object.keys(measures.metrics)));
  // The charts above have the headline's figures, over a period that they name.
  const metrics = [...names].filter((name) => ![...summaryFields, ...omitted].includes(name));
  return [
    { name: text('drawer.metrics.events'), read: ({ event }) => formatCount(Math.max(0, event)) },
    { name: text('drawer.metrics.time'), read: ({ time }) => formatDuration(time) },
    ...metrics.map((metric): Line => ({
      name: nameWithScope(metric, text),
      read: ({ metrics: values }) => formatMetric(values[metric] ?? null),
    })),
  ];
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

function Numbers({
  lines,
  measured,
}: {
  readonly lines: readonly Line[];
  readonly measured: readonly Measured[];
}): ReactNode {
  const text = useText();
  const isPair = measured.length > 1;
  return (
    <table className="tbl">
      {isPair ? (
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">{text('drawer.name.metrics')}</span>
            </th>
            {measured.map((run) => (
              <th key={run.letter} scope="col" className="n">
                <RunLabel session={run.session} />
              </th>
            ))}
          </tr>
        </thead>
      ) : null}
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
