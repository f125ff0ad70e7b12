import { useState, type ReactNode } from 'react';
import { pointsOf } from '../../../../workers/analysis/sweep/report/points.ts';
import {
  CURVE_PERCENTS,
  listEndpoints,
  listOverloadedParts,
  listUnansweredParts,
  type EndpointFigures,
} from '../../../../workers/core/model/recorded.ts';
import { MILLISECOND } from '../../../../workers/core/model/time.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import { formatCount, formatDuration } from '../../../base/i18n/format.ts';
import { useText, type Translate } from '../../../base/i18n/text.ts';
import { NumberTable } from '../../../panels/charts/NumberTable.tsx';
import { Curves, type ChartProps } from '../Curves.tsx';

const SIDES = ['recorded', 'simulated'] as const;

/** Delay by percentile, drawn as a sweep with one curve for each side. */
function chartCurves(sides: readonly EndpointFigures[], text: Translate): Omit<ChartProps['chart'], 'log'> {
  const percentiles = CURVE_PERCENTS.map((percent, value) => ({ value, label: percent < 100 ? `p${percent}` : 'max' }));
  const axes = [
    { name: 'percentile', values: percentiles },
    { name: 'side', values: SIDES.map((value) => ({ value, label: text(`prediction.${value}`) })) },
  ];
  const runs = sides.flatMap(({ curve }, side) =>
    curve.slice(0, percentiles.length).map((delay, at) => ({
      point: side * percentiles.length + at,
      seed: 1,
      metrics: { delay: delay / MILLISECOND },
      steady: true,
      violation: null,
      halted: null,
    })),
  );
  const titles = {
    x: text('prediction.percentile'),
    y: text('prediction.delay'),
    key: text('prediction.at-recorded-load'),
  };
  return { axes, points: pointsOf(axes, runs), metric: 'delay', titles };
}

function formatError(recorded: number, simulated: number): string {
  const percent = Math.round(100 * (simulated / recorded - 1));
  return recorded === 0 ? '–' : `${percent < 0 ? '−' : '+'}${Math.abs(percent)}%`;
}

export function RecordedBesideSimulated({ document }: { readonly document: JsonObject }): ReactNode {
  const text = useText();
  const endpoints = listEndpoints(document);
  const missed = endpoints.flatMap(({ name, misses }) => (misses ? name : []));
  const cautions = [
    ['prediction.unanswered', listUnansweredParts(document).map((part) => part.name)],
    ['prediction.overloaded', listOverloadedParts(document)],
  ] as const;
  const [chosen, choose] = useState(missed[0]);
  const [log, setLog] = useState<boolean | null>(null);
  const { name, recorded, simulated } = endpoints.find((endpoint) => endpoint.name === chosen) ?? endpoints[0]!;
  const isJudged = endpoints.some((endpoint) => endpoint.recorded.count >= 100);
  const figures = [
    ['p50', 'p50', formatDuration],
    ['p99', 'p99', formatDuration],
    ['count', text('prediction.requests'), formatCount],
    ['failed', text('prediction.failed'), formatCount],
  ] as const;
  const rows = figures.map(([key, title, format]) => ({
    name: title,
    cells: [format(recorded[key]), format(simulated[key]), formatError(recorded[key], simulated[key])],
  }));
  const headings = ([...SIDES, 'error'] as const).map((column) => text(`prediction.${column}`));
  return (
    <section className="experimentresults" aria-label={text('prediction.comparison')}>
      <p className={missed.length > 0 ? 'experimentfinding experimentcaution' : 'experimentfinding'}>
        {missed.length > 0
          ? text('prediction.misses', { names: missed })
          : text(isJudged ? 'prediction.matches' : 'prediction.short')}
      </p>
      {cautions.map(([key, names]) =>
        names.length > 0 ? (
          <p key={key} className="experimentfinding experimentcaution">
            {text(key, { names })}
          </p>
        ) : null,
      )}
      <div className="experimenttools">
        <label className="pick">
          {text('prediction.endpoint')}
          <select value={name} onChange={({ target }) => choose(target.value)}>
            {endpoints.map((endpoint) => (
              <option key={endpoint.name}>{endpoint.name}</option>
            ))}
          </select>
        </label>
      </div>
      <Curves chart={{ ...chartCurves([recorded, simulated], text), log }} setLog={setLog} />
      <div className="experimenttable predictiontable">
        <NumberTable className="" columns={[name, ...headings]} rows={rows} />
      </div>
    </section>
  );
}
