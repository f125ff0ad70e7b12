import { useEffect, useRef, useState, type ReactNode } from 'react';
import { spreadOf, type Point } from '../../../workers/analysis/sweep/report/points.ts';
import type { SweepRun } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { Icon } from '../../base/ui/icons.tsx';
import { figure } from './names.ts';

type Props = {
  readonly point: Point;
  readonly metric: string;
  readonly open: (seed: number) => void;
  readonly close: () => void;
};

/** The seeds of one point. At first the one nearest the median is chosen. */
export function PointCard({ point, metric, open, close }: Props): ReactNode {
  const text = useText();
  const main = useRef<HTMLButtonElement>(null);
  useEffect(() => main.current?.focus(), []);
  const [chosen, choose] = useState<number | null>(null);
  const spread = spreadOf(point, metric);
  const distance = ({ metrics }: SweepRun): number => Math.abs((metrics[metric] ?? Infinity) - (spread?.median ?? 0));
  const seed = chosen ?? point.runs.reduce((best, run) => (distance(run) < distance(best) ? run : best)).seed;
  const remark = ({ steady, violation, halted }: SweepRun): string => {
    if (halted !== null) return text('experiment.run.halted');
    if (violation !== null) return text('experiment.run.violation');
    return steady === false ? text('experiment.run.unsteady') : '';
  };
  return (
    <div className="experimentcard">
      <header>
        <b>{point.labels.toReversed().join(' · ')}</b>
        <IconButton icon="close" name={text('experiment.point.close')} onClick={close} />
      </header>
      <p>
        <strong>{figure(spread?.median)}</strong>
        <span className="muted">
          {text('experiment.spread', { min: figure(spread?.min), max: figure(spread?.max) })}
        </span>
      </p>
      <div className="pick">
        <select
          aria-label={text('experiment.seed')}
          value={seed}
          onChange={({ target }) => choose(Number(target.value))}
        >
          {point.runs.map((run) => (
            <option key={run.seed} value={run.seed}>
              {text('experiment.run', { seed: run.seed, value: figure(run.metrics[metric]) })} {remark(run)}
            </option>
          ))}
        </select>
      </div>
      <button ref={main} type="button" className="btn primary" onClick={() => open(seed)}>
        <Icon name="play" />
        {text('experiment.open')}
      </button>
    </div>
  );
}
