import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { sweepChart, type ChartRequest, type Palette } from '../../../workers/analysis/sweep/report/chart.ts';
import { useText } from '../../base/i18n/text.ts';
import { useHeight } from '../../base/ui/useMeasured.ts';
import { useWidth } from '../../base/ui/useWidth.ts';
import { Switch } from '../../base/ui/Switch.tsx';

/** The chart's data without size and colours, and its selected point. */
export type ChartProps = {
  readonly chart: Omit<ChartRequest, 'width' | 'height' | 'palette'>;
  readonly chosen: number | null;
  readonly choose: (point: number) => void;
};

const palette: Palette = {
  paper: 'var(--raise)',
  ink: 'var(--ink-2)',
  grid: 'var(--line)',
  series: ['blue', 'orange', 'teal', 'violet', 'slate'].map((hue) => `var(--k-${hue}-text)`),
};

type Props = Pick<ChartProps, 'chart'> &
  Partial<ChartProps> & { readonly setLog: (log: boolean) => void; readonly children?: ReactNode };

/** The chart, which is also exported as a file. Keyboards and screen readers reach its points in the table. */
export function Curves({ chart, setLog, chosen, choose, children }: Props): ReactNode {
  const text = useText();
  const drawing = useRef<HTMLDivElement>(null);
  const width = useWidth(drawing);
  const height = useHeight(drawing, 360);
  const { svg, marks, isLog, allowsLog } = sweepChart({ ...chart, width, height, palette });
  useLayoutEffect(() => {
    drawing.current?.replaceChildren(new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement);
  }, [svg]);
  return (
    <div className="experimentchart">
      <div ref={drawing} className="experimentdrawing" aria-hidden />
      {choose &&
        marks.map(({ point, x, y }) => (
          <button
            key={point}
            type="button"
            className={point === chosen ? 'experimentmark chosen' : 'experimentmark'}
            style={{ left: x, top: y }}
            tabIndex={-1}
            aria-label={chart.points[point]!.labels.join(', ')}
            onClick={() => choose(point)}
          />
        ))}
      <label className="experimentlog">
        <Switch isOn={isLog} disabled={!allowsLog} change={setLog} />
        {text('experiment.log')}
      </label>
      {children}
    </div>
  );
}
