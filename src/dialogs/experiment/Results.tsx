import { useEffect, useRef, useState, type ReactNode } from 'react';
import { printPalette, sweepChart } from '../../../workers/analysis/sweep/report/chart.ts';
import {
  hasFewSamples,
  headlineMetrics,
  isDeterministic,
  listAtLimit,
  pointsOf,
  sweepCsv,
  unsteadyRuns,
  type Point,
} from '../../../workers/analysis/sweep/report/points.ts';
import type { OpenRequest } from '../../../workers/service/contract.ts';
import { useLanguage, useText, type Translate } from '../../base/i18n/text.ts';
import { download } from '../../base/ui/download.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { option } from '../../base/ui/option.tsx';
import { Curves } from './Curves.tsx';
import type { Experiment } from './experiment.ts';
import { describeLimit, findingOf } from './finding.ts';
import { metricName } from '../../panels/shared/metric-name.ts';
import { settingName, worded } from './names.ts';
import { PointCard } from './PointCard.tsx';
import { ResultTable } from './ResultTable.tsx';

type Props = {
  readonly experiment: Experiment;
  readonly open: (request: OpenRequest) => void;
  /** On a phone the results are below the form. */
  readonly scrollsIntoView?: boolean;
};

/** The request that opens one seed of a point as a run, with the measured duration as its horizon. */
function requestOf({ scenario, plan }: Experiment, { settings, runs }: Point, seed: number): OpenRequest {
  const { beside: _beside, ...opening } = scenario.opening;
  const horizon = runs.find((run) => run.seed === seed)?.capacity?.until ?? plan.until ?? scenario.horizon;
  return { scenario: { ...scenario, opening, horizon }, seed, set: settings };
}

/** Caveats about the reliability of the curves. */
function cautionsOf(points: readonly Point[], metric: string, text: Translate): readonly string[] {
  const count = (holds: (point: Point) => boolean): number => points.filter(holds).length;
  const isOfHeadline = headlineMetrics.some((name) => name === metric);
  const counts = [
    ['unsteady', isOfHeadline ? count((point) => unsteadyRuns(point) > 0) : 0],
    ['few', isOfHeadline ? count(hasFewSamples) : 0],
    ['violation', count(({ runs }) => runs.some(({ violation }) => violation !== null))],
    ['halted', count(({ runs }) => runs.some(({ halted }) => halted !== null))],
    ['deterministic', Number(isDeterministic(points, [...headlineMetrics, metric]))],
  ] as const;
  return counts.flatMap(([kind, some]) =>
    some > 0 ? text(`experiment.caution.${kind}`, { some, all: points.length }) : [],
  );
}

/** The curves, the table and the files of an experiment. */
export function Results({ experiment, open, scrollsIntoView = false }: Props): ReactNode {
  const language = useLanguage();
  const text = useText();
  const { scenario, plan, runs } = experiment;
  const [metric, setMetric] = useState('delayP99Ms');
  const [log, setLog] = useState<boolean | null>(null);
  const [chosen, choose] = useState<number | null>(null);
  const section = useRef<HTMLElement>(null);
  const isStarting = runs.length === 0;
  useEffect(() => {
    if (isStarting && scrollsIntoView) section.current?.scrollIntoView({ block: 'nearest' });
  }, [isStarting, scrollsIntoView]);
  const axes = worded(scenario, plan.axes, text);
  const points = pointsOf(axes, runs);
  const metrics = [...new Set([...headlineMetrics, ...runs.flatMap((run) => Object.keys(run.metrics))])];
  const titles = { x: settingName(scenario, axes[0]!.name), y: metricName(metric), key: text('experiment.key') };
  const chart = { axes, points, metric, expect: scenario.expect, titles, log };
  const save = (content: string, type: string, ending: string): void =>
    download(new Blob([content], { type }), `${scenario.id}-experiment.${ending}`);
  const saveCsv = (): void => save(sweepCsv(plan.axes, runs, metrics), 'text/csv', 'csv');
  const saveSvg = (): void =>
    save(sweepChart({ ...chart, width: 880, height: 500, palette: printPalette }).svg, 'image/svg+xml', 'svg');
  const point = chosen === null ? undefined : points[chosen];
  return (
    <section ref={section} className="experimentresults" aria-label={text('experiment.results')}>
      <p className="experimentfinding">
        {experiment.limit ? describeLimit(experiment.limit, titles.x, text, language) : null}
        {experiment.isSearch ? experiment.isRunning && text('experiment.limit.searching') : findingOf(chart, text)}
      </p>
      <div className="experimenttools">
        <label className="pick">
          {text('experiment.metric')}
          <select value={metric} onChange={({ target }) => setMetric(target.value)}>
            {metrics.map((name) => option(name, metricName(name)))}
          </select>
        </label>
        <div className="experimentdownloads">
          <button type="button" className="btn ghost" onClick={saveCsv}>
            <Icon name="save" />
            {text('experiment.csv')}
          </button>
          <button type="button" className="btn ghost" onClick={saveSvg}>
            <Icon name="save" />
            {text('experiment.svg')}
          </button>
        </div>
      </div>
      <Curves chart={chart} setLog={setLog} chosen={chosen} choose={choose}>
        {point && point.runs.length > 0 ? (
          <PointCard
            key={chosen}
            point={point}
            metric={metric}
            open={(seed) => open(requestOf(experiment, point, seed))}
            close={() => choose(null)}
          />
        ) : null}
      </Curves>
      {cautionsOf(experiment.isSearch ? listAtLimit(points, experiment.limit) : points, metric, text).map((caution) => (
        <p key={caution} className="experimentcaution">
          <Icon name="warning" />
          {caution}
        </p>
      ))}
      <ResultTable chart={chart} chosen={chosen} choose={choose} />
    </section>
  );
}
